"""Periods of time. Lists of them are sorted and disjoint."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta


@dataclass(frozen=True, slots=True)
class Period:
    start: datetime
    end: datetime

    def overlaps(self, other: Period) -> bool:
        return self.start < other.end and other.start < self.end


def duration(periods: Iterable[Period]) -> timedelta:
    return sum((period.end - period.start for period in periods), timedelta())


def whole_minutes(periods: Iterable[Period]) -> int:
    return duration(periods) // timedelta(minutes=1)


def merged(periods: Iterable[Period]) -> list[Period]:
    """Sorts periods, and joins those that touch or overlap."""
    joined: list[Period] = []
    for period in sorted(periods, key=lambda period: period.start):
        if joined and period.start <= joined[-1].end:
            joined[-1] = Period(joined[-1].start, max(joined[-1].end, period.end))
        elif period.start < period.end:
            joined.append(period)
    return joined


def within(periods: Iterable[Period], bounds: Sequence[Period]) -> list[Period]:
    pairs = ((a, b) for a in periods for b in bounds if a.overlaps(b))
    return [Period(max(a.start, b.start), min(a.end, b.end)) for a, b in pairs]


def without(periods: Iterable[Period], holes: Sequence[Period]) -> list[Period]:
    rest = []
    for period in periods:
        start = period.start
        for hole in filter(period.overlaps, holes):
            rest.append(Period(start, hole.start))
            start = max(start, hole.end)
        rest.append(Period(start, period.end))
    return [period for period in rest if period.start < period.end]


def while_true(changes: Iterable[tuple[datetime, bool]], end: datetime) -> list[Period]:
    """Returns the periods before `end` in which a condition held, given each time it was set."""
    periods = []
    since = None
    for at, holds in (*(change for change in changes if change[0] < end), (end, False)):
        if since and not holds:
            periods.append(Period(since, at))
        since = (since or at) if holds else None
    return periods
