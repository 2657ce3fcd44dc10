"""Finds the tables of a page by their borders. A missing border merges two cells."""

from bisect import bisect
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from itertools import product

from server.documents.papers.pdf.page_words import Page, Rule, Word

NEAR = 3.0  # points: rules that are this close count as touching
MAX_RULES = 400  # a page with more rules in one direction shows a drawing, not a table


@dataclass(slots=True)
class Cell:
    columns: int
    rows: int
    words: list[Word] = field(default_factory=list)


class Grid:
    """A table's cells. The rules cut its area into slots, and a cell covers one or more slots."""

    def __init__(self, horizontal: list[Rule], vertical: list[Rule]) -> None:
        self._horizontal = horizontal
        self._vertical = vertical
        self._column_edges = _distinct([rule.at for rule in vertical] + _ends(horizontal))
        self._row_edges = _distinct([rule.at for rule in horizontal] + _ends(vertical))
        self._cells: dict[tuple[int, int], Cell] = {}  # by the row and the column of each slot
        self.rows: list[list[Cell]] = []
        for row in range(len(self._row_edges) - 1):
            self.rows.append([])
            for column in range(len(self._column_edges) - 1):
                if (row, column) not in self._cells:
                    self._add_cell(row, column)

    def _add_cell(self, row: int, column: int) -> None:
        """Adds the cell that begins at a slot and extends right and down to the next borders."""
        centre_x = (self._column_edges[column] + self._column_edges[column + 1]) / 2
        centre_y = (self._row_edges[row] + self._row_edges[row + 1]) / 2
        end_column = _next_border(self._vertical, self._column_edges, column, centre_y)
        end_row = _next_border(self._horizontal, self._row_edges, row, centre_x)
        cell = Cell(columns=end_column - column, rows=end_row - row)
        self.rows[-1].append(cell)
        for slot in product(range(row, end_row), range(column, end_column)):
            self._cells[slot] = cell

    def cell_of(self, word: Word) -> Cell | None:
        centre_x = (word.left + word.right) / 2
        centre_y = word.baseline - word.size / 3
        row = bisect(self._row_edges, centre_y) - 1
        column = bisect(self._column_edges, centre_x) - 1
        return self._cells.get((row, column))


def grids_of(page: Page) -> Iterator[Grid]:
    """Yields the page's bordered tables that have at least two columns."""
    horizontal = joined_rules(page.horizontal)
    vertical = joined_rules(page.vertical)
    if max(len(horizontal), len(vertical)) > MAX_RULES:
        return
    while vertical:
        grid = _take_grid(horizontal, vertical)
        if grid and any(len(row) > 1 for row in grid.rows):
            yield grid


def _take_grid(horizontal: list[Rule], vertical: list[Rule]) -> Grid | None:
    """Removes the last vertical rule and all rules connected to it, and returns their grid."""
    table_vertical = [vertical.pop()]
    table_horizontal = []
    for rule in table_vertical:  # the list grows during the loop
        for crossing_rule in _take_crossing_rules(horizontal, rule):
            table_horizontal.append(crossing_rule)
            table_vertical += _take_crossing_rules(vertical, crossing_rule)
    return Grid(table_horizontal, table_vertical) if len(table_horizontal) >= 2 else None


def _take_crossing_rules(candidates: list[Rule], rule: Rule) -> list[Rule]:
    crossing_rules = [candidate for candidate in candidates if _cross(candidate, rule)]
    for crossing_rule in crossing_rules:
        candidates.remove(crossing_rule)
    return crossing_rules


def joined_rules(rules: list[Rule]) -> list[Rule]:
    """Merges touching segments of the same border line."""
    places = _distinct(rule.at for rule in rules)
    borders = list[Rule]()
    segments = [Rule(places[bisect(places, r.at) - 1], r.start, r.end) for r in rules]
    for rule in sorted(segments, key=lambda r: (r.at, r.start)):
        if borders and borders[-1].at == rule.at and rule.start <= borders[-1].end + NEAR:
            borders[-1] = Rule(rule.at, borders[-1].start, max(borders[-1].end, rule.end))
        else:
            borders.append(rule)
    return borders


def _distinct(places: Iterable[float]) -> list[float]:
    distinct_places: list[float] = []
    for place in sorted(places):
        if not distinct_places or place - distinct_places[-1] > NEAR:
            distinct_places.append(place)
    return distinct_places


def _ends(rules: list[Rule]) -> list[float]:
    return [min(rule.start for rule in rules), max(rule.end for rule in rules)]


def _cross(rule: Rule, other: Rule) -> bool:
    return (
        rule.start - NEAR <= other.at <= rule.end + NEAR
        and other.start - NEAR <= rule.at <= other.end + NEAR
    )


def _next_border(rules: list[Rule], edges: list[float], start: int, along: float) -> int:
    """The index of the first edge after `start` that has a rule at `along`, or of the last edge."""
    last_index = len(edges) - 1
    for index in range(start + 1, last_index):
        rules_on_edge = (rule for rule in rules if abs(rule.at - edges[index]) <= NEAR)
        if any(rule.start <= along <= rule.end for rule in rules_on_edge):
            return index
    return last_index
