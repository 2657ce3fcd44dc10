"""Follows the times in which attendees had no link, and which were later noted as leaving."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime

from server.verify.chain import VerifiedEntry
from server.verify.log.people import AttendanceChecker
from server.verify.values import parse_log_time


@dataclass(slots=True)
class Drop:
    """An unbroken time in which a member who had checked in was not counted for want of a link."""

    person: str
    since: datetime
    until: datetime | None = None
    ended_by_leaving: bool = False  # a `left` entry ended it
    explained_as_leaving: bool = False  # by the last `absence-explained` entry on it

    @property
    def is_leaving(self) -> bool:
        return self.ended_by_leaving or self.explained_as_leaving

    def lasts_beyond(self, at: datetime) -> bool:
        return self.until is None or at < self.until


class Drops:
    def __init__(self) -> None:
        self.all: list[Drop] = []
        self._running: dict[str, Drop] = {}

    def follow(self, entry: VerifiedEntry, roll: AttendanceChecker) -> None:
        """Takes in an entry that `roll` has read."""
        data = entry.data or {}
        if entry.type == "left" and (drop := self._running.get(data["person"])):
            drop.ended_by_leaving = True
        elif entry.type == "absence-explained":
            self._explain(data)
        # A held call is no lost link, and is never taken for leaving.
        held_callers = roll.telephones.kept_out.union(roll.telephones.barred)
        dropped = {name for name, person in roll.people.items() if person.dropped} - held_callers
        for person in self._running.keys() - dropped:
            self._running.pop(person).until = entry.time
        for person in dropped - self._running.keys():
            self._running[person] = Drop(person, entry.time)
            self.all.append(self._running[person])

    def _explain(self, explanation: Mapping[str, str]) -> None:
        since = parse_log_time(explanation["since"])
        for drop in self.all:
            if (drop.person, drop.since) == (explanation["person"], since):
                drop.explained_as_leaving = explanation["cause"] != "disconnected"
