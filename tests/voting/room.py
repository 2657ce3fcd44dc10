"""A small session in which members sign ballots."""

from dataclasses import replace
from datetime import UTC, datetime
from typing import Any

from voting.ballot import Accepted, Ballot, DeviceKey, MemoryLedger, Motion, Rejected, SignedBallot
from voting.ballot import accept as accept_ballot
from voting.decision import DecisionKind
from voting.electorate import Base
from voting.rules import RuleSet
from voting.signing import PrivateKey
from voting.threshold import Threshold


class Room:
    """A session with one open motion and a key for each of four members."""

    now = datetime(2026, 11, 22, 8, 0, tzinfo=UTC)

    def __init__(self, rules: RuleSet) -> None:
        self.members = ("m1", "m2", "m3", "m4")
        self.private = {member: PrivateKey.generate() for member in (*self.members, "stranger")}
        self.keys = {m: DeviceKey(m, key.public) for m, key in self.private.items()}
        self.motion = Motion(
            installation="cell",
            session="session-a",
            motion="motion-1",
            motion_hash="ab" * 32,
            rule_version=rules.version,
            kind=DecisionKind.RESOLUTION,
            threshold=Threshold.MORE_THAN_HALF,
            base=Base(self.members, ()),
            opened_seq=5,
        )
        self.ledger = MemoryLedger()
        for seq in range(1, 8):
            self.ledger = self.ledger.with_head(seq, f"{seq:02x}" * 32)

    def ballot(self, member: str, choice: str = "approve", **changes: Any) -> Ballot:
        """Returns the ballot that the member's device would sign now, with `changes` applied."""
        last = self.ledger.last_of(member)
        honest = Ballot(
            installation=self.motion.installation,
            session=self.motion.session,
            motion=self.motion.motion,
            motion_hash=self.motion.motion_hash,
            rule_version=self.motion.rule_version,
            choice=choice,
            member=member,
            device=self.private[member].key_id,
            counter=1 if last is None else last.counter + 1,
            previous=None if last is None else last.ballot_hash,
            seen_seq=6,
            seen_head="06" * 32,
        )
        return replace(honest, **changes)

    def sign(self, ballot: Ballot, signer: str | None = None) -> SignedBallot:
        key = self.private[signer or ballot.member]
        return SignedBallot(ballot, key.sign(ballot.to_statement()))

    def send(self, ballot: Ballot, **overrides: Any) -> Accepted | Rejected:
        """Signs and submits a ballot, and adds it to the ledger if it is newly accepted."""
        signed = overrides.pop("signed", None) or self.sign(ballot)
        motion = overrides.pop("motion", self.motion)
        key = overrides.pop("key", self.keys.get(ballot.member))
        verdict = accept_ballot(signed, self.ledger, motion, key, overrides.pop("now", self.now))
        if isinstance(verdict, Accepted) and not verdict.repeated:
            self.ledger = self.ledger.with_ballot(ballot)
        return verdict
