"""API models for the recorder, playback, access logs and verification results."""

from datetime import datetime
from typing import Any

from server.accounts.access.audit_models import ReadingRecord
from server.base.interface_text import Interface, InterfaceText, OutboxError
from server.base.model import Model
from server.session.law.checkpoint import RecordingGap
from server.session.view.agenda_models import ShownPlace
from server.verify.answers import Answers


class RecorderJob(Model):
    session_id: str
    room: str
    livekit_url: str
    token: str
    confirm_seconds: int  # media older than this does not count as recorded
    started_at: datetime
    checkpoint_nonce: str
    recipient: str  # age public key to which finished segments are encrypted; empty for none
    captions: bool = False  # captions are being read, so audio must reach the disk at once
    large_cameras: list[str] | None = None  # of these people and of speakers; None: all


class RecorderJobs(Model):
    jobs: list[RecorderJob]
    elsewhere: list[str]  # sessions that go on and that other recorders record


class RecordingFinished(Model):
    session_id: str
    head: str
    segments: int
    duration_ms: int
    bytes: int


class SegmentListed(Model):
    url: str
    start_ms: int  # after the start of the recording
    duration_ms: int


class TrackListed(Model):
    id: str
    person: str | None
    name: str
    kind: str  # video, audio
    source: str  # camera, microphone, screen_share
    segments: list[SegmentListed]


class TimelineMark(Model):
    at_ms: int
    end_ms: int | None
    kind: str  # item, paper, vote, floor, speech, late, lost, reserved, incident, presence
    label: InterfaceText
    detail: InterfaceText
    person: str | None
    outcome: str = ""  # of a vote: passed, failed, void; empty while open


class PaperShowing(Model):
    """An attachment was shown to everybody, at this place."""

    at_ms: int
    end_ms: int | None
    name: str
    pages: int
    sha256: str
    place: ShownPlace


class PeerRecording(Model):
    """What a cell tells its committee. Released committees refuse a field that they lack."""

    session_id: str
    title: str
    cell_name: str
    started_at: datetime
    duration_ms: int
    thumbnail: str | None
    tracks: list[TrackListed]
    marks: list[TimelineMark]
    gaps: list[RecordingGap]


class Recording(PeerRecording):
    showings: tuple[PaperShowing, ...] = ()  # a committee takes them from its copy of the log
    late_speech_until: datetime | None = None  # after the close, if a drop can still be filled


class HandedRecording(Recording):
    """At the upper committee; `elsewhere`: of whom some pictures were not handed over and cannot be
    had now."""

    elsewhere: tuple[str, ...] = ()


class Handover(Model):
    """A recording on its way to the upper committee; `at`: when it last went on."""

    done: bool
    files_left: int
    bytes_left: int
    at: datetime
    why: OutboxError  # why the transfer is stalled; empty if it is not


class SessionAccess(Model):
    """Of one recording: by the cell's leaders, and by the upper committee's officers as that
    committee reports it; None while it does not answer."""

    cell: ReadingRecord
    committee: ReadingRecord | None
    handover: Handover | None = None  # None: nobody has asked for it


class CheckProgress(Model):
    """How many of the recording's files are to be checked in the background, and how many are."""

    files: int
    files_checked: int


class Verdict(Model):
    """The overall result of a verification, and each check as a sentence."""

    intact: bool
    erased: bool = False  # nothing is wrong, but with content destroyed not all can be recomputed
    unchecked: int = 0  # checks with missing or late evidence, which never count as passed
    unsigned: bool = False  # required signed documents missed their deadline
    notes: int
    checks: Interface[list[dict[str, Any]]]  # {ok, level, sentence}; see `Finding`
    checked_at: datetime
    answers: Interface[Answers] | None = None
    progress: CheckProgress | None = None  # null unless files are being checked
    expires_at: datetime | None = None  # when a deadline passes that may change the result
