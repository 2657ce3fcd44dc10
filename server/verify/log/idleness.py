"""The verifier's independent check that a session was idle before the application closed it."""

from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any

from server.verify.chain import VerifiedEntry
from server.verify.log.authors import SYSTEM
from server.verify.log.laws import under_law
from server.verify.log.people import AttendanceChecker
from server.verify.log.working_time import is_step
from voting.rules import rules_of_log


class IdlenessChecker:
    """Tracks whether the minutes are approved, and when a member last took a step."""

    def __init__(self, first: Mapping[str, Any], roll: AttendanceChecker) -> None:
        self.roll = roll
        self.rules = rules_of_log(first["rules"])
        self.closes_itself = under_law(first, 5)
        self.is_approved = False
        self.last_step_at: datetime | None = None

    def read(self, entry: VerifiedEntry) -> None:
        if entry.type in ("minutes-agreed", "minutes-read", "item-reopened"):
            self.is_approved = entry.type == "minutes-agreed"
        if is_step(entry, self.roll.people):
            self.last_step_at = entry.time

    def may_close(self, entry: VerifiedEntry) -> bool:
        """Whether the application may write this entry to close an idle session."""
        if not (self.closes_itself and self.is_approved and entry.actor == SYSTEM):
            return False
        idle_time = timedelta(minutes=self.rules.number("closing.idle_minutes"))
        return self.last_step_at is not None and entry.time - self.last_step_at >= idle_time
