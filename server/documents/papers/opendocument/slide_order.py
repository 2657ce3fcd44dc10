"""Puts a slide's shapes in reading order, so that a heading stays with its column. Pure."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import chain

OVERLAP = 0.2  # of a shape's side, by which it may reach into its neighbour
MAX_OVERLAP = 0.6  # cm
SIMILAR = 1.5  # the largest ratio of heights that count as equal
MAX_SHAPES = 300  # more are read from top to bottom


@dataclass(frozen=True, slots=True, order=True)
class Box:
    top: float
    left: float
    height: float
    width: float
    shape: int  # its index on the slide


Rows = list[list[Box]]


def reading_order(boxes: Sequence[Box]) -> Iterator[Box | Rows]:
    """Yields the boxes in order. An even grid is yielded whole, as it may be read either way."""
    if len(boxes) > MAX_SHAPES:
        yield from sorted(boxes)
        return
    for rows in _sections(_split(boxes, across=False)):
        columns = _split(list(chain(*rows)), across=True)
        if len(columns) == 1:
            yield from sorted(columns[0], key=lambda box: (round(box.top), box.left))
        elif _is_grid(rows, columns):
            yield [sorted(row, key=lambda box: box.left) for row in rows]
        elif len(rows) > 3 and _similar(rows[::2]) and _similar(rows[1::2]) and not _similar(rows):
            for at in range(0, len(rows), 2):  # several rows of headings with their texts
                yield from reading_order(list(chain(*rows[at : at + 2])))
        else:
            for column in columns:
                yield from reading_order(column)


def _split(boxes: Sequence[Box], *, across: bool) -> Rows:
    """Groups boxes into rows, or into columns, between which a straight line can be drawn."""

    def extent(box: Box) -> tuple[float, float]:
        start, length = (box.left, box.width) if across else (box.top, box.height)
        margin = min(length * OVERLAP, MAX_OVERLAP)
        return start + margin, start + length - margin

    groups: Rows = []
    edge = float("-inf")
    for (start, end), box in sorted((extent(box), box) for box in boxes):
        if start > edge:
            groups.append([])
        groups[-1].append(box)
        edge = max(edge, end)
    return groups


def _sections(rows: Rows) -> list[Rows]:
    """Groups consecutive rows that share their columns."""
    sections: list[Rows] = []
    for row in rows:
        above = list(chain(*sections[-1])) if sections else []
        if 1 < len(_split(above, across=True)) <= len(_split(above + row, across=True)):
            sections[-1].append(row)
        else:
            sections.append([row])
    return sections


def _is_grid(rows: Rows, columns: Rows) -> bool:
    column_of = {box: at for at, column in enumerate(columns) for box in column}
    full = all(sorted(column_of[box] for box in row) == list(range(len(columns))) for row in rows)
    labelled = 2 * max(box.width for box in columns[0]) < min(box.width for box in columns[1])
    return full and len(rows) > 1 and (labelled or _similar(rows))


def _similar(rows: Rows) -> bool:
    heights = [max(box.height for box in row) for row in rows]
    return max(heights) <= SIMILAR * min(heights)
