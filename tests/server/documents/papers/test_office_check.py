"""The check of Office files notices a faulty reader, at the place of the fault."""

import io
from pathlib import Path

import docx as word
import pytest
import typst
from docx.enum.style import WD_STYLE_TYPE
from docx.oxml import parse_xml

from server.documents.papers import office_subprocess
from server.documents.papers.office_check import checked
from server.documents.papers.printed_check import checked_in_print
from server.documents.papers.text import (
    Doubt,
    PaperText,
    TextBlock,
    TextCell,
    TextRun,
    within_limits,
)
from server.documents.papers.word import docx, docx_runs, docx_tables
from server.documents.papers.word.docx_listing import docx_listing
from tests.server.documents.papers import office_samples as samples
from tests.server.documents.papers import word_samples
from tests.server.documents.papers.office_samples import SECRET, W

FRACTION = (
    '<oMath xmlns="http://schemas.openxmlformats.org/officeDocument/2006/math">'
    "<f><num><r><t>2</t></r></num><den><r><t>3</t></r></den></f></oMath>"
)
NOTES = (
    f"<w:footnotes {W}>"
    '<w:footnote w:id="2"><w:p><w:r><w:t>Hộ nghèo được miễn.</w:t></w:r></w:p></w:footnote>'
    f'<w:footnote w:id="3"><w:p><w:r><w:t>{SECRET}</w:t></w:r></w:p></w:footnote></w:footnotes>'
)


def resolution() -> bytes:
    document = word.Document()
    document.styles.add_style("Hidden", WD_STYLE_TYPE.CHARACTER).font.hidden = True
    quorum = document.add_paragraph("Cần ít nhất ", "List Number")
    quorum._p.append(parse_xml(FRACTION))
    quorum.add_run(" số hộ đồng ý.")
    levy = document.add_paragraph(style="List Number")
    for text, style, note in (("Mỗi hộ góp năm ngày công", None, 2), (SECRET, "Hidden", 3)):
        levy.add_run(text, style)._r.append(parse_xml(f'<w:footnoteReference {W} w:id="{note}"/>'))
    document.add_paragraph("Chỉ tiêu như sau:", "List Number")
    rows = ["Việc|Năm 2026||Năm 2027", "|Kế hoạch|Kết quả|", "Thoát nghèo|10|11|12"]
    table = document.add_table(3, 4)
    for y, row in enumerate(rows):
        for x, text in enumerate(row.split("|")):
            table.cell(y, x).text = text
    table.cell(0, 1).merge(table.cell(0, 2))
    table.cell(0, 3).merge(table.cell(1, 3))
    document.add_paragraph("Giao chi ủy thực hiện.")
    document.save(file := io.BytesIO())
    return samples.with_parts(file.getvalue(), {"word/footnotes.xml": NOTES.encode()})


def doubts(text: PaperText | None) -> list[tuple[int, str, str]]:
    assert text is not None
    return [(at, d.kind, d.original) for at, block in enumerate(text.blocks) for d in block.doubts]


QUORUM = "Cần ít nhất 2/3 số hộ đồng ý."


@pytest.mark.parametrize(
    ("owner", "function", "result", "expected"),
    [
        (docx_runs, "equation_text", "", (0, "lost", QUORUM)),
        (docx_runs, "equation_text", "23", (0, "joined", QUORUM)),
        (docx._Reader, "_footnotes", [], (1, "lost", "Hộ nghèo được miễn.")),
        (
            docx_tables,
            "cell_span",
            docx_tables.CellSpan(1, joins_left=False, joins_above=False),
            (3, "joined", "Việc | Năm 2026 | Năm 2027"),
        ),
    ],
)
def test_handling_that_is_switched_off_is_noticed_at_its_place(
    monkeypatch: pytest.MonkeyPatch, owner: object, function: str, result: object, expected: object
) -> None:
    data = resolution()
    assert doubts(checked(docx.docx_text(data), docx_listing(data))) == []
    monkeypatch.setattr(owner, function, lambda *_: result)
    assert doubts(checked(docx.docx_text(data), docx_listing(data))) == [expected]


def test_hidden_text_comments_and_deletions_are_neither_missed_nor_quoted() -> None:
    for data in (samples.word_file(), samples.revised_word_file(), resolution()):
        assert SECRET not in repr(listing := docx_listing(data))
        assert doubts(checked(docx.docx_text(data), listing)) == []


def flat_sheet() -> bytes:
    rows = "".join(
        f'<table:table-row table:visibility="{visibility}"><table:table-cell>'
        f"<text:p>{text}</text:p></table:table-cell></table:table-row>"
        for text, visibility in (
            ("Quỹ", "visible"),
            (SECRET, "collapse"),
            ("Xin cảm ơn", "visible"),
        )
    )
    return samples.flat("spreadsheet", f'<table:table table:name="Quỹ">{rows}</table:table>')


@pytest.mark.parametrize("reader", ["slide_blocks", "sheet_blocks"])
def test_text_lost_from_slides_and_sheets_is_quoted_without_what_is_hidden(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path, reader: str
) -> None:
    whole, path = getattr(office_subprocess, reader), tmp_path / "flat"
    path.write_bytes(samples.flat_slides() if reader == "slide_blocks" else flat_sheet())
    monkeypatch.setattr(office_subprocess, reader, lambda *given: list(whole(*given))[:-1])
    found = doubts(office_subprocess.clean_file(path).text)
    assert [doubt[1:] for doubt in found] == [("lost", "Xin cảm ơn")]


def test_a_wrong_list_number_is_noticed_and_doubts_get_their_part_of_the_page() -> None:
    pdf = typst.compile(
        "#set page(height: 1000pt, margin: 100pt)\nMở đầu #pagebreak()\n\n1\\. Làm đường bản\n\n"
        "#rect(height: 300pt)\n\n7\\. Sửa cầu treo".encode()
    )
    blocks = [
        TextBlock(kind="item", label="1.", runs=[TextRun(text="Làm đường bản")]),
        TextBlock(kind="paragraph", doubts=[Doubt(kind="unread")]),
        TextBlock(kind="item", label="2.", runs=[TextRun(text="Sửa cầu treo")]),
    ]
    text = checked_in_print(PaperText(source="document", blocks=blocks), pdf)
    assert doubts(text) == [(1, "unread", ""), (2, "lost", "7. Sửa cầu treo")]
    places = [(d.page, *d.box[1::2]) for block in text.blocks for d in block.doubts if d.box]
    assert places == [pytest.approx(at, abs=0.01) for at in ((2, 0.11, 0.43), (2, 0.43, 0.44))]

    inked = Doubt(kind="unread", page=2, box=(0.1, 0.12, 0.3, 0.42))
    blocks.insert(2, TextBlock(kind="paragraph", doubts=[inked]))
    text = checked_in_print(PaperText(source="document", blocks=blocks), pdf)
    assert [doubt for block in text.blocks[:3] for doubt in block.doubts] == [inked]


@pytest.mark.parametrize("name", word_samples.READABLE)
def test_what_the_reader_understands_raises_no_doubt(name: str) -> None:
    data = word_samples.word(word_samples.READABLE[name][0], **word_samples.PARTS)
    assert doubts(checked(docx.docx_text(data), docx_listing(data))) == []


def test_sheet_beyond_the_text_limit_is_not_refused_as_empty(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("server.documents.papers.text.MAX_CHARACTERS", 3)
    cells = "<table:table-cell><text:p>52.000</text:p></table:table-cell>" * 2
    sheet = f'<table:table table:name="a"><table:table-row>{cells}</table:table-row></table:table>'
    (path := tmp_path / "sheet").write_bytes(samples.flat("spreadsheet", sheet))
    text = office_subprocess.clean_file(path).text
    assert text is not None
    assert text.cut


def test_table_over_the_limit_keeps_its_first_rows() -> None:
    long = TextCell(text="a" * 400_000)
    rows = [[TextCell(text="Tổ 1", rows=3), long], [long], [long]]
    text = within_limits("document", [TextBlock(kind="table", rows=rows)])
    assert (text.source, text.cut) == ("document", True)
    assert text.blocks[0].rows == [[TextCell(text="Tổ 1", rows=2), long], [long]]


def test_figures_of_a_matrix_raise_no_doubt_at_another_equation() -> None:
    m, p = word_samples.m, word_samples.p
    matrix = m("oMath", m("m", m("mr", e="1"), m("mr", e="2")))
    data = word_samples.word(p(word_samples.field(r"EQ \r(2)")) + p(matrix))
    assert doubts(checked(docx.docx_text(data), docx_listing(data))) == [(1, "unread", "")]
