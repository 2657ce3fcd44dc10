"""Voting methods (open, paper and encrypted ballot) behind one interface.

A new method is a class here with its own evidence, and a row in the contract test in
tests/voting/test_methods.py.
"""

from collections.abc import Collection, Iterable
from dataclasses import dataclass
from typing import Protocol

from voting.electorate import Base
from voting.paper import PaperResult, Sheet, Slip, count
from voting.ruleset import RuleSet
from voting.tally import Tally, Vote, tally
from voting.threshold import Threshold


class Outcome(Protocol):
    """The result of a vote by any method."""

    @property
    def base(self) -> int: ...
    @property
    def needed(self) -> int: ...
    @property
    def passed(self) -> bool: ...
    @property
    def sentence_vi(self) -> str: ...


class Method[Evidence](Protocol):
    def voters(self, base: Base, present: Collection[str], in_room: Collection[str]) -> list[str]:
        """Returns who can vote by this method now; the rest still count towards the majority."""

    def count(self, base: Base, threshold: Threshold, evidence: Evidence) -> Outcome:
        """Computes the result from votes or a tally sheet. Raises VotingError if inconsistent."""


@dataclass(frozen=True, slots=True)
class OpenBallot:
    """Open voting by name: signed on a device, or by a raised hand in the room."""

    def voters(self, base: Base, present: Collection[str], in_room: Collection[str]) -> list[str]:
        return [member for member in base.members if member in present]

    def count(self, base: Base, threshold: Threshold, evidence: Iterable[Vote]) -> Tally:
        return tally(base, evidence, threshold)


@dataclass(frozen=True, slots=True)
class PaperBallot:
    """Secret voting on paper in the meeting room, counted by a counting board."""

    slip: Slip
    rules: RuleSet

    def voters(self, base: Base, present: Collection[str], in_room: Collection[str]) -> list[str]:
        return [member for member in base.members if member in present and member in in_room]

    def count(self, base: Base, threshold: Threshold, evidence: Sheet) -> PaperResult:
        # Paper ballots do not show who did not vote, so non-voters stay in the base.
        return count(self.slip, evidence, base.size, threshold, self.rules)


@dataclass(frozen=True, slots=True)
class EncryptedBallot:
    """Secret voting on devices. `voting.belenios.sheet` makes its sheet from decrypted sums."""

    slip: Slip
    rules: RuleSet

    def voters(self, base: Base, present: Collection[str], in_room: Collection[str]) -> list[str]:
        return [member for member in base.members if member in present]

    def count(self, base: Base, threshold: Threshold, evidence: Sheet) -> PaperResult:
        return count(self.slip, evidence, base.size, threshold, self.rules)
