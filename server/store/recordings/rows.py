"""Row types of the queries for recordings, video exports and transcripts."""

from dataclasses import dataclass
from datetime import datetime
from typing import Any, Literal


@dataclass(frozen=True, slots=True)
class RecordingRow:
    session_id: str
    started_at: datetime
    finished_at: datetime | None
    head: str
    duration_ms: int
    segments: int
    bytes: int


@dataclass(frozen=True, slots=True)
class HandoverRow:
    session_id: str
    state: str
    files_left: int
    bytes_left: int
    changed_at: datetime


@dataclass(frozen=True, slots=True)
class ReceivedFileRow:
    peer_id: str
    session_id: str
    name: str
    sha256: str
    received_at: datetime


@dataclass(frozen=True, slots=True)
class HandedFileRow:
    peer_id: str
    session_id: str
    name: str
    sha256: str
    bytes: int
    turn: int
    kept_at: datetime | None
    refused_at: datetime | None
    damaged_at: datetime | None


@dataclass(frozen=True, slots=True)
class FilmRow:
    session_id: str
    kind: str
    state: Literal["making", "stopped", "done"]
    asked_by: str
    asked_at: datetime
    source: str
    parts: int
    parts_done: int
    left_out: list[str]
    why: str
    parentage: str


@dataclass(frozen=True, slots=True)
class KeptRecordingRow:
    session_id: str
    end_statement: str
    deposited_for: str
    uploaded: int
    moved_at: datetime | None
    hold: dict[str, Any] | None
    asked: dict[str, Any] | None
    approved: dict[str, Any] | None
    waits: str
    certificate: str
    wiped_at: datetime | None
    cells_certificate: str


@dataclass(frozen=True, slots=True)
class RetentionSubject:
    """A session of ours (`peer_id` is empty) or one reported to us."""

    id: str
    title: str
    cell_id: str
    cell_name: str
    since: datetime | None  # the start of the term. None: no recording is known to have ended
    peer_id: str
    review: str  # the state of its report at a committee


@dataclass(frozen=True, slots=True)
class RetainedSession(RetentionSubject):
    """A session with its recording's retention state, whose fields are None if it has none."""

    hold: dict[str, Any] | None
    asked: dict[str, Any] | None
    approved: dict[str, Any] | None
    waits: str | None
    certificate: str | None
    wiped_at: datetime | None
    cells_certificate: str | None


@dataclass(frozen=True, slots=True)
class UnmovedRecording:
    session_id: str
    finished_at: datetime | None
    uploaded: int | None  # lines of the manifest


@dataclass(frozen=True, slots=True)
class PlannedSession:
    id: str
    starts_at: datetime
    people: int
    minutes: int | None  # None without an agenda


@dataclass(frozen=True, slots=True)
class TranscriptProgress:
    """A transcript's row without its text."""

    session_id: str
    peer_id: str
    cell_id: str
    held_at: datetime
    stage: str
    version: int
    places: dict[str, Any]
    revised_at: datetime | None


@dataclass(frozen=True, slots=True)
class TranscriptRow(TranscriptProgress):
    sealed: bytes | None


@dataclass(frozen=True, slots=True)
class CaptionRow:
    session_id: str
    wanted_until: datetime | None
    heard_at: datetime | None
    sealed: bytes | None
