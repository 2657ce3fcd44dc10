"""The verifier's independent check of how long a session was leaderless.

A session is leaderless while nobody entitled to the chair is connected.
"""

from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any

from server.verify.chain import VerifiedEntry
from server.verify.log.authors import SYSTEM
from server.verify.log.people import AttendanceChecker
from server.verify.values import parse_log_time
from voting.electorate import barred_from_attending
from voting.errors import RuleMissing
from voting.rules import rules_of_log

BEFORE_OPENING = ("convened", "waiting")


class ChairVacancyChecker:
    """Tracks who presides; `AttendanceChecker` tracks who is connected."""

    def __init__(self, first: Mapping[str, Any], roll: AttendanceChecker) -> None:
        self.roll = roll
        self.rules = rules_of_log(first["rules"])
        self.chair = first["chair"]
        self.convened = first["chair"]
        self.deputy = first["deputy"]
        self.starts_at = parse_log_time(first["starts_at"])
        self.waiting_at: datetime | None = None
        self.passed_at: datetime | None = None  # when the chair last changed hands
        self.asked_at: datetime | None = None  # when the still inactive chair was asked
        self.heard: set[str] = set()  # the others who have acted since

    def read(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> None:
        match entry.type:
            case "waiting-opened":
                self.waiting_at = entry.time
            case "rescheduled":
                self.starts_at = parse_log_time(data["starts_at"])
            case "summons-amended":
                self._apply_amendment(data)
            case "chair-taken" | "chair-handed":
                self.chair = data["person"]
                self.passed_at = entry.time
                self.asked_at = None
            case "chair-asked":
                self.asked_at = entry.time
                self.heard = set()
            case _:
                pass
        self.heard.add(entry.actor)
        if entry.actor == self.chair:
            self.asked_at = None

    def _apply_amendment(self, data: Mapping[str, Any]) -> None:
        """Applies a roster amendment. The acting chair stays unless barred or replaced by it."""
        acting_chair = self.roll.people.get(self.chair)
        is_barred = acting_chair is None or barred_from_attending(acting_chair.standing, self.rules)
        if (is_barred or data["chair"] != self.convened) and data["chair"] != self.chair:
            self.chair = data["chair"]
            self.passed_at = None
            self.asked_at = None
        self.convened = data["chair"]
        self.deputy = data["deputy"]

    def _unanswered_deadline(self, stage: str) -> datetime | None:
        """Returns the time from which a chair who was asked and stays inactive counts as absent."""
        stage_prefix = "recess_" if stage == "recess" else ""
        if self.asked_at is None:
            return None
        return self.asked_at + timedelta(
            seconds=self.rules.number(f"chair.answer_{stage_prefix}seconds")
        )

    def _disconnected_since(self) -> datetime | None:
        """Returns since when the chair has been disconnected, or None."""
        chair = self.roll.people[self.chair]
        if chair.connected or self.waiting_at is None:
            return None
        times = [time for time in (chair.disconnected_at, self.passed_at) if time is not None]
        return max(times or (self.waiting_at, self.starts_at))

    def may_take_chair(self, entry: VerifiedEntry, stage: str) -> bool:
        """Whether the chair had been away or unresponsive long enough for a takeover."""
        absent_since = self._disconnected_since()
        answer_deadline = self._unanswered_deadline(stage)
        takeover = timedelta(seconds=self.rules.number("chair.takeover_seconds"))
        times = (absent_since and absent_since + takeover, answer_deadline)
        return any(time is not None and time <= entry.time for time in times)

    def leaderless_since(self, stage: str) -> datetime | None:
        """Returns since when nobody entitled to chair has been present, or None."""
        names = {self.chair, self.convened, self.deputy} - {None}
        people = {}
        for name in names:
            person = self.roll.people[name]
            if not (person.removed or person.barred):
                people[name] = person
        connected_leaders = {name for name, person in people.items() if person.connected}
        answer_deadline = self._unanswered_deadline(stage)
        absent_since = self._disconnected_since() or answer_deadline
        if absent_since is None:
            return None
        # A connected leader counts as present, unless the chair was asked and no leader has acted.
        if connected_leaders and (answer_deadline is None or connected_leaders & self.heard):
            return None
        planned_start = self.starts_at if stage in BEFORE_OPENING else None
        disconnection_times = [
            person.disconnected_at
            for name, person in people.items()
            if name not in connected_leaders
        ]
        times = [
            absent_since,
            planned_start,
            answer_deadline if connected_leaders else None,
            *disconnection_times,
        ]
        return max(time for time in times if time is not None)

    def may_end_session(self, entry: VerifiedEntry, stage: str, secretary: str | None) -> bool:
        """Whether this entry's author may end the session for having been leaderless too long."""
        since = self.leaderless_since(stage)
        if since is None:
            return False
        stage_prefix = "recess_" if stage == "recess" else ""
        if entry.actor == SYSTEM:
            rule_name = "end"
            stage_prefix = "waiting_" if stage in BEFORE_OPENING else stage_prefix
        elif entry.actor == secretary and stage not in BEFORE_OPENING:
            rule_name = "secretary"
        else:
            return False
        try:
            minutes = self.rules.number(f"leaderless.{rule_name}_{stage_prefix}minutes")
        except RuleMissing:
            return False
        return entry.time - since >= timedelta(minutes=minutes)
