"""Models of the signed status report that the recorder posts during a session."""

from pydantic import Field

from server.base.interface_text import InterfaceText
from server.base.model import Model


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
    reason: InterfaceText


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
    listeners: tuple[str, ...] = ()  # the identities of participants who have no track
    # By identity, a character for each second up to `time_ms`: 1 if they spoke in it, or else 0.
    speech: dict[str, str] = Field(default_factory=dict)
