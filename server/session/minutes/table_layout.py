"""Lays a table of an adopted resolution out for a document. Pure."""

from server.session.log.resolution import Rows, placed_cells
from server.session.minutes.document import Table

MAX_HEAD = 300  # characters; a longer first row is not repeated on each page


def document_table(rows: Rows) -> Table:
    cells = list(placed_cells(rows))
    width = max(x + cell.columns for _, x, cell in cells)
    grid = [[""] * width for _ in rows]
    weights = [5] * width
    merged = []
    for y, x, cell in cells:
        grid[y][x] = cell.text
        if (span := (min(cell.rows, len(rows) - y), cell.columns)) != (1, 1):
            merged.append((y, x, *span))
        if cell.columns == 1:
            longest = max(map(len, cell.text.split()), default=0)
            wanted = max(longest + 2, len(cell.text) // 2)
            weights[x] = max(weights[x], min(wanted, 24 if width < 8 else 10))
    head, *body = map(tuple, grid)
    if merged or not body or not all(head) or len("".join(head)) > MAX_HEAD:
        return Table(tuple(weights), (), (head, *body), tuple(merged))
    return Table(tuple(weights), head, tuple(body))
