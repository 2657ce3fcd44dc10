"""Reads a Word table: as cells with their spans, or as paragraphs if it only places text."""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, replace
from itertools import chain, groupby
from typing import NamedTuple
from xml.etree.ElementTree import Element

from server.documents.papers.formatting import SMALL_PICTURE, unread
from server.documents.papers.structure import SALUTATION, Paragraph, is_frame
from server.documents.papers.text import TextBlock, TextCell, full_rows
from server.documents.papers.word.docx_numbering import children, is_on, number, value

MAX_COLUMNS = 63  # as in Word
LONGEST_IN_FRAME = 300  # characters of a paragraph in the letterhead or among the recipients
# A frame is a table that only lays out a letterhead or the signatures. These limits count the
# rows and cells that have content.
MAX_FRAME_ROWS = 4
MAX_FRAME_COLUMNS = 3
Content = Paragraph | TextBlock  # a TextBlock is a table
Read = Callable[[Element], Iterable[Content]]


@dataclass(slots=True)
class _Cell:
    content: list[Content]
    left: int
    columns: int
    rows: int = 1

    @property
    def text(self) -> str:
        return plain_text(self.content)


class CellSpan(NamedTuple):
    columns: int
    joins_left: bool  # the cell continues the one to its left
    joins_above: bool


class _MergedCell(NamedTuple):
    """The cells of one row that Word shows as one."""

    elements: list[Element]
    columns: int
    joins_above: bool


def cell_span(cell: Element) -> CellSpan:
    joins_left = value(cell, "tcPr/hMerge") in ("", "continue")
    joins_above = value(cell, "tcPr/vMerge") in ("", "continue")
    columns = number(value(cell, "tcPr/gridSpan"), 1)
    return CellSpan(max(1, min(columns, MAX_COLUMNS)), joins_left, joins_above)


def table_content(table: Element, read: Read) -> Iterator[Content]:
    """Yields a table block, or the paragraphs of a frame, a single row or a single column."""
    rows = list(_rows(table, read))
    texts = [cell.text for row in rows for cell in row]
    has_one_column = max(map(len, rows), default=0) == 1
    if _has_frame_shape(rows) and is_frame(texts):
        addressees = _take_addressees(rows)
        yield from _by_column(rows, in_frame=True)
        yield from addressees
    elif len(rows) == 1 or has_one_column:
        yield from _by_column(rows, in_frame=False)
    elif any(texts):
        yield TextBlock(kind="table", rows=[list(map(_text_cell, row)) for row in rows])


def _has_frame_shape(rows: list[list[_Cell]]) -> bool:
    cell_counts = [sum(bool(cell.content) for cell in row) for row in rows]
    cell_counts = [count for count in cell_counts if count]
    if len(cell_counts) > MAX_FRAME_ROWS or max(cell_counts, default=0) > MAX_FRAME_COLUMNS:
        return False
    # Several full rows are a real table, even if one of its columns is headed "Nơi nhận".
    return not (len(cell_counts) > 1 and min(cell_counts) == MAX_FRAME_COLUMNS)


def plain_text(content: Iterable[Content]) -> str:
    """Returns the lines of a cell or a footnote. A table in it has bars between its cells."""
    lines: list[str] = []
    for part in content:
        if isinstance(part, Paragraph):
            lines.append(f"{part.label} {part.text}".strip())
        else:
            for row in full_rows(part.rows):
                cells = (cell.text if cell.column == x else "" for x, cell in enumerate(row))
                lines.append(" ".join(" | ".join(cells).split()))
    return "\n".join(lines).replace(SMALL_PICTURE, unread("picture"))


def _rows(table: Element, read: Read) -> Iterator[list[_Cell]]:
    """Yields the cells that begin in each visible row."""
    cells_above: dict[int, _Cell] = {}  # by their first column
    for row in children(table, "tr"):
        if row.find("trPr/del") is not None or is_on(value(row, "trPr/hidden")):
            continue
        column = min(number(value(row, "trPr/gridBefore"), 0), MAX_COLUMNS)
        new_cells = [_Cell([], 0, column)] if column else []
        cells_in_row = {}
        for merged_cell in _merge_across(row):
            cell = cells_above.get(column)
            if merged_cell.joins_above and cell and cell.columns == merged_cell.columns:
                cell.rows += 1  # Word neither shows nor numbers the content of a covered cell
            else:
                cell = _Cell(_cell_content(merged_cell, read), column, merged_cell.columns)
                new_cells.append(cell)
            cells_in_row[column] = cell
            column += merged_cell.columns
        cells_above = cells_in_row
        yield new_cells


def _cell_content(cell: _MergedCell, read: Read) -> list[Content]:
    content: list[Content] = []
    for element in cell.elements:
        if element.find("tcPr/cellDel") is None:
            content += read(element)
    return content


def _merge_across(row: Element) -> list[_MergedCell]:
    cells: list[_MergedCell] = []
    for element in children(row, "tc"):
        span = cell_span(element)
        if span.joins_left and cells:
            left_cell = cells[-1]
            left_cell.elements.append(element)
            cells[-1] = left_cell._replace(columns=left_cell.columns + span.columns)
        else:
            cells.append(_MergedCell([element], span.columns, span.joins_above))
    return cells


def _take_addressees(rows: list[list[_Cell]]) -> list[Content]:
    """Removes "Kính gửi" and what follows it from a letterhead's cells, and returns that."""
    cells = list(chain(*rows))
    for cell_index, cell in enumerate(cells):
        for part_index, part in enumerate(cell.content):
            if SALUTATION.match(part.text):
                addressees = cell.content[part_index:]
                cell.content = cell.content[:part_index]
                if part_index == 0 and not is_frame(
                    later_cell.text for later_cell in cells[cell_index:]
                ):
                    for later_cell in cells[cell_index:]:
                        addressees += later_cell.content
                        later_cell.content = []
                return addressees
    return []


def _by_column(rows: list[list[_Cell]], *, in_frame: bool) -> Iterator[Content]:
    """Yields the content column by column. A row across the whole table keeps its place."""
    width = max((cell.left + cell.columns for row in rows for cell in row), default=0)
    for is_full_width, group in groupby(
        rows, lambda row: any(cell.columns == width for cell in row)
    ):
        for cell in sorted(chain(*group), key=lambda cell: cell.left):
            is_short = all(len(part.text) <= LONGEST_IN_FRAME for part in cell.content)
            is_aside = in_frame and is_short and (not is_full_width or is_frame_box(cell.content))
            yield from as_aside(cell.content) if is_aside else cell.content


def is_frame_box(content: list[Content]) -> bool:
    """Whether a lone cell or text box is a letterhead or a signature, without the main text."""
    return len(text := plain_text(content)) <= LONGEST_IN_FRAME and is_frame([text])


def as_aside(content: list[Content]) -> list[Content]:
    return [replace(part, aside=True) if isinstance(part, Paragraph) else part for part in content]


def _text_cell(cell: _Cell) -> TextCell:
    runs = [run for part in cell.content for run in part.runs]
    bold = bool(runs) and all(run.bold for run in runs)
    return TextCell(text=cell.text, columns=cell.columns, rows=cell.rows, bold=bold)
