"""Unit tests of the recording retention rules and the disk space estimate."""

from dataclasses import replace
from datetime import UTC, date, datetime, timedelta

import pytest

from server.base.errors import Refused
from server.ops.alarm_texts import describe_alarm
from server.ops.condition import HealthStatus, evaluate_alarms
from server.recordings.retention.rules import (
    RetentionPeriod,
    RetentionState,
    allowed_actions,
    changes_for_action,
)
from server.recordings.storage import disk_space
from server.store.archive.retention import PlannedSession
from server.verify.recording.destruction import months_after

ENDED = datetime(2026, 1, 30, 18, tzinfo=UTC)  # the 31st in Vietnam
DUE = RetentionState(RetentionPeriod(1, "", False), ENDED, accepted=True)
DAY = date(2026, 2, 28)
A = {"account": "a", "name": "A", "time": "", "reason": "Hết thời hạn"}


def test_retention_period_ends_by_calendar_month_in_vietnam_time():
    ends = [months_after(ENDED, months) for months in (0, 1, 11, 25, 10**6)]
    assert ends == [date(2026, 1, 31), DAY, date(2026, 12, 31), date(2028, 2, 29), date.max]
    assert allowed_actions(DUE, "keeper", "a", DAY - timedelta(days=1)) == ["hold"]


@pytest.mark.parametrize(
    ("changed", "role", "account", "acts"),
    [
        ({}, "keeper", "a", "hold ask"),
        ({}, "administrator", "a", ""),
        ({"accepted": False}, "keeper", "a", "hold"),
        ({"since": None}, "keeper", "a", "hold"),
        ({"hold": A}, "keeper", "b", "release"),
        ({"hold": A}, "administrator", "b", ""),
        ({"asked": A}, "keeper", "a", "hold withdraw"),
        ({"asked": A}, "keeper", "b", "hold approve withdraw"),
        ({"asked": A}, "administrator", "b", "approve withdraw"),
        ({"asked": A}, "reader", "b", ""),
        ({"asked": A, "term": RetentionPeriod(2, "", False)}, "keeper", "b", "hold withdraw"),
        ({"asked": A, "approved": A, "destroyed": True}, "keeper", "b", ""),
    ],
)
def test_allowed_retention_actions_depend_on_role_and_state(
    changed: dict, role: str, account: str, acts: str
):
    assert allowed_actions(replace(DUE, **changed), role, account, DAY) == acts.split()


def test_retention_hold_needs_reason_and_cancels_approval_to_destroy_recording():
    approved = replace(DUE, asked=A, approved=A)
    assert changes_for_action(approved, "hold", "keeper", A, DAY)["approved"] is None
    with pytest.raises(Refused, match="keeping_without_reason"):
        changes_for_action(approved, "hold", "keeper", A | {"reason": ""}, DAY)


def test_alarm_fires_when_planned_sessions_would_fill_disk():
    week = [
        PlannedSession(f"s{n}", ENDED + timedelta(days=n), people=25, minutes=120) for n in range(3)
    ]
    health = HealthStatus(
        disks={"recordings": 20 * 1024**3}, disk_needed=disk_space.estimate_bytes(week, False)
    )
    [alarm] = evaluate_alarms(health, ENDED)
    assert describe_alarm(alarm).title.endswith("có thể cần 31,7 GB")
    assert (
        evaluate_alarms(replace(health, disk_needed=disk_space.estimate_bytes(week, True)), ENDED)
        == []
    )
