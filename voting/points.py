"""Parses the point lists in rule values: "Thông báo: 1; Dự thảo: 2", or a scale, "90: 4; 0: 1"."""

import re
from itertools import pairwise

MOST_ENTRIES = 12
_ENTRY = re.compile(r"([^:;]{1,120}): ?([0-9]{1,2})")


def entries(written: str) -> tuple[tuple[str, int], ...]:
    """The names and points of a list; empty if the text is not such a list."""
    found = [_ENTRY.fullmatch(part.strip()) for part in written.split(";")]
    if not all(found) or len(found) > MOST_ENTRIES or not written.isprintable():
        return ()
    return tuple((one[1].strip(), int(one[2])) for one in found if one)


def scale(written: str) -> tuple[tuple[int, int], ...]:
    """Per cent thresholds with their points, falling to 0 per cent; empty if the text is no
    scale."""
    found = entries(written)
    if not found or not all(least.isdecimal() for least, _ in found):
        return ()
    steps = tuple((int(least), points) for least, points in found)
    falls = all(a[0] > b[0] and a[1] >= b[1] for a, b in pairwise(steps))
    return steps if falls and steps[0][0] <= 100 and steps[-1][0] == 0 else ()


def worth_the_same(old: str, new: str) -> bool:
    """Whether the totals match: a body may redistribute the points, but may not add any."""
    if steps := scale(old):
        return [points for _, points in scale(new)[:1]] == [steps[0][1]]
    before, after = (sum(points for _, points in entries(one)) for one in (old, new))
    return 0 < before == after
