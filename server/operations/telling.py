"""Alerting policy: notify when an alarm begins, once a day, and when it ends. Pure.

The state is kept per receiver, so that one that fails is retried and the others get no
duplicates.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Literal

from server.operations.condition import OF_FULL_DISK, Alarm

STANDS = timedelta(seconds=60)  # what passes sooner, a process that is started again, is no news
AGAIN = timedelta(days=1)
_BACKUPS = ("backup_none", "backup_late", "backup_bad")
_KEPT = (  # what only the database can tell
    *_BACKUPS,
    *("worker_away", "scribe_away", "scribe_fails", "upload_waits", "disk_short", "alarm_unsent"),
    *("report_waiting", "committee_away", "history_differs", "archive_damaged", "overloaded"),
)
# While the first stands the others are not raised, and are not over for that.
HIDES = {
    "disk_full": (*OF_FULL_DISK, "disk_low", "disk_short"),
    "disk_low": ("disk_short",),
    "certificate_expired": ("certificate_soon",),
    "backup_bad": _BACKUPS,
    "database_away": _KEPT,
}


@dataclass(frozen=True, slots=True)
class Told:
    """One alarm's state for a receiver: when it began, was last sent, and cleared."""

    since: datetime
    told_at: datetime | None = None
    gone_at: datetime | None = None


@dataclass(frozen=True, slots=True)
class News:
    """One notification about an alarm. `alarm` is None when it has ended."""

    code: str
    what: Literal["began", "stands", "over"]
    since: datetime
    alarm: Alarm | None = None


def news(
    told: Mapping[str, Told], alarms: Iterable[Alarm], now: datetime
) -> tuple[list[News], dict[str, Told]]:
    """The notifications that are due, and the state to store once they are sent.

    Time differences are absolute, so a timestamp from a clock that was ahead suppresses
    nothing.
    """
    found: list[News] = []
    after: dict[str, Told] = {}
    standing = {alarm.code: alarm for alarm in alarms}
    for code, alarm in standing.items():
        one = told.get(code) or Told(now)
        told_at = one.told_at
        if told_at is None and abs(now - one.since) >= STANDS:
            found.append(News(code, "began", one.since, alarm))
            told_at = now
        elif told_at is not None and abs(now - told_at) >= AGAIN:
            found.append(News(code, "stands", one.since, alarm))
            told_at = now
        after[code] = Told(one.since, told_at)
    hidden = {other for code in standing for other in HIDES.get(code, ())}
    for code, one in told.items():
        if code in standing or one.told_at is None:
            continue  # nobody heard that it began
        gone_at = None if code in hidden else one.gone_at or now
        if gone_at and abs(now - gone_at) >= STANDS:
            found.append(News(code, "over", one.since))
        else:
            after[code] = Told(one.since, one.told_at, gone_at)
    return found, after


def unheard(before: Mapping[str, Told], after: Mapping[str, Told]) -> dict[str, Told]:
    """The state after a failed send: as before, plus the start times of new alarms."""
    new = {code: Told(one.since) for code, one in after.items() if code not in before}
    return {**before, **new}
