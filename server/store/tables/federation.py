"""Tables of paired installations and of the messages between them."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated, Any, Literal

from sqlalchemy import BigInteger, Index, true

from server.store.columns import Flag, Id, Key, Sql, ref, table

# Each record holds a whole state, which replaces the earlier ones of its kind and subject.
StateKind = Literal[
    "recording_hold",
    "papers_hold",
    "documents_hold",
    "ballots_hold",
    "suspended",
    "detained",
    "assignment",
    "manager",
]
RevocationKind = Literal[
    "member",
    "role",
    "password",
    "reset",
    "factor",
    "recovery_code",
    "outside_identity",
    "reading_grant",
    "member_device",
    "verified_contact",
    "peer",
    "room_system",
    "card_code",
    "peer_key",
    "notice",  # that a cell's leader withdrew
    "paper",  # withdrawn from a session before it opened
    "item_text",  # a version that was replaced or removed
    "withdrawal",  # of a request for destruction
    "part",  # continues a long record
    StateKind,
]


@dataclass(frozen=True, slots=True)
class PeerRow:
    id: Key
    name: str
    kind: Annotated[Literal["cell", "committee", "lower_committee"], Sql(20)]
    url: str
    spki: str
    key_id: Id
    enrolled_at: dt.datetime
    confirmed_at: dt.datetime | None
    removed_at: dt.datetime | None  # a removed peer is no longer confirmed
    told_key_id: Id | None  # our latest key that it has acknowledged
    contact: str  # whom to phone when it is late
    phone: str
    body_id: Annotated[str, Sql(40, default="")]  # empty: the root
    # False for the committee above a committee, which receives no sessions.
    witness: Annotated[bool, Sql(default=true())]


peer = table("peer", PeerRow)


# Peers' replaced keys.
@dataclass(frozen=True, slots=True)
class FormerKeyRow:
    peer_id: Key
    key_id: Key
    spki: str
    ended_at: dt.datetime
    how: Annotated[str, Sql(20)]  # rotation, administrator
    rotation: str  # the signed change to its successor, as JSON; empty without one
    acceptance: str  # our signed acceptance of the successor key; likewise


former_key = table("former_key", FormerKeyRow)


# A key that came with a one-time code but without the old one's signature.
@dataclass(frozen=True, slots=True)
class ProposedKeyRow:
    peer_id: Key
    key_id: Id
    spki: str
    proposed_at: dt.datetime


proposed_key = table("proposed_key", ProposedKeyRow)


# The nonces of recent signed requests, for replay protection.
@dataclass(frozen=True, slots=True)
class PeerNonceRow:
    peer_id: Key
    nonce: Annotated[str, Sql(64, primary_key=True)]
    at: dt.datetime


peer_nonce = table("peer_nonce", PeerNonceRow)


@dataclass(frozen=True, slots=True)
class EnrolmentCodeRow:
    code_hash: Annotated[str, Sql(64, primary_key=True)]
    expires_at: dt.datetime
    used_at: dt.datetime | None
    body_id: Annotated[str, Sql(40, default="")]  # the body to pair


enrolment_code = table("enrolment_code", EnrolmentCodeRow)


# Queued messages to peers, and the failures of all other messages.
@dataclass(frozen=True, slots=True)
class OutboxRow:
    id: Key
    peer_id: Annotated[str, ref("peer")]
    kind: Annotated[str, Sql(20)]
    session_id: Annotated[str | None, ref("session")]
    blob: Annotated[str | None, Sql(120)]
    body: str | None
    sha256: Annotated[str, Sql(64)]
    state: Annotated[str, Sql(20)]  # waiting, received, acknowledged
    attempts: Annotated[int, Sql(default="0")]
    created_at: dt.datetime
    next_try_at: dt.datetime
    error: str
    receipt: str | None
    fault: Flag  # the cause is on this side
    subject: Annotated[str | None, Sql(64)]  # of a difference that a comparison found


outbox = table(
    "outbox",
    OutboxRow,
    Index("ix_outbox_sessions", "peer_id", "kind", "session_id", "state"),
    Index("ix_outbox_pending", "peer_id", "kind", "state", "session_id"),
    Index("ix_outbox_due", "state", "next_try_at"),
)


# Peers that are unreachable.
@dataclass(frozen=True, slots=True)
class PeerBackoffRow:
    peer_id: Annotated[str, ref("peer", index=False, primary_key=True)]
    failures: int
    since: dt.datetime
    retry_at: dt.datetime


peer_backoff = table("peer_backoff", PeerBackoffRow)


# A signed dispatch or reply, identical on both installations. Never changed.
@dataclass(frozen=True, slots=True)
class DispatchRow:
    id: Key
    peer_id: Id  # the other side
    cell_id: Id
    session_id: Annotated[str, Sql(40, index=True)]  # empty: about none
    kind: Annotated[str, Sql(20)]
    about: Annotated[str, Sql(40, index=True)]
    kept_at: dt.datetime
    body: str  # JSON, exactly as signed
    spki: str
    signature: str
    body_id: Annotated[str, Sql(40, default="")]  # the committee


dispatch = table(
    "dispatch",
    DispatchRow,
    Index("ix_dispatch_cell", "peer_id", "cell_id"),
    Index("ix_dispatch_peer", "peer_id", "id"),
)


# A petition that was passed to a higher body.
@dataclass(frozen=True, slots=True)
class ReferralRow:
    id: Key
    peer_id: Id  # where the answer goes
    cell_id: Id  # empty: from a lower committee
    session_id: Annotated[str, Sql(40, index=True)]  # likewise
    about: Id  # the petition, or the dispatch with it
    cell_name: str
    text: str
    steps: list[dict[str, Any]]  # who passed it on, in order
    body_id: Id  # where it is pending; empty: at the higher committee's installation
    passed_at: dt.datetime
    answer: str = ""
    answered_by: str = ""
    answered_in: str = ""  # the body, by name
    answered_at: dt.datetime | None = None


referral = table("referral", ReferralRow)


# Upper committee: the cells that an installation says it serves.
@dataclass(frozen=True, slots=True)
class ToldCellRow:
    peer_id: Key
    cell_id: Key
    name: str


told_cell = table("told_cell", ToldCellRow)


# A replication subject that changed here and has not yet been compared with the peer.
@dataclass(frozen=True, slots=True)
class ChangedSubjectRow:
    peer_id: Key
    subject: Annotated[str, Sql(64, primary_key=True)]
    stamp: Annotated[int, Sql(type=BigInteger())]  # microseconds; 0 in a comparison of everything


changed_subject = table(
    "changed_subject", ChangedSubjectRow, Index("ix_changed_subject_stamp", "peer_id", "stamp")
)


# What the other side has destroyed, kept in case it is restored.
@dataclass(frozen=True, slots=True)
class PeerDestructionRow:
    session_id: Key
    item: Key  # such as "committee-recording"
    sealed: str  # encrypted by the other side, for itself


peer_destruction = table("peer_destruction", PeerDestructionRow)


# Upper committee: each restore that an installation declared.
@dataclass(frozen=True, slots=True)
class DeclaredRestore:
    peer_id: Key
    restored: Annotated[str, Sql(32, primary_key=True)]  # both times exactly as signed
    backup: Annotated[str, Sql(32)]
    signature: str
    received_at: dt.datetime


restore_statement = table("restore_statement", DeclaredRestore)


# Cell: sessions whose log came back from the committee.
@dataclass(frozen=True, slots=True)
class RecoveredSessionRow:
    session_id: Key
    recording_lost: bool  # it had not ended at the backup
    recovered_at: dt.datetime
    missing_files: Any | None  # of a recording that came back: those the committee lacked


recovered_session = table("recovered_session", RecoveredSessionRow)


# A revocation of access, or a change of a restriction, made on this installation. Never changed.
@dataclass(frozen=True, slots=True)
class RevocationRow:
    # Peers compare their revocations month by month.
    month: Annotated[str, Sql(7, primary_key=True)]
    id: Key
    kind: Annotated[RevocationKind, Sql(20)]
    subject: Id  # the id of what has ended or changed
    detail: dict[str, str]
    at: dt.datetime


revocation = table("revocation", RevocationRow, Index("ix_revocation_subject", "subject", "kind"))


# A revocation stored for a peer, which alone can decrypt it.
@dataclass(frozen=True, slots=True)
class HeldRevocationRow:
    peer_id: Key
    month: Annotated[str, Sql(7, primary_key=True)]
    id: Key
    encrypted: str


held_revocation = table("held_revocation", HeldRevocationRow)


@dataclass(frozen=True, slots=True)
class SentReport(OutboxRow):
    """A report in the outbox, with its receiver's address and key."""

    session_id: str
    blob: str
    url: str
    spki: str
