"""The headless client's public types, and the packet parsers for its handlers."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Literal, Protocol

from signaling.wire import feed, opus, rtcp, rtp

__all__ = [
    "BatchSink",
    "ClientHandler",
    "Kind",
    "Participant",
    "QuietHandler",
    "RemoteTrack",
    "feed",
    "opus",
    "rtcp",
    "rtp",
]

Kind = Literal["audio", "video"]


@dataclass(frozen=True, slots=True)
class RemoteTrack:
    """A subscribed track. `ssrc` names its packets; `level_id` is the id of the RFC 6464
    audio-level header extension, 0 when the server does not pass it on."""

    sid: str
    kind: Kind
    source: str  # camera, microphone, screen_share, screen_share_audio or unknown
    participant_identity: str
    participant_sid: str
    mime: str  # video/vp8 or audio/opus
    ssrc: int
    muted: bool
    level_id: int = 0


# Takes several RTP packets of one track, each with its arrival.
BatchSink = Callable[[RemoteTrack, Sequence[tuple[bytes, int]]], None]


@dataclass(frozen=True, slots=True)
class Participant:
    """Another participant in the room; `tracks` holds (sid, source, muted) of each track."""

    sid: str
    identity: str
    name: str
    tracks: tuple[tuple[str, str, bool], ...]


class ClientHandler(Protocol):
    """The callbacks of a headless client, called on its event loop.

    Times are Unix nanoseconds that never step back. An exception makes the client reconnect.
    """

    def on_connected(self, room_sid: str) -> None: ...
    def on_track(self, track: RemoteTrack) -> None: ...
    def on_rtp(self, track: RemoteTrack, packet: bytes, arrival_ns: int) -> None: ...
    def on_sender_report(self, track: RemoteTrack, ntp: int, rtp: int, arrival_ns: int) -> None: ...
    def on_track_muted(self, track_sid: str, muted: bool) -> None: ...
    def on_track_ended(self, track: RemoteTrack) -> None: ...
    def on_participants(self, participants: Sequence[Participant]) -> None: ...
    def on_speakers(self, levels: Sequence[tuple[str, float]]) -> None:
        """Reports active speakers as (participant sid, level 0..1); 0 means stopped."""

    def on_closed(self, reason: str, final: bool) -> None:
        """Reports that the connection has ended; unless `final`, the client is reconnecting."""


class QuietHandler:
    """A ClientHandler whose callbacks do nothing, for subclasses that need only a few."""

    def on_connected(self, room_sid: str) -> None:
        pass

    def on_track(self, track: RemoteTrack) -> None:
        pass

    def on_rtp(self, track: RemoteTrack, packet: bytes, arrival_ns: int) -> None:
        pass

    def on_sender_report(self, track: RemoteTrack, ntp: int, rtp: int, arrival_ns: int) -> None:
        pass

    def on_track_muted(self, track_sid: str, muted: bool) -> None:
        pass

    def on_track_ended(self, track: RemoteTrack) -> None:
        pass

    def on_participants(self, participants: Sequence[Participant]) -> None:
        pass

    def on_speakers(self, levels: Sequence[tuple[str, float]]) -> None:
        pass

    def on_closed(self, reason: str, final: bool) -> None:
        pass
