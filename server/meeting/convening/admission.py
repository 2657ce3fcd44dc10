"""Admission control: whether the installation has capacity for one more session.

If it has none at the requested time, this module proposes other start times. Every cell
of a commune meets on the same evening, and one session too many would overload the
machine for all of them. So the limit is enforced while people can still choose another
time.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from server.base.times import VIETNAM

MARGIN_BEFORE = timedelta(minutes=15)  # members join before the start time
MARGIN_AFTER = timedelta(minutes=15)  # sessions often overrun
STEP = timedelta(minutes=30)  # between proposed start times
SEARCH_RANGE = timedelta(days=1)  # maximum distance from the requested start time
START_HOURS = range(7, 21)  # hours in Vietnam at which a session may be proposed to begin
MAX_PROPOSALS = 3


@dataclass(frozen=True, slots=True)
class CapacitySlot:
    """The period in which a session uses the machine, with a margin at both ends."""

    begins: datetime
    ends: datetime

    @classmethod
    def for_session(cls, starts_at: datetime, minutes: int) -> CapacitySlot:
        return cls(starts_at - MARGIN_BEFORE, starts_at + timedelta(minutes=minutes) + MARGIN_AFTER)


def peak_concurrency(spans: Sequence[CapacitySlot], during: CapacitySlot) -> int:
    """The highest number of slots that overlap at any moment of `during`."""
    beginnings = [during.begins, *(s.begins for s in spans)]
    moments = [at for at in beginnings if during.begins <= at < during.ends]
    return max(sum(s.begins <= at < s.ends for s in spans) for at in moments)


def has_capacity(
    spans: Sequence[CapacitySlot], starts_at: datetime, minutes: int, limit: int
) -> bool:
    return peak_concurrency(spans, CapacitySlot.for_session(starts_at, minutes)) < limit


def alternative_start_times(
    spans: Sequence[CapacitySlot], starts_at: datetime, minutes: int, limit: int, now: datetime
) -> list[datetime]:
    """The nearest start times with free capacity, in chronological order."""
    times: list[datetime] = []
    for at in _times_around(starts_at):
        if (
            now < at
            and at.astimezone(VIETNAM).hour in START_HOURS
            and has_capacity(spans, at, minutes, limit)
        ):
            times.append(at)
            if len(times) == MAX_PROPOSALS:
                break
    return sorted(times)


def _times_around(starts_at: datetime) -> Iterator[datetime]:
    """Yields times alternately before and after `starts_at`, nearest first."""
    for steps in range(1, SEARCH_RANGE // STEP + 1):
        yield starts_at - steps * STEP
        yield starts_at + steps * STEP
