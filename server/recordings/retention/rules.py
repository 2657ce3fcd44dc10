"""Retention policy: how long a recording is kept, and who may hold or destroy it. Pure.

Expiry alone destroys nothing: one person must request it and another approve it.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date, datetime
from typing import Any, Literal, Self, get_args

from server.base.errors import BadInput, Conflict, Forbidden, Refused
from server.recordings.retention_models import Act
from server.verify.recording.destruction import months_after
from voting.ruleset import RuleSet

MONTHS = "recording.kept_months"
FOR_TERM = "recording.kept_for_term"
REASON_MIN = 5  # characters
ActionRecord = Mapping[str, str]  # account, name, time, reason
# `keeper` is a leader of the cell, or an officer who follows it. An administrator can be the second
# person, for many cells have no deputy; a reader changes nothing.
RetentionRole = Literal["keeper", "administrator", "reader"]


@dataclass(frozen=True, slots=True)
class RetentionPeriod:
    """A retention period. Zero months means until the session's report is accepted."""

    months: int
    source: str
    uncertain: bool

    @classmethod
    def from_rules(cls, rules: RuleSet) -> Self:
        counted = rules.flag(FOR_TERM)
        rule = rules.rule(MONTHS if counted else FOR_TERM)
        return cls(rules.number(MONTHS) if counted else 0, rule.source, rule.to_be_confirmed)


@dataclass(frozen=True, slots=True)
class RetentionState:
    """A recording's retention state. `since` starts the period; None until recording ends."""

    term: RetentionPeriod
    since: datetime | None
    accepted: bool
    hold: ActionRecord | None = None
    asked: ActionRecord | None = None
    approved: ActionRecord | None = None
    destroyed: bool = False

    @property
    def until(self) -> date | None:
        """The first day on which the recording may be destroyed."""
        return months_after(self.since, self.term.months) if self.since else None

    def destruction_blocker(self, today: date) -> Conflict | None:
        """Returns why the rules forbid destruction today, or None if they allow it."""
        if self.hold:
            return Conflict("recording_held")
        if self.until and today < self.until:
            return Conflict("recording_not_due", day=f"{self.until:%d/%m/%Y}")
        return None if self.until and self.accepted else Conflict("recording_not_accepted")


def check_action(
    state: RetentionState, act: Act, role: RetentionRole, account: str, today: date
) -> Refused | None:
    if role == "reader" or (role == "administrator" and act not in ("approve", "withdraw")):
        return Forbidden("keeping_of_others")
    if state.destroyed:
        return Conflict("recording_destroyed")
    fits = {
        "hold": not state.hold,
        "release": state.hold,
        "ask": not state.asked,
        "approve": state.asked and not state.approved,
        "withdraw": state.asked,
    }
    if not fits[act]:
        return Conflict("keeping_changed")
    if act == "approve" and state.asked and state.asked["account"] == account:
        return Forbidden("destruction_by_two")
    return state.destruction_blocker(today) if act in ("ask", "approve") else None


def allowed_actions(
    state: RetentionState, role: RetentionRole, account: str, today: date
) -> list[Act]:
    return [act for act in get_args(Act) if check_action(state, act, role, account, today) is None]


def changes_for_action(
    state: RetentionState, act: Act, role: RetentionRole, record: ActionRecord, today: date
) -> dict[str, Any]:
    """Returns the columns that a retention action sets. A hold cancels pending destruction."""
    if refused := check_action(state, act, role, record["account"], today):
        raise refused
    if act in ("hold", "release", "ask") and len(record["reason"]) < REASON_MIN:
        raise BadInput("keeping_without_reason", least=REASON_MIN)
    unasked = {"asked": None, "approved": None, "waits": ""}
    changes: dict[Act, dict[str, Any]] = {
        "hold": {"hold": record, **unasked},
        "release": {"hold": None},
        "ask": {"asked": record, "waits": ""},
        "approve": {"approved": record},
        "withdraw": unasked,
    }
    return changes[act]
