"""Row types of the queries for session summaries, the register and verdicts."""

from dataclasses import dataclass
from datetime import datetime
from typing import Any


@dataclass(frozen=True, slots=True)
class SummaryRow:
    session_id: str
    peer_id: str
    cell_id: str
    cell_name: str
    title: str
    starts_at: datetime
    version: int
    reckoning: int
    figures: dict[str, Any] | None


@dataclass(frozen=True, slots=True)
class UnsummarisedSession:
    session_id: str
    peer_id: str
    cell_id: str
    cell_name: str
    title: str
    starts_at: datetime
    version: int


@dataclass(frozen=True, slots=True)
class UnsummarisedReport(UnsummarisedSession):
    blob: str


@dataclass(frozen=True, slots=True)
class RegisteredCell:
    peer_id: str
    cell_id: str
    body_id: str
    name: str
    digest: str
    entries: int
    registered_at: datetime
    changed_at: datetime


@dataclass(frozen=True, slots=True)
class RegisteredMember:
    """A member in the committee's register, with any e-mail and phone that the cell supplied."""

    id: str
    body_id: str
    peer_id: str
    cell_id: str
    person_id: str  # `member_id` in a session's roster
    name: str
    standing: dict[str, Any]  # the fields of a roster line that decide who counts and votes
    email: str
    phone: str
    identity_since: datetime  # when the id was entered, entered again, or given another name
    left_at: datetime | None


@dataclass(frozen=True, slots=True)
class RegisterEntryRow:
    peer_id: str
    cell_id: str
    n: int
    body: str
    signature: str


@dataclass(frozen=True, slots=True)
class StoredMarks:
    """The three headline answers of a session's verdict, without their grounds."""

    peer_id: str
    session_id: str
    checked_at: datetime
    marks: list[dict[str, str]]
