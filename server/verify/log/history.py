"""A session's attendance and votes, from which the verdict is computed."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import timedelta
from typing import Any

from server.verify.chain import VerifiedEntry
from server.verify.log.held_vote import HeldVote
from server.verify.log.laws import under_law
from server.verify.log.people import AttendanceChecker
from server.verify.log.session import ENDS
from voting.electorate import Base


@dataclass(slots=True)
class History:
    """A session's attendance and votes as read from the log, for computing the verdict."""

    log: Sequence[VerifiedEntry]
    roll: AttendanceChecker
    terms: dict[str, Any]  # entry 1, with what was rescheduled or amended since
    votes: dict[str, HeldVote] = field(default_factory=dict)
    roll_voters: tuple[str, ...] = ()  # the base at the end of the roll call
    # Each member who was checked in by mistake, with the entries from then until the strike.
    struck: list[tuple[str, range]] = field(default_factory=list)
    missed_by_roll: dict[str, int] = field(default_factory=dict)  # the correcting entry, by member
    put_out: dict[str, list[VerifiedEntry]] = field(default_factory=dict)  # by member
    noted_gone: dict[str, VerifiedEntry] = field(default_factory=dict)  # when last noted as gone
    corrections: list[VerifiedEntry] = field(default_factory=list)
    recoveries: list[VerifiedEntry] = field(default_factory=list)
    media: Sequence[str] | None = None  # as the recorder last confirmed them
    # The base and who else was present, if voters attended the roll call only by telephone.
    roll_without_callers: tuple[Base, set[str]] | None = None

    def first(self, *types: str) -> VerifiedEntry | None:
        return next((entry for entry in self.log if entry.type in types), None)

    @property
    def end(self) -> VerifiedEntry | None:
        return self.first(*ENDS)

    @property
    def has_fair_time(self) -> bool:
        """Whether a result that voters without the fair time could change is in doubt."""
        return under_law(self.terms, 5)

    @property
    def announced(self) -> list[HeldVote]:
        return [vote for vote in self.votes.values() if vote.state == "announced"]

    @property
    def attended(self) -> list[str]:
        return [name for name, person in self.roll.people.items() if person.attended]

    def could_vote(self, vote: HeldVote, person: str) -> bool:
        """Whether the person's status in the summons entitled them to take part in this vote."""
        standing = self.roll.convened[person]
        is_excluded = (
            standing.suspended
            or standing.prosecuted
            or standing.temporary_here
            or standing.temporary_elsewhere
        )
        stayed_away = standing.exempt and not self.roll.people[person].attended
        return person in vote.base.members or (
            standing.official and not is_excluded and not stayed_away
        )

    def seconds(self, rule: str) -> timedelta:
        return timedelta(seconds=self.roll.telephones.rules.number(rule))

    def names(self, people: Sequence[str]) -> str:
        all_people = self.roll.former | self.roll.people
        return ", ".join(all_people[person].name for person in people)
