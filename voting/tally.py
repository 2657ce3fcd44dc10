"""Counting an open vote by name: the same ballots in any order give the same, recountable tally."""

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass
from enum import StrEnum

from voting.ballot import Ballot, Choice
from voting.electorate import Base
from voting.errors import AmbiguousBallots
from voting.texts import text_of
from voting.threshold import Comparison, Threshold


class Origin(StrEnum):
    DEVICE = "device"  # signed by the member
    HAND = "hand"  # raised in the room, entered by name
    TELEPHONE = "telephone"  # keyed in during a call; unsigned


@dataclass(frozen=True, slots=True)
class Vote:
    """One member's choice on one motion.

    `order` decides between several of one origin: a device ballot's counter, or the log seq of
    the event that entered the hand. `ballot_hash` is None for a hand. A ballot by telephone
    replaces a signed one and the reverse, so a count is given only the later of the two.
    """

    member: str
    choice: Choice
    origin: Origin
    order: int
    ballot_hash: str | None = None


def device_vote(ballot: Ballot) -> Vote:
    """Converts an accepted signed ballot to a Vote for the tally."""
    return Vote(
        ballot.member, Choice(ballot.choice), Origin.DEVICE, ballot.counter, ballot.ballot_hash
    )


@dataclass(frozen=True, slots=True)
class MemberVote:
    """One member's line in a vote's result; `choice` is None if they did not vote."""

    member: str
    choice: Choice | None
    origin: Origin | None
    ballot_hash: str | None


@dataclass(frozen=True, slots=True)
class Tally:
    """An open vote's result: four counts that cover all eligible voters, and whether it passed.

    `outside_base` names those whose votes were not counted because they were not eligible.
    """

    approve: int
    disapprove: int
    abstain: int
    not_voted: int
    arithmetic: Comparison
    by_member: tuple[MemberVote, ...]
    outside_base: tuple[str, ...]

    @property
    def base(self) -> int:
        return self.arithmetic.base

    @property
    def needed(self) -> int:
        return self.arithmetic.needed

    @property
    def passed(self) -> bool:
        return self.arithmetic.met

    @property
    def sentence_vi(self) -> str:
        """The outcome as it is read out: "12/20, cần 11: thông qua"."""
        code = "result.passed" if self.passed else "result.rejected"
        return text_of(code, approve=self.approve, base=self.base, needed=self.needed)


def tally(base: Base, votes: Iterable[Vote], threshold: Threshold) -> Tally:
    """Counts a motion's votes among the members who were eligible at its opening (`base`).

    A member's own ballot outranks a hand entered for them; then the highest order counts.
    Abstaining and not voting stay in the base, but for those who are in it only if they vote.
    Raises AmbiguousBallots when two different votes of a member hold the same place.
    """
    of_member: dict[str, Vote] = {}
    for vote in votes:
        standing = of_member.get(vote.member)
        of_member[vote.member] = vote if standing is None else _prevailing(standing, vote)
    silent = set(base.if_voting) - set(of_member)
    lines = tuple(_line(m, of_member.get(m)) for m in base.members if m not in silent)
    counts = Counter(line.choice for line in lines)
    return Tally(
        approve=counts[Choice.APPROVE],
        disapprove=counts[Choice.DISAPPROVE],
        abstain=counts[Choice.ABSTAIN],
        not_voted=counts[None],
        arithmetic=threshold.compare(counts[Choice.APPROVE], len(lines)),
        by_member=lines,
        outside_base=tuple(sorted(set(of_member) - set(base.members))),
    )


def _prevailing(first: Vote, second: Vote) -> Vote:
    if first == second:
        return first
    ranks = [(vote.origin is not Origin.HAND, vote.order) for vote in (first, second)]
    if ranks[0] == ranks[1]:
        raise AmbiguousBallots(f"two votes of {first.member} hold the same place")
    return first if ranks[0] > ranks[1] else second


def _line(member: str, vote: Vote | None) -> MemberVote:
    if vote is None:
        return MemberVote(member, None, None, None)
    return MemberVote(member, vote.choice, vote.origin, vote.ballot_hash)
