"""Row types of the queries for sessions, agendas and summonses."""

from dataclasses import dataclass
from datetime import datetime
from typing import Any

from server.session.log.events_convened import Declared, SessionMode
from server.session.view.agenda_models import ItemKind
from voting.kinds import SessionKind


@dataclass(frozen=True, slots=True)
class SessionRow:
    id: str
    cell_id: str
    title: str
    starts_at: datetime
    place: str
    mode: SessionMode
    kind: SessionKind
    participants: list[str]
    stage: str
    created_at: datetime
    convened_at: datetime | None
    opened_at: datetime | None
    closed_at: datetime | None
    head_seq: int
    head_hash: str
    witnessed_seq: int
    corrections: int
    committee_id: str


@dataclass(frozen=True, slots=True)
class CellSession(SessionRow):
    cell_name: str
    committee: str


@dataclass(frozen=True, slots=True)
class ListedSession(CellSession):
    """A session with its number of attachments, and how many one account has fully read."""

    documents: int
    documents_read: int


@dataclass(frozen=True, slots=True)
class CalendarEntry:
    """A session of ours (`peer_id` is empty) or of a followed cell (`kind` is empty)."""

    session_id: str
    peer_id: str
    cell_id: str
    title: str
    kind: str
    starts_at: datetime
    stage: str
    figures: dict[str, Any] | None
    received: bool  # the upper committee has its report


@dataclass(frozen=True, slots=True)
class AgendaItemRow:
    id: str
    session_id: str
    number: int
    kind: ItemKind
    title: str
    minutes: int
    motion: str | None
    decision: str
    contents: list[Declared]


@dataclass(frozen=True, slots=True)
class DocumentRow:
    id: str
    session_id: str
    item_id: str | None
    name: str
    pages: int
    size: int
    sha256: str
    uploaded_at: datetime
    uploaded_by: str
    late_reason: str | None
    contents: list[Declared]
    stays: bool


@dataclass(frozen=True, slots=True)
class ReadDocument(DocumentRow):
    my_last_page: int  # 0: this member has not opened it
    readers: int  # members who have opened it


@dataclass(frozen=True, slots=True)
class ReadMark:
    document_id: str
    member_id: str
    last_page: int


@dataclass(frozen=True, slots=True)
class DraftCommentRow:
    session_id: str
    item_id: str
    part_id: str
    member_id: str
    quote: str
    text: str
    at: datetime


@dataclass(frozen=True, slots=True)
class NamedComment(DraftCommentRow):
    name: str


@dataclass(frozen=True, slots=True)
class SummonsRow:
    session_id: str
    member_id: str
    person: str
    sent_at: datetime
    seen_at: datetime | None
    reply: str
    reason: str
    answer: str
    entered_by: str
    reminded_at: datetime | None


@dataclass(frozen=True, slots=True)
class NamedSummons(SummonsRow):
    name: str
    phone: str


@dataclass(frozen=True, slots=True)
class CheckpointRow:
    n: int
    session_id: str
    received_at: datetime
    seq: int
    head: str
    body: str
    key_id: str
    signature: str


@dataclass(frozen=True, slots=True)
class RoomDeviceRow:
    id: str
    session_id: str
    code_hash: str
    expires_at: datetime
    paired_at: datetime | None
    person: str | None
    ended_at: datetime | None


@dataclass(frozen=True, slots=True)
class CertifiedKey:
    """A device key, with its holder."""

    session_id: str
    key_id: str
    sign_in_id: str
    person: str


@dataclass(frozen=True, slots=True)
class EndedSessionEntry:
    """A log entry, with the kind and stage of its session."""

    session_id: str
    type: str
    body: str
    kind: str
    opened_at: datetime
    stage: str


@dataclass(frozen=True, slots=True)
class ReportDelivery:
    """The outbox's progress with a session's report."""

    state: str
    attempts: int
    next_try_at: datetime
    error: str
