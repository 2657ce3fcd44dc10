"""Messages between the transcription service and the application.

Times are epoch milliseconds.
"""

from typing import Annotated

from pydantic import Field

from server.base.model import Model

Name = Annotated[str, Field(max_length=200)]
Ms = Annotated[int, Field(ge=0, lt=10**13)]
TrackPosition = tuple[int, int]  # in a track: the number of a segment, and ms into it
Span = tuple[int, int]
START: TrackPosition = (0, 0)
MAX_UTTERANCE_CHARS = 2000


class ScribeTroubles(Model):
    """What has failed several times in a row, if anything."""

    text: Name = ""
    captions: Name = ""
    starved: bool = False  # captions get no processor; readers are informed, and no alarm is raised


class ScribeJob(Model):
    session_id: str
    spans: list[Span]  # the periods that may be transcribed
    known_until: int  # what was recorded later waits: a recess may have begun
    finished: bool  # the recorder has closed its files
    captions: bool  # somebody reads them now
    phrases: list[str]  # hotwords, the most important first
    places: dict[str, TrackPosition]  # by track: the position up to which its text is stored
    expects_late: bool = False  # after the recorder has finished, a device may yet send speech
    remake: bool = False  # the transcript is finished; only tracks of a thin line are heard again


class ScribeJobs(Model):
    jobs: list[ScribeJob]


class SegmentAsked(Model):
    """As the manifest has it. The recogniser reads that, so the application need not."""

    file: str = Field(pattern=r"^segments/[A-Za-z0-9_-]{1,100}\.(webm|ogg|wav)(\.age)?$")
    sha256: Name


class Recognised(Model):
    """One utterance; `sure` has per cent for each syllable, or nothing."""

    from_ms: Ms
    to_ms: Ms
    text: str = Field(max_length=MAX_UTTERANCE_CHARS)
    sure: list[int] = Field(max_length=MAX_UTTERANCE_CHARS)


class TrackText(Model):
    """Taken only if the track's text ends at `after`, so that nothing is written twice."""

    track: Name
    participant: Name
    recogniser: Name
    after: TrackPosition
    until: TrackPosition
    utterances: list[Recognised]
    unread: int = Field(default=0, ge=0)  # segments that were missing or damaged


class HeardLine(Model):
    """Its text only grows."""

    id: Name
    participant: Name
    text: str = Field(max_length=MAX_UTTERANCE_CHARS)


class HeardLines(Model):
    lines: list[HeardLine] = Field(max_length=20)
