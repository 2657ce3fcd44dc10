"""Alerting policy: notify when an alarm begins, once a day, and when it ends. Pure.

The state is kept per receiver, so that one that fails is retried and the others get no
duplicates.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Literal

from server.ops.condition import OF_FULL_DISK, Alarm

PENDING_FOR = timedelta(seconds=60)  # a shorter alarm, such as a process restart, is not notified
REPEAT_INTERVAL = timedelta(days=1)
_BACKUPS = ("backup_none", "backup_late", "backup_bad")
_DATABASE_ALARMS = (  # alarms that can be determined only from the database
    *_BACKUPS,
    *("worker_away", "scribe_away", "scribe_fails", "upload_waits", "disk_short", "alarm_unsent"),
    *("report_waiting", "committee_away", "history_differs", "archive_damaged", "overloaded"),
    *("committee_older", "cell_newer", "outbox_fault", "email_failing", "sms_failing"),
    *("push_failing", "ruling_missing", "cells_unclear", "gateway_away", "restore_unreviewed"),
    *("clock_unreviewed", "retention_unreadable", "backup_unreadable", "security_log_changed"),
    "peer_moved",
)
# While the first is active the others are suppressed, but not resolved.
HIDES = {
    "disk_full": (*OF_FULL_DISK, "disk_low", "disk_short"),
    "disk_low": ("disk_short",),
    "certificate_expired": ("certificate_soon",),
    "backup_bad": _BACKUPS,
    "database_away": _DATABASE_ALARMS,
}


@dataclass(frozen=True, slots=True)
class AlertState:
    """One alarm's state for a receiver: when it began, was last sent, and cleared."""

    since: datetime
    told_at: datetime | None = None
    gone_at: datetime | None = None


@dataclass(frozen=True, slots=True)
class AlertNotification:
    """One notification about an alarm. `alarm` is None when it has ended."""

    code: str
    what: Literal["began", "stands", "over"]
    since: datetime
    alarm: Alarm | None = None


def due_notifications(
    before: Mapping[str, AlertState], alarms: Iterable[Alarm], now: datetime
) -> tuple[list[AlertNotification], dict[str, AlertState]]:
    """Returns the alert notifications that are due, and the state to store once they are sent.

    Time differences are absolute, so a timestamp from a clock that was ahead suppresses nothing.
    """
    due: list[AlertNotification] = []
    after: dict[str, AlertState] = {}
    active = {alarm.code: alarm for alarm in alarms}
    for code, alarm in active.items():
        state = before.get(code) or AlertState(now)
        notified_at = state.told_at
        if notified_at is None and abs(now - state.since) >= PENDING_FOR:
            due.append(AlertNotification(code, "began", state.since, alarm))
            notified_at = now
        elif notified_at is not None and abs(now - notified_at) >= REPEAT_INTERVAL:
            due.append(AlertNotification(code, "stands", state.since, alarm))
            notified_at = now
        after[code] = AlertState(state.since, notified_at)
    hidden = {other for code in active for other in HIDES.get(code, ())}
    for code, state in before.items():
        if code in active or state.told_at is None:
            continue  # its start was never notified
        gone_at = None if code in hidden else state.gone_at or now
        if gone_at and abs(now - gone_at) >= PENDING_FOR:
            due.append(AlertNotification(code, "over", state.since))
        else:
            after[code] = AlertState(state.since, state.told_at, gone_at)
    return due, after


def state_after_failed_send(
    before: Mapping[str, AlertState], after: Mapping[str, AlertState]
) -> dict[str, AlertState]:
    """The state after a failed send: as before, plus the start times of new alarms."""
    new = {code: AlertState(state.since) for code, state in after.items() if code not in before}
    return {**before, **new}
