"""What the pages of a file do not show reaches neither its text, its download nor a draft."""

import io
import re
import zlib
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

import numpy as np
import pypdfium2
import pytest
from PIL import Image
from pyhanko.pdf_utils.generic import StreamObject
from pyhanko.pdf_utils.incremental_writer import IncrementalPdfFileWriter

from server.base.errors import Conflict
from server.documents.papers import office
from server.documents.papers.pdf.pdf_text import pdf_text
from server.documents.papers.pdf.visible_copy import inspect_pdf, visible_copy
from server.documents.papers.text import PaperText
from tests.server.documents.papers import unseen_samples as samples
from tests.server.documents.papers.report import report_pdf
from tests.server.documents.papers.saving import saved_as
from tests.server.documents.papers.small_pdfs import typeset
from tests.server.documents.papers.unseen_samples import (
    HIDDEN,
    NAME,
    OPENING,
    OVER_NAME,
    SENTENCE,
    line,
    pdf,
)

SCAN = "q 595 0 0 842 0 0 cm /Scan Do Q\n"
OCR_LAYER = f"q 3 Tr {SENTENCE} Q\n"
SMALL_PRINT = line("Ban luu hanh noi bo, it loi: 1 i l I 17/11", state="{state} 0.5 0 0 0.5 0 0 cm")
QUAD = "/QuadPoints[125 712 172 712 125 695 172 695]"
# What a page draws after its first line, its annotation and its scan; then what is left out.
HIDING = {
    "black box": (SENTENCE + OVER_NAME, "", "", "unseen_text"),
    "white box": (f"{SENTENCE} 1 g {OVER_NAME}", "", "", "unseen_text"),
    "black on black": (OVER_NAME + SENTENCE, "", "", "unseen_text"),
    "box that leaves the tops": (SENTENCE + "125 695 47 13 re f", "", "", "unseen_text"),
    "box with other words on it": (
        f"{line(NAME)} 1 g 70 695 90 17 re f 0 g {line('MMMMM')}",
        *("", "", "unseen_text"),
    ),
    "white": (line(NAME, state="1 g"), "", "", "unseen_text"),
    "nearly white": (line(NAME, state="0.97 g"), "", "", "unseen_text"),
    "very pale grey": (line(NAME, state="0.92 g"), "", "", "unseen_text"),
    **{
        f"{grey:02X} on black": (f"{OVER_NAME} {grey / 255} g {SENTENCE}", "", "", "unseen_text")
        for grey in (0x1F, 0x26, 0x33, 0x40)
    },
    "black on nearly black": (f"0.2 g {OVER_NAME} 0 g {SENTENCE}", "", "", "unseen_text"),
    "nearly opaque box": (f"{SENTENCE} q /Dense gs {OVER_NAME} Q", "", "", "unseen_text"),
    "nearly opaque white box": (
        f"{SENTENCE} q /Denser gs 1 g {OVER_NAME} Q",
        *("", "", "unseen_text"),
    ),
    "transparent": (line(NAME, state="/Clear gs"), "", "", "unseen_text"),
    "not drawn": (line(NAME, state="3 Tr"), "", "", "unseen_text"),
    "tiny": (line(NAME, state="0.07 0 0 0.07 99 650 cm"), "", "", "unseen_text"),
    "beside the page": (line(NAME, y=900), "", "", "unseen_text"),
    "clipped": (line(NAME, state="0 650 9 9 re W n"), "", "", "unseen_text"),
    "box as an annotation": (SENTENCE, "/Subtype/Square/IC[0 0 0]", "", "unseen_text"),
    "black highlight": (SENTENCE, f"/Subtype/Highlight/C[0 0 0]{QUAD}", "", "unseen_text"),
    "note": ("", f"/Subtype/Text/Contents({NAME})", "", "comments"),
    "comment on a mark": (
        "",
        f"/Subtype/Highlight/C[1 1 0]{QUAD}/Contents({NAME})",
        "",
        "comments",
    ),
    "hidden field": ("", f"/Subtype/Widget/FT/Tx/F 2/V({NAME})", "", "hidden_text"),
    "OCR under a nearly opaque box": (
        f"{SCAN}{OCR_LAYER}",
        *("", f"{SENTENCE} 0.2 g {OVER_NAME} 0 g 125 695 47 17 re W n {SENTENCE}", "unseen_text"),
    ),
    "OCR of a blacked-out scan": (SCAN + OCR_LAYER, "", SENTENCE + OVER_NAME, "unseen_text"),
}
SHOWING = {
    "white on a dark band": ("0 0 0.4 rg 60 690 400 30 re f 1 g " + SENTENCE, "", ""),
    "grey": (line(NAME, state="0.8 g"), "", ""),
    "small light grey": (SMALL_PRINT.format(state="0.85 g"), "", ""),
    "small black on dark grey": (
        "0.25 g 0 0 595 842 re f" + SMALL_PRINT.format(state="0 g"),
        "",
        "",
    ),
    "black on navy": (f"0 0.125 0.376 rg {OVER_NAME} 0 g {SENTENCE}", "", ""),
    "grey on black": (f"{OVER_NAME} 0.5 g {SENTENCE}", "", ""),
    "watermark": (line("DU THAO", 60, "0.92 g 4 0 0 4 -200 0 cm"), "", ""),
    "yellow band": (f"1 1 0 rg {OVER_NAME} 0 g {SENTENCE}", "", ""),
    "yellow highlight": (SENTENCE, f"/Subtype/Highlight/C[1 1 0]{QUAD}", ""),
    "pale box": (f"{SENTENCE} /Pale gs {OVER_NAME}", "", ""),
    "struck through": (SENTENCE + "72 703 200 1 re f", "", ""),
    "drawn twice for bold": (SENTENCE + line(f"Dong chi {NAME}", state="1 0 0 1 0.3 0 cm"), "", ""),
    "white dots": (line("......", state="1 g"), "", ""),
    "link": (SENTENCE, "/Subtype/Link/Contents(Trang chu)", ""),
    "OCR over a scan": (SCAN + OCR_LAYER, "", SENTENCE),
    "OCR under a scan": (SENTENCE + SCAN, "", SENTENCE),
    "scan with a blank margin cropped": (f"50 50 500 750 re W n {SCAN}", "", SENTENCE),
    "scan that a frame only touches": (f"73 600 400 200 re W n {SCAN}", "", SENTENCE),
    "line drawn on a scan": (SCAN + "72 703 200 0.5 re f", "", SENTENCE),
}


def published(data: bytes) -> tuple[bytes, set[str]]:
    found = inspect_pdf(data, converted=False)
    return visible_copy(data, found.pages, converted=False), set(found.omitted)


def omissions(data: bytes) -> set[str]:
    return set(inspect_pdf(data, converted=False).omitted)


def everything_in(data: bytes) -> str:
    """The text layer, and the file's own bytes with its streams unpacked."""
    parts = [data]
    for stream in re.finditer(rb"stream\r?\n(.*?)endstream", data, re.DOTALL):
        with suppress(zlib.error):
            parts.append(zlib.decompress(stream[1]))
    pages = [page.get_textpage().get_text_range() for page in pypdfium2.PdfDocument(data)]
    return " ".join([*pages, *(part.decode("latin-1") for part in parts)])


def words_of(text: PaperText) -> str:
    return "\n".join(block.labelled_text for block in text.blocks)


def pictures_in(data: bytes) -> list[Image.Image]:
    objects = pypdfium2.PdfDocument(data)[0].get_objects([pypdfium2.raw.FPDF_PAGEOBJ_IMAGE])
    return [picture.get_bitmap().to_pil().convert("L") for picture in objects]


@pytest.mark.parametrize("way", HIDING)
def test_pdf_copy_lacks_what_the_page_hides(way: str) -> None:
    content, annotation, scan, omission = HIDING[way]
    original = pdf(content + "\n0 g " + OPENING, annotation, scan)
    copy, omitted = published(original if scan else samples.top_of(original))
    assert (omitted, NAME in everything_in(original)) == ({omission}, True)
    assert not re.search(
        "Gi|au|ten", pypdfium2.PdfDocument(copy)[0].get_textpage().get_text_range()
    )
    assert NAME not in everything_in(copy)
    assert omissions(copy) == set()
    if not scan:
        words = words_of(pdf_text(copy))
        assert "Bao cao thang muoi" in words
        if content.startswith(SENTENCE):
            assert re.search(r"Dong chi\W+bi nhac nho", words)


@pytest.mark.parametrize("way", SHOWING)
def test_pdf_that_hides_nothing_is_not_changed(way: str) -> None:
    assert omissions(pdf(*SHOWING[way])) == set()


def test_ordinary_report_hides_nothing() -> None:
    assert omissions(report_pdf()) == set()


@pytest.mark.parametrize(
    ("content", "annotation"), [(OVER_NAME, ""), ("", "/Subtype/Square/IC[0 0 0]")]
)
def test_box_on_a_scan_becomes_part_of_its_picture(content: str, annotation: str) -> None:
    copy, omitted = published(pdf(SCAN + content, annotation, SENTENCE))
    (picture,) = pictures_in(copy)
    name = picture.resize((595, 842)).crop((128, 133, 169, 144))
    assert (omitted, name.getextrema()[1] < 40) == ({"covered_pictures"}, True)


FORM = "<</Subtype/Form/BBox[{}]/Length 36>>stream\n" + SCAN + "\nendstream"


@pytest.mark.parametrize(
    ("content", "form_box"),
    [
        (f"0 0 595 400 re W n {SCAN}", ""),
        (f"0 0 m 595 0 l 595 842 l h W n {SCAN}", ""),
        (f"1 0 0 1 0 300 cm {SCAN}", ""),
        (f"0 1 -1 0 595 0 cm {SCAN}", ""),
        ("0.5 0 0 0.5 0 0 cm /Form Do", "0 0 595 400"),
        ("0 0 595 200 re W n 0.5 0 0 0.5 0 0 cm /Form Do", "0 0 595 842"),
    ],
    ids=["rectangle", "triangle", "page edge", "turned", "form", "clipped form"],
)
def test_cropped_part_of_a_picture_is_left_out(content: str, form_box: str) -> None:
    data = pdf(content, scan=SENTENCE, more=[FORM.format(form_box)])
    copy, omitted = published(data.replace(b"/Scan 6 0 R", b"/Scan 6 0 R/Form 7 0 R"))
    (picture,) = pictures_in(copy)
    assert (omitted, copy.count(b"/Subtype/Image")) == ({"covered_pictures"}, 1)
    assert np.min(picture) > 240


def test_covered_scan_does_not_come_along_with_a_page_that_shares_its_resources() -> None:
    data = pdf(SCAN + OVER_NAME, scan=SENTENCE, more=["SECOND", "<</Length 0>>stream\n\nendstream"])
    (resources,) = re.findall(rb"/Resources<<.*?>>>>>>(?=>>\nendobj)", data)
    second = b"<</Type/Page/Parent 2 0 R/Contents 8 0 R" + resources + b">>"
    data = data.replace(b"SECOND", second).replace(b"[3 0 R]/Count 1", b"[3 0 R 7 0 R]/Count 2")
    copy, _ = published(data)
    assert (len(pypdfium2.PdfDocument(copy)), copy.count(b"/Subtype/Image")) == (2, 1)


def test_flattened_page_keeps_its_vietnamese_text_table_and_rotation() -> None:
    source = "Đồng chí #highlight(fill: black)[Lò Thị Giấu], tổ 2, bị nhắc nhở"
    source += " #text(white)[lần hai] về việc đóng đảng phí.\n\n"
    source += "#table(columns: 3, [Tổ], [Số người], [Ghi chú], [Một], [12], [Đủ])"
    copy, _ = published(typeset(source))
    sentence, table = pdf_text(copy).blocks
    assert sentence.text == "Đồng chí […], tổ 2, bị nhắc nhở về việc đóng đảng phí."
    assert table.text == "Tổ; Số người; Ghi chú\nMột; 12; Đủ"
    turned = pdf(SENTENCE + OVER_NAME).replace(b"/Type/Page/", b"/Type/Page/Rotate 90/")
    assert pypdfium2.PdfDocument(published(turned)[0])[0].get_size() == (842, 595)


def test_earlier_version_and_embedded_file_are_left_out() -> None:
    first = pypdfium2.PdfDocument(pdf(OPENING + SENTENCE))
    first.new_attachment("a.txt").set_data(NAME.encode())
    first.save(file := io.BytesIO())
    writer = IncrementalPdfFileWriter(file)
    page = writer.root["/Pages"]["/Kids"][0]
    page["/Contents"] = writer.add_object(StreamObject(stream_data=OPENING.encode()))
    writer.update_container(page)
    writer.write(edited := io.BytesIO())
    copy, omitted = published(edited.getvalue())
    assert (omitted, NAME in everything_in(copy)) == ({"deletions", "embedded_files"}, False)


@pytest.mark.parametrize(
    ("content", "expected"), [("", set()), (line(NAME, 600, "1 g"), {"unseen_text", "signatures"})]
)
def test_signed_pdf_is_changed_only_if_more_than_its_seal_hides_words(
    content: str, expected: set[str]
) -> None:
    assert published(samples.signed(content))[1] == expected


def check_word_text(text: PaperText) -> None:
    words = words_of(text)
    assert re.findall(rf"{HIDDEN}\w*|Thị", repr(text)) == []
    assert [stays for stays in samples.WORD_STAYS if stays not in words] == []
    assert "Khen thưởng Lò Văn An.\nKỷ luật:\n" in words.replace(" \n", "\n")
    assert words.count("Đồng chí bị nhắc nhở.") >= 3


@pytest.mark.needs("soffice")
@pytest.mark.timeout(600)
@pytest.mark.slow(slice=13)
@pytest.mark.parametrize(
    ("build", "source", "suffix", "stays"),
    [
        *(
            (samples.word_file, "docx", to, samples.WORD_STAYS)
            for to in ("docx", "doc", "odt", "rtf")
        ),
        *((samples.workbook, "xlsx", to, samples.SHEET_STAYS) for to in ("xlsx", "xls", "ods")),
        *((samples.flat_slides, "fodp", to, samples.SLIDE_STAYS) for to in ("pptx", "ppt", "odp")),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
async def test_office_file_is_published_without_what_its_pages_hide(
    build: Callable[[], bytes], source: str, suffix: str, stays: tuple[str, ...], tmp_path: Path
) -> None:
    output = await office.convert(await saved_as(tmp_path, build(), source, suffix), tmp_path, 9)
    assert re.findall(rf"{HIDDEN}\w*", repr(output.text) + everything_in(output.pdf)) == []
    assert [words for words in stays if words not in words_of(output.text)] == []
    assert all(words[:7] in everything_in(output.pdf) for words in stays)
    assert "unseen_text" in output.omitted
    if source == "docx":
        check_word_text(output.text)
        assert words_of(output.text).count("Đồng chí […] bị nhắc nhở.") == 7


@pytest.mark.parametrize(
    "drawn", [False, pytest.param(True, marks=[pytest.mark.needs("soffice"), pytest.mark.slow])]
)
async def test_draft_is_read_without_what_its_pages_hide(drawn: bool, tmp_path: Path) -> None:
    text, omitted = await office.read_document(samples.word_file(with_box=drawn), tmp_path)
    check_word_text(text)
    assert omitted == ["unseen_text"]


@pytest.mark.needs("soffice")
@pytest.mark.timeout(600)
@pytest.mark.slow(slice=13)
@pytest.mark.parametrize(
    ("source", "suffix"), [("docx", "docx"), ("docx", "odt"), ("fodp", "pptx"), ("fodp", "odp")]
)
async def test_office_picture_is_cropped(source: str, suffix: str, tmp_path: Path) -> None:
    data = samples.cropped_word_file() if source == "docx" else samples.cropped_slide()
    output = await office.convert(await saved_as(tmp_path, data, source, suffix), tmp_path, 9)
    objects = pypdfium2.PdfDocument(output.pdf)[0].get_objects([pypdfium2.raw.FPDF_PAGEOBJ_IMAGE])
    (picture,) = (np.array(one.get_bitmap().to_pil().convert("RGB"), int) for one in objects)
    redness = picture[..., 0] - picture[..., 2]
    assert (redness.min() < -200, (redness > 150).sum()) == (True, 0)
    assert output.pdf.count(b"/Subtype/Image") == 1


@pytest.mark.parametrize("shape", samples.COVERS)
async def test_word_file_with_a_cover_is_refused_where_no_page_is_drawn(shape: str) -> None:
    with pytest.raises(Conflict, match="office_shapes"):
        await office.read_without_pages(samples.word_file_with(samples.COVERS[shape]))


async def test_rules_and_outlines_need_no_drawn_page() -> None:
    text, omitted = await office.read_without_pages(samples.word_file_with(*samples.OUTLINES))
    assert words_of(text).startswith("Báo cáo")  # a mark may stand for a drawing
    assert omitted == []
