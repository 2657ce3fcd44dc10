"""A signed ballot, and the pure decision whether to accept it.

Each ballot names the hash of its member's previous one in the session, so that a ballot dropped by
the server leaves a visible gap. It also names the log head that its device had seen, and so
attests to the log.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field, fields
from datetime import datetime
from enum import StrEnum
from functools import lru_cache
from typing import Any, Protocol, Self

from voting.decision import DecisionKind
from voting.electorate import Base
from voting.errors import MalformedStatement
from voting.signing import PublicKey, statement_hash
from voting.texts import text_of
from voting.threshold import Threshold

PURPOSE = "ballot"
_MAX_INTEGER = 2**53 - 1  # the largest that JavaScript and RFC 8785 carry exactly
_MAX_TEXT = 200  # ids and hashes are far shorter; this only bounds hostile input
_HASH = re.compile("[0-9a-f]{64}")


class Choice(StrEnum):
    APPROVE = "approve"
    DISAPPROVE = "disapprove"
    ABSTAIN = "abstain"

    @property
    def text_vi(self) -> str:
        return text_of(f"choice.{self}")


@dataclass(frozen=True, slots=True)
class Ballot:
    """One member's vote, as the device signs it. `accept` validates `choice`."""

    installation: str
    session: str
    motion: str
    motion_hash: str
    rule_version: str
    choice: str
    member: str
    device: str  # key id of the device's session key
    counter: int  # from 1, rising with each ballot of this member in this session
    previous: str | None  # hash of this member's previous ballot in this session
    seen_seq: int
    seen_head: str
    purpose: str = PURPOSE

    def to_statement(self) -> dict[str, Any]:
        """Returns the JSON object whose canonical bytes are hashed and signed."""
        return {name: getattr(self, name) for name in _FIELDS}

    @classmethod
    def from_statement(cls, statement: Mapping[str, Any]) -> Self:
        """Parses a ballot, checking only its fields and types. Raises MalformedStatement."""
        if set(statement) != set(_FIELDS):
            raise MalformedStatement("a ballot has exactly its fields")
        for name, value in statement.items():
            if name in ("counter", "seen_seq"):
                if type(value) is not int or not 0 <= value <= _MAX_INTEGER:
                    raise MalformedStatement(f"{name} is a whole number")
            elif value is None and name == "previous":
                continue
            elif not isinstance(value, str) or not 0 < len(value) <= _MAX_TEXT:
                raise MalformedStatement(f"{name} is a short text")
        return cls(**statement)

    @property
    def ballot_hash(self) -> str:
        return _hash_of(self)


_FIELDS = tuple(f.name for f in fields(Ballot))


@lru_cache(maxsize=4096)
def _hash_of(ballot: Ballot) -> str:
    """Hashes a ballot; cached, because every view of a session needs the hash again."""
    return statement_hash(ballot.to_statement())


@dataclass(frozen=True, slots=True)
class SignedBallot:
    ballot: Ballot
    signature: str  # r||s, base64url


@dataclass(frozen=True, slots=True)
class DeviceKey:
    """A member's device key as certified in the log. `revoked_at` is in UTC, None if valid."""

    member: str
    key: PublicKey
    revoked_at: datetime | None = None


@dataclass(frozen=True, slots=True)
class Motion:
    """A motion put to the vote; its text hash, majority and voters are fixed at the opening."""

    installation: str
    session: str
    motion: str
    motion_hash: str
    rule_version: str
    kind: DecisionKind
    threshold: Threshold
    base: Base
    opened_seq: int  # of the log event that opened it
    is_open: bool = True


class Ledger(Protocol):
    """The queries that `accept` makes about earlier ballots and about the log."""

    def find(self, ballot_hash: str) -> Ballot | None:
        """Returns the accepted ballot with that hash, if any."""

    def last_of(self, member: str) -> Ballot | None:
        """Returns the member's last accepted ballot in this session, on any motion."""

    def counted(self, motion: str, member: str) -> Ballot | None:
        """Returns the member's ballot that currently counts for that motion, if any."""

    def head_hash(self, seq: int) -> str | None:
        """Returns the hash of log entry `seq`, or None if there is no such entry."""


class Refusal(StrEnum):
    """Why a ballot is not taken. Stable codes; `text_vi` is for the member."""

    WRONG_PURPOSE = "wrong_purpose"
    WRONG_INSTALLATION = "wrong_installation"
    WRONG_SESSION = "wrong_session"
    WRONG_MOTION = "wrong_motion"
    WRONG_MOTION_TEXT = "wrong_motion_text"
    WRONG_RULE_VERSION = "wrong_rule_version"
    CHOICE_INVALID = "choice_invalid"
    KEY_UNKNOWN = "key_unknown"
    KEY_REVOKED = "key_revoked"
    SIGNATURE_INVALID = "signature_invalid"
    NOT_IN_BASE = "not_in_base"
    MOTION_CLOSED = "motion_closed"
    SUPERSEDED = "superseded"
    COUNTER_NOT_HIGHER = "counter_not_higher"
    PREVIOUS_STALE = "previous_stale"
    PREVIOUS_UNKNOWN = "previous_unknown"
    HISTORY_DIFFERS = "history_differs"
    MOTION_NOT_SEEN = "motion_not_seen"

    @property
    def text_vi(self) -> str:
        return text_of(f"ballot.{self}")


@dataclass(frozen=True, slots=True)
class Accepted:
    """The verdict that a ballot counts. A `repeated` one is acknowledged but not logged again."""

    ballot_hash: str
    choice: Choice
    repeated: bool


@dataclass(frozen=True, slots=True)
class Received:
    """The verdict that an encrypted ballot counts; like `Accepted`, but without the choice."""

    ballot_hash: str
    repeated: bool


@dataclass(frozen=True, slots=True)
class Rejected:
    code: Refusal


def accept(
    signed: SignedBallot, ledger: Ledger, motion: Motion, key: DeviceKey | None, now: datetime
) -> Accepted | Rejected:
    """Decides whether to accept a signed ballot for a motion.

    `key` is the certified key whose id the ballot names as its device, None when there is none.
    `now` is UTC. Append the ballot in the same transaction that read the ledger.
    """
    choice = signed.ballot.choice
    verdict = _judge(signed, choice in set(Choice), ledger, motion, key, now)
    if isinstance(verdict, Rejected):
        return verdict
    return Accepted(verdict.ballot_hash, Choice(choice), verdict.repeated)


def accept_encrypted(
    signed: SignedBallot, ledger: Ledger, motion: Motion, key: DeviceKey | None, now: datetime
) -> Received | Rejected:
    """Decides whether to accept a ballot whose `choice` is an encrypted ballot's SHA-256."""
    return _judge(signed, bool(_HASH.fullmatch(signed.ballot.choice)), ledger, motion, key, now)


def _judge(
    signed: SignedBallot,
    choice_valid: bool,
    ledger: Ledger,
    motion: Motion,
    key: DeviceKey | None,
    now: datetime,
) -> Received | Rejected:
    ballot = signed.ballot
    refusal = _wrong_matter(ballot, motion, choice_valid) or _wrong_signer(signed, key, now)
    if refusal is not None:
        return Rejected(refusal)
    ballot_hash = ballot.ballot_hash
    # Checked before whether the vote has closed, so that a lost acknowledgement is repeated.
    if ledger.find(ballot_hash) is not None:
        counted = ledger.counted(ballot.motion, ballot.member)
        if counted is None or counted.ballot_hash != ballot_hash:
            return Rejected(Refusal.SUPERSEDED)
        return Received(ballot_hash, repeated=True)
    refusal = _wrong_moment(ballot, motion, ledger) or _wrong_place(ballot, ledger)
    if refusal is not None:
        return Rejected(refusal)
    return Received(ballot_hash, repeated=False)


def _wrong_matter(ballot: Ballot, motion: Motion, choice_valid: bool) -> Refusal | None:
    checks = (
        (ballot.purpose == PURPOSE, Refusal.WRONG_PURPOSE),
        (ballot.installation == motion.installation, Refusal.WRONG_INSTALLATION),
        (ballot.session == motion.session, Refusal.WRONG_SESSION),
        (ballot.motion == motion.motion, Refusal.WRONG_MOTION),
        (ballot.motion_hash == motion.motion_hash, Refusal.WRONG_MOTION_TEXT),
        (ballot.rule_version == motion.rule_version, Refusal.WRONG_RULE_VERSION),
        (choice_valid, Refusal.CHOICE_INVALID),
    )
    return next((code for holds, code in checks if not holds), None)


def _wrong_signer(signed: SignedBallot, key: DeviceKey | None, now: datetime) -> Refusal | None:
    ballot = signed.ballot
    if key is None or key.member != ballot.member or key.key.key_id != ballot.device:
        return Refusal.KEY_UNKNOWN
    if key.revoked_at is not None and key.revoked_at <= now:
        return Refusal.KEY_REVOKED
    if not key.key.verify(ballot.to_statement(), signed.signature):
        return Refusal.SIGNATURE_INVALID
    return None


def _wrong_moment(ballot: Ballot, motion: Motion, ledger: Ledger) -> Refusal | None:
    if not motion.is_open:
        return Refusal.MOTION_CLOSED
    if ballot.member not in motion.base:
        return Refusal.NOT_IN_BASE
    # The most serious finding first: this device has been shown another history.
    if ledger.head_hash(ballot.seen_seq) != ballot.seen_head:
        return Refusal.HISTORY_DIFFERS
    if ballot.seen_seq < motion.opened_seq:
        return Refusal.MOTION_NOT_SEEN
    return None


def _wrong_place(ballot: Ballot, ledger: Ledger) -> Refusal | None:
    if ballot.previous is not None and ledger.find(ballot.previous) is None:
        return Refusal.PREVIOUS_UNKNOWN
    last = ledger.last_of(ballot.member)
    if ballot.counter <= (0 if last is None else last.counter):
        return Refusal.COUNTER_NOT_HIGHER
    if ballot.previous != (None if last is None else last.ballot_hash):
        return Refusal.PREVIOUS_STALE
    return None


@dataclass(frozen=True, slots=True)
class MemoryLedger:
    """An immutable in-memory index of accepted ballots and log hashes.

    Each change copies its maps, so a replay of a long log should supply its own `head_hash`.
    """

    ballots: Mapping[str, Ballot] = field(default_factory=dict)  # by hash, in order of acceptance
    heads: Mapping[int, str] = field(default_factory=dict)
    _last: Mapping[str, Ballot] = field(default_factory=dict)
    _counted: Mapping[tuple[str, str], Ballot] = field(default_factory=dict)

    def find(self, ballot_hash: str) -> Ballot | None:
        return self.ballots.get(ballot_hash)

    def last_of(self, member: str) -> Ballot | None:
        return self._last.get(member)

    def counted(self, motion: str, member: str) -> Ballot | None:
        return self._counted.get((motion, member))

    def head_hash(self, seq: int) -> str | None:
        return self.heads.get(seq)

    def with_ballot(self, ballot: Ballot) -> Self:
        """Returns a copy of this ledger with a newly accepted ballot added."""
        return type(self)(
            {**self.ballots, ballot.ballot_hash: ballot},
            self.heads,
            {**self._last, ballot.member: ballot},
            {**self._counted, (ballot.motion, ballot.member): ballot},
        )

    def with_head(self, seq: int, head: str) -> Self:
        return type(self)(self.ballots, {**self.heads, seq: head}, self._last, self._counted)

    def on_motion(self, motion: str) -> tuple[Ballot, ...]:
        """Returns the ballots that count for a motion, sorted by member."""
        pairs = sorted(self._counted.items(), key=lambda pair: pair[0])
        return tuple(ballot for (of, _), ballot in pairs if of == motion)
