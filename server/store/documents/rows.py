"""Row types of the queries for documents, reports and search."""

from dataclasses import dataclass
from datetime import datetime
from typing import Any

from server.base.search_passage import Kind
from server.store.accounts.rows import LeftReason


@dataclass(frozen=True, slots=True)
class IssuedDraftRow:
    session_id: str
    name: str
    revision: int
    texts: dict[str, Any]
    number: int | None


@dataclass(frozen=True, slots=True)
class IssuedDocumentRow:
    peer_id: str
    session_id: str
    name: str
    version: int
    sha256: str
    sealed: str
    findings: list[dict[str, Any]]
    look_at: datetime | None
    send_at: datetime | None
    attempts: int
    received_at: datetime | None


@dataclass(frozen=True, slots=True)
class DeliveredDocument:
    """The key and hash of a version that has arrived at the committee."""

    peer_id: str
    session_id: str
    name: str
    version: int
    sha256: str


@dataclass(frozen=True, slots=True)
class SignaturesOwedRow:
    session_id: str
    owed: dict[str, int]
    sign_by: datetime
    signatures: str


@dataclass(frozen=True, slots=True)
class SigningKeyRow:
    account_id: str
    certificate: bytes
    locked: bytes


@dataclass(frozen=True, slots=True)
class ReportRow:
    session_id: str
    kind: str
    form: str
    sha256: str
    size: int
    blob: str
    created_at: datetime


@dataclass(frozen=True, slots=True)
class PassageRow:
    n: int
    session_id: str
    told: bool
    kind: Kind
    name: str
    at: datetime
    text: str
    words: str


@dataclass(frozen=True, slots=True)
class FoundPassage(PassageRow):
    """A search hit with its session's cell, title and figures."""

    peer_id: str
    cell_id: str
    cell_name: str
    title: str
    figures: dict[str, Any] | None


@dataclass(frozen=True, slots=True)
class RosterSigner:
    """A summoned person's current membership status, which decides whether they may sign."""

    person: str
    account_id: str | None
    left_reason: LeftReason | None  # None: still in the cell
    barred: bool  # suspended or detained
    may_sign: bool
