"""Extracts text blocks from spreadsheets and slides."""

from bisect import bisect_left
from collections.abc import Iterator
from itertools import groupby

from server.documents.papers.odf import (
    PARAGRAPHS,
    Element,
    Styles,
    centimetres,
    find,
    lines_of,
    name,
)
from server.documents.papers.odf_sheets import Cell, Sheet
from server.documents.papers.office_formats import MAX_CELLS, RejectedOffice
from server.documents.papers.text import TextBlock, TextCell, TextRun

_REPEATED_ON_SLIDES = ("page-number", "footer", "header", "date-time")


def sheet_blocks(sheets: list[Sheet]) -> Iterator[TextBlock]:
    """Yields each sheet as a table, with its title and note rows as paragraphs."""
    filled = [sheet for sheet in sheets if sheet.cells]
    for sheet in filled:
        if len(filled) > 1:
            yield TextBlock(kind="heading", level=1, runs=[TextRun(text=sheet.name)])
        rows = [list(row) for _, row in groupby(sheet.cells, lambda cell: cell.rows.start)]
        # A letterhead and the signatures have two cells in a row.
        least = min(3, max(2, *map(len, rows)))
        wide = [at for at, row in enumerate(rows) if len(row) >= least]
        first, end = (wide[0], wide[-1] + 1) if wide else (0, 0)
        while 0 < end < len(rows) and rows[end][0].rows.start == rows[end - 1][0].rows.stop:
            end += 1
        yield from _paragraphs(rows[:first])
        if wide:
            yield _table([cell for row in rows[first:end] for cell in row])
        yield from _paragraphs(rows[end:])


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
    """Yields each slide's text: the title, then the other shapes from top to bottom."""
    styles = Styles(root)
    for page, slide in enumerate(find(root, "office:body/*/draw:page"), 1):
        shapes = find(slide, "draw:*[not(self::draw:g)] | .//draw:g/draw:*[not(self::draw:g)]")
        for shape in sorted(shapes, key=_reading_order):
            if shape.get(name("presentation:class")) not in _REPEATED_ON_SLIDES:
                yield from _shape_blocks(shape, page, styles)


def _is_title(shape: Element) -> bool:
    return bool(shape.get(name("presentation:class")) == "title")


def _reading_order(shape: Element) -> tuple[bool, int, float]:
    top, left = (centimetres(shape.get(name(side))) for side in ("svg:y", "svg:x"))
    return not _is_title(shape), round(top), left


def _shape_blocks(shape: Element, page: int, styles: Styles) -> Iterator[TextBlock]:
    if shape.find(name("draw:object")) is not None:  # a chart or a formula
        return
    if rows := find(shape, "table:table//table:table-row"):
        cells = [
            [_slide_cell(cell, styles) for cell in find(row, "table:table-cell")] for row in rows
        ]
        if _lines(shape, styles):
            yield TextBlock(kind="table", rows=cells, page=page)
    elif _is_title(shape):
        if title := " ".join(_lines(shape, styles).split()):
            yield TextBlock(kind="heading", level=1, runs=[TextRun(text=title)], page=page)
    else:
        for paragraph in shape.iter(*PARAGRAPHS):
            if text := lines_of([paragraph], styles):
                runs = [TextRun(text=text)]
                if level := len(find(paragraph, "ancestor::text:list-item")):
                    yield TextBlock(kind="item", level=level, label="-", runs=runs, page=page)
                else:
                    yield TextBlock(kind="paragraph", runs=runs, page=page)


def _slide_cell(cell: Element, styles: Styles) -> TextCell:
    return TextCell(
        text=_lines(cell, styles),
        rows=int(cell.get(name("table:number-rows-spanned"), 1)),
        columns=int(cell.get(name("table:number-columns-spanned"), 1)),
    )


def _lines(element: Element, styles: Styles) -> str:
    return lines_of(element.iter(*PARAGRAPHS), styles)
