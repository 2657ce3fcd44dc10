"""The reading order, list labels and objects of slides, and shapes on sheets."""

import io
import zipfile

import pytest
from lxml import etree

from server.documents.papers.opendocument.odf_sheets import prepare_sheets
from server.documents.papers.opendocument.odf_text import sheet_blocks, slide_blocks
from server.documents.papers.plain_equations import with_plain_equations
from server.documents.papers.text import TextBlock
from tests.server.documents.papers.office_samples import flat


def shape(content: str, x: float = 0, y: float = 0, width: float = 8, height: float = 1) -> str:
    content = content if content.startswith("<") else f"<text:p>{content}</text:p>"
    place = f'svg:x="{x}cm" svg:y="{y}cm" svg:width="{width}cm" svg:height="{height}cm"'
    return f"<draw:frame {place}>{content}</draw:frame>"


def row(texts: str, y: float, height: float = 1) -> str:
    return "".join(shape(text, 7.9 * n, y, 8, height) for n, text in enumerate(texts))


def read(shapes: str, styles: str = "") -> list[TextBlock]:
    slides = flat("presentation", f"<draw:page>{shapes}</draw:page>", styles)
    return list(slide_blocks(etree.fromstring(slides)))


LAYOUTS = {
    "comparison": (row("AB", 2) + row("ab", 3, 9), "A a B b"),
    "three columns between wide lines": (
        shape("Z", 0, 13, 24) + row("ABC", 2) + row("abc", 3, 9) + shape("T", 0, 0, 24),
        "T A a B b C c Z",
    ),
    "captions": (row("AB", 2) + row("ab", 3, 6) + row("12", 9), "A a 1 B b 2"),
    "four cards": (
        row("AB", 0) + row("ab", 1, 4) + row("CD", 6) + row("cd", 7, 4),
        "A a B b C c D d",
    ),
    "even grid": (row("AB", 0) + row("12", 2) + row("34", 4), "A; B\n1; 2\n3; 4"),
    "labels at the left": (
        shape("A", 0, 0, 2) + shape("a", 3, 0) + shape("B", 0, 2, 2) + shape("b", 3, 2, 8, 5),
        "A; a\nB; b",
    ),
    "background": (shape("<draw:image/>", 0, 0, 25, 19) + row("AB", 2), "A B"),
}


@pytest.mark.parametrize("layout", LAYOUTS)
def test_each_heading_stays_with_its_text(layout: str) -> None:
    shapes, expected = LAYOUTS[layout]
    assert " ".join(block.text for block in read(shapes)) == expected


@pytest.mark.parametrize(
    ("form", "start", "labels"), [("1", 1, "1) - 2)"), ("a", 3, "c) - d)"), ("I", 4, "IV) - V)")]
)
def test_automatic_numbers_count_on_after_sub_items(form: str, start: int, labels: str) -> None:
    def item(content: str, style: str) -> str:
        content = f"<text:list-item>{content}</text:list-item>"
        return f'<text:list text:style-name="{style}">{content}</text:list>'

    style = (
        '<text:list-style style:name="n"><text:list-level-style-number text:level="1"'
        f' style:num-format="{form}" style:num-suffix=")" text:start-value="{start}"/>'
        "</text:list-style>"
    )
    text = "<text:p>Góp công</text:p>"
    blocks = read(shape(item(text, "n") + item(item(text, "b"), "b") + item(text, "n")), style)
    assert " ".join(block.label for block in blocks) == labels


def test_formula_is_read_and_chart_and_large_picture_are_flagged() -> None:
    math = "<math><mn>1</mn><mfrac><mn>2</mn><mn>3</mn></mfrac></math>"
    blocks = read(
        shape(f"<draw:object>{math}</draw:object>")
        + shape("<draw:object><office:chart/></draw:object>", y=2)
        + shape("<draw:image/>", 0, 4, 20, 10)
    )
    assert [(block.text, len(block.doubts)) for block in blocks] == [
        ("1 2/3", 0),
        ("[chưa đọc được biểu đồ]", 1),
        ("[chưa đọc được hình]", 1),
    ]


def test_powerpoint_equation_becomes_text_in_its_line() -> None:
    line = "<r><t>Góp 1</t></r><m><oMath><f><num><t>2</t></num><den><t>3</t></den></f></oMath></m>"
    choices = f'<Choice Requires="a14"><sp><p>{line}</p></sp></Choice><Fallback><pic/></Fallback>'
    with zipfile.ZipFile(file := io.BytesIO(), "w") as archive:
        archive.writestr("slide.xml", f"<sld><AlternateContent>{choices}</AlternateContent></sld>")
    plain = zipfile.ZipFile(io.BytesIO(with_plain_equations(file.getvalue(), only_fields=False)))
    assert etree.fromstring(plain.read("slide.xml")).xpath("sp/p/r/t/text()") == ["Góp 1", " 2/3"]


def test_text_box_on_a_sheet_is_read_unless_its_row_is_hidden() -> None:
    rows = "".join(
        f'<table:table-row table:visibility="{shown}">'
        f"<table:table-cell>{shape(text)}</table:table-cell></table:table-row>"
        for text, shown in (("Trừ hộ nghèo", "visible"), ("KÍN", "collapse"))
    )
    root = etree.fromstring(flat("spreadsheet", f"<table:table>{rows}</table:table>"))
    assert [block.text for block in sheet_blocks(prepare_sheets(root)[0])] == ["Trừ hộ nghèo"]
