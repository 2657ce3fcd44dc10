"""API models for the recorder, playback, access logs and verification results."""

from datetime import datetime
from typing import Any, Literal

from server.http.model import Model


class RecorderJob(Model):
    session_id: str
    room: str
    livekit_url: str
    token: str
    confirm_seconds: int  # media older than this does not count as recorded
    started_at: datetime
    checkpoint_nonce: str
    recipient: str  # age public key to which finished segments are sealed; empty for none
    captions: bool = False  # somebody reads them: speech is to reach the disk at once


class RecorderJobs(Model):
    jobs: list[RecorderJob]
    elsewhere: list[str]  # sessions that go on and that other recorders record


class TrackStatus(Model):
    track_sid: str
    participant: str
    source: str
    kind: str
    last_written_ms: int
    bytes: int
    fresh: bool
    muted: bool


class RecordingGap(Model):
    from_ms: int
    to_ms: int
    reason: str


class ToldGap(RecordingGap):
    """A gap as the recorder reports it.

    It is resent until acknowledged, so it may arrive twice; `id` numbers a recording's gaps
    from 1. Without a track, all tracks were missing.
    """

    id: int
    track_sid: str
    participant: str


class Checkpoint(Model):
    """A statement of the recorder; `seq` and `head` are those of its manifest's last line."""

    session_id: str
    seq: int
    head: str
    tracks: list[TrackStatus]
    gaps: list[ToldGap]
    segments: int
    bytes: int
    disk_free: int
    state: str  # recording, waiting, stopped
    problem: str  # why it is not recording, for the log; empty while it is
    checkpoint_nonce: str
    time_ms: int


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
    kind: str  # item, paper, vote, floor, speech, reserved, incident, presence
    label: str
    detail: str
    person: str | None
    outcome: str = ""  # of a vote: passed, failed, void; empty while open


class Recording(Model):
    session_id: str
    title: str
    cell_name: str
    started_at: datetime
    duration_ms: int
    thumbnail: str | None
    tracks: list[TrackListed]
    marks: list[TimelineMark]
    gaps: list[RecordingGap]


class HandedRecording(Recording):
    """At the upper committee; `elsewhere`: of whom some pictures were not handed over and cannot be
    had now."""

    elsewhere: tuple[str, ...] = ()


class AccessLine(Model):
    at: datetime
    name: str
    act: str  # opened, played, accepted, returned


class AccessRecord(Model):
    """Who opened, played or judged, the first of all first; `intact`: each line still follows the
    one before it. As the released version reads it, which refuses any other field."""

    lines: list[AccessLine]
    intact: bool


class Reading(AccessLine):
    """`act` may also be looked (at the dossier), read (a document), exported."""

    about: str = ""  # which document
    purpose: str | None = None  # of an opening: empty if none was stated, None if not asked


class ReadingRecord(Model):
    """The access log of a dossier and its recording, with every kind of access."""

    lines: list[Reading]
    intact: bool


class UnusualReading(Model):
    """`dossiers`: of a night all, else the most within the minutes of the limit."""

    kind: Literal["many", "night"]
    name: str
    first: datetime
    last: datetime
    dossiers: int


class UnusualReadings(Model):
    """With the limits by which it was found; hours are Vietnam's."""

    found: list[UnusualReading]
    many: int
    minutes: int
    night_from: int
    night_to: int
    has_committee: bool = False
    committee: "UnusualReadings | None" = None  # of the upper committee; None: no answer


class Handover(Model):
    """A recording on its way to the upper committee; `at`: when it last went on."""

    done: bool
    files_left: int
    bytes_left: int
    at: datetime
    why: str  # it waits; empty while it does not


class SessionAccess(Model):
    """Of one recording: by the cell's leaders, and by the upper committee's officers as that
    committee tells it; None while it does not answer."""

    cell: ReadingRecord
    committee: ReadingRecord | None
    handover: Handover | None = None  # None: nobody has asked for it


class Verdict(Model):
    """The overall result of a verification, and each check as a sentence."""

    intact: bool
    erased: bool = False  # nothing is wrong, but with content destroyed not all can be recomputed
    unchecked: int = 0  # what could not be had, or came too late: it never counts as intact
    unsigned: bool = False  # documents that are owed signed have not come by their deadline
    notes: int
    checks: list[dict[str, Any]]  # {ok, level: ok|note|unchecked|erased|broken, sentence}
    checked_at: datetime
