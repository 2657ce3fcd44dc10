"""Parses the point lists in rule values: "Thông báo: 1; Dự thảo: 2", or a scale, "90: 4; 0: 1"."""

import re
from itertools import pairwise

MOST_ENTRIES = 12
_ENTRY = re.compile(r"([^:;]{1,120}): ?([0-9]{1,2})")


def entries(written: str) -> tuple[tuple[str, int], ...]:
    """Parses "name: points; …" into pairs; returns no pairs if the text is malformed."""
    matches = [_ENTRY.fullmatch(part.strip()) for part in written.split(";")]
    if not all(matches) or len(matches) > MOST_ENTRIES or not written.isprintable():
        return ()
    return tuple((match[1].strip(), int(match[2])) for match in matches if match)


def scale(written: str) -> tuple[tuple[int, int], ...]:
    """Parses a scoring scale into (per cent, points) steps down to 0; empty if invalid."""
    pairs = entries(written)
    if not pairs or not all(least.isdecimal() for least, _ in pairs):
        return ()
    steps = tuple((int(least), points) for least, points in pairs)
    is_descending = all(
        percent > next_percent and points >= next_points
        for (percent, points), (next_percent, next_points) in pairwise(steps)
    )
    percents = [percent for percent, _ in steps]
    return steps if is_descending and percents[0] <= 100 and percents[-1] == 0 else ()


def worth_the_same(old: str, new: str) -> bool:
    """Whether two scoring schemes have the same maximum, which a local override must keep."""
    if steps := scale(old):
        _, top_points = steps[0]
        return [points for _, points in scale(new)[:1]] == [top_points]
    old_total = sum(points for _, points in entries(old))
    new_total = sum(points for _, points in entries(new))
    return 0 < old_total == new_total
