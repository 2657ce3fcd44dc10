"""Extracting a PDF's text from its structure tags or from the positions of its lines."""

import io

import docx
import pytest
import typst

from server.documents.papers.pdf.pdf_text import located, pdf_text
from server.documents.papers.word.docx import docx_text
from tests.server.documents.papers.report import report_pdf, scanned

OUTLINE = [
    (1, "heading", "BÁO CÁO THÁNG 11"),
    (1, "paragraph", "Chi bộ đã hoàn thành"),
    (1, "heading", "I. KẾT QUẢ"),
    (1, "item", "1. Nước sạch. Khu Nà"),
    (1, "item", "2. Sản xuất. Đã gieo"),
    (1, "item", "- Đàn trâu, bò được "),
    (1, "table", "Khu; Số hộ\nCó nước; "),
    (1, "paragraph", "Trong tháng, chi ủy "),
    (2, "heading", "II. PHƯƠNG HƯỚNG"),
    (2, "item", "1. Kéo ống nước cho "),
    (2, "item", "2. Thăm các hộ có ng"),
]


def untagged(pdf: bytes) -> bytes:
    assert b"/StructTreeRoot" in pdf
    return pdf.replace(b"/StructTreeRoot", b"/NoSuchTreeRoot")


@pytest.mark.parametrize("tagged", [True, False])
def test_pdf_text_is_extracted_in_reading_order(tagged: bool) -> None:
    text = pdf_text(report_pdf() if tagged else untagged(report_pdf()))
    body = [block for block in text.blocks if not block.aside]
    assert [(b.page, b.kind, b.labelled_text[:20]) for b in body] == OUTLINE
    assert [block.text for block in text.blocks if block.aside] == [
        *("ĐẢNG BỘ XÃ MƯỜNG THA", "CHI BỘ BẢN NÀ LÚA", "Số 12-BC/CB"),
        *("ĐẢNG CỘNG SẢN VIỆT NAM", "Nà Lúa, ngày 10 tháng 12 năm 2026"),
        *("Nơi nhận:", "- Đảng ủy xã,", "- Lưu chi bộ.", "T/M CHI BỘ", "BÍ THƯ", "Lò Văn Chung"),
    ]
    assert [run.text.strip() for run in body[1].runs if run.bold] == ["9 trên 10"]
    assert [(c.text, c.columns, c.rows) for c in body[6].rows[0]] == [
        ("Khu", 1, 2),
        ("Số hộ", 2, 1),
    ]
    # Footer and page number stood between these words.
    assert "đi làm ăn xa giúp phần còn lại" in body[7].text


def test_legacy_font_text_is_converted_and_garbled_text_dropped() -> None:
    legacy = pdf_text(typst.compile("Chi bé ®· häp, c¸c ®ång chÝ ®Òu cã mÆt".encode()))
    assert legacy.blocks[0].text == "Chi bộ đã họp, các đồng chí đều có mặt"
    wrong = pdf_text(typst.compile("Chł bĐż Ŋã hŏpř thŠŧng kŲŵ vłŧ ŋħĩ qŵŷt".encode()))
    assert (wrong.source, wrong.unread) == ("none", [1])


def test_scanned_pdf_has_no_text_without_ocr() -> None:
    text = pdf_text(scanned(report_pdf()))
    assert (text.source, text.blocks, text.unread) == ("none", [], [1])


def test_docx_paragraphs_get_page_numbers_from_pdf() -> None:
    document, out = docx.Document(), io.BytesIO()
    for line in ("Chi bộ đã hoàn thành 9 trên 10", "II. PHƯƠNG HƯỚNG", "Hết"):
        document.add_paragraph(line)
    document.save(out)
    text = located(docx_text(out.getvalue()).model_dump_json(), report_pdf())
    assert (text.source, [block.page for block in text.blocks]) == ("document", [1, 2, 2])


@pytest.mark.parametrize(
    ("first", "second", "indents", "blocks"),
    [
        ("Điều 1. Việc giữ rừng của các hộ dân", "1. Mỗi tổ cử hai người.", (2, 2), 2),
        ("Điều 1. Việc giữ rừng của các hộ dân", "1. Mỗi tổ cử hai người.", (0, 0), 2),
        ("2. Việc giữ rừng của các hộ trong bản", "a) Mỗi tổ cử hai người.", (2, 2), 2),
        ("Các hộ cùng giữ rừng và giữ mó nước", "Điều 2. Mó nước.", (2, 2), 2),
        ("Điều 3. Các hộ giữ rừng theo khoản", "1. Mỗi tổ cử hai người.", (0, 0), 1),
        ("Việc giữ rừng được giao cho dân ở tổ", "2. Mỗi hộ cử hai người.", (2, 0), 1),
        ("a) Việc giữ rừng được giao cho dân tổ", "2. Mỗi hộ cử hai người.", (0, 2), 1),
    ],
)
def test_numbered_line_after_a_full_line_is_judged_by_its_indent(
    first: str, second: str, indents: tuple[int, int], blocks: int
) -> None:
    source = (
        "#set page(width: 250pt, margin: (x: 20pt, y: 100pt))\n"
        f'#h({indents[0]}em)#"{first}"#linebreak(justify: true)#h({indents[1]}em)#"{second}"'
        "\n\nHết."
    )
    assert len(pdf_text(untagged(typst.compile(source.encode()))).blocks[:-1]) == blocks
