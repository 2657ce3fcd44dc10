"""Reads a Word table: as cells with their spans, or as paragraphs if it only places text."""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, replace
from itertools import chain, groupby
from xml.etree.ElementTree import Element

from server.documents.papers.formatting import SMALL_PICTURE, unread
from server.documents.papers.structure import SALUTATION, Paragraph, is_frame
from server.documents.papers.text import TextBlock, TextCell, full_rows
from server.documents.papers.word.docx_numbering import children, is_on, number, value

MAX_COLUMNS = 63  # as in Word
LONGEST_IN_FRAME = 300  # characters of a paragraph in the letterhead or among the recipients
Content = Paragraph | TextBlock  # the latter is a table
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


def cell_span(cell: Element) -> tuple[int, bool, bool]:
    """Returns a cell's columns, and whether it continues the cell to its left and the one above."""
    left, above = (value(cell, f"tcPr/{tag}") in ("", "continue") for tag in ("hMerge", "vMerge"))
    return max(1, min(number(value(cell, "tcPr/gridSpan"), 1), MAX_COLUMNS)), left, above


def table_content(table: Element, read: Read) -> Iterator[Content]:
    rows = list(_rows(table, read))
    texts = [cell.text for row in rows for cell in row]
    widest = max(map(len, rows), default=0)
    filled = [count for row in rows if (count := sum(bool(cell.content) for cell in row))]
    frame = len(filled) <= 4 and max(filled, default=0) <= 3 and is_frame(texts)
    frame = frame and not (len(filled) > 1 and min(filled) == 3)  # a column headed Nơi nhận
    if frame or len(rows) == 1 or widest == 1:
        addressees = _take_addressees(rows) if frame else []
        yield from _by_column(rows, frame)
        yield from addressees
    elif any(texts):
        yield TextBlock(kind="table", rows=[list(map(_text_cell, row)) for row in rows])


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
    above: dict[int, _Cell] = {}  # by their first column
    for row in children(table, "tr"):
        if row.find("trPr/del") is not None or is_on(value(row, "trPr/hidden")):
            continue
        column = min(number(value(row, "trPr/gridBefore"), 0), MAX_COLUMNS)
        cells = [_Cell([], 0, column)] if column else []
        before = above
        above = {}
        for sources, columns, joins_above in _joined_across(row):
            if joins_above and column in before and before[column].columns == columns:
                above[column] = before[column]  # Word neither shows nor numbers what it covers
                above[column].rows += 1
            else:
                kept = (source for source in sources if source.find("tcPr/cellDel") is None)
                content = [part for source in kept for part in read(source)]
                above[column] = _Cell(content, column, columns)
                cells.append(above[column])
            column += columns
        yield cells


def _joined_across(row: Element) -> list[tuple[list[Element], int, bool]]:
    joined: list[tuple[list[Element], int, bool]] = []
    for cell in children(row, "tc"):
        columns, left, above = cell_span(cell)
        sources, before, above = joined.pop() if left and joined else ([], 0, above)
        sources.append(cell)
        joined.append((sources, before + columns, above))
    return joined


def _take_addressees(rows: list[list[_Cell]]) -> list[Content]:
    """Removes "Kính gửi" and what follows it from a letterhead's cells, and returns that."""
    cells = list(chain(*rows))
    for at, cell in enumerate(cells):
        for line, part in enumerate(cell.content):
            if SALUTATION.match(part.text):
                taken = cell.content[line:]
                cell.content = cell.content[:line]
                if line == 0 and not is_frame(other.text for other in cells[at:]):
                    for other in cells[at:]:
                        taken += other.content
                        other.content = []
                return taken
    return []


def _by_column(rows: list[list[_Cell]], frame: bool) -> Iterator[Content]:
    """Yields the content column by column. A row across the whole table keeps its place."""
    width = max((cell.left + cell.columns for row in rows for cell in row), default=0)
    for across, group in groupby(rows, lambda row: any(cell.columns == width for cell in row)):
        for cell in sorted(chain(*group), key=lambda cell: cell.left):
            short = all(len(part.text) <= LONGEST_IN_FRAME for part in cell.content)
            aside = frame and short and (not across or is_frame_box(cell.content))
            yield from as_aside(cell.content) if aside else cell.content


def is_frame_box(content: list[Content]) -> bool:
    """Whether a lone cell or text box is a letterhead or a signature, without the main text."""
    return len(text := plain_text(content)) <= LONGEST_IN_FRAME and is_frame([text])


def as_aside(content: list[Content]) -> list[Content]:
    return [replace(part, aside=True) if isinstance(part, Paragraph) else part for part in content]


def _text_cell(cell: _Cell) -> TextCell:
    runs = [run for part in cell.content for run in part.runs]
    bold = bool(runs) and all(run.bold for run in runs)
    return TextCell(text=cell.text, columns=cell.columns, rows=cell.rows, bold=bold)
