"""Timestamps in the log's format (ISO 8601, UTC, milliseconds, Z) and in Vietnamese."""

import re
from datetime import UTC, date, datetime, timedelta, timezone

from server.base.texts import say

VIETNAM = timezone(timedelta(hours=7), "ICT")  # one zone without daylight saving since 1975
_CANONICAL = re.compile(r"\d{4}-\d\d-\d\dT(?!24)\d\d:\d\d:\d\d\.\d{3}Z", re.ASCII)


def to_text(time: datetime) -> str:
    """Formats a time like JavaScript's `toISOString`, so that both sides sign the same bytes."""
    return time.astimezone(UTC).isoformat(timespec="milliseconds").replace("+00:00", "Z")


def from_text(text: str) -> datetime:
    if _CANONICAL.fullmatch(text):
        return datetime.fromisoformat(text)  # much faster, but would accept other formats too
    time = datetime.strptime(text, "%Y-%m-%dT%H:%M:%S.%f%z")
    if time.tzinfo is None:  # `%z` also matches nothing
        raise ValueError(f"time {text!r} does not match the format: it has no zone")
    return time


def to_millisecond(time: datetime) -> datetime:
    """Truncates a time to the log's precision, so that replayed and live state are equal."""
    return time.replace(microsecond=time.microsecond // 1000 * 1000)


def clock_vi(time: datetime) -> str:
    """Formats the time of day in Vietnam: 19:30."""
    return time.astimezone(VIETNAM).strftime("%H:%M")


def date_vi(time: datetime) -> str:
    return time.astimezone(VIETNAM).strftime("%d/%m/%Y")


def stamp_vi(time: datetime) -> str:
    """Formats time and date in Vietnam briefly: 19:30 03/12/2026."""
    return f"{clock_vi(time)} {date_vi(time)}"


def hour_vi(time: datetime) -> str:
    """Formats time and date in Vietnam for a sentence: 19:30 ngày 03/12/2026."""
    return say("time.with_day", clock=clock_vi(time), day=date_vi(time))


def vietnam_day(time: datetime) -> date:
    return time.astimezone(VIETNAM).date()


def epoch_ms(time: datetime) -> int:
    return round(time.timestamp() * 1000)
