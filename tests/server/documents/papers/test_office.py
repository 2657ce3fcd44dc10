"""Converting office files to PDF with real LibreOffice in the real sandbox."""

import io
import re
import socket
import zipfile
from collections.abc import Iterator
from pathlib import Path

import pypdfium2
import pytest
import xlsxwriter
from PIL import Image

from server.base.errors import BadInput, Unavailable
from server.documents.papers import libreoffice, office
from tests.server.documents.papers import office_samples as samples
from tests.server.documents.papers.office_samples import SECRET
from tests.server.documents.papers.saving import saved_as
from tests.server.documents.papers.word_samples import PARTS, READABLE, word
from tests.support import disks

pytestmark = [pytest.mark.needs("soffice"), pytest.mark.timeout(600), pytest.mark.slow(slice=13)]


def pages_of(converted: office.Converted) -> list[str]:
    """Returns each PDF page's text, after asserting that no output has the secret marker."""
    pdf = pypdfium2.PdfDocument(converted.pdf)
    pages = [" ".join(page.get_textpage().get_text_range().split()) for page in pdf]
    everything = [*pages, *pdf.get_metadata_dict().values(), repr(converted.text)]
    everything += [mark.get_title() for mark in pdf.get_toc()]
    assert [
        text[max(0, text.find(SECRET) - 200) :][:300] for text in everything if SECRET in text
    ] == []
    assert [d for block in converted.text.blocks for d in block.doubts if d.kind != "unread"] == []
    assert b"/Annot" not in converted.pdf
    return pages


@pytest.mark.parametrize(
    "suffix", [pytest.param("docx", marks=pytest.mark.slow), "doc", "odt", "rtf"]
)
async def test_text_conversion_omits_comments_deletions_and_hidden_text(
    suffix: str, tmp_path: Path
) -> None:
    data = await saved_as(tmp_path, samples.word_file(), "docx", suffix)
    output = await office.convert(data, tmp_path, 10)
    lines = [
        "Báo cáo tháng mười",
        "Chi bộ họp ngày mùng ba.",
        "Mỗi người góp năm nghìn đồng.",
        "NGHỊ QUYẾT",
        "Đảng viên gương mẫu",
        "Sinh hoạt định kỳ",
    ]
    assert pages_of(output) == [" ".join([*lines, "Tổ Số người Tổ một 12"])]
    *paragraphs, table = output.text.blocks
    assert ([block.text for block in paragraphs], table.text) == (lines, "Tổ; Số người\nTổ một; 12")
    assert output.omitted == ["comments", "deletions", "hidden_text"]
    assert [path.name for path in (tmp_path / "scratch").iterdir()] == [".lock"]


@pytest.mark.parametrize("suffix", ["xlsx", "xls", "ods"])
async def test_spreadsheet_conversion_fits_wide_sheet_and_omits_hidden_cells(
    suffix: str, tmp_path: Path
) -> None:
    output = await office.convert(
        await saved_as(tmp_path, samples.workbook(), "xlsx", suffix), tmp_path, 10
    )
    wide, small = pages_of(output)
    assert all(words in wide for words in ("Họ tên Kỳ1 ", "Kỳ28", "Lò Văn An 52.000"))
    assert "Tồn quỹ còn đủ 123.456.789.000" in small
    letters = pypdfium2.PdfDocument(output.pdf)[0].get_textpage()
    _, bottom, _, top = letters.get_charbox(0, loose=True)
    assert top - bottom > 6  # points
    assert [block.kind for block in output.text.blocks][:3] == ["heading", "paragraph", "table"]
    rows = [[cell.text for cell in row[:2]] for row in output.text.blocks[2].rows]
    assert rows == [["Họ tên", "Kỳ1"], ["Lò Văn An", "52.000"]]
    assert output.omitted == ["comments", "hidden_cells", "hidden_sheets", "unprinted_cells"]


@pytest.mark.parametrize("suffix", ["pptx", "ppt", "odp"])
async def test_slide_conversion_omits_notes_and_hidden_slides(suffix: str, tmp_path: Path) -> None:
    output = await office.convert(
        await saved_as(tmp_path, samples.flat_slides(), "fodp", suffix), tmp_path, 10
    )
    first, last = pages_of(output)
    assert ("Học tập và làm theo" in first, last) == (True, "Xin cảm ơn")
    assert [(block.page, block.text) for block in output.text.blocks] == [
        (1, "Chuyên đề quý bốn"),
        (1, "Học tập và làm theo"),
        (2, "Xin cảm ơn"),
    ]
    assert output.omitted == ["hidden_slides", "hidden_text", "notes"]


@pytest.mark.parametrize("math", [True, False], ids=["with Math", "without Math"])
async def test_samples_read_the_same_as_a_paper_and_as_a_draft(
    math: bool, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(libreoffice, "has_math", lambda: math)
    data = word("".join(body for body, _ in READABLE.values()), **PARTS)
    paper = await office.convert(data, tmp_path, 10)
    draft, _ = await office.read_document(data, tmp_path)
    expected = [line for _, lines in READABLE.values() for line in lines]
    for text in (draft, paper.text):
        assert [block.labelled_text for block in text.blocks] == expected
    # The check of a paper's pages also marks root signs and drawn check boxes.
    fraction = paper.text.blocks[expected.index("Ít nhất 2/3 số hộ")]
    assert not any(block.doubts for block in (*draft.blocks, fraction))
    page = " ".join(pypdfium2.PdfDocument(paper.pdf)[0].get_textpage().get_text_range().split())
    assert ("Ít nhất 2 3 số hộ" if math else "Ít nhất 2/3 số hộ") in page
    assert "Đạt 1 2/3" in page


async def test_equation_that_libreoffice_drops_is_reported(tmp_path: Path) -> None:
    data = rb"{\rtf1 Thu {\field{\*\fldinst EQ \\f(3,4)}{\fldrslt}} ha.\par}"
    text, _ = await office.read_document(data, tmp_path)
    last = text.blocks[-1]
    assert ("công thức" in last.text, len(last.doubts)) == (True, 1)


async def test_slide_conversion_omits_embedded_video(tmp_path: Path) -> None:
    slides = await saved_as(tmp_path, samples.flat_slides(), "fodp", "odp")
    film = (
        b'<draw:frame svg:width="5cm" svg:height="5cm"><draw:plugin xlink:href="Media/a.mp4"'
        b' draw:mime-type="application/vnd.sun.star.media"/></draw:frame></draw:page>'
    )
    content = zipfile.ZipFile(io.BytesIO(slides)).read("content.xml")
    parts = {"content.xml": content.replace(b"</draw:page>", film, 1), "Media/a.mp4": bytes(99)}
    manifest = zipfile.ZipFile(io.BytesIO(slides)).read("META-INF/manifest.xml")
    entry = b'<manifest:file-entry manifest:full-path="Media/a.mp4" manifest:media-type=""/>'
    parts["META-INF/manifest.xml"] = manifest.replace(b"</manifest:m", entry + b"</manifest:m")
    output = await office.convert(samples.with_parts(slides, parts), tmp_path, 10)
    assert (pages_of(output)[1], "links" in output.omitted) == ("Xin cảm ơn", True)


async def test_conversion_removes_tracked_deletions(tmp_path: Path) -> None:
    output = await office.convert(samples.revised_word_file(), tmp_path, 10)
    assert pages_of(output) == ["Đầu trang Câu đầu nối câu cuối. 1. Một 2. Hai Hàng còn"]
    blocks = output.text.blocks
    assert [block.labelled_text for block in blocks] == [
        "Câu đầu nối câu cuối.",
        "1. Một",
        "2. Hai",
        "Hàng còn",
    ]
    assert b"/Subtype/Image" not in output.pdf


@pytest.mark.slow
async def test_conversion_does_not_fetch_linked_content(tmp_path: Path) -> None:
    (text := tmp_path / "other.txt").write_text(SECRET)
    Image.new("RGB", (50, 50), "red").save(picture := tmp_path / "other.png")
    with socket.create_server(("127.0.0.1", 0)) as listener:
        address = f"http://127.0.0.1:{listener.getsockname()[1]}/a.png"
        body = "".join(
            '<text:p>Ảnh<draw:frame text:anchor-type="as-char" svg:width="2cm" svg:height="2cm">'
            f'<draw:image xlink:href="{link}" xlink:type="simple"/></draw:frame></text:p>'
            for link in (picture.as_uri(), address)
        )
        body += (
            f'<text:section text:name="a"><text:section-source xlink:href="{text.as_uri()}"'
            ' text:filter-name="Text"/><text:p>cũ</text:p></text:section>'
        )
        content = samples.flat("text", body).replace(b"office:document", b"office:document-content")
        empty = await saved_as(tmp_path, samples.flat("text", "<text:p/>"), "fodt", "odt")
        # LibreOffice 25.2 refuses a file whose parts are of different ODF versions.
        saved = zipfile.ZipFile(io.BytesIO(empty)).read("content.xml")
        version = re.compile(rb'office:version="[^"]+"')
        content = version.sub(version.findall(saved)[0], content)
        output = await office.convert(
            samples.with_parts(empty, {"content.xml": content}), tmp_path, 9
        )
        listener.setblocking(False)
        with pytest.raises(BlockingIOError):
            listener.accept()
    assert (pages_of(output), output.omitted) == (["Ảnh Ảnh cũ"], ["links"])
    assert b"/Subtype/Image" not in output.pdf


async def test_converting_docx_with_damaged_xml_raises_office_broken(tmp_path: Path) -> None:
    data = samples.with_parts(samples.word_file(), {"word/document.xml": b"<w:document><w:bo"})
    with pytest.raises(BadInput, match="office_broken"):
        await office.convert(data, tmp_path, 10)


async def test_spreadsheet_cannot_be_read_as_a_text_document(tmp_path: Path) -> None:
    with pytest.raises(BadInput, match="office_not_text"):
        await office.read_document(samples.workbook(), tmp_path)


async def test_struck_spreadsheet_cell_is_marked_in_extracted_text(tmp_path: Path) -> None:
    out = io.BytesIO()
    with xlsxwriter.Workbook(out) as book:
        sheet = book.add_worksheet()
        sheet.write(0, 0, "Lò Văn An", book.add_format({"font_strikeout": True}))
        sheet.write_rich_string(0, 1, "10", book.add_format({"font_script": 1}), "3", " cây")
    output = await office.convert(out.getvalue(), tmp_path, 10)
    assert [block.text for block in output.text.blocks] == ["[gạch bỏ: Lò Văn An]; 10³ cây"]


@pytest.fixture
def small_disk(tmp_path: Path) -> Iterator[Path]:
    with disks.small_disk(tmp_path / "disk", 1) as folder:
        yield folder


async def test_conversion_on_full_disk_reports_disk_full(small_disk: Path) -> None:
    (small_disk / "filler").write_bytes(bytes(850_000))
    with pytest.raises(Unavailable, match="disk_full"):
        await office.convert(samples.word_file(), small_disk, 10)
