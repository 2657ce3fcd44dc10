"""Finds the tables of a page by their borders. A missing border merges two cells."""

from bisect import bisect
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from itertools import pairwise

from server.documents.papers.pdf.page_words import Page, Rule, Word

NEAR = 3.0  # points
MAX_RULES = 400  # of one direction; more are a drawing


@dataclass(slots=True)
class Cell:
    columns: int
    rows: int
    words: list[Word] = field(default_factory=list)


class Grid:
    def __init__(self, horizontal: list[Rule], vertical: list[Rule]) -> None:
        self._xs = _distinct([r.at for r in vertical] + _ends(horizontal))
        self._ys = _distinct([r.at for r in horizontal] + _ends(vertical))
        self.rows: list[list[Cell]] = []
        self._cells: dict[tuple[int, int], Cell] = {}
        across = [(a + b) / 2 for a, b in pairwise(self._xs)]
        down = [(a + b) / 2 for a, b in pairwise(self._ys)]
        for y, middle in enumerate(down):
            self.rows.append([])
            for x, centre in enumerate(across):
                if (y, x) in self._cells:
                    continue
                right = x + 1
                below = y + 1
                while right < len(across) and not _drawn(vertical, self._xs[right], middle):
                    right += 1
                while below < len(down) and not _drawn(horizontal, self._ys[below], centre):
                    below += 1
                cell = Cell(right - x, below - y)
                self.rows[-1].append(cell)
                self._cells |= {(j, i): cell for j in range(y, below) for i in range(x, right)}

    def cell_of(self, word: Word) -> Cell | None:
        y = bisect(self._ys, word.baseline - word.size / 3) - 1
        return self._cells.get((y, bisect(self._xs, (word.left + word.right) / 2) - 1))


def grids_of(page: Page) -> Iterator[Grid]:
    """Yields the page's bordered tables that have at least two columns."""
    horizontal = joined_rules(page.horizontal)
    vertical = joined_rules(page.vertical)
    if max(len(horizontal), len(vertical)) > MAX_RULES:
        return
    while vertical:
        down = [vertical.pop()]
        across = list[Rule]()
        for rule in down:  # the list grows during the loop
            for crossing in [line for line in horizontal if _cross(line, rule)]:
                horizontal.remove(crossing)
                across.append(crossing)
                down += [line for line in vertical if _cross(crossing, line)]
                vertical = [line for line in vertical if not _cross(crossing, line)]
        if len(across) >= 2:
            grid = Grid(across, down)
            if any(len(row) > 1 for row in grid.rows):
                yield grid


def joined_rules(rules: list[Rule]) -> list[Rule]:
    """Merges touching segments of the same border line."""
    places = _distinct(rule.at for rule in rules)
    joined = list[Rule]()
    aligned = [Rule(places[bisect(places, r.at) - 1], r.start, r.end) for r in rules]
    for rule in sorted(aligned, key=lambda r: (r.at, r.start)):
        if joined and joined[-1].at == rule.at and rule.start <= joined[-1].end + NEAR:
            joined[-1] = Rule(rule.at, joined[-1].start, max(joined[-1].end, rule.end))
        else:
            joined.append(rule)
    return joined


def _distinct(places: Iterable[float]) -> list[float]:
    kept: list[float] = []
    for place in sorted(places):
        if not kept or place - kept[-1] > NEAR:
            kept.append(place)
    return kept


def _ends(rules: list[Rule]) -> list[float]:
    return [min(rule.start for rule in rules), max(rule.end for rule in rules)]


def _cross(rule: Rule, other: Rule) -> bool:
    return (
        rule.start - NEAR <= other.at <= rule.end + NEAR
        and other.start - NEAR <= rule.at <= other.end + NEAR
    )


def _drawn(rules: list[Rule], at: float, along: float) -> bool:
    return any(abs(rule.at - at) <= NEAR and rule.start <= along <= rule.end for rule in rules)
