"""Retention policy: how long a recording is kept, and who may hold or destroy it. Pure.

Expiry alone destroys nothing: one person must request it and another approve it.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date, datetime
from typing import Any, Literal, Self, get_args

from server.base.errors import BadInput, Conflict, Forbidden, Refused
from server.recordings.retention_models import Act
from server.verify.destruction import months_after
from voting.ruleset import RuleSet

MONTHS, FOR_TERM = "recording.kept_months", "recording.kept_for_term"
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
        """The first day on which it may be destroyed."""
        return months_after(self.since, self.term.months) if self.since else None

    def destruction_blocker(self, today: date) -> Conflict | None:
        """Return why the rules forbid destruction today, or None if they allow it."""
        if self.hold:
            return Conflict("recording_held")
        if self.until and today < self.until:
            return Conflict("recording_not_due", day=f"{self.until:%d/%m/%Y}")
        return None if self.until and self.accepted else Conflict("recording_not_accepted")


def check_action(
    now: RetentionState, act: Act, role: RetentionRole, account: str, today: date
) -> Refused | None:
    if role == "reader" or (role == "administrator" and act not in ("approve", "withdraw")):
        return Forbidden("keeping_of_others")
    if now.destroyed:
        return Conflict("recording_destroyed")
    fits = {
        "hold": not now.hold,
        "release": now.hold,
        "ask": not now.asked,
        "approve": now.asked and not now.approved,
        "withdraw": now.asked,
    }
    if not fits[act]:
        return Conflict("keeping_changed")
    if act == "approve" and now.asked and now.asked["account"] == account:
        return Forbidden("destruction_by_two")
    return now.destruction_blocker(today) if act in ("ask", "approve") else None


def allowed_actions(
    now: RetentionState, role: RetentionRole, account: str, today: date
) -> list[Act]:
    return [act for act in get_args(Act) if check_action(now, act, role, account, today) is None]


def changes_for_action(
    now: RetentionState, act: Act, role: RetentionRole, deed: ActionRecord, today: date
) -> dict[str, Any]:
    """What changes. A hold ends a request: after it two people decide anew. Raises Refused."""
    if refused := check_action(now, act, role, deed["account"], today):
        raise refused
    if act in ("hold", "release", "ask") and len(deed["reason"]) < REASON_MIN:
        raise BadInput("keeping_without_reason")
    unasked = {"asked": None, "approved": None, "waits": ""}
    changes: dict[Act, dict[str, Any]] = {
        "hold": {"hold": deed, **unasked},
        "release": {"hold": None},
        "ask": {"asked": deed},
        "approve": {"approved": deed},
        "withdraw": unasked,
    }
    return changes[act]
