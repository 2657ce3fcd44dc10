"""API models for uploading speech lost in a dropout. Times are epoch milliseconds."""

from typing import Literal

from pydantic import Field

from server.base.model import Model
from server.verify.recording.supplement import MAX_AUDIO_BYTES

MAX_PIECE_BODY = MAX_AUDIO_BYTES * 4 // 3 + 1024


class SpeechSpan(Model):
    from_ms: int = Field(ge=0, lt=10**13)
    to_ms: int = Field(ge=0, lt=10**13)


class UnheardSpeech(SpeechSpan):
    """A speaker was cut off from the room."""

    person: str
    sent_ms: int  # how much of it is in the supplement
    sendable: bool  # not after the chair's mute
    ongoing: bool  # its end is not known yet


class LateSpeech(Model):
    now_ms: int  # when the request arrived; devices date their sound by this clock
    missing: list[SpeechSpan]  # what the caller may send
    received: list[SpeechSpan]
    settled_ms: int  # nothing is known yet about later times
    deadline_ms: int | None  # None while the session runs
    recorder_gaps: list[SpeechSpan]  # the cell may have heard what was said then
    unheard: list[UnheardSpeech]  # the caller's; for chair and secretary, everybody's


class LatePiece(SpeechSpan):
    format: Literal["ogg", "wav"]
    audio: str = Field(max_length=MAX_AUDIO_BYTES * 4 // 3)  # base64url
    device: str = Field(max_length=64)
    signature: str = Field(max_length=128)
