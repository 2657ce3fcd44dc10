"""The ways of taking a vote, behind one interface.

A further one, such as an encrypted ballot from afar, is a class here with evidence of its own, and
a row among those that tests/voting/test_methods.py holds to the same contract.
"""

from collections.abc import Collection, Iterable
from dataclasses import dataclass
from typing import Protocol, TypeVar

from voting.electorate import Base
from voting.paper import PaperResult, Sheet, Slip, count
from voting.ruleset import RuleSet
from voting.tally import Tally, Vote, tally
from voting.threshold import Threshold

Evidence_contra = TypeVar("Evidence_contra", contravariant=True)


class Outcome(Protocol):
    """What any vote comes to."""

    @property
    def base(self) -> int: ...
    @property
    def needed(self) -> int: ...
    @property
    def passed(self) -> bool: ...
    @property
    def sentence_vi(self) -> str: ...


class Method(Protocol[Evidence_contra]):
    def voters(self, base: Base, present: Collection[str], in_room: Collection[str]) -> list[str]:
        """Those of the base who can vote this way now. The others stay in the base."""

    def count(self, base: Base, threshold: Threshold, evidence: Evidence_contra) -> Outcome:
        """Raises a VotingError for evidence that cannot be."""


@dataclass(frozen=True, slots=True)
class OpenBallot:
    """By name: signed on a device, or a hand in the room."""

    def voters(self, base: Base, present: Collection[str], in_room: Collection[str]) -> list[str]:
        return [member for member in base.members if member in present]

    def count(self, base: Base, threshold: Threshold, evidence: Iterable[Vote]) -> Tally:
        return tally(base, evidence, threshold)


@dataclass(frozen=True, slots=True)
class PaperBallot:
    """Secret, in the meeting room, counted by a board."""

    slip: Slip
    rules: RuleSet

    def voters(self, base: Base, present: Collection[str], in_room: Collection[str]) -> list[str]:
        return [member for member in base.members if member in present and member in in_room]

    def count(self, base: Base, threshold: Threshold, evidence: Sheet) -> PaperResult:
        # Papers do not tell who kept silent, so that nobody leaves the base for it.
        return count(self.slip, evidence, base.size, threshold, self.rules)
