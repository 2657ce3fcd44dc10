"""Checks the text of an Office file against a plain listing of its paragraphs and cells. Pure."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from pydantic import TypeAdapter

from server.base.user_text import one_line, shorten
from server.documents.papers.comparison import MAX_QUOTE, Comparison, SeenWord, tokens, with_doubts
from server.documents.papers.text import Doubt, GridCell, PaperText, full_rows


@dataclass(slots=True)
class CellPlace:
    table: int
    row: int
    column: int
    rows: int = 1
    columns: int = 1


@dataclass(frozen=True, slots=True)
class Listed:
    """A paragraph of the original."""

    text: str
    cell: CellPlace | None = None
    page: int | None = None  # of a slide


LISTING = TypeAdapter(list[Listed])


def checked(text: PaperText, listing: Sequence[Listed]) -> PaperText:
    """Adds doubts for words that the text lacks, and for cells in another row or column."""
    if text.cut:
        return text
    lines = [[SeenWord(one_line(w), line.page) for w in line.text.split()] for line in listing]
    comparison = Comparison(text.blocks, lines)
    return with_doubts(text, [*comparison.doubts(), *_moved_cells(text, listing, comparison)])


def _moved_cells(
    text: PaperText, listing: Sequence[Listed], comparison: Comparison
) -> Iterator[tuple[int, Doubt]]:
    """Yields a doubt for each table whose cells are not aligned as in the original."""
    grids = {
        block_index: full_rows(block.rows)
        for block_index, block in enumerate(text.blocks)
        if block.rows
    }
    cells_by_token = _cells_by_first_token(grids, comparison)
    # Each cell of the original is paired with the extracted cell that begins with its words.
    # The pairs are grouped by the index of the block and the number of the original table.
    tables: dict[tuple[int, int], list[tuple[CellPlace, GridCell]]] = defaultdict(list)
    for original_token, extracted_token in comparison.in_order().items():
        if extracted_token in cells_by_token and (
            place := listing[comparison.line_of(original_token)].cell
        ):
            tables[comparison.block_of[extracted_token], place.table].append(
                (place, cells_by_token[extracted_token])
            )
    for (index, _), cells in tables.items():
        if moved_place := _first_moved(cells, grids[index]):
            row = " | ".join(
                one_line(cell.text) for place, cell in cells if place.row == moved_place.row
            )
            yield index, Doubt(kind="joined", original=shorten(row, MAX_QUOTE))


def _cells_by_first_token(
    grids: dict[int, list[list[GridCell]]], comparison: Comparison
) -> dict[int, GridCell]:
    cells = {}
    for index, grid in grids.items():
        token = comparison.tokens_of(index).start
        for cell in dict.fromkeys(cell for row in grid for cell in row):
            if token_count := len(tokens(cell.text)):
                cells[token] = cell
                token += token_count
    return cells


def _first_moved(
    cells: list[tuple[CellPlace, GridCell]], grid: list[list[GridCell]]
) -> CellPlace | None:
    # A reader may drop empty rows and columns, so their numbers can differ.
    rows = {place.row: cell.row for place, cell in cells}
    columns = {place.column: cell.column for place, cell in cells}
    for place, cell in cells:
        spanned_rows = [rows[y] for y in range(place.row, place.row + place.rows) if y in rows]
        spanned_columns = range(place.column, place.column + place.columns)
        if any(
            grid[y][columns[x]] != cell
            for x in spanned_columns
            if x in columns
            for y in spanned_rows
        ):
            return place
    return None
