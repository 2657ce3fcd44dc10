"""Extracts text blocks from spreadsheets and slides."""

from bisect import bisect_left
from collections.abc import Iterator
from itertools import groupby

from server.documents.papers.formatting import unread, with_doubts
from server.documents.papers.office_formats import MAX_CELLS, RejectedOffice
from server.documents.papers.opendocument.odf import Element, Styles, find, name
from server.documents.papers.opendocument.odf_shapes import as_cell, box_of, shape_blocks, shapes_in
from server.documents.papers.opendocument.odf_sheets import Cell, Sheet
from server.documents.papers.opendocument.slide_order import Box, reading_order
from server.documents.papers.text import TextBlock, TextCell, TextRun

_REPEATED_ON_SLIDES = ("page-number", "footer", "header", "date-time")


def sheet_blocks(sheets: list[Sheet]) -> Iterator[TextBlock]:
    """Yields each sheet as a table, with its title and note rows as paragraphs."""
    return with_doubts(_sheets([sheet for sheet in sheets if sheet.cells or sheet.drawn]))


def _sheets(filled: list[Sheet]) -> Iterator[TextBlock]:
    for sheet in filled:
        if len(filled) > 1:
            yield TextBlock(kind="heading", level=1, runs=[TextRun(text=sheet.name)])
        rows = [list(row) for _, row in groupby(sheet.cells, lambda cell: cell.rows.start)]
        # A letterhead and the signatures have two cells in a row.
        least = min(3, max([2, *map(len, rows)]))
        wide = [at for at, row in enumerate(rows) if len(row) >= least]
        first, end = (wide[0], wide[-1] + 1) if wide else (0, 0)
        while 0 < end < len(rows) and rows[end][0].rows.start == rows[end - 1][0].rows.stop:
            end += 1
        yield from _paragraphs(rows[:first])
        if wide:
            yield _table([cell for row in rows[first:end] for cell in row])
        yield from _paragraphs(rows[end:])
        yield from sheet.drawn


def _paragraphs(rows: list[list[Cell]]) -> Iterator[TextBlock]:
    for cell in (cell for row in rows for cell in row):
        yield TextBlock(kind="paragraph", runs=[TextRun(text=cell.text, bold=cell.bold)])


def _table(cells: list[Cell]) -> TextBlock:
    """Builds a table block from the cells, dropping empty rows and columns."""
    tops = sorted({cell.rows.start for cell in cells})
    lefts = sorted({cell.columns.start for cell in cells})
    if len(tops) * len(lefts) > 2 * MAX_CELLS:
        raise RejectedOffice("office_too_large")
    grid: list[list[TextCell | None]] = [[TextCell(text="")] * len(lefts) for _ in tops]
    for cell in cells:
        top, bottom = (bisect_left(tops, at) for at in (cell.rows.start, cell.rows.stop))
        left, right = (bisect_left(lefts, at) for at in (cell.columns.start, cell.columns.stop))
        for row in grid[top:bottom]:
            row[left:right] = [None] * (right - left)
        grid[top][left] = TextCell(
            text=cell.text, bold=cell.bold, rows=bottom - top, columns=right - left
        )
    return TextBlock(
        kind="table", rows=[[cell for cell in row if cell is not None] for row in grid]
    )


def slide_blocks(root: Element) -> Iterator[TextBlock]:
    """Yields each slide's text: the title, then the other shapes in reading order."""
    styles = Styles(root)
    for page, slide in enumerate(find(root, "office:body/*/draw:page"), 1):
        blocks = list(_slide(slide, styles))
        if not all(map(_is_picture, blocks)):  # otherwise the whole page counts as unread
            yield from with_doubts(block.model_copy(update={"page": page}) for block in blocks)


def _slide(slide: Element, styles: Styles) -> Iterator[TextBlock]:
    content: dict[Box, list[TextBlock]] = {}
    titles: list[Box] = []
    for index, shape in enumerate(shapes_in(slide)):
        role = shape.get(name("presentation:class"))
        unfilled = shape.get(name("presentation:placeholder")) == "true"
        if unfilled or role in _REPEATED_ON_SLIDES or not (blocks := shape_blocks(shape, styles)):
            continue
        if role == "title":
            titles.append(box_of(shape, index))
            title = " ".join(as_cell(blocks).text.split())
            yield TextBlock(kind="heading", level=1, runs=[TextRun(text=title)])
        else:
            content[box_of(shape, index)] = blocks
    texts = [*titles, *(box for box, blocks in content.items() if not _is_picture(blocks[0]))]
    boxes = [b for b in content if not (_is_picture(content[b][0]) and _is_background(b, texts))]
    for part in reading_order(boxes):
        rows = [[part]] if isinstance(part, Box) else part
        blocks = [
            block for column in zip(*rows, strict=True) for b in column for block in content[b]
        ]
        if isinstance(part, Box) or any(block.rows for block in blocks):
            yield from blocks
        else:
            yield TextBlock(kind="table", rows=[[as_cell(content[b]) for b in row] for row in rows])


def _is_picture(block: TextBlock) -> bool:
    return block.text == unread("picture")


def _is_background(picture: Box, texts: list[Box]) -> bool:
    return bool(texts) and all(
        0 < text.left + text.width / 2 - picture.left < picture.width
        and 0 < text.top + text.height / 2 - picture.top < picture.height
        for text in texts
    )
