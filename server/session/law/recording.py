"""Checks that a session is being recorded, and turns the recorder's reports into log events."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import datetime, timedelta

from server.base.texts import say
from server.base.times import to_text
from server.session.law.checkpoint import Checkpoint
from server.session.law.context import ROOM, CommandContext, Events, ExternalFacts, RecorderFacts
from server.session.law.refusal import Unlawful
from server.session.log.events import Checkpointed, Medium, RecorderChanged, RecordingGap
from server.session.log.stages import RUNNING
from server.session.log.state import RecorderStage, State

# A statement is posted every `recording.confirm_seconds`; it stands until the next is overdue by
# this much, which covers posting and writing it down.
LATENESS = timedelta(seconds=2.5)
CHECKPOINT_EVERY = timedelta(seconds=60)  # at most so far apart in the log
MAX_PROBLEM_LENGTH = 200  # characters of the recorder's problem that are logged
MIN_DISK_FREE = 256 * 1024 * 1024  # bytes; about an hour of one camera and all microphones


def require_recording(context: CommandContext) -> RecorderFacts | None:
    """Returns the recorder's status if it confirms the recording, else raises Unlawful.

    The recorder must be in the room and able to write. Every camera that is on must be freshly
    written to disk, as must the unmuted microphone of the speaker (else the chair). Returns None if
    the rules require no recording.
    """
    if not context.state.rules.flag("recording.required"):
        return None
    refusal = recording_obstacle(context.state, context.facts, context.now)
    if refusal is not None:
        raise refusal
    return context.facts.recorder


def recording_obstacle(state: State, facts: ExternalFacts, now: datetime) -> Unlawful | None:
    recorder_status = facts.recorder
    limit = timedelta(seconds=state.rules.number("recording.confirm_seconds")) + LATENESS
    if recorder_status is None:
        return Unlawful("recorder_absent")
    if now - recorder_status.at > limit:
        return Unlawful("recorder_silent", seconds=int((now - recorder_status.at).total_seconds()))
    if recorder_status.disk_free < MIN_DISK_FREE:
        return Unlawful("recorder_disk_full", megabytes=recorder_status.disk_free // (1024 * 1024))
    # The log must show a running recorder too, so that it never has a decision inside a gap.
    is_logged_as_stopped = state.stage in RUNNING and state.recorder.stage is RecorderStage.STOPPED
    if recorder_status.state != "recording" or is_logged_as_stopped:
        return Unlawful("recorder_not_recording")
    return _tracks_obstacle(state, facts, recorder_status)


def _tracks_obstacle(state: State, facts: ExternalFacts, status: RecorderFacts) -> Unlawful | None:
    speaker = state.floor.person if state.floor else state.chair
    unmuted_tracks = [track for track in status.tracks if not track.muted]
    fresh_sources = {(track.person, track.source) for track in unmuted_tracks if track.fresh}
    # Each camera is checked separately, or a member's second device would hide a stalled one.
    stale_cameras = {
        (track.person, track.source)
        for track in unmuted_tracks
        if track.source == "camera" and not track.fresh
    }
    expected_sources = {
        (track.person, track.source) for track in unmuted_tracks
    } | facts.switched_on
    for person, source in sorted((expected_sources - fresh_sources) | stale_cameras):
        name = state.name(person) or say("session.names.room")
        params = {"name": name, "person": person, "source": source}
        if source == "camera":
            return Unlawful("camera_not_recorded", **params)
        if source == "microphone" and person == speaker:
            return Unlawful("voice_not_recorded", **params)
    return None


def checkpoint_events(
    checkpoint: Checkpoint, posted: str, key_id: str
) -> tuple[Checkpointed, list[RecordingGap]]:
    """Converts a recorder checkpoint, whose hash is `posted`, to its event and gap events."""
    point = Checkpointed(
        hash=posted,
        key_id=key_id,
        manifest_seq=checkpoint.seq,
        manifest_head=checkpoint.head,
        nonce=checkpoint.checkpoint_nonce,
        tracks=len(checkpoint.tracks),
        segments=checkpoint.segments,
        bytes=checkpoint.bytes,
    )
    gaps = [
        RecordingGap(
            number=gap.id,
            track=gap.track_sid,
            participant=gap.participant,
            from_ms=gap.from_ms,
            to_ms=gap.to_ms,
            reason=gap.reason,
        )
        for gap in checkpoint.gaps
    ]
    return point, gaps


def statement_events(
    state: State,
    status: RecorderFacts,
    problem: str,
    point: Checkpointed,
    gaps: Iterable[RecordingGap],
) -> Events:
    """Returns the events to log for a recorder checkpoint: status changes, gaps and itself.

    `point` is the statement as an event; it goes in when its nonce answers a vote's opening or
    closing, when a minute has passed, or beside any change. `problem` is why it is not recording.
    """
    if state.stage not in RUNNING:
        return []
    logged_gaps = state.recorder.gaps_told
    new_gaps = sorted((gap for gap in gaps if gap.number > logged_gaps), key=lambda gap: gap.number)
    changes: Events = list(new_gaps)
    # In an open session whatever is not recording is a gap, also "waiting" to get back in.
    if status.state == "recording":
        if state.recorder.stage is not RecorderStage.RECORDING:
            changes.append(RecorderChanged("recording", ""))
    elif state.recorder.stage is not RecorderStage.STOPPED:
        changes.append(RecorderChanged("stopped", problem[:MAX_PROBLEM_LENGTH]))
    answers_nonce = not state.recorder.nonce_answered and point.nonce == state.recorder.nonce
    last_checkpoint_at = state.recorder.checkpoint_at
    # From law 4 on, a checkpoint says which media are being recorded.
    media = confirmed_media(state, status) if state.convened.under_law(4) else None
    is_checkpoint_due = (
        last_checkpoint_at is None or status.at - last_checkpoint_at >= CHECKPOINT_EVERY
    )
    room_devices = _connected_room_devices(status) if state.sites else None
    has_news = media != state.history.media_now or room_devices not in (None, state.room_devices)
    if changes or answers_nonce or is_checkpoint_due or has_news:
        changes.append(replace(point, media=media, room_devices=room_devices))
    return changes


def _connected_room_devices(status: RecorderFacts) -> tuple[str, ...] | None:
    """Returns the room devices that are in the call; None if the recorder cannot know them."""
    if status.state != "recording":
        return None
    sending = {track.device for track in status.tracks if track.person == ROOM}
    identities = (identity.partition(".") for identity in status.listeners)
    listening = {device for person, _, device in identities if person == ROOM}
    return tuple(sorted(sending | listening))


def confirmed_media(state: State, status: RecorderFacts) -> tuple[Medium, ...]:
    tracks = status.tracks if status.state == "recording" else ()
    written_sources = {track.source for track in tracks if track.fresh and not track.muted}
    # A recess ends a hall device's tracks. It has none until somebody there switches it on.
    is_hall_silenced = bool(state.recesses and _connected_room_devices(status))
    media: dict[Medium, bool] = {
        "sound": "microphone" in written_sources,
        "picture": "camera" in written_sources,
        "hall": is_hall_silenced or any(track.person == ROOM for track in status.tracks),
    }
    return tuple(medium for medium, is_confirmed in media.items() if is_confirmed)


def recorder_timeout_events(state: State, heard: datetime | None, now: datetime) -> Events:
    """Returns a "recorder stopped" event, once, if it has been silent too long since `heard`."""
    if state.convened.one_room or state.convened.rehearsal:
        return []
    if state.stage not in RUNNING or state.recorder.stage is RecorderStage.STOPPED:
        return []
    limit = 2 * timedelta(seconds=state.rules.number("recording.confirm_seconds")) + LATENESS
    since = max((t for t in (heard, state.opened_at) if t is not None), default=now)
    if now - since <= limit:
        return []
    has_restarted = any(since < outage_end for _, outage_end in state.history.outages)
    return [
        RecorderChanged("stopped", "server-restart" if has_restarted else "silent", to_text(since))
    ]


def unlogged_outage_reason(state: State, status: RecorderFacts | None, now: datetime) -> str:
    """Returns the reason for a recording outage that the log, perhaps unwritable, lacks."""
    if state.recorder.stage is not RecorderStage.RECORDING:
        return ""
    if recorder_timeout_events(state, status.at if status else None, now):
        return "silent"
    has_stopped = state.stage in RUNNING and status is not None and status.state != "recording"
    return (status.problem or "stopped") if status and has_stopped else ""
