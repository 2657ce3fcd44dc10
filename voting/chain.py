"""Checks each member's hash chain of ballots for a dropped, inserted or forked ballot."""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from enum import StrEnum

from voting.ballot import Ballot


class Break(StrEnum):
    MISSING = "missing"  # the ballot before this one is not among them
    FORKED = "forked"  # two ballots follow the same one
    ORDER = "order"  # the counter does not rise along the chain


@dataclass(frozen=True, slots=True)
class ChainBreak:
    """A fault in a member's hash chain of ballots, at the ballot with the hash `at`."""

    member: str
    at: str
    kind: Break


def chain_breaks(ballots: Iterable[Ballot]) -> tuple[ChainBreak, ...]:
    """Finds all faults in the members' ballot chains of one session, given in any order.

    A dropped last ballot leaves no break. It shows only through the signed acknowledgement on the
    device, or through the member's next ballot.
    """
    of_member: defaultdict[str, dict[str, Ballot]] = defaultdict(dict)
    for ballot in ballots:
        of_member[ballot.member][ballot.ballot_hash] = ballot
    breaks: list[ChainBreak] = []
    for member in sorted(of_member):
        breaks.extend(_breaks_of(member, of_member[member]))
    return tuple(breaks)


def _breaks_of(member: str, by_hash: dict[str, Ballot]) -> list[ChainBreak]:
    breaks: list[ChainBreak] = []
    followed: set[str | None] = set()
    for at, ballot in sorted(by_hash.items(), key=lambda pair: (pair[1].counter, pair[0])):
        before = by_hash.get(ballot.previous) if ballot.previous is not None else None
        if ballot.previous is not None and before is None:
            breaks.append(ChainBreak(member, at, Break.MISSING))
        if before is not None and before.counter >= ballot.counter:
            breaks.append(ChainBreak(member, at, Break.ORDER))
        if ballot.previous in followed:
            breaks.append(ChainBreak(member, at, Break.FORKED))
        followed.add(ballot.previous)
    return breaks
