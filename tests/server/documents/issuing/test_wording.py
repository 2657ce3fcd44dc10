"""Extracting a PDF's visible text, in any layout, and comparing it with the document."""

import io
from dataclasses import replace

import pytest
from pyhanko.pdf_utils import generic
from pyhanko.pdf_utils.incremental_writer import IncrementalPdfFileWriter

from server.documents.issuing.text_check import first_difference, lacks_words
from server.documents.signatures.messages import SignatureFault, Signer
from server.documents.signatures.placement import signature_box
from server.documents.signatures.validation import LEEWAY
from server.documents.signatures.visible_text import extract_visible_text
from server.session.minutes.document import Table, paragraph
from tests.server.documents.issuing.samples import OTHER_LAYOUT, documents, empty, set_otherwise

pytestmark = pytest.mark.slow

VOTED = "Chi bộ không bán 38 con bò"
TABLE = Table((1, 1, 1), ("Tên", "Thuận", "Chống"), (("An", "", "77"),))


@pytest.fixture(scope="module")
def document():
    *_, (notice, _) = documents(empty())
    footer = "Mã nhật ký 1A2B"  # the real code is random, and may contain a number that tests move
    return replace(notice, blocks=(paragraph(VOTED), TABLE, paragraph("Hết.")), footer=footer)


@pytest.mark.parametrize("layout", ["", OTHER_LAYOUT])
def test_pdf_text_comparison_ignores_layout_and_special_characters(document, layout):
    typed = "wifi flash 5 m² ½ “đủ” – ₫ № → • 🙂 α Я a\u2011b " + "2025-2030 " * 30
    broken = replace(TABLE, rows=(("1", "một hai " * 130, "một hai " * 150), *TABLE.rows))
    document = replace(document, blocks=(paragraph(typed, "Điều 1."), broken, paragraph("Hết.")))
    printed = extract_visible_text(set_otherwise(document, layout))
    assert len(printed) > 1
    assert first_difference(document, printed) is None


@pytest.mark.parametrize(
    "rules",
    [
        '#show "không": set text(white)',
        '#show "không": set text(luma(230))',
        '#show "không": set text(black.transparentize(100%))',
        '#show "không": set text(1pt)',
        '#show "không": strike',
        '#show "không": it => box(scale(5%, it))',
        '#show "không": it => box(move(dx: 900pt, it))',
        '#show "không": it => box(clip: true, width: 1pt, it)',
        '#show "không": it => box(it + place(horizon, rect(width: 36pt, fill: white)))',
        '#show "38": it => it + box(circle(radius: 4pt, stroke: luma(180)))',
    ],
)
def test_text_extraction_raises_for_pdf_with_hidden_or_overdrawn_text(document, rules):
    with pytest.raises(SignatureFault, match="disguised"):
        extract_visible_text(set_otherwise(document, rules))


def test_text_extraction_raises_for_pdf_font_with_false_unicode_mapping(document):
    writer = IncrementalPdfFileWriter(file := io.BytesIO(set_otherwise(document, "")))
    fonts = writer.find_page_for_modification(0)[1].get_object()["/Font"]
    for name in fonts:
        # The page shows 38 as before, and whoever copies or searches it gets 88.
        table = fonts[name]["/ToUnicode"].data.replace(b"> <0033>", b"> <0038>")
        fonts[name]["/ToUnicode"] = writer.add_object(generic.StreamObject(stream_data=table))
        writer.update_container(fonts[name])
    writer.write_in_place()
    with pytest.raises(SignatureFault, match="disguised"):
        extract_visible_text(file.getvalue())


@pytest.mark.parametrize(
    ("rules", "passage", "gone"),
    [
        ('#show "không": none', VOTED, True),
        ('#show "bò": [bê]', VOTED, True),
        ('#show "không": it => box(move(dy: 400pt, it))', VOTED, False),
        ('#show "77": it => box(move(dx: -150pt, it))', "77", False),
        ('#show "Hết.": it => [Nhưng cho thuê. #it]', "Hết.", False),
        ("#set page(foreground: move(dy: 300pt)[Đã hủy])", "Đảng viên 01", False),
    ],
)
def test_changed_moved_or_added_pdf_text_is_located(document, rules, passage, gone):
    printed = extract_visible_text(set_otherwise(document, rules))
    assert (first_difference(document, printed), lacks_words(document, printed, VOTED)) == (
        passage,
        gone,
    )


async def test_signature_box_covering_text_above_signers_title_counts_as_change(
    document, authorities
):
    line = document.right.lines[-1]
    document = replace(document, right=replace(document.right, lines=(line,)))
    unsigned = set_otherwise(document, "")
    highest = signature_box(unsigned, Signer("p01", "", line))[3] + LEEWAY
    for top, passage in ((highest, None), (highest + 20, "Hết.")):
        signed = await authorities.signs(unsigned, "chair", box=(0, 0, 590, int(top)))
        assert first_difference(document, extract_visible_text(signed)) == passage
