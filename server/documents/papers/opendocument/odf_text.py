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


def _sheets(sheets: list[Sheet]) -> Iterator[TextBlock]:
    for sheet in sheets:
        if len(sheets) > 1:
            yield TextBlock(kind="heading", level=1, runs=[TextRun(text=sheet.name)])
        rows = [list(row) for _, row in groupby(sheet.cells, lambda cell: cell.rows.start)]
        table_rows = _table_rows(rows)
        yield from _paragraphs(rows[: table_rows.start])
        if table_rows:
            yield _table([cell for index in table_rows for cell in rows[index]])
        yield from _paragraphs(rows[table_rows.stop :])
        yield from sheet.drawn


def _table_rows(rows: list[list[Cell]]) -> range:
    """The indices from the first wide row to the last, and of the rows that directly follow."""
    # A letterhead and the signatures have two cells in a row, so a wide row needs three cells,
    # unless no row of the sheet has that many.
    min_cells = 3 if any(len(row) >= 3 for row in rows) else 2
    wide_indices = [index for index, row in enumerate(rows) if len(row) >= min_cells]
    if not wide_indices:
        return range(0)
    end = wide_indices[-1] + 1
    while end < len(rows) and rows[end][0].rows.start == rows[end - 1][0].rows.stop:
        end += 1
    return range(wide_indices[0], end)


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
        is_placeholder = shape.get(name("presentation:placeholder")) == "true"
        if (
            is_placeholder
            or role in _REPEATED_ON_SLIDES
            or not (blocks := shape_blocks(shape, styles))
        ):
            continue
        if role == "title":
            titles.append(box_of(shape, index))
            title = " ".join(as_cell(blocks).text.split())
            yield TextBlock(kind="heading", level=1, runs=[TextRun(text=title)])
        else:
            content[box_of(shape, index)] = blocks
    yield from _in_reading_order(_without_backgrounds(content, titles))


def _without_backgrounds(
    content: dict[Box, list[TextBlock]], titles: list[Box]
) -> dict[Box, list[TextBlock]]:
    pictures = [box for box, blocks in content.items() if _is_picture(blocks[0])]
    text_boxes = titles + [box for box in content if box not in pictures]
    backgrounds = [box for box in pictures if _is_background(box, text_boxes)]
    return {box: blocks for box, blocks in content.items() if box not in backgrounds}


def _in_reading_order(content: dict[Box, list[TextBlock]]) -> Iterator[TextBlock]:
    """Yields the shapes' blocks. A grid of shapes becomes a table, unless it contains a table."""
    for part in reading_order(list(content)):
        if isinstance(part, Box):
            yield from content[part]
            continue
        boxes_by_column = [box for column in zip(*part, strict=True) for box in column]
        blocks = [block for box in boxes_by_column for block in content[box]]
        if any(block.rows for block in blocks):
            yield from blocks
        else:
            rows = [[as_cell(content[box]) for box in row] for row in part]
            yield TextBlock(kind="table", rows=rows)


def _is_picture(block: TextBlock) -> bool:
    return block.text == unread("picture")


def _is_background(picture: Box, texts: list[Box]) -> bool:
    return bool(texts) and all(
        0 < text.left + text.width / 2 - picture.left < picture.width
        and 0 < text.top + text.height / 2 - picture.top < picture.height
        for text in texts
    )
