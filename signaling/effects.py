"""The effects that a room's state machine returns: one type for each, executed in order."""

from dataclasses import dataclass

from livekit.protocol.models import DisconnectReason
from livekit.protocol.rtc import SignalResponse


@dataclass(frozen=True, slots=True)
class Send:
    """A signalling message for one participant."""

    sid: str
    message: SignalResponse


@dataclass(frozen=True, slots=True)
class Disconnect:
    """An effect that tells a participant why it was removed and closes its connection."""

    sid: str
    reason: DisconnectReason


@dataclass(frozen=True, slots=True)
class Subscribe:
    sid: str
    publisher: str
    track_sid: str


@dataclass(frozen=True, slots=True)
class Unsubscribe:
    sid: str
    track_sid: str


@dataclass(frozen=True, slots=True)
class StopTrack:
    """An effect that frees the media of a track that was unpublished."""

    sid: str
    track_sid: str


@dataclass(frozen=True, slots=True)
class SetMuted:
    """An effect that stops or resumes forwarding a track's media."""

    sid: str
    track_sid: str
    muted: bool


@dataclass(frozen=True, slots=True)
class Deliver:
    """A data packet for one participant's data channel."""

    sid: str
    channel: str
    data: bytes


@dataclass(frozen=True, slots=True)
class RefreshToken:
    """An effect that sends a participant a new token with its changed permissions."""

    sid: str


Effect = Send | Disconnect | Subscribe | Unsubscribe | StopTrack | SetMuted | Deliver | RefreshToken
