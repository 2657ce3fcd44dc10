"""Puts a slide's shapes in reading order, so that a heading stays with its column. Pure."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import chain

# A shape may reach into its neighbour by this fraction of its side, but by at most MAX_OVERLAP.
OVERLAP = 0.2
MAX_OVERLAP = 0.6  # cm
SIMILAR = 1.5  # the largest ratio of heights that count as equal
MAX_SHAPES = 300  # a slide with more shapes is simply read from top to bottom
_LABEL_WIDTH_RATIO = 2  # a first column holds labels if the second is over this many times as wide
_MIN_ALTERNATING_ROWS = 4  # two rows of headings, each followed by a row of texts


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
        elif _alternates_headings_and_texts(rows):
            for heading_index in range(0, len(rows), 2):
                row_pair = rows[heading_index : heading_index + 2]
                yield from reading_order(list(chain(*row_pair)))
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
    group_end = float("-inf")
    for (start, end), box in sorted((extent(box), box) for box in boxes):
        if start > group_end:
            groups.append([])
        groups[-1].append(box)
        group_end = max(group_end, end)
    return groups


def _sections(rows: Rows) -> list[Rows]:
    """Groups consecutive rows that share their columns."""
    sections: list[Rows] = []
    for row in rows:
        section_boxes = list(chain(*sections[-1])) if sections else []
        column_count = len(_split(section_boxes, across=True))
        if 1 < column_count <= len(_split(section_boxes + row, across=True)):
            sections[-1].append(row)
        else:
            sections.append([row])
    return sections


def _is_grid(rows: Rows, columns: Rows) -> bool:
    """Whether the boxes fill a grid that has rows of similar height or a column of labels."""
    column_of = {box: index for index, column in enumerate(columns) for box in column}
    all_columns = list(range(len(columns)))
    is_full = all(sorted(column_of[box] for box in row) == all_columns for row in rows)
    first_column_width = max(box.width for box in columns[0])
    second_column_width = min(box.width for box in columns[1])
    has_labels = _LABEL_WIDTH_RATIO * first_column_width < second_column_width
    return is_full and len(rows) > 1 and (has_labels or _have_similar_heights(rows))


def _alternates_headings_and_texts(rows: Rows) -> bool:
    """Whether rows of two different heights alternate, as headings and their texts do."""
    return (
        len(rows) >= _MIN_ALTERNATING_ROWS
        and _have_similar_heights(rows[::2])
        and _have_similar_heights(rows[1::2])
        and not _have_similar_heights(rows)
    )


def _have_similar_heights(rows: Rows) -> bool:
    heights = [max(box.height for box in row) for row in rows]
    return max(heights) <= SIMILAR * min(heights)
