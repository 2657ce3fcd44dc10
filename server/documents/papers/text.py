"""Models of an attachment's extracted text: blocks in reading order, for any screen size."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from itertools import accumulate
from typing import Literal

from pydantic import ConfigDict, Field

from server.base.model import Model

MAX_BLOCKS = 10_000
MAX_CHARACTERS = 1_000_000  # 200 dense pages have about 700,000
MAX_GRID = 600_000  # rows times columns of one table

BlockKind = Literal["heading", "paragraph", "item", "table"]
TextSource = Literal["document", "pdf", "ocr", "none"]
_DEFAULTS_REQUIRED_IN_SCHEMA = ConfigDict(json_schema_serialization_defaults_required=True)


class UnreadableText(Exception):
    """Raised when a file is too damaged or too large to extract its text."""


class TextRun(Model):
    text: str
    bold: bool = False


class TextCell(Model):
    """As in HTML, the places that a merged cell covers are left out of their rows."""

    text: str  # its paragraphs, one per line
    columns: int = 1
    rows: int = 1
    bold: bool = False


class Doubt(Model):
    """A place where the extracted text may differ from the original."""

    kind: Literal["lost", "joined", "unread", "scanned"]
    original: str = ""  # the words of the original, if they are known
    page: int | None = None  # the page picture that shows it
    box: tuple[float, float, float, float] | None = None  # left, top, right, bottom, from 0 to 1


class TextBlock(Model):
    model_config = _DEFAULTS_REQUIRED_IN_SCHEMA

    kind: BlockKind
    level: int = 0  # of a heading or an item, from 1
    label: str = ""  # "I.", "2.", "a)" or "-", whether typed or automatic; not part of the runs
    runs: list[TextRun] = Field(default_factory=list)
    rows: list[list[TextCell]] = Field(default_factory=list)
    page: int = 1  # the page picture on which it begins
    aside: bool = False  # part of the letterhead or the signatures, not of the main text
    footnote: bool = False  # a footnote or an endnote; its label, "[1]", also stands in the text
    doubts: list[Doubt] = Field(default_factory=list)  # in this block, or directly after it

    @property
    def text(self) -> str:
        """The block's plain text without its list label. A table has one line per row."""
        if self.kind == "table":
            return "\n".join(_row_text(row) for row in self.rows)
        return "".join(run.text for run in self.runs)

    @property
    def labelled_text(self) -> str:
        return f"{self.label} {self.text}".strip()


class PaperText(Model):
    model_config = _DEFAULTS_REQUIRED_IN_SCHEMA

    source: TextSource  # "ocr" if any page was read by machine
    blocks: list[TextBlock] = Field(default_factory=list)
    unread: list[int] = Field(default_factory=list)  # pages that have only their picture
    pending: bool = False  # more text may come, from a background job
    cut: bool = False  # the end is missing, because the text is longer than the limits


def within_limits(source: TextSource, blocks: Iterable[TextBlock]) -> PaperText:
    """Builds a PaperText from the blocks, truncated at the size limits."""
    fitting_blocks: list[TextBlock] = []
    characters = 0
    for block in blocks:
        characters_left = MAX_CHARACTERS - characters
        characters += len(block.text) + len(block.label) + sum(map(len, block.rows))
        if len(fitting_blocks) == MAX_BLOCKS or characters > MAX_CHARACTERS:
            if len(fitting_blocks) < MAX_BLOCKS and (
                rows := _first_rows(block.rows, characters_left)
            ):
                fitting_blocks.append(block.model_copy(update={"rows": rows}))
            return PaperText(
                source=source if fitting_blocks else "none", blocks=fitting_blocks, cut=True
            )
        fitting_blocks.append(block)
    return PaperText(source=source if fitting_blocks else "none", blocks=fitting_blocks)


def _row_text(row: list[TextCell]) -> str:
    return "; ".join(cell.text for cell in row if cell.text)


def _first_rows(rows: list[list[TextCell]], max_characters: int) -> list[list[TextCell]]:
    """Returns the rows that fit, with merged cells shortened to end at the last of them."""
    sizes = (1 + len(row) + len(_row_text(row)) for row in rows)
    row_count = sum(total <= max_characters for total in accumulate(sizes))
    return [
        [_limit_row_span(cell, row_count - row_index) for cell in row]
        for row_index, row in enumerate(rows[:row_count])
    ]


def _limit_row_span(cell: TextCell, max_rows: int) -> TextCell:
    return cell if cell.rows <= max_rows else cell.model_copy(update={"rows": max_rows})


@dataclass(frozen=True, slots=True)
class GridCell:
    """A cell with the place of its top left corner. All places of a merged cell are equal."""

    text: str
    row: int
    column: int
    bold: bool = False


def full_rows(rows: Sequence[Sequence[TextCell]]) -> list[list[GridCell]]:
    """Returns a table as a rectangle, with a merged cell at every place that it covers.

    Short rows end in empty cells. Raises UnreadableText beyond MAX_GRID places.
    """
    grid: list[dict[int, GridCell]] = [{} for _ in rows]
    width = 0
    for top, cells in enumerate(rows):
        column = 0
        for cell in cells:
            while column in grid[top]:
                column += 1
            grid_cell = GridCell(cell.text, top, column, cell.bold)
            end = column + max(cell.columns, 1)
            if end * len(rows) > MAX_GRID:
                raise UnreadableText
            while column < end and column not in grid[top]:
                for row in grid[top : top + max(cell.rows, 1)]:
                    row[column] = grid_cell
                column += 1
            width = max(width, column)
    return [[row.get(x) or GridCell("", y, x) for x in range(width)] for y, row in enumerate(grid)]
