"""Links each opinion and conclusion in the minutes to the speech that it reports. Pure.

The links come from the log's turns and from the times at which the recorder heard each microphone,
so they need no speech model. Spans are in epoch milliseconds.
"""

import math
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime
from itertools import pairwise

from recording.playback import Timeline
from server.base.times import epoch_ms
from server.meeting.live.context import person_of
from server.recordings.clock import RecordingClock
from server.recordings.drops import is_late_track
from server.recordings.models import MAX_SPEECH_GAP_MS, LineKind, MinutesLine
from server.session.law.context import ROOM
from server.session.log import events
from server.session.log.history import Step
from server.session.log.state import Attendance, Place, State
from server.verify.log.session_times import Span, clip_spans, merge_spans

MIN_SPEECH_MS = 1500  # a shorter sound is not taken for the start of a speech


@dataclass(frozen=True, slots=True)
class _Entry:
    kind: LineKind
    person: str | None
    text: str
    item: str | None
    at: datetime
    is_written: bool = False  # its author gave it in writing


def minutes_lines(state: State, timeline: Timeline) -> list[MinutesLine]:
    """Returns the lines in the order in which they were spoken."""
    linker = _Linker(state, timeline)
    return sorted(map(linker.line, _entries(state)), key=lambda line: line.at_ms)


def _entries(state: State) -> Iterator[_Entry]:
    """Yields the notes and conclusions as they finally stand in the minutes."""
    note_steps: dict[str, Step] = {}
    conclusion_steps: dict[tuple[str | None, str], Step] = {}  # the first with each wording
    for step in state.history.steps:
        match step.event:
            case events.NoteAdded(id=note_id):
                note_steps[note_id] = step
            case events.ItemFinished(item, text):
                conclusion_steps.setdefault((item, text), step)
            case events.Concluded(text):
                conclusion_steps.setdefault((None, text), step)
            case _:
                pass
    for note in state.notes:
        note_step = note_steps[note.id]
        item_id = note.item if note.item in state.items else note_step.item
        if note.kind == "conclusion":
            yield _Entry("conclusion", note.person or note_step.chair, note.text, item_id, note.at)
        elif note.kind != "task":
            member = state.member(note.person or "")
            is_written = note.own or bool(member and not member.attended)
            kind: LineKind = "reserved" if note.kind == "reserved" else "opinion"
            yield _Entry(kind, note.person, note.text, item_id, note.at, is_written)
    for (item_id, text), step in conclusion_steps.items():
        final_text = state.items[item_id].conclusion if item_id else state.conclusion
        if text and text == final_text:
            yield _Entry("conclusion", step.chair, text, item_id, step.at)


class _Linker:
    def __init__(self, state: State, timeline: Timeline) -> None:
        self._state = state
        self._timeline = timeline
        self._clock = RecordingClock(timeline.start_ms, timeline.end_ms)
        self._speech = _speech_by_person(timeline)

    def line(self, entry: _Entry) -> MinutesLine:
        periods = self._item_periods(entry.item)
        is_in_room = self._was_in_room(entry.person, periods)
        microphones = [entry.person, ROOM] if is_in_room else [entry.person]
        all_speech = merge_spans(span for one in microphones for span in self._speech.get(one, ()))
        speech = [span for period in periods for span in clip_spans(all_speech, *period)]
        is_spoken = entry.person is not None and not entry.is_written
        span = self._reported_span(entry, speech) if is_spoken else None
        is_opinion = is_spoken and entry.kind != "conclusion"
        lacks_speech = is_opinion and not is_in_room and not speech
        return MinutesLine(
            kind=entry.kind,
            name=self._state.name(entry.person) if entry.person else "",
            text=entry.text,
            item=str(self._state.items[entry.item].label) if entry.item else "",
            at_ms=self._position(span[0] if span else epoch_ms(entry.at)),
            end_ms=self._position(span[1]) if span else None,
            is_unheard=lacks_speech and not self._has_other_cause(entry.person, periods),
        )

    def _has_other_cause(self, person: str | None, periods: Sequence[Span]) -> bool:
        """Whether the opinion may have come as a message, or its speech may have been lost."""
        timeline = self._timeline
        if not timeline.speech:  # it may have been unable to detect any
            return True
        own_tracks = {t.track for t in timeline.tracks if person_of(t.participant) == person}
        gaps = (gap for gap in timeline.gaps if not gap.track or gap.track in own_tracks)
        message_times = (epoch_ms(sent.at) for sent in self._state.chat if sent.person == person)
        spans: list[Span] = [(gap.from_ms, gap.to_ms) for gap in gaps]
        spans += [(at, at) for at in message_times]
        spans += self._disconnections(person)
        return any(
            begin <= last and first <= end for begin, end in spans for first, last in periods
        )

    def _disconnections(self, person: str | None) -> Iterator[Span]:
        """Yields when a member's connection was lost, or their telephone call was on hold."""
        member = self._state.member(person or "")
        for status, following in pairwise([*member.statuses, None] if member else []):
            if status and (status.attendance is Attendance.DROPPED or status.on_hold):
                yield self._span(status.at, following.at if following else None)

    def _reported_span(self, entry: _Entry, speech: Sequence[Span]) -> Span | None:
        """Returns the speaker's last turn before the line was written, or else their speech."""
        written_ms = epoch_ms(entry.at)
        own_turns = [
            self._span(turn.began_at, turn.ended_at)
            for turn in self._state.turns
            if turn.item == entry.item and turn.person == entry.person
        ]
        if entry.kind != "conclusion" and (turn := _last_begun(own_turns, written_ms)):
            speech_in_turn = filter(_is_long, clip_spans(speech, *turn))
            begin, _ = next(speech_in_turn, turn)
            return begin, turn[1]
        recent_speech = clip_spans(speech, self._previous_business_end(entry), written_ms)
        if candidates := list(filter(_is_long, recent_speech)):
            return max(candidates, key=lambda span: span[1] - span[0])
        if entry.kind == "conclusion":  # an earlier speech would put it before the vote
            speech = clip_spans(speech, self._previous_step_end(entry), math.inf)
        return _last_begun(list(filter(_is_long, speech)) or speech, written_ms)

    def _previous_business_end(self, entry: _Entry) -> int:
        """Returns when the last turn or step before a line ended."""
        ends = (turn.ended_at for turn in self._state.turns)
        turn_end = max((epoch_ms(end) for end in ends if end and end < entry.at), default=0)
        return max(turn_end, self._previous_step_end(entry))

    def _previous_step_end(self, entry: _Entry) -> int:
        """Returns when the last other item before a line ended; for a conclusion, also a vote."""
        state = self._state
        other_items = (item for key, item in state.items.items() if key != entry.item)
        ends = [span.end for item in other_items for span in item.spans]
        if entry.kind == "conclusion":
            ends += [motion.announced_at for motion in state.motions.values()]
        return max((epoch_ms(end) for end in ends if end and end <= entry.at), default=0)

    def _item_periods(self, item: str | None) -> list[Span]:
        """Returns when an item was current; the whole recording for a line outside the items."""
        spans = self._state.items[item].spans if item else ()
        whole_recording = (self._timeline.start_ms, self._timeline.end_ms)
        return [self._span(span.start, span.end) for span in spans] or [whole_recording]

    def _was_in_room(self, person: str | None, periods: Sequence[Span]) -> bool:
        """Whether a person sat in a meeting room at some time of the periods."""
        if guest := self._state.guests.get(person or ""):
            return guest.invitation is not None and guest.invitation.place == "in_room"
        member = self._state.member(person or "")
        arrivals = member.arrivals if member else ()
        earlier_count = sum(epoch_ms(arrival.at) <= periods[0][0] for arrival in arrivals)
        # The first arrival counts even if it is later: it may correct the roll call.
        return any(
            arrival.place is Place.IN_ROOM
            for number, arrival in enumerate(arrivals)
            if number >= earlier_count - 1
            and (number == 0 or epoch_ms(arrival.at) <= periods[-1][1])
        )

    def _span(self, start: datetime, end: datetime | None) -> Span:
        return epoch_ms(start), epoch_ms(end or self._state.time)

    def _position(self, time_ms: float) -> int:
        return self._clock.clamp(round(time_ms - self._timeline.start_ms))


def _speech_by_person(timeline: Timeline) -> dict[str | None, list[Span]]:
    """Returns when each person or the room spoke, including speech that was sent after a drop."""
    spans = defaultdict[str | None, list[Span]](list)
    for speech in timeline.speech:
        spans[person_of(speech.participant)].append((speech.from_ms, speech.to_ms))
    for track in filter(is_late_track, timeline.tracks):
        for piece in track.segments:
            piece_span = (piece.start_ms, piece.start_ms + piece.duration_ms)
            spans[person_of(track.participant)].append(piece_span)
    return {person: merge_spans(own, MAX_SPEECH_GAP_MS) for person, own in spans.items()}


def _last_begun(spans: Sequence[Span], time_ms: int) -> Span | None:
    """Returns the last span that had begun at this time, or else the first of all."""
    begun_spans = [span for span in spans if span[0] <= time_ms]
    return begun_spans[-1] if begun_spans else next(iter(spans), None)


def _is_long(span: Span) -> bool:
    return span[1] - span[0] >= MIN_SPEECH_MS
