"""The index of ballots and log heads that ballot validation queries.

It implements the `Ledger` protocol of the voting library for one session's log.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace

from voting.ballot import Ballot


@dataclass(frozen=True, slots=True)
class LogLedger:
    """An immutable index of accepted ballots and log hashes; `heads[n]` is of entry n + 1."""

    heads: tuple[str, ...] = ()
    ballots: Mapping[str, Ballot] = field(default_factory=dict)  # by hash, in order of acceptance
    last: Mapping[str, Ballot] = field(default_factory=dict)  # by member
    counting: Mapping[tuple[str, str], Ballot] = field(default_factory=dict)  # motion, member

    def find(self, ballot_hash: str) -> Ballot | None:
        return self.ballots.get(ballot_hash)

    def last_of(self, member: str) -> Ballot | None:
        return self.last.get(member)

    def counted(self, motion: str, member: str) -> Ballot | None:
        return self.counting.get((motion, member))

    def head_hash(self, seq: int) -> str | None:
        return self.heads[seq - 1] if 1 <= seq <= len(self.heads) else None

    def with_ballot(self, ballot: Ballot) -> LogLedger:
        """Returns a copy of the ledger with a newly accepted ballot."""
        return replace(
            self,
            ballots={**self.ballots, ballot.ballot_hash: ballot},
            last={**self.last, ballot.member: ballot},
            counting={**self.counting, (ballot.motion, ballot.member): ballot},
        )

    def with_head(self, head: str) -> LogLedger:
        return replace(self, heads=(*self.heads, head))
