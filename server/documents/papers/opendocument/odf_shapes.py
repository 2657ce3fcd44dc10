"""Reads the shapes of slides and sheets: paragraphs with their list labels, tables and objects."""

import re
from collections.abc import Iterator

from server.documents.papers.equations import mathml_text
from server.documents.papers.formatting import unread
from server.documents.papers.opendocument.odf import (
    PARAGRAPHS,
    Element,
    Styles,
    centimetres,
    find,
    lines_of,
    name,
)
from server.documents.papers.opendocument.slide_order import Box
from server.documents.papers.text import TextBlock, TextCell, TextRun
from server.documents.papers.word.docx_numbering import number, written_number

LARGE_PICTURE = 150  # cm²: about a quarter of a slide
_FORMS = {"1": "decimal", "a": "lowerLetter", "A": "upperLetter", "i": "lowerRoman",
          "I": "upperRoman"}  # fmt: skip


def shapes_in(parent: Element) -> Iterator[Element]:
    """Yields the shapes under an element, also from inside groups and links."""
    for shape in parent.iterchildren(name("draw:*")):
        yield from shapes_in(shape) if shape.tag in (name("draw:g"), name("draw:a")) else [shape]


def box_of(shape: Element, index: int = 0) -> Box:
    top, left, height, width = (
        centimetres(shape.get(name(f"svg:{side}")) or shape.get(name(f"svg:{side}1")))
        for side in ("y", "x", "height", "width")
    )
    if moved := re.search(r"translate ?\((\S+) (\S+)\)", shape.get(name("draw:transform"), "")):
        left, top = map(centimetres, moved.groups())
    return Box(top, left, height, width, index)


def shape_blocks(shape: Element, styles: Styles) -> list[TextBlock]:
    if find(shape, "draw:object | draw:object-ole"):
        return [_paragraph(object_text(shape))]
    if rows := find(shape, "table:table//table:table-row"):
        cells = [[_cell(cell, styles) for cell in find(row, "table:table-cell")] for row in rows]
        table = TextBlock(kind="table", rows=cells)
        return [table] if table.text.strip() else []
    blocks = list(_paragraphs(shape, styles))
    box = box_of(shape)
    if not blocks and find(shape, "draw:image") and box.width * box.height >= LARGE_PICTURE:
        return [_paragraph(unread("picture"))]
    return blocks


def object_text(frame: Element) -> str:
    if (math := frame.find("*/{*}math")) is not None:
        return mathml_text(math)
    return unread("chart" if find(frame, ".//office:chart") else "object")


def as_cell(blocks: list[TextBlock], rows: int = 1, columns: int = 1) -> TextCell:
    text = "\n".join(block.labelled_text for block in blocks)
    return TextCell(text=text, rows=rows, columns=columns)


def _cell(cell: Element, styles: Styles) -> TextCell:
    spans = (cell.get(name(f"table:number-{axis}-spanned")) for axis in ("rows", "columns"))
    return as_cell(list(_paragraphs(cell, styles)), *(number(span, 1) for span in spans))


def _paragraph(text: str) -> TextBlock:
    return TextBlock(kind="paragraph", runs=[TextRun(text=text)])


def _paragraphs(shape: Element, styles: Styles) -> Iterator[TextBlock]:
    counts: dict[int, tuple[object, int]] = {}  # by level: the kind of numbering, and its last
    for paragraph in shape.iter(*PARAGRAPHS):
        if text := lines_of([paragraph], styles):
            level = len(find(paragraph, "ancestor::text:list"))
            counts = {outer: count for outer, count in counts.items() if outer <= level}
            if label := _next_label(paragraph, level, counts, styles):
                yield TextBlock(kind="item", level=level, label=label, runs=[TextRun(text=text)])
            else:
                yield _paragraph(text)


def _next_label(
    paragraph: Element, level: int, counts: dict[int, tuple[object, int]], styles: Styles
) -> str:
    """Counts as PowerPoint does: on from the level's last paragraph, if that is numbered alike."""
    item = paragraph.getparent()
    if item.tag != name("text:list-item") or paragraph.getprevious() is not None:
        return ""
    last_kind, last = counts.pop(level, (None, 0))
    style = styles.list_level(paragraph, level)
    if style is None or style.tag != name("text:list-level-style-number"):
        return "-"
    prefix, form, suffix = (
        style.get(name(f"style:num-{part}"), "") for part in ("prefix", "format", "suffix")
    )
    start = number(style.get(name("text:start-value")), 1)
    kind = (prefix, form, suffix, start)
    count = number(item.get(name("text:start-value")), last + 1 if kind == last_kind else start)
    counts[level] = kind, count
    return (
        f"{prefix}{written_number(count, _FORMS.get(form, form))}{suffix}".strip() if form else ""
    )
