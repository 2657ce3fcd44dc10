"""The words of a PDF say what the page shows."""

import pytest

from server.documents.papers.pdf import layout, typed_words
from server.documents.papers.pdf.pdf_text import pdf_text
from tests.server.documents.papers.small_pdfs import drawn, typeset


def lines(pdf: bytes) -> list[str]:
    blocks = pdf_text(pdf).blocks
    assert [doubt for block in blocks for doubt in block.doubts] == []
    return [block.labelled_text for block in blocks]


def test_raised_lowered_struck_and_stacked_text_keeps_its_meaning() -> None:
    cases = {
        "Sân 200 m#super[2], 10#super[3] lít khí CO#sub[2].": "Sân 200 m², 10³ lít khí CO₂.",
        "Góp #strike[300 nghìn] 150 nghìn.": "Góp [gạch bỏ: 300 nghìn] 150 nghìn.",
        "Góp #strike[300]150 #underline[nghìn].": "Góp [gạch bỏ: 300]150 nghìn.",
        "Cần $2/3$ số hộ trong $1 1/2$ ngày.": "Cần 2/3 số hộ trong 1 1/2 ngày.",
        "Cần $display((12+3)/40)$ số hộ.": "Cần (12 + 3)/40 số hộ.",
        "Cộng #underline[300] \\ Cộng 150": "Cộng 300 Cộng 150",
        "Góp #text(white)[300] 150 nghìn.": "Góp 150 nghìn.",
        "CỘNG HÕA, NGÕ PHÖC, nhƣ trƣớc": "CỘNG HÒA, NGÕ PHÚC, như trước",
    }
    source = "#set super(typographic: false)\n#set sub(typographic: false)\n" + "\n\n".join(cases)
    assert lines(typeset(source)) == list(cases.values())


def test_footnotes_become_blocks_and_do_not_break_a_paragraph() -> None:
    pdf = typeset(
        "Sân 9 m#super[2] cho 12#footnote[Theo rà soát.] hộ và 5#footnote[Trừ hộ nghèo.] hộ"
        "#pagebreak() mới đến."
    )
    assert lines(pdf) == [
        "Sân 9 m² cho 12[1] hộ và 5[2] hộ mới đến.",
        "[1] Theo rà soát.",
        "[2] Trừ hộ nghèo.",
    ]
    assert [block.footnote for block in pdf_text(pdf).blocks] == [False, True, True]


@pytest.mark.parametrize("tracking", [-0.08, 0.15])
def test_words_without_space_characters_are_separated_at_any_spacing(tracking: float) -> None:
    words = "Đại hội Đảng bộ tỉnh lần thứ I"
    spaced = words.replace(" ", f"#h({0.25 + 2 * tracking}em);")
    (block,) = pdf_text(typeset(f"#set text(tracking: {tracking}em)\n{spaced}")).blocks
    assert block.text == words


def test_each_part_of_a_line_is_converted_by_its_font() -> None:
    parts = "/V 14 Tf (Giao ®ång chÝ bÝ th- ) Tj /T 14 Tf (Hà ) Tj /H 14 Tf (kiÓm tra) Tj"
    assert lines(drawn(f"BT 80 700 Td {parts} ET")) == ["Giao đồng chí bí thư Hà KIỂM TRA"]


def test_numbers_added_to_a_finished_page_stand_in_their_blanks() -> None:
    page = "BT /T 14 Tf 80 700 Td (Ngày) Tj 60 0 Td (tháng) Tj 60 0 Td (này.) Tj -120 -60 Td"
    pdf = drawn(f"{page} (Xong.) Tj 38 61 Td (15) Tj ET", "/V(12)/Rect[178 696 198 714]")
    assert lines(pdf) == ["Ngày 15 tháng 12 này.", "Xong."]


def test_row_cut_by_a_page_break_is_rejoined() -> None:
    table = "#table(columns: 2)[TT][Việc]"
    pdf = typeset(f"{table}[1][Các hộ không] #pagebreak() {table}[][được thả trâu][2][Họp bản]")
    assert lines(pdf) == ["TT; Việc\n1; Các hộ không được thả trâu", "TT; Việc\n2; Họp bản"]


def test_second_column_does_not_continue_a_list_item() -> None:
    pdf = drawn("BT /T 14 Tf 80 700 Td (Thu:) Tj 0 -20 Td (- Lúa) Tj 250 20 Td (Chi:) Tj ET")
    assert lines(pdf) == ["Thu:", "- Lúa", "Chi:"]


def test_page_typed_sideways_is_read() -> None:
    assert lines(drawn("BT /T 14 Tf 0 1 -1 0 200 80 Tm (Thu 12 ha) Tj ET")) == ["Thu 12 ha"]


def test_numbered_headings_are_not_running_headers() -> None:
    pdf = typeset("#set page(margin: 1cm)\nPhương án 1 #pagebreak() Phương án 2")
    assert lines(pdf) == ["Phương án 1", "Phương án 2"]


@pytest.mark.parametrize(
    ("module", "name", "broken", "original"),
    [
        (typed_words, "_position", lambda *_: "normal", "12"),
        (typed_words, "SPACE", 1, "bộ tỉnh"),
        (layout, "_paragraphs", lambda *_: [], "Đảng"),
    ],
)
def test_second_reading_notices_lost_and_joined_words(
    monkeypatch: pytest.MonkeyPatch, module: object, name: str, broken: object, original: str
) -> None:
    monkeypatch.setattr(module, name, broken)
    page = "Đảng bộ#h(0.25em)tỉnh còn 12#super(typographic: false)[1] hộ."
    (doubt,) = pdf_text(typeset(page)).blocks[0].doubts
    assert original in doubt.original
    assert (doubt.page, doubt.box is None) == (1, False)


def test_wrapped_web_address_is_rejoined() -> None:
    pdf = typeset(
        '#"https://a.example/1Xu" \\ wX0/edit \\ cho xã\n\n#"https://a.example" \\ cho xã'
    )
    assert lines(pdf) == ["https://a.example/1XuwX0/edit cho xã", "https://a.example cho xã"]


def test_letter_keeps_its_subject_whole_and_the_motto_of_its_enclosure() -> None:
    motto, day = "ĐẢNG CỘNG SẢN VIỆT NAM", "Nà Lúa, ngày 3 tháng 2 năm 2026"
    pdf = typeset(
        "#set page(margin: 2cm)\n#grid(columns: (1fr, 1fr), align: center)"
        f"[CHI BỘ \\ V/v rà soát \\ hộ nghèo][{motto} \\ {day}]"
        f"\n\nKính gửi Đảng ủy.#pagebreak() {motto}"
    )
    subject = "V/v rà soát hộ nghèo"
    assert lines(pdf) == ["CHI BỘ", motto, day, subject, "Kính gửi Đảng ủy.", motto]


def test_vertically_centred_cells_are_neither_raised_nor_mixed() -> None:
    rules = "75 680 22 45 re 97 680 100 45 re 75 650 22 30 re 97 650 100 30 re S"
    first = "80 700 Td (12) Tj 22 8 Td (Bà) Tj 35 0 Td (Hà) Tj -35 -16 Td (có ba con) Tj"
    second = "-22 -32 Td (13) Tj /T 10 Tf 25 4 Td (25) Tj"
    pdf = drawn(f"{rules} BT /T 14 Tf {first} {second} ET")
    assert lines(pdf) == ["12; Bà Hà có ba con\n13; 25"]


def test_opentype_superscripts_are_raised_and_old_style_digits_are_not() -> None:
    pdf = typeset(
        '#set text(font: "Libertinus Serif")\n#set super(typographic: true)\n'
        'Có 12#footnote[Theo xã.] lít CO#sub[2] và #text(number-type: "old-style")[1234567890].'
    )
    assert lines(pdf) == ["Có 12[1] lít CO₂ và 1234567890.", "[1] Theo xã."]


def test_item_that_fills_its_line_does_not_take_in_the_next() -> None:
    pdf = drawn("BT /T 14 Tf 80 700 Td (- Thu lúa mùa) Tj 0 -17 Td (- Bán ngô) Tj ET")
    assert lines(pdf) == ["- Thu lúa mùa", "- Bán ngô"]
