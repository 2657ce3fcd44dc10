"""API models for the recorder, playback and access logs."""

from datetime import datetime
from typing import Literal

from pydantic import Field

from server.accounts.access.audit_models import ReadingRecord
from server.base.interface_text import InterfaceText, OutboxError
from server.base.model import Model
from server.session.law.checkpoint import RecordingGap
from server.session.view.agenda_models import ShownPlace
from voting.ballot import Choice

AFTER_COUNT_MS = 3000  # how long the faces stay in view after a roll call or vote
MAX_SPEECH_GAP_MS = 3000  # the longest pause within one stretch of speech


class RecorderJob(Model):
    """A session that the recorder is to record, and how to join its room."""

    session_id: str
    room: str
    livekit_url: str
    token: str
    confirm_seconds: int  # media older than this does not count as recorded
    started_at: datetime
    checkpoint_nonce: str
    recipient: str  # age public key to which finished segments are encrypted; empty for none
    captions: bool = False  # captions are being read, so audio must reach the disk at once
    large_cameras: list[str] | None = None  # in full size, beside speakers'; None: all


class RecorderJobs(Model):
    jobs: list[RecorderJob]
    elsewhere: list[str]  # ids of running sessions that other recorders record


class RecordingFinished(Model):
    """The recorder's summary of a recording that it has ended."""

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
    """One camera, microphone or shared screen, as the segments that the player fetches."""

    id: str
    person: str | None
    name: str
    kind: str  # video, audio
    source: str  # camera, microphone, screen_share
    segments: list[SegmentListed]


class TimelineMark(Model):
    """An event or period of the session, placed on the player's timeline."""

    at_ms: int
    end_ms: int | None
    kind: str  # item, paper, vote, floor, speech, late, lost, reserved, incident, presence
    label: InterfaceText
    detail: InterfaceText
    person: str | None
    outcome: str = ""  # of a vote: passed, failed, void; empty while open


LineKind = Literal["opinion", "reserved", "conclusion"]


class MinutesLine(Model):
    """An opinion or a conclusion in the minutes. Times count from the recording's start."""

    kind: LineKind
    name: str  # empty if the minutes name nobody
    text: str
    item: str  # its label, such as 3a; empty outside the items
    at_ms: int  # when the speech begins, or else when the line was written
    end_ms: int | None  # None if no speech is linked
    is_unheard: bool  # the recorder heard nothing from this person's own microphone in the item


class PaperShowing(Model):
    """A period in which one place in an attachment was shown to everybody."""

    at_ms: int
    end_ms: int | None
    name: str
    pages: int
    sha256: str
    place: ShownPlace


class RecordedVoter(Model):
    """A member of the voting base, in a roll call or a vote."""

    person: str
    name: str
    absent: bool  # from its beginning to its end
    at_ms: int | None = None  # of the check-in, or of the ballot that counts
    choice: Choice | None = None  # only in a count of the kind `named`


class RecordedCount(Model):
    """A roll call or a vote, from its opening until its result was announced."""

    # An open vote is `named` if its choices are shown, and otherwise `unnamed`.
    kind: Literal["roll", "named", "unnamed", "secret", "paper"]
    at_ms: int
    end_ms: int
    text: str  # of the motion
    base: int
    needed: int  # to be present, or in favour
    voters: tuple[RecordedVoter, ...]


class VoiceGain(Model):
    """By how much a track is amplified during a stretch of speech."""

    track: str
    at_ms: int
    end_ms: int
    decibels: float


class PeerRecording(Model):
    """A recording as a cell describes it to its committee.

    Add no field here: committees on earlier releases refuse unknown fields.
    """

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
    """A recording as the player gets it."""

    minutes: tuple[MinutesLine, ...] = ()
    showings: tuple[PaperShowing, ...] = ()  # a committee takes them from its copy of the log
    late_speech_until: datetime | None = None  # after the close, if a drop can still be filled
    counts: tuple[RecordedCount, ...] = ()
    gains: tuple[VoiceGain, ...] = ()
    short_names: dict[str, str] = Field(default={})  # by person; empty in a cell's own description


class HandedRecording(Recording):
    """A recording as the upper committee plays it, from the files that the cell sent."""

    elsewhere: tuple[str, ...] = ()  # names of people with segments that only the cell has


class Handover(Model):
    """The progress of a recording's transfer to the upper committee."""

    done: bool
    files_left: int
    bytes_left: int
    at: datetime  # of the latest progress
    why: OutboxError  # why the transfer is stalled; empty if it is not


class SessionAccess(Model):
    """Who has opened a session's recording."""

    cell: ReadingRecord  # the cell's leaders
    committee: ReadingRecord | None  # officers; None without a committee or its answer
    handover: Handover | None = None  # None if no transfer was requested, or for a non-leader
