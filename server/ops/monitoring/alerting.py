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
    *("committee_older", "cell_newer", "cell_older"),
    *("outbox_fault", "email_failing", "sms_failing"),
    *("push_failing", "ruling_missing", "cells_unclear", "gateway_away", "restore_unreviewed"),
    *("clock_unreviewed", "retention_unreadable", "backup_unreadable", "security_log_changed"),
    *("peer_moved", "report_folder_failing", "versions_kept"),
)
# While the alarm of a key is active, the alarms listed for it are not reported as ended.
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
    old_states: Mapping[str, AlertState], alarms: Iterable[Alarm], now: datetime
) -> tuple[list[AlertNotification], dict[str, AlertState]]:
    """Returns the alert notifications that are due, and the state to store once they are sent.

    Time differences are absolute, so a timestamp from a clock that was ahead suppresses nothing.
    """
    notifications: list[AlertNotification] = []
    next_states: dict[str, AlertState] = {}
    active_alarms = {alarm.code: alarm for alarm in alarms}
    for code, alarm in active_alarms.items():
        state = old_states.get(code) or AlertState(now)
        notification = _notification_of_active_alarm(alarm, state, now)
        if notification:
            notifications.append(notification)
        next_states[code] = AlertState(state.since, now if notification else state.told_at)
    hidden_codes = {other for code in active_alarms for other in HIDES.get(code, ())}
    for code, state in old_states.items():
        if code in active_alarms or state.told_at is None:
            continue  # the end of an alarm is notified only if its start was
        if code in hidden_codes:
            next_states[code] = AlertState(state.since, state.told_at)
            continue
        gone_at = state.gone_at or now
        if abs(now - gone_at) >= PENDING_FOR:
            notifications.append(AlertNotification(code, "over", state.since))
        else:
            next_states[code] = AlertState(state.since, state.told_at, gone_at)
    return notifications, next_states


def _notification_of_active_alarm(
    alarm: Alarm, state: AlertState, now: datetime
) -> AlertNotification | None:
    """Returns the first notification of an alarm or its daily reminder, if one is due."""
    if state.told_at is None and abs(now - state.since) >= PENDING_FOR:
        return AlertNotification(alarm.code, "began", state.since, alarm)
    if state.told_at is not None and abs(now - state.told_at) >= REPEAT_INTERVAL:
        return AlertNotification(alarm.code, "stands", state.since, alarm)
    return None


def state_after_failed_send(
    old_states: Mapping[str, AlertState], next_states: Mapping[str, AlertState]
) -> dict[str, AlertState]:
    """The state after a failed send: as before, plus the start times of new alarms."""
    new_states = {
        code: AlertState(state.since)
        for code, state in next_states.items()
        if code not in old_states
    }
    return {**old_states, **new_states}
