"""Finds audio dropouts, and builds the player's markers for late and lost speech. Pure.

Spans are in epoch milliseconds.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime, timedelta

from recording.playback import PlaybackSegment, PlaybackTrack, Timeline
from server.base.texts import say
from server.base.times import epoch_ms
from server.meeting.live.context import person_of
from server.recordings.models import TimelineMark
from server.session.log.state import State
from server.verify.log.session_times import Span, clip_spans, merge_spans, subtract_spans
from server.verify.recording.supplement import AFTER_CLOSE_MS, TRACK_PREFIX

MAX_PIECE_GAP_MS = 300
MUTE_DELAY_MS = 1500  # sound goes on for a moment after the chair's order
CLOSED_BY_RECORDER = ("stopped", "crash", "disconnected")  # these say nothing about the speaker
SHORTEST_LOSS_MS = 3000  # shorter losses get no marker


def cut_off(
    holes: Sequence[Span], recorded: Sequence[Span], closed: Mapping[float, str]
) -> list[Span]:
    """Returns the audio gaps that began while the microphone was on.

    `closed` maps each segment's end time to the reason why it ended.
    """
    begins = {begin for begin, _ in recorded}
    ends = {end for _, end in recorded}
    return [
        (begin, end)
        for begin, end in holes
        if begin in ends
        and closed.get(begin) != "muted"
        and (closed.get(begin) != "ended" or end in begins)  # they joined again
    ]


def until_muted(drops: Iterable[Span], state: State, person: str) -> list[Span]:
    """Ends each audio dropout at the moment when the chair muted its speaker."""
    mutes = [epoch_ms(at) for who, at in state.microphone_mutes if who == person]
    cut = ((a, min([b, *(at for at in mutes if at >= a - MUTE_DELAY_MS)])) for a, b in drops)
    return [(begin, end) for begin, end in cut if begin < end]


def late_marks(timeline: Timeline, state: State) -> Iterable[TimelineMark]:
    """Yields a player marker for each stretch of audio uploaded after a dropout."""
    for track in filter(is_late_track, timeline.tracks):
        person = person_of(track.participant)
        live = merge_spans(
            (seg.start_ms + a, seg.start_ms + b) for seg in track.segments for a, b in seg.silenced
        )
        audible = subtract_spans(_spans(track.segments), live)
        for begin, end in merge_spans(audible, MAX_PIECE_GAP_MS):
            yield TimelineMark(
                at_ms=round(begin) - timeline.start_ms,
                end_ms=round(end) - timeline.start_ms,
                kind="late",
                label=say("recordings.late.mark", name=state.name(person)),
                detail=late_reason(state, begin, end),
                person=person,
            )


def lost_marks(timeline: Timeline, state: State) -> Iterable[TimelineMark]:
    """Yields a player marker for each audio dropout in a speaking turn that no upload filled."""
    turns = defaultdict[str, list[Span]](list)
    for turn in state.turns:
        until = epoch_ms(turn.ended_at) if turn.ended_at else timeline.end_ms
        turns[turn.person].append((epoch_ms(turn.began_at), until))
    recorder_down = recorder_gaps(state)
    for person, spans in turns.items():
        drops = _unfilled_drops(timeline, state, person, spans)
        for begin, end in subtract_spans(drops, recorder_down):
            if end - begin >= SHORTEST_LOSS_MS:
                name = state.name(person)
                seconds = round((end - begin) / 1000)
                refused = _follows_mute(state, person, round(begin))
                yield TimelineMark(
                    at_ms=round(begin) - timeline.start_ms,
                    end_ms=round(end) - timeline.start_ms,
                    kind="lost",
                    label=say("recordings.late.lost", name=name, seconds=seconds),
                    detail=say("recordings.late.after_mute") if refused else "",
                    person=person,
                )


def late_speech_deadline(
    timeline: Timeline, state: State, lost: Iterable[TimelineMark]
) -> datetime | None:
    """Returns the deadline to upload audio lost in dropouts, once the session ended, or None."""
    kept = (gap for gap in lost if gap.person not in state.guests)
    sendable = (not _follows_mute(state, gap.person, timeline.start_ms + gap.at_ms) for gap in kept)
    if state.ended_at is None or not any(sendable):
        return None
    return state.ended_at + timedelta(milliseconds=AFTER_CLOSE_MS)


def _follows_mute(state: State, person: str | None, at_ms: int) -> bool:
    """Whether the chair has muted that person since the floor was last given."""
    given = max(turn.began_at for turn in state.turns if epoch_ms(turn.began_at) <= at_ms)
    mutes = (at for who, at in state.microphone_mutes if who == person)
    return any(given <= at and epoch_ms(at) <= at_ms for at in mutes)


def _unfilled_drops(
    timeline: Timeline, state: State, person: str, turns: Sequence[Span]
) -> list[Span]:
    """Returns the spans in a person's turns where their open microphone's audio is missing."""
    tracks = [
        track
        for track in timeline.tracks
        if track.source == "microphone" and person_of(track.participant) == person
    ]
    live = [seg for track in tracks if not is_late_track(track) for seg in track.segments]
    recorded = _spans(live)
    closed: dict[float, str] = {seg.start_ms + seg.duration_ms: seg.closed for seg in live}
    if not timeline.ended and closed and closed[max(closed)] == "cut":
        turns = clip_spans(turns, 0, max(closed))  # the next segment is still being written
    holes = subtract_spans(turns, recorded)
    names = {track.track for track in tracks}
    # A gap of the manifest also covers a drop that began before the turn.
    gaps = (gap for gap in timeline.gaps if gap.track in names)
    stated = (part for gap in gaps for part in clip_spans(holes, gap.from_ms, gap.to_ms))
    own_holes = [hole for hole in holes if closed.get(hole[0]) not in CLOSED_BY_RECORDER]
    drops = merge_spans([*cut_off(own_holes, recorded, closed), *stated])
    late = _spans(seg for track in filter(is_late_track, tracks) for seg in track.segments)
    return subtract_spans(until_muted(drops, state, person), late)


def _spans(segments: Iterable[PlaybackSegment]) -> list[Span]:
    return merge_spans((seg.start_ms, seg.start_ms + seg.duration_ms) for seg in segments)


def is_late_track(track: PlaybackTrack) -> bool:
    return track.track.startswith(TRACK_PREFIX)


def late_reason(state: State, from_ms: float, to_ms: float) -> str:
    """Says why audio was uploaded afterwards: the recorder was down, or nobody heard it live."""
    down = sum(b - a for a, b in clip_spans(recorder_gaps(state), from_ms, to_ms))
    mostly = 2 * down > to_ms - from_ms
    return say("recordings.late.unrecorded" if mostly else "recordings.late.unheard")


def recorder_gaps(state: State) -> list[Span]:
    return merge_spans(
        (epoch_ms(gap.start), epoch_ms(gap.end) if gap.end else float("inf"))
        for gap in state.recorder.gaps
    )
