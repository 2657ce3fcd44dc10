"""Row types of the queries for fixity checks, filings and disposals."""

from dataclasses import dataclass
from datetime import datetime
from typing import Any, Literal

DisposalKind = Literal["documents", "papers"]


@dataclass(frozen=True, slots=True)
class ArchivedSession:
    """An ended session, held here (`peer_id` is empty) or reported to us, with its last check."""

    session_id: str
    peer_id: str
    cell_id: str
    cell_name: str
    title: str
    starts_at: datetime
    since: datetime  # when it ended, or its report arrived
    checked_at: datetime | None
    faults: list[str] | None


@dataclass(frozen=True, slots=True)
class ArchiveTotals:
    sessions: int
    waiting: int
    files: int
    last_at: datetime | None


@dataclass(frozen=True, slots=True)
class ArchiveCheckRow:
    session_id: str
    checked_at: datetime
    files: int
    damaged: bool
    faults: list[str]


@dataclass(frozen=True, slots=True)
class FilingRow:
    session_id: str
    place: str
    reference: str
    by: str
    at: datetime


@dataclass(frozen=True, slots=True)
class StoredFileRow:
    name: str
    sha256: str
    checked_at: datetime | None
    fault: str


@dataclass(frozen=True, slots=True)
class FollowedHeaderRow:
    peer_id: str
    session_id: str
    seq: int
    hash: str
    header: str
    told_at: datetime | None


@dataclass(frozen=True, slots=True)
class DisposalRow:
    session_id: str
    kind: DisposalKind
    hold: dict[str, Any] | None
    asked: dict[str, Any] | None
    approved: dict[str, Any] | None
    destroyed: dict[str, Any] | None
    waits: str
    wiped_at: datetime | None
