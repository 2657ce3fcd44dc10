"""Row types of the queries for peers, the outbox and the inbox."""

from dataclasses import dataclass
from datetime import datetime
from typing import Any, Literal

from server.session.log.events_convened import Declared
from server.store.meeting.rows import DocumentRow

ReviewState = Literal["received", "accepted", "returned"]


@dataclass(frozen=True, slots=True)
class PeerRow:
    id: str
    name: str
    kind: Literal["cell", "committee", "lower_committee"]
    url: str
    spki: str
    key_id: str
    enrolled_at: datetime
    confirmed_at: datetime | None
    removed_at: datetime | None
    told_key_id: str | None
    contact: str
    phone: str
    body_id: str
    witness: bool


@dataclass(frozen=True, slots=True)
class ProposedKeyRow:
    peer_id: str
    key_id: str
    spki: str
    proposed_at: datetime


@dataclass(frozen=True, slots=True)
class CommitteeKey:
    name: str
    key_id: str
    spki: str


@dataclass(frozen=True, slots=True)
class OutboxRow:
    id: str
    peer_id: str
    kind: str
    session_id: str | None
    blob: str | None
    body: str | None
    sha256: str
    state: str
    attempts: int
    created_at: datetime
    next_try_at: datetime
    error: str
    receipt: str | None
    fault: bool
    subject: str | None


@dataclass(frozen=True, slots=True)
class PeerBackoffRow:
    peer_id: str
    failures: int
    since: datetime
    retry_at: datetime


@dataclass(frozen=True, slots=True)
class TitledMessage(OutboxRow):
    title: str | None  # of its session


@dataclass(frozen=True, slots=True)
class SentReport(OutboxRow):
    """A report in the outbox, with its receiver's address and key."""

    session_id: str
    blob: str
    url: str
    spki: str


@dataclass(frozen=True, slots=True)
class FollowedRow:
    peer_id: str
    session_id: str
    cell_id: str
    cell_name: str
    title: str
    starts_at: datetime
    stage: str
    status: dict[str, Any]
    seq: int
    head: str
    heard_at: datetime


@dataclass(frozen=True, slots=True)
class BoardSession(FollowedRow):
    """A cell's session with the state of its report and signatures, if it has a report."""

    peer_name: str
    received_at: datetime | None
    review: ReviewState | None
    corrected: bool
    signatures: str | None
    sign_by: datetime | None


@dataclass(frozen=True, slots=True)
class InboxRow:
    peer_id: str
    session_id: str
    number: int
    sha256: str
    blob: str
    received_at: datetime
    receipt: str
    state: ReviewState
    review_note: str
    reviewed_by: str | None
    reviewed_at: datetime | None


@dataclass(frozen=True, slots=True)
class ReceivedReport(InboxRow):
    """A received report with its sender's name, address and key."""

    peer_name: str
    url: str
    spki: str
    peer_key_id: str


@dataclass(frozen=True, slots=True)
class RecentReport(ReceivedReport):
    status: dict[str, Any]


@dataclass(frozen=True, slots=True)
class InboxFormerRow:
    peer_id: str
    session_id: str
    sha256: str
    blob: str
    received_at: datetime
    receipt: str
    review_note: str
    reviewed_at: datetime | None


@dataclass(frozen=True, slots=True)
class KeyDirectoryRow:
    peer_id: str
    session_id: str
    seq: int
    type: str
    person: str
    key_id: str
    spki: str
    told_at: datetime


@dataclass(frozen=True, slots=True)
class ReportedAttachment(DocumentRow):
    """An attachment with its cell and the subject of its agenda item, if any."""

    decision: str | None
    item_contents: list[Declared] | None
    cell_id: str


@dataclass(frozen=True, slots=True)
class Unanswered:
    """How many of a session's replies or petitions wait for an officer."""

    session_id: str
    cell_name: str
    starts_at: datetime
    kind: Literal["answered", "petition"]
    count: int
