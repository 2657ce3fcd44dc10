"""Builds the player's timeline: media files and log markers on one clock. Pure."""

from collections.abc import Iterable
from datetime import UTC, datetime
from typing import NamedTuple

from recording.playback import PlaybackTrack, Timeline
from server.base.texts import say
from server.meeting.live.context import person_of
from server.recordings.clock import RecordingClock
from server.recordings.counts import recorded_counts
from server.recordings.drops import late_marks, late_speech_deadline, lost_marks
from server.recordings.loudness import voice_gains
from server.recordings.minutes_lines import minutes_lines
from server.recordings.models import (
    MAX_SPEECH_GAP_MS,
    PaperShowing,
    Recording,
    SegmentListed,
    TimelineMark,
    TrackListed,
)
from server.session.law.checkpoint import RecordingGap
from server.session.log.outage_reasons import reason_text
from server.session.log.state import Interval, Item, Member, Motion, MotionStage, State
from server.session.record.people import short_names_of, with_distinct_names
from server.session.view.agenda_models import ShownPlace

THUMBNAIL = "thumbnail.jpg"


def recording_of(state: State, timeline: Timeline, base: str) -> Recording:
    """Builds the player's view of a recording: tracks, markers and gaps, with URLs at `base`."""
    state = with_distinct_names(state)
    clock = RecordingClock(timeline.start_ms, timeline.end_ms)
    lost_speech_marks = list(lost_marks(timeline, state))
    return Recording(
        session_id=state.session,
        title=state.convened.title,
        cell_name=state.convened.cell_name,
        started_at=clock.start,
        duration_ms=clock.length,
        thumbnail=f"{base}/{THUMBNAIL}" if timeline.ended and _has_video(timeline) else None,
        tracks=[_track(track, state, clock, base) for track in timeline.tracks if track.segments],
        minutes=tuple(minutes_lines(state, timeline)),
        showings=tuple(showings(state, clock)),
        late_speech_until=late_speech_deadline(timeline, state, lost_speech_marks),
        counts=recorded_counts(state, clock),
        gains=voice_gains(timeline),
        short_names=short_names_of(state),
        marks=sorted(
            (
                *marks(state, clock),
                *speech_marks(timeline, state, clock),
                *late_marks(timeline, state),
                *lost_speech_marks,
            ),
            key=lambda mark: (mark.at_ms, mark.kind),
        ),
        gaps=[
            RecordingGap(
                from_ms=clock.clamp(gap.from_ms - timeline.start_ms),
                to_ms=clock.clamp(gap.to_ms - timeline.start_ms),
                reason=gap_reason(gap.reason),
            )
            for gap in timeline.gaps
            if not gap.track  # a single track's gaps show as holes between its segments
        ],
    )


def sections(state: State) -> list[tuple[Interval, Item | None]]:
    """Returns the periods of items and recesses (None) in order. A recess interrupts its item."""
    parts: list[tuple[Interval, Item | None]] = [(pause, None) for pause in state.recesses]
    for item in state.items.values():
        for span in item.spans:
            parts += [(part, item) for part in _split_at_recesses(span, state)]
    return sorted(parts, key=lambda part: part[0].start)


def _split_at_recesses(span: Interval, state: State) -> Iterable[Interval]:
    """Yields the parts of an agenda item's period that lie before, between and after recesses."""
    span_end = span.end or datetime.max.replace(tzinfo=UTC)
    recesses = [recess for recess in state.recesses if span.start <= recess.start < span_end]
    starts = [span.start, *(recess.end for recess in recesses)]
    ends = [*(recess.start for recess in recesses), span.end]
    for start, end in zip(starts, ends, strict=True):
        # The item does not resume after a recess that is still on or that ended with the session.
        if start and (start == span.start or start != state.ended_at):
            yield Interval(start, end)


def section_title(item: Item | None) -> str:
    return f"{item.label}. {item.line.title}" if item else say("recordings.recess")


def marks(state: State, clock: RecordingClock) -> Iterable[TimelineMark]:
    for span, item in sections(state):
        yield _section_mark(item, span, clock)
        if item:
            yield from _attachment_marks(state, item, span, clock)
    for motion in state.motions.values():
        if motion.opened_at is not None:
            yield _vote_mark(motion, motion.opened_at, clock)
    yield from _floor_marks(state, clock)
    yield from _reserved_opinion_marks(state, clock)
    yield from _incident_marks(state, clock)
    yield from _attendance_marks(state, clock)


def _floor_marks(state: State, clock: RecordingClock) -> Iterable[TimelineMark]:
    for turn in state.turns:
        yield TimelineMark(
            at_ms=clock.at(turn.began_at),
            end_ms=clock.until(turn.ended_at),
            kind="floor",
            label=state.name(turn.person),
            detail=state.items[turn.item].line.title if turn.item else "",
            person=turn.person,
        )


def _reserved_opinion_marks(state: State, clock: RecordingClock) -> Iterable[TimelineMark]:
    for note in state.notes:
        if note.kind == "reserved":  # a reserved opinion, against the majority
            yield TimelineMark(
                at_ms=clock.at(note.at),
                end_ms=clock.at(note.at),
                kind="reserved",
                label=state.name(note.person),
                detail=note.text,
                person=note.person,
            )


def _incident_marks(state: State, clock: RecordingClock) -> Iterable[TimelineMark]:
    for gap in state.recorder.gaps:
        yield TimelineMark(
            at_ms=clock.at(gap.start),
            end_ms=clock.until(gap.end),
            kind="incident",
            label=say("recordings.recorder_stopped"),
            detail=gap_reason(gap.reason),
            person=None,
        )


def _attendance_marks(state: State, clock: RecordingClock) -> Iterable[TimelineMark]:
    for person, member in state.members.items():
        if state.came_late(member):
            yield TimelineMark(
                at_ms=0,
                end_ms=clock.at(member.intervals[0].start),
                kind="presence",
                label=say("recordings.not_yet", name=member.line.name),
                detail="",
                person=person,
            )
        yield from _presence_marks(person, member, state.ended_at, clock)


def showings(state: State, clock: RecordingClock) -> Iterable[PaperShowing]:
    for showing in state.showings:
        if paper := state.document(showing.place.document):
            times = {"at_ms": clock.at(showing.start), "end_ms": clock.until(showing.end)}
            yield PaperShowing.from_row(paper, place=ShownPlace.from_row(showing.place), **times)


class _SpeechSpan(NamedTuple):
    from_ms: int
    to_ms: int


def speech_marks(timeline: Timeline, state: State, clock: RecordingClock) -> Iterable[TimelineMark]:
    """Yields a marker for each stretch of speech, with or without the floor.

    The recorder logs speech in parts; those separated by only a short pause are merged.
    """
    spans: dict[str, list[_SpeechSpan]] = {}
    for speech in timeline.speech:
        person = person_of(speech.participant)
        parts = spans.setdefault(person, [])
        if parts and speech.from_ms - parts[-1].to_ms <= MAX_SPEECH_GAP_MS:
            parts[-1] = _SpeechSpan(parts[-1].from_ms, max(parts[-1].to_ms, speech.to_ms))
        else:
            parts.append(_SpeechSpan(speech.from_ms, speech.to_ms))
    for person, parts in spans.items():
        pseudonym, name = speaker(state, person)
        for from_ms, to_ms in parts:
            yield TimelineMark(
                at_ms=clock.clamp(from_ms - timeline.start_ms),
                end_ms=clock.clamp(to_ms - timeline.start_ms),
                kind="speech",
                label=name,
                detail="",
                person=pseudonym,
            )


def speaker(state: State, participant: str) -> tuple[str | None, str]:
    """Returns the pseudonym and name behind a media identity. The meeting room has no pseudonym."""
    person = person_of(participant)
    is_person = person in state.members or person in state.guests
    return (person, state.name(person)) if is_person else (None, say("recordings.room"))


def gap_reason(reason: str) -> str:
    """Translates the recorder's reason for a gap in the recording into Vietnamese."""
    return reason_text(reason) if reason else say("recordings.gap.unknown")


def _section_mark(item: Item | None, span: Interval, clock: RecordingClock) -> TimelineMark:
    return TimelineMark(
        at_ms=clock.at(span.start),
        end_ms=clock.until(span.end),
        kind="item",
        label=section_title(item),
        detail=(item.conclusion or item.postponed_why) if item else "",
        person=None,
    )


def _attachment_marks(
    state: State, item: Item, span: Interval, clock: RecordingClock
) -> Iterable[TimelineMark]:
    """Yields a timeline marker for each attachment of an agenda item."""
    for attachment in state.documents:
        if attachment.item_id == item.line.id:
            yield TimelineMark(
                at_ms=clock.at(span.start),
                end_ms=clock.until(span.end),
                kind="paper",
                label=attachment.name,
                detail="",
                person=None,
            )


def _vote_mark(motion: Motion, opened_at: datetime, clock: RecordingClock) -> TimelineMark:
    detail = ""
    outcome = ""
    if motion.stage is MotionStage.VOID:
        detail = say("recordings.vote_void", reason=motion.void_reason)
        outcome = "void"
    elif motion.result is not None:
        detail = motion.result.sentence_vi
        outcome = "passed" if motion.result.passed else "failed"
    return TimelineMark(
        at_ms=clock.at(opened_at),
        end_ms=clock.until(motion.closed_at),
        kind="vote",
        label=motion.text,
        detail=detail,
        person=None,
        outcome=outcome,
    )


def _presence_marks(
    person: str, member: Member, ended_at: datetime | None, clock: RecordingClock
) -> Iterable[TimelineMark]:
    """Yields a timeline marker for each period in which a member who had arrived was away."""
    ends = [interval.end for interval in member.intervals]
    return_times = [interval.start for interval in member.intervals[1:]]
    for n, left_at in enumerate(ends):
        if left_at is None or left_at == ended_at:
            continue
        yield TimelineMark(
            at_ms=clock.at(left_at),
            end_ms=clock.at(return_times[n]) if n < len(return_times) else None,
            kind="presence",
            label=say("recordings.away", name=member.line.name),
            detail=member.reason if n == len(ends) - 1 else "",
            person=person,
        )


def _track(track: PlaybackTrack, state: State, clock: RecordingClock, base: str) -> TrackListed:
    start_ms = round(clock.start.timestamp() * 1000)
    person, name = speaker(state, track.participant)
    return TrackListed(
        id=track.track,
        person=person,
        name=name,
        kind=track.kind,
        source=track.source,
        segments=[
            SegmentListed(
                url=f"{base}/{segment_name(track.track, segment.index)}",
                start_ms=segment.start_ms - start_ms,
                duration_ms=segment.duration_ms,
            )
            for segment in track.segments
        ],
    )


def segment_name(track: str, index: int) -> str:
    return f"{track}-{index}.webm"


def _has_video(timeline: Timeline) -> bool:
    return any(track.kind == "video" for track in timeline.tracks)
