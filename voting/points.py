"""Parses the point lists in rule values: "Thông báo: 1; Dự thảo: 2", or a scale, "90: 4; 0: 1"."""

import re
from itertools import pairwise

MOST_ENTRIES = 12
_ENTRY = re.compile(r"([^:;]{1,120}): ?([0-9]{1,2})")


def entries(written: str) -> tuple[tuple[str, int], ...]:
    """Parses "name: points; …" into pairs; returns none if the text is malformed."""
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
    falls = all(a[0] > b[0] and a[1] >= b[1] for a, b in pairwise(steps))
    return steps if falls and steps[0][0] <= 100 and steps[-1][0] == 0 else ()


def worth_the_same(old: str, new: str) -> bool:
    """Whether two scoring schemes have the same maximum, which a local override must keep."""
    if steps := scale(old):
        return [points for _, points in scale(new)[:1]] == [steps[0][1]]
    before, after = (sum(points for _, points in entries(text)) for text in (old, new))
    return 0 < before == after
