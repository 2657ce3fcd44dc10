"""The recorder's status of a session, as sent to the application in checkpoints. Pure."""

from dataclasses import asdict, dataclass, field
from typing import Any, Literal

State = Literal["recording", "waiting", "stopped"]


@dataclass(frozen=True, slots=True)
class TrackStatus:
    """The recording status of a published track.

    `last_written_ms` is the capture time of its newest media that is on disk and decodable, or 0
    if there is none. `fresh` is the result of `is_fresh`. `muted` is what the client reports.
    """

    track_sid: str
    participant: str
    source: str
    kind: str
    last_written_ms: int
    bytes: int
    fresh: bool
    muted: bool


@dataclass(frozen=True, slots=True)
class GapStatus:
    """A gap in the recording that the application has not yet acknowledged.

    `id` counts gaps from 1; `track_sid` is empty if all tracks were missing.
    """

    id: int
    track_sid: str
    participant: str
    from_ms: int
    to_ms: int
    reason: str


@dataclass(frozen=True, slots=True)
class RecorderStatus:
    """A recording's status. `seq` and `head` identify the manifest's last record."""

    session_id: str
    seq: int
    head: str
    tracks: tuple[TrackStatus, ...]
    gaps: tuple[GapStatus, ...]
    segments: int
    bytes: int
    disk_free: int
    state: State
    problem: str  # why nothing is being recorded
    time_ms: int
    listeners: tuple[str, ...] = ()  # the identities of participants who have no track
    speech: dict[str, str] = field(default_factory=dict)  # of `SpeechLog.recent`

    def payload(self, checkpoint_nonce: str) -> dict[str, Any]:
        """Returns the status as the JSON of a checkpoint request."""
        return {**asdict(self), "checkpoint_nonce": checkpoint_nonce}


def is_fresh(last_written_ms: int, muted: bool, now_ms: int, confirm_seconds: int) -> bool:
    """Returns whether a track is unmuted and was written within `confirm_seconds`.

    The caller passes `muted=False` for every screen share, because clients report a static
    screen as muted although it is still visible.
    """
    return not muted and now_ms - last_written_ms <= 1000 * confirm_seconds


def not_recording(session_id: str, problem: str, now_ms: int) -> RecorderStatus:
    """Returns the status of a session whose recording could not be started."""
    return RecorderStatus(
        session_id=session_id,
        seq=0,
        head="",
        tracks=(),
        gaps=(),
        segments=0,
        bytes=0,
        disk_free=0,
        state="waiting",
        problem=problem,
        time_ms=now_ms,
    )
