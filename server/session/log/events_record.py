"""Log events about the recording, the report and the upper committee's responses."""

from dataclasses import dataclass
from typing import Annotated, ClassVar, Literal

from server.session.log.resolution import OMITTED_IF_NONE

# What the recorder is writing, and whether the hall's own device is connected.
Medium = Literal["sound", "picture", "hall"]


@dataclass(frozen=True, slots=True)
class RecorderChanged:
    """The recorder started or stopped. `since` is its last report, if noticed only later."""

    TYPE: ClassVar[str] = "recorder-changed"
    state: Literal["recording", "stopped"]
    reason: str
    since: str = ""


@dataclass(frozen=True, slots=True)
class ServerRestarted:
    """No application process has served the session from `since` until this entry."""

    TYPE: ClassVar[str] = "server-restarted"
    since: str


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordingGap:
    """A gap that the recorder reports, counted from 1. Times are its clock's, in ms since 1970."""

    TYPE: ClassVar[str] = "recording-gap"
    number: int
    track: str  # empty: everything was missing
    participant: str
    from_ms: int
    to_ms: int
    reason: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Checkpointed:
    """The recorder posted a signed status report; `hash` is the SHA-256 of that request body.

    `manifest_seq` and `manifest_head` name the last record of the recording's hash chain, so
    rewriting the recording later would contradict this log.
    """

    TYPE: ClassVar[str] = "checkpointed"
    hash: str
    key_id: str
    manifest_seq: int
    manifest_head: str
    nonce: str
    tracks: int
    segments: int
    bytes: int
    media: Annotated[tuple[Medium, ...] | None, OMITTED_IF_NONE] = None  # from law 4 on
    # The connected room devices, while it is recording a session that has named a site.
    room_devices: Annotated[tuple[str, ...] | None, OMITTED_IF_NONE] = None


@dataclass(frozen=True, slots=True)
class HeadWitnessed:
    """The upper committee countersigned the log's head."""

    TYPE: ClassVar[str] = "head-witnessed"
    seq: int
    head: str
    received_at: str
    key_id: str
    signature: str


@dataclass(frozen=True, slots=True)
class RecordingFinished:
    """The recorder has closed its files; `head` is the last hash of its manifest."""

    TYPE: ClassVar[str] = "recording-finished"
    head: str
    segments: int
    duration_ms: int
    bytes: int


@dataclass(frozen=True, slots=True)
class TranscriptMade:
    """An automatic transcript of the recording was finished. It is not evidence."""

    TYPE: ClassVar[str] = "transcript-made"
    sha256: str
    utterances: int
    recogniser: str


@dataclass(frozen=True, slots=True)
class ReportSealed:
    """The report was sealed: its files' hashes, and the installation's signature."""

    TYPE: ClassVar[str] = "report-sealed"
    sha256: str
    files: tuple[tuple[str, str], ...]  # name, SHA-256
    key_id: str
    signature: str


@dataclass(frozen=True, slots=True)
class ReportReceived:
    TYPE: ClassVar[str] = "report-received"
    committee: str
    number: str
    received_at: str
    sha256: str
    key_id: str
    signature: str


@dataclass(frozen=True, slots=True)
class DocumentsNumbered:
    """The session's documents got official serial numbers, in the series begun in `year`."""

    TYPE: ClassVar[str] = "documents-numbered"
    year: int
    numbers: tuple[tuple[str, int], ...]  # kind (minutes, resolution, report), running number


@dataclass(frozen=True, slots=True)
class ReportReviewed:
    """What an officer of the upper committee decided about the report with this SHA-256."""

    TYPE: ClassVar[str] = "report-reviewed"
    sha256: str
    state: Literal["accepted", "returned"]
    note: str
    reviewed_at: str
    key_id: str
    signature: str


@dataclass(frozen=True, slots=True)
class ReportCorrected:
    """An addendum was written to a report that the committee sent back; the original is kept."""

    TYPE: ClassVar[str] = "report-corrected"
    version: int  # of the report that this makes, from 2
    corrects: str  # SHA-256 of the one that was returned
    text: str


RecordEvent = (
    RecorderChanged
    | ServerRestarted
    | RecordingGap
    | Checkpointed
    | HeadWitnessed
    | RecordingFinished
    | TranscriptMade
    | ReportSealed
    | ReportReceived
    | DocumentsNumbered
    | ReportReviewed
    | ReportCorrected
)
