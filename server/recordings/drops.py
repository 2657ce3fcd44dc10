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
# Reasons for closing a segment that lie with the recorder, and say nothing about the speaker.
CLOSED_BY_RECORDER = ("stopped", "crash", "disconnected")
SHORTEST_LOSS_MS = 3000  # shorter losses get no marker


def cut_off(
    holes: Sequence[Span], recorded: Sequence[Span], closed: Mapping[float, str]
) -> list[Span]:
    """Returns the audio gaps that began while the microphone was on.

    `closed` maps each segment's end time to the reason why it ended. A gap after a muted segment
    does not count. A gap after a track that ended counts only if audio resumes at the gap's end,
    which means that the speaker joined again.
    """
    begins = {begin for begin, _ in recorded}
    ends = {end for _, end in recorded}
    return [
        (begin, end)
        for begin, end in holes
        if begin in ends
        and closed.get(begin) != "muted"
        and (closed.get(begin) != "ended" or end in begins)
    ]


def until_muted(drops: Iterable[Span], state: State, person: str) -> list[Span]:
    """Ends each audio dropout at the moment when the chair muted its speaker."""
    mutes = [epoch_ms(at) for muted_person, at in state.microphone_mutes if muted_person == person]
    shortened_drops = []
    for begin, end in drops:
        later_mutes = [at for at in mutes if at >= begin - MUTE_DELAY_MS]
        new_end = min([end, *later_mutes])
        if begin < new_end:
            shortened_drops.append((begin, new_end))
    return shortened_drops


def late_marks(timeline: Timeline, state: State) -> Iterable[TimelineMark]:
    """Yields a player marker for each stretch of audio uploaded after a dropout."""
    for track in filter(is_late_track, timeline.tracks):
        person = person_of(track.participant)
        silenced_spans = merge_spans(
            (seg.start_ms + begin_offset, seg.start_ms + end_offset)
            for seg in track.segments
            for begin_offset, end_offset in seg.silenced
        )
        audible_spans = subtract_spans(_spans(track.segments), silenced_spans)
        for begin, end in merge_spans(audible_spans, MAX_PIECE_GAP_MS):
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
        end_ms = epoch_ms(turn.ended_at) if turn.ended_at else timeline.end_ms
        turns[turn.person].append((epoch_ms(turn.began_at), end_ms))
    recorder_outages = recorder_gaps(state)
    for person, spans in turns.items():
        drops = _unfilled_drops(timeline, state, person, spans)
        for begin, end in subtract_spans(drops, recorder_outages):
            if end - begin >= SHORTEST_LOSS_MS:
                name = state.name(person)
                seconds = round((end - begin) / 1000)
                is_after_mute = _follows_mute(state, person, round(begin))
                yield TimelineMark(
                    at_ms=round(begin) - timeline.start_ms,
                    end_ms=round(end) - timeline.start_ms,
                    kind="lost",
                    label=say("recordings.late.lost", name=name, seconds=seconds),
                    detail=say("recordings.late.after_mute") if is_after_mute else "",
                    person=person,
                )


def late_speech_deadline(
    timeline: Timeline, state: State, lost: Iterable[TimelineMark]
) -> datetime | None:
    """Returns the deadline to upload audio lost in dropouts, once the session ended, or None."""
    member_gaps = (gap for gap in lost if gap.person not in state.guests)
    if state.ended_at is None or all(
        _follows_mute(state, gap.person, timeline.start_ms + gap.at_ms) for gap in member_gaps
    ):
        return None
    return state.ended_at + timedelta(milliseconds=AFTER_CLOSE_MS)


def _follows_mute(state: State, person: str | None, at_ms: int) -> bool:
    """Whether the chair has muted that person since the floor was last given."""
    floor_given_at = max(turn.began_at for turn in state.turns if epoch_ms(turn.began_at) <= at_ms)
    mutes = (at for muted_person, at in state.microphone_mutes if muted_person == person)
    return any(floor_given_at <= at and epoch_ms(at) <= at_ms for at in mutes)


def _unfilled_drops(
    timeline: Timeline, state: State, person: str, turns: Sequence[Span]
) -> list[Span]:
    """Returns the spans in a person's turns where their open microphone's audio is missing."""
    tracks = [
        track
        for track in timeline.tracks
        if track.source == "microphone" and person_of(track.participant) == person
    ]
    live_segments = [seg for track in tracks if not is_late_track(track) for seg in track.segments]
    recorded_spans = _spans(live_segments)
    close_reasons: dict[float, str] = {
        seg.start_ms + seg.duration_ms: seg.closed for seg in live_segments
    }
    if not timeline.ended and close_reasons and close_reasons[max(close_reasons)] == "cut":
        turns = clip_spans(turns, 0, max(close_reasons))  # the next segment is still being written
    holes = subtract_spans(turns, recorded_spans)
    names = {track.track for track in tracks}
    # A gap of the manifest also covers a drop that began before the turn.
    gaps = (gap for gap in timeline.gaps if gap.track in names)
    manifest_drops = (part for gap in gaps for part in clip_spans(holes, gap.from_ms, gap.to_ms))
    own_holes = [hole for hole in holes if close_reasons.get(hole[0]) not in CLOSED_BY_RECORDER]
    drops = merge_spans([*cut_off(own_holes, recorded_spans, close_reasons), *manifest_drops])
    late_spans = _spans(seg for track in filter(is_late_track, tracks) for seg in track.segments)
    return subtract_spans(until_muted(drops, state, person), late_spans)


def _spans(segments: Iterable[PlaybackSegment]) -> list[Span]:
    return merge_spans((seg.start_ms, seg.start_ms + seg.duration_ms) for seg in segments)


def is_late_track(track: PlaybackTrack) -> bool:
    return track.track.startswith(TRACK_PREFIX)


def late_reason(state: State, from_ms: float, to_ms: float) -> str:
    """Says why audio was uploaded afterwards: the recorder was down, or nobody heard it live."""
    downtime_ms = sum(
        end - begin for begin, end in clip_spans(recorder_gaps(state), from_ms, to_ms)
    )
    was_mostly_down = 2 * downtime_ms > to_ms - from_ms
    return say("recordings.late.unrecorded" if was_mostly_down else "recordings.late.unheard")


def recorder_gaps(state: State) -> list[Span]:
    return merge_spans(
        (epoch_ms(gap.start), epoch_ms(gap.end) if gap.end else float("inf"))
        for gap in state.recorder.gaps
    )
