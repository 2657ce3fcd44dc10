"""What happened in one session. Times are seconds since the opening. Imports nothing of chibo."""

from dataclasses import dataclass, field
from datetime import datetime, timedelta, timezone
from typing import Any

VIETNAM = timezone(timedelta(hours=7))
NEVER = 10**9


@dataclass
class Member:
    name: str
    standing: str = "official"  # or probationary, exempt
    in_hall: bool = False
    came: int = NEVER
    excused: bool = False


@dataclass
class Guest:
    name: str
    kind: str  # an officer stays; a speaker is invited for one item
    came: int
    words: str
    left: int = NEVER


@dataclass
class Absence:
    person: str
    cause: str  # late, disconnected, left or removed
    start: int
    end: int = NEVER


@dataclass
class Vote:
    item: str
    text: str
    start: int
    end: int = NEVER
    void: bool = False
    choices: dict[str, str] = field(default_factory=dict)


@dataclass
class Act:
    """A command, or with `actor` "" something that no person commands."""

    at: int
    actor: str
    name: str
    body: dict[str, Any]


@dataclass
class Story:
    summoned: datetime
    opened: datetime
    members: dict[str, Member]
    agenda: list[str]
    acts: list[Act] = field(default_factory=list)
    absences: list[Absence] = field(default_factory=list)
    votes: list[Vote] = field(default_factory=list)
    recesses: list[range] = field(default_factory=list)
    hall_outages: list[range] = field(default_factory=list)
    media: list[tuple[int, list[str]]] = field(default_factory=list)
    chairs: list[tuple[int, str]] = field(default_factory=lambda: [(0, "p01")])
    items: list[tuple[int, str]] = field(default_factory=list)
    postponed: list[str] = field(default_factory=list)
    speeches: list[tuple[str, str]] = field(default_factory=list)
    guests: list[Guest] = field(default_factory=list)
    roll: int = NEVER
    reading: int = NEVER
    approval: int = NEVER
    end: int = NEVER
    ending: str = ""

    def time(self, second: int) -> datetime:
        return self.opened + timedelta(seconds=second)

    def present(self, at: int) -> list[str]:
        away = {a.person for a in self.absences if a.start <= at < a.end}
        return [p for p, member in self.members.items() if member.came <= at and p not in away]

    def voters(self, at: int) -> list[str]:
        """Returns the official members. An exempt one counts from coming until leaving."""
        left = {a.person for a in self.absences if a.cause == "left" and a.start <= at < a.end}
        return [
            p
            for p, member in self.members.items()
            if member.standing == "official"
            or (member.standing == "exempt" and member.came <= at and p not in left)
        ]

    def voters_present(self, at: int) -> list[str]:
        return sorted(set(self.present(at)).intersection(self.voters(at)))

    def has_quorum(self, at: int) -> bool:
        return 2 * len(self.voters_present(at)) > len(self.voters(at))
