"""Ink that gave no text starts OCR or is shown as a picture."""

from pathlib import Path

import pytest

from server.documents.papers.ocr import recognise
from server.documents.papers.pdf import pdf_text as reader
from server.documents.papers.pdf.page_words import recognised_page
from server.documents.papers.pdf.pdf_text import located, pdf_text
from server.documents.papers.render_subprocess import open_pdf, render_pages
from server.documents.papers.text import Doubt, PaperText, TextBlock, TextRun
from tests.server.documents.papers.small_pdfs import drawn, picture, typeset

BEFORE, AFTER = "Kết quả như sau:", "Đề nghị cho ý kiến."
NOTICE = "Mỗi bản cử hai người dự hội nghị tại nhà văn hóa xã vào ngày 15 tháng 3."
TABLE = "#table(columns: (1fr, 1fr))[Nà Lúa dưới][42][Nà Lúa trên][18]"
PASSAGES = {
    "bars": "#stack(dir: ltr, spacing: 1cm, ..(2, 3, 1).map(n => "
    "box(height: 3cm, align(bottom, rect(width: 1cm, height: n * 1cm, fill: aqua)))))",
    "curve": "#curve(curve.line((4cm, 5mm)), curve.line((8cm, 1mm)), curve.line((12cm, 6mm)))",
    "pie": "#circle(radius: 2cm, fill: olive)",
    "formula": "$ sum_(i=1)^n x_i $",
    "upended": "#rotate(-90deg, reflow: true)[Số hộ]",
    "overtyped": "Tháng 5#h(-6pt)4",
}


def around(passage: str) -> bytes:
    return typeset(f"#v(7cm)\n{BEFORE}\n#v(15mm)\n{passage}\n#v(15mm)\n{AFTER}")


def doubted(text: PaperText) -> list[str]:
    return [block.text for block in text.blocks for doubt in block.doubts if doubt.kind == "unread"]


def stamped_scan(turn: int) -> bytes:
    scan = picture(f"{NOTICE}\n\n{NOTICE}", 'paper: "a4"')
    return typeset(
        "#set page(width: auto, height: auto, margin: 0pt)\n"
        f"#rotate({turn}deg, reflow: true, {scan})\n"
        f"#place(top, dy: 4pt, box(width: 18cm, text(7pt)[{'Văn phòng Đảng ủy xã ký. ' * 15}]))"
    )


def test_pasted_table_is_shown_at_its_place_in_a_pdf_and_an_office_file() -> None:
    pdf = around(f"#{picture(TABLE)}")
    blocks = [TextBlock(kind="paragraph", runs=[TextRun(text=text)]) for text in (BEFORE, AFTER)]
    office = PaperText(source="document", blocks=blocks).model_dump_json()
    for text in (pdf_text(pdf), located(office, pdf)):
        assert (doubted(text), text.unread) == ([BEFORE], [])
        assert text.blocks[0].doubts[0].box == pytest.approx((0.11, 0.40, 0.70, 0.47), abs=0.02)


@pytest.mark.parametrize("name", PASSAGES)
def test_passage_that_text_cannot_render_is_doubted(name: str) -> None:
    (block,) = doubted(pdf_text(around(PASSAGES[name])))
    assert block != AFTER


def test_ordinary_page_has_no_doubt() -> None:
    page = f"""#set page(numbering: "1", background: rotate(-45deg, text(90pt, silver)[DỰ THẢO]))
    #align(center, circle(radius: 1cm, fill: orange))
    #line(length: 100%, stroke: (dash: "dotted"))
    #list(marker: circle(radius: 3pt, fill: black))[#highlight[{BEFORE}]][#underline[{AFTER}]]
    #set table(fill: (x, y) => if y == 0 {{ gray }})
    {TABLE}
    #rect(radius: 6pt)[{NOTICE}]
    #circle(radius: 18mm, stroke: 2pt + red)
    #align(right)[BÍ THƯ #curve(curve.cubic((3cm, 4cm), (-1cm, 1cm), (3cm, 0cm))) Lò Văn Chung]"""
    text = pdf_text(typeset(page))
    assert (text.unread, [block.doubts for block in text.blocks if block.doubts]) == ([], [])


@pytest.mark.parametrize("turn", [0, 90])
def test_scan_needs_ocr_however_long_its_stamp_is(turn: int) -> None:
    text = pdf_text(stamped_scan(turn))
    assert (text.unread, text.blocks) == ([1], [])


@pytest.mark.needs("tesseract")
async def test_sideways_scan_under_an_upright_stamp_is_read(tmp_path: Path) -> None:
    pdf = stamped_scan(270)
    text = pdf_text(pdf, recognised={1: await recognise(tmp_path, pdf, 1)})
    assert "nhà văn hóa xã vào ngày 15" in text.blocks[0].text
    assert doubted(text) == []


@pytest.mark.parametrize(("confidence", "doubts"), [(96, 0), (70, 1), (None, 1)])
def test_number_that_ocr_skipped_or_guessed_is_doubted(confidence: int | None, doubts: int) -> None:
    scan = picture("#place(dx: 100pt, dy: 400pt)[Góp #h(10pt) 150]", "margin: 0pt")
    pdf = typeset(f"#set page(margin: 0pt)\n#rotate(180deg, {scan})")
    rows = ["", "1 1 0 0 0 0 0 0 595 842 -1 ", "5 1 1 1 1 1 100 398 26 16 96 Góp"]
    rows += [f"5 1 1 1 1 2 134 398 32 16 {confidence} 150"] if confidence else []
    (block,) = pdf_text(pdf, recognised={1: (180, "\n".join(rows).replace(" ", "\t"))}).blocks
    upside_down = pytest.approx((0.72, 0.5, 0.84, 0.53), abs=0.02)
    assert [doubt.box for doubt in block.doubts] == [*[upside_down] * doubts, None]


def test_page_of_outlined_letters_needs_ocr() -> None:
    strokes = " ".join(f"{x} 500 m {x + 4} 510 l" for x in range(100, 400, 6))
    assert pdf_text(drawn(f"{strokes} S")).unread == [1]


def test_doubt_on_a_tall_page_refers_to_its_page_picture() -> None:
    pdf = typeset(f"#set page(height: 90cm)\n{AFTER} #v(70cm) {BEFORE} {PASSAGES['pie']}")
    (doubt,) = pdf_text(pdf).blocks[1].doubts
    assert doubt.page
    assert doubt.box
    shown = list(render_pages(open_pdf(pdf)))[doubt.page - 1]
    left, top, right, bottom = doubt.box
    middle = int((left + right) / 2 * shown.width), int((top + bottom) / 2 * shown.height)
    assert shown.getpixel(middle) == (61, 153, 112)


def test_pictures_are_doubted_when_no_time_is_left(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(reader, "INK_SECONDS", -1)
    assert doubted(pdf_text(around(f"#{picture(TABLE)}"))) == [BEFORE]


@pytest.mark.parametrize("confidence", [96, 50])
def test_number_beside_a_seal_is_kept_and_a_speck_is_not(confidence: int) -> None:
    pdf = typeset(
        "#set page(margin: 0pt)\n"
        "#place(dx: 300pt, dy: 390pt, circle(radius: 18mm, stroke: 2pt + red))"
    )
    words = [(180, 9, "¬"), (230, 96, "cho"), (260, 96, "lớp"), (290, confidence, "9")]
    rows = ["", "1 1 0 0 0 0 0 0 595 842 -1 "]
    rows += [f"5 1 1 1 1 1 {left} 400 24 14 {sure} {text}" for left, sure, text in words]
    (block,) = pdf_text(pdf, recognised={1: (0, "\n".join(rows).replace(" ", "\t"))}).blocks
    assert (block.text, len(block.doubts) > 1) == ("cho lớp 9", confidence == 50)


def test_doubt_follows_its_own_paragraph_when_an_earlier_one_has_the_same_words() -> None:
    pdf = around(f"Theo Nghị định \\ số 116.\n\nNghị định số 116.\n\n#{picture(TABLE)}")
    assert doubted(pdf_text(pdf)) == ["Nghị định số 116."]


@pytest.mark.parametrize(
    ("printed", "sign"),
    [("√2", "√2"), ("#box(circle(radius: 4.5pt, circle(radius: 2pt), inset: 0pt))", "☒")],
)
def test_sign_is_doubted_only_if_the_office_text_lacks_it(printed: str, sign: str) -> None:
    pdf = around(f"Đồng ý #h(3mm) {printed}")
    for read in (sign, ""):
        block = TextBlock(kind="paragraph", runs=[TextRun(text=f"{BEFORE} Đồng ý {read}")])
        text = located(PaperText(source="document", blocks=[block]).model_dump_json(), pdf)
        assert bool(doubted(text)) == (not read)


def ocr_of(*lines: str, confidence: int = 96) -> tuple[int, str]:
    rows = ["", "1 1 0 0 0 0 0 0 595 842 -1 "]
    rows += [
        f"5 1 1 1 {n} 1 100 {398 + 50 * n} 30 16 {confidence} {w}" for n, w in enumerate(lines)
    ]
    return 0, "\n".join(rows).replace(" ", "\t")


def test_scanned_page_is_shown_whole_and_of_many_guesses_only_the_numbers() -> None:
    words = ["UBND", "150", "CCB", "MTTQ", "họp"]
    placed = (f"#place(dx: 100pt, dy: {400 + 50 * n}pt)[{w}]" for n, w in enumerate(words))
    pdf = typeset(f"#set page(margin: 0pt)\n#{picture(''.join(placed), 'margin: 0pt')}")
    text = pdf_text(pdf, recognised={1: ocr_of(*words, confidence=70)})
    number, whole = (doubt for block in text.blocks for doubt in block.doubts)
    assert number.box == pytest.approx((0.16, 0.53, 0.23, 0.56), abs=0.02)
    assert text.blocks[-1].doubts == [whole] == [Doubt(kind="scanned", page=1)]
    assert number.kind == "lost"


def test_signature_stamp_on_a_scan_does_not_interrupt_a_sentence() -> None:
    pdf = typeset("#v(15cm) Ký bởi: Đảng ủy\n\nNgày ký: 29.12.2016 #pagebreak()")
    blocks = pdf_text(pdf, recognised={1: ocr_of("Nộp"), 2: ocr_of("thuế.")}).blocks
    assert [block.text for block in blocks] == ["Nộp thuế.", "Ký bởi: Đảng ủy Ngày ký: 29.12.2016"]
    assert [doubt.page for doubt in blocks[-1].doubts] == [1, 2]


def test_signature_stamp_on_a_typed_page_does_not_interrupt_a_sentence() -> None:
    stamp = r"#place(top, dx: -2cm, dy: 3cm)[Ký bởi: Đảng ủy \ Ngày ký: 07.02.2017 \ 11:12:56]"
    blocks = pdf_text(typeset(f"#v(15cm) Nộp {stamp} #pagebreak() thuế.")).blocks
    assert [block.text for block in blocks if not block.aside] == ["Nộp thuế."]


def test_signers_title_above_the_recipients_stays_before_the_name() -> None:
    lines = [(0, 424, "Nơi nhận:"), (330, 400, "KT. BÍ THƯ"), (330, 470, "Lò Văn Chung")]
    pdf = typeset("".join(f"#place(dx: {x}pt, dy: {y}pt)[{text}]" for x, y, text in lines))
    assert [block.text for block in pdf_text(pdf).blocks] == [text for _, _, text in lines]


@pytest.mark.parametrize(
    ("line", "trusted"),
    [
        ("ngày 8 tháng 4 năm 2015", True),
        ("ngày tháng 4 năm 2015", False),
        ("ngày 8 tháng năm 2015", False),
        ("II.", True),
        ("I.", False),
    ],
)
def test_ocr_is_not_trusted_with_a_gap_in_a_date_or_a_numeral_too_wide(line, trusted) -> None:
    rows = ["", "1 1 0 0 0 0 0 0 595 842 -1 "]
    rows += [f"5 1 1 1 1 1 {30 * n} 400 23 16 95 {w}" for n, w in enumerate(line.split())]
    page = recognised_page(1, "\n".join(rows).replace(" ", "\t"))
    assert (len(page.read) == len(page.words)) == trusted
