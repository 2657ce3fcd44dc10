"""Admission control: whether the installation has capacity for one more session.

If it has none at the requested time, this module proposes other start times. Every cell
of a commune meets on the same evening, and one session too many would overload the
machine for all of them. So the limit is enforced while people can still choose another
time.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from server.session.log.times import VIETNAM

EARLY = timedelta(minutes=15)  # people come before the hour
LONGER = timedelta(minutes=15)  # and sessions last longer than planned
STEP = timedelta(minutes=30)  # between the hours proposed
REACH = timedelta(days=1)  # how far from the wanted hour
DAY = range(7, 21)  # hours in Vietnam at which a session may be proposed to begin
PROPOSED = 3


@dataclass(frozen=True, slots=True)
class Span:
    """The period in which a session uses the machine, with a margin at both ends."""

    begins: datetime
    ends: datetime

    @classmethod
    def of(cls, starts_at: datetime, minutes: int) -> "Span":
        return cls(starts_at - EARLY, starts_at + timedelta(minutes=minutes) + LONGER)


def most_at_once(spans: Sequence[Span], during: Span) -> int:
    """The highest number of slots that overlap at any moment of `during`."""
    beginnings = [during.begins, *(s.begins for s in spans)]
    moments = [at for at in beginnings if during.begins <= at < during.ends]
    return max(sum(s.begins <= at < s.ends for s in spans) for at in moments)


def has_room(spans: Sequence[Span], starts_at: datetime, minutes: int, limit: int) -> bool:
    return most_at_once(spans, Span.of(starts_at, minutes)) < limit


def other_hours(
    spans: Sequence[Span], starts_at: datetime, minutes: int, limit: int, now: datetime
) -> list[datetime]:
    """The nearest start times with free capacity, in chronological order."""
    found: list[datetime] = []
    for at in _around(starts_at):
        if now < at and at.astimezone(VIETNAM).hour in DAY and has_room(spans, at, minutes, limit):
            found.append(at)
            if len(found) == PROPOSED:
                break
    return sorted(found)


def _around(starts_at: datetime) -> Iterator[datetime]:
    """Sooner and later, ever further away."""
    for steps in range(1, REACH // STEP + 1):
        yield starts_at - steps * STEP
        yield starts_at + steps * STEP
