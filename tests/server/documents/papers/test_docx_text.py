"""Extracting a DOCX file's text as Word shows it with all changes accepted."""

import pytest

from server.documents.papers.text import TextCell, UnreadableText, full_rows
from server.documents.papers.word import docx
from server.documents.papers.word.docx import docx_text
from tests.server.documents.papers.word_samples import (
    PARTS,
    READABLE,
    TCVN3,
    UNREADABLE,
    box,
    p,
    picture,
    r,
    shape,
    table,
    word,
)


def numbered(level: int, list_id: int = 1) -> str:
    return f'<w:numPr><w:ilvl w:val="{level}"/><w:numId w:val="{list_id}"/></w:numPr>'


def lines(data: bytes) -> list[str]:
    return [block.labelled_text for block in docx_text(data).blocks]


LEVELS = (("upperRoman", "%1."), ("decimal", "%2."), ("decimal", "%2.%3."), ("lowerLetter", "%4)"))
NUMBERING = (
    '<w:abstractNum w:abstractNumId="0">'
    + "".join(
        f'<w:lvl w:ilvl="{n}"><w:start w:val="1"/><w:numFmt w:val="{form}"/>'
        f'<w:lvlText w:val="{text}"/></w:lvl>'
        for n, (form, text) in enumerate(LEVELS)
    )
    + '</w:abstractNum><w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num>'
    + '<w:num w:numId="2"><w:abstractNumId w:val="0"/>'
    + '<w:lvlOverride w:ilvl="1"><w:startOverride w:val="7"/></w:lvlOverride></w:num>'
)


def test_docx_list_numbers_count_and_restart_as_in_word() -> None:
    places = [(0, 1), (1, 1), (1, 1), (2, 1), (3, 1), (3, 1), (0, 1), (1, 1), (1, 2), (1, 2)]
    body = "".join(p("Việc", numbered(*place)) for place in places)
    labels = [block.label for block in docx_text(word(body, numbering=NUMBERING)).blocks]
    assert labels == ["I.", "1.", "2.", "2.1.", "a)", "b)", "II.", "1.", "7.", "8."]


@pytest.mark.parametrize(
    ("typed", "kind", "label"),
    [
        (r("II- NHIỆM VỤ", "<w:b/>"), "heading", "II-"),
        (r("1. Công tác tư tưởng", "<w:b/>"), "heading", "1."),
        (r("1. Nước sạch. ", "<w:b/>") + r("Còn thiếu ống."), "item", "1."),
        (r("đ) Thu đảng phí"), "item", "đ)"),
        (r("+ Khu trên"), "item", "+"),
        (r("1.500.000 đồng đã thu"), "paragraph", ""),
        (r("3/2 là ngày thành lập Đảng"), "paragraph", ""),
        (r("-5 độ là rét hại"), "paragraph", ""),
        (r("V. I. Lênin đã viết"), "paragraph", ""),
    ],
)
def test_typed_list_numbers_become_labels_but_amounts_do_not(typed: str, kind: str, label: str):
    (block,) = docx_text(word(p(typed))).blocks
    assert (block.kind, block.label) == (kind, label)


def test_docx_styles_become_headings_and_bold_text() -> None:
    styles = (
        '<w:style w:styleId="u2"><w:name w:val="heading 2"/><w:rPr><w:b/></w:rPr></w:style>'
        '<w:style w:styleId="dam"><w:basedOn w:val="u2"/></w:style>'
    )
    body = p("Kết quả", '<w:pStyle w:val="u2"/>')
    body += p(r("Đạt ") + r("9 trên 10", '<w:rStyle w:val="dam"/>') + r(" việc"))
    heading, text = docx_text(word(body, styles=styles)).blocks
    assert (heading.kind, heading.level) == ("heading", 2)
    assert text.text == "Đạt 9 trên 10 việc"
    assert [run.text.strip() for run in text.runs if run.bold] == ["9 trên 10"]


def test_hidden_and_deleted_docx_text_is_omitted() -> None:
    field = "".join(
        f'<w:r><w:fldChar w:fldCharType="{mark}"/></w:r>{inside}'
        for mark, inside in (("begin", r("MẬT")), ("separate", r(" công")), ("end", ""))
    )
    changed = (
        r("Góp ")
        + f"<w:del>{r('MẬT')}</w:del><w:moveFrom>{r('MẬT')}</w:moveFrom>"
        + f"<w:ins>{r('2 ngày')}</w:ins>"
        + r("MẬT", "<w:vanish/>")
        + r("MẬT", '<w:rStyle w:val="an"/>')
        + field
        + '<w:r><w:commentReference w:id="1"/></w:r>'
    )
    struck = p(f"<w:del>{r('MẬT')}</w:del>", numbered(1) + "<w:rPr><w:del/></w:rPr>")
    row = table([p("MẬT"), p("MẬT")]).replace("<w:tr>", "<w:tr><w:trPr><w:del/></w:trPr>")
    data = word(
        struck + p(changed, numbered(1)) + row + row.replace("w:del", "w:hidden"),
        numbering=NUMBERING,
        styles='<w:style w:styleId="an"><w:rPr><w:vanish/></w:rPr></w:style>',
        comments=f'<w:comment w:id="1">{p("MẬT")}</w:comment>',
    )
    assert lines(data) == ["1. Góp 2 ngày công"]


def test_merged_table_cells_keep_spans_and_letterhead_becomes_text() -> None:
    head = table([p("CHI BỘ NÀ LÚA"), p("ĐẢNG CỘNG SẢN VIỆT NAM")], [p("Số 1"), p("Ngày 2")])
    tall, wide = '<w:tcPr><w:vMerge w:val="restart"/></w:tcPr>', '<w:gridSpan w:val="2"/>'
    figures = table(
        [tall + p("Khu"), f"<w:tcPr>{wide}</w:tcPr>" + p("Số hộ")],
        ["<w:tcPr><w:vMerge/></w:tcPr><w:p/>", p("Có"), p("Chưa")],
        [p("", numbered(1)), p("- 7"), p("18")],
    )
    *frame, last = docx_text(word(head + figures, numbering=NUMBERING)).blocks
    assert [block.text for block in frame if block.aside][:3] == [
        *("CHI BỘ NÀ LÚA", "Số 1", "ĐẢNG CỘNG SẢN VIỆT NAM")
    ]
    assert [[(c.text, c.columns, c.rows) for c in row] for row in last.rows] == [
        [("Khu", 1, 2), ("Số hộ", 2, 1)],
        [("Có", 1, 1), ("Chưa", 1, 1)],
        [("1.", 1, 1), ("- 7", 1, 1), ("18", 1, 1)],
    ]


def test_footnotes_are_appended_and_legacy_fonts_become_unicode() -> None:
    cited = r("Chi bé ®· häp th\xadêng kú") + '<w:r><w:footnoteReference w:id="2"/></w:r>'
    notes = f'<w:footnote w:id="2">{p("Ngµy 3")}</w:footnote>'
    assert lines(word(p(cited), footnotes=notes)) == ["Chi bộ đã họp thường kỳ[1]", "[1] Ngày 3"]


@pytest.mark.parametrize(
    "data",
    [
        b"",
        word(p("Cụt"))[:-30],
        word("<w:p>"),
        word("<w:sdt>" * 200 + "</w:sdt>" * 200),
        word(p("a" * 300_000)),
        word("<w:p/>" * 3000),
    ],
    ids=["empty", "cut", "malformed", "deep", "large", "many"],
)
def test_damaged_or_oversized_docx_raises_unreadable_text(
    data: bytes, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(docx, "MAX_PART", 200_000)
    monkeypatch.setattr(docx, "MAX_ELEMENTS", 2000)
    with pytest.raises(UnreadableText):
        docx_text(data)


def test_strikethrough_superscript_and_symbols_survive_as_plain_text() -> None:
    struck, raised = "<w:strike/>", '<w:vertAlign w:val="superscript"/>'
    box = '<w:r><w:sym w:font="Wingdings" w:char="F0A8"/></w:r>'
    body = (
        p(r("Thu ") + r("500.", struck) + r("000 ", "<w:dstrike/>") + r("200.000 đồng"))
        + p(r("Trồng 10") + r("3", raised) + r(" cây", '<w:strike w:val="0"/>'))
        + p(r("Rét 5") + r("o", raised) + r("C"))
        + p(r("Đồng ý ") + box)
    )
    assert lines(word(body)) == [
        "Thu [gạch bỏ: 500.000] 200.000 đồng",
        "Trồng 10³ cây",
        "Rét 5°C",
        "Đồng ý ☐",
    ]


@pytest.mark.parametrize("sample", READABLE)
def test_sample_reads_as_its_author_means_it(sample: str) -> None:
    body, expected = READABLE[sample]
    blocks = docx_text(word(body, **PARTS)).blocks
    assert [block.labelled_text for block in blocks] == expected
    assert all(block.footnote == block.label.startswith("[") for block in blocks)
    assert not any(block.doubts for block in blocks)


@pytest.mark.parametrize("sample", UNREADABLE)
def test_content_that_is_not_understood_is_flagged_at_its_place(sample: str) -> None:
    body, what = UNREADABLE[sample]
    blocks = docx_text(word(p("Mức góp như sau:") + body + p("Hết."))).blocks
    assert [len(block.doubts) for block in blocks] == [0, 1, 0]
    assert blocks[1].text.endswith(f"[chưa đọc được {what}]")


def test_logo_rules_ornament_signature_and_hidden_box_leave_nothing() -> None:
    ornament = '<w:r><w:sym w:font="Wingdings" w:char="F09A"/></w:r>'
    rules = shape("<v:imagedata/>", "width:4cm;height:1cm") + picture(5, 0.1)
    body = p(picture(3, 3)) + p(ornament) + p("Cấy lúa.") + p(rules)
    body += p(box("KÍN", "visibility:hidden")) + p("BÍ THƯ") + p(picture(7, 4))
    assert lines(word(body)) == ["Cấy lúa.", "BÍ THƯ"]


@pytest.mark.parametrize(
    ("text", "aside"),
    [("DỰ THẢO", True), ("Mẫu số 02-KNĐ", True), ("Dự thảo gửi các hộ.", False), ("15", False)],
)
def test_only_stamps_and_form_numbers_are_set_aside(text: str, aside: bool) -> None:
    blocks = docx_text(word(p(box(text) + r("NGHỊ QUYẾT")))).blocks
    assert {block.text: block.aside for block in blocks} == {text: aside, "NGHỊ QUYẾT": False}


def test_default_font_applies_to_text_and_automatic_labels() -> None:
    styles = f"<w:docDefaults><w:rPrDefault><w:rPr>{TCVN3}</w:rPr></w:rPrDefault></w:docDefaults>"
    numbering = NUMBERING.replace('"%2."', '"§iÒu %2."')
    data = word(p("Chi bé", numbered(1)), styles=styles, numbering=numbering)
    assert lines(data) == ["Điều 1. Chi bộ"]


def test_every_kind_of_span_keeps_figures_under_their_headings() -> None:
    def cell(text: str, span: str) -> str:
        return f"<w:tcPr><w:{span}/></w:tcPr>{p(text)}"

    body = table(
        [cell("Năm", 'hMerge w:val="restart"'), cell("", "hMerge")],
        [cell("Lúa", 'vMerge w:val="restart"'), p("11"), p("11")],
        [cell("", "vMerge"), cell("22", 'gridSpan w:val="2"')],
        [p("Ngô")],
    ).replace("<w:tr>", '<w:tr><w:trPr><w:gridBefore w:val="1"/></w:trPr>', 1)
    grid = full_rows(docx_text(word(body)).blocks[0].rows)
    texts = ["|".join(cell.text for cell in row) for row in grid]
    assert texts == ["|Năm|Năm", "Lúa|11|11", "Lúa|22|22", "Ngô||"]
    assert [row[1] == row[2] for row in grid] == [True, False, True, False]


def test_table_with_too_many_places_is_refused() -> None:
    with pytest.raises(UnreadableText):
        full_rows([[TextCell(text="", columns=10**9)]])
