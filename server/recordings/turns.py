"""A session's turns: who spoke when, with or without the floor. Pure.

They come from the log and from the times at which the recorder heard each microphone, so they
need no speech model. Times are epoch milliseconds.
"""

from bisect import bisect_left, bisect_right
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from itertools import pairwise

from recording.playback import Timeline
from server.base.times import epoch_ms
from server.meeting.live.context import person_of
from server.recordings.drops import is_late_track
from server.recordings.models import MAX_SPEECH_GAP_MS
from server.session.law.context import ROOM
from server.session.log.state import Place, State, Turn
from server.verify.log.session_times import Span, clip_spans, merge_spans

MIN_SPEECH_MS = 1500  # a shorter sound is not taken for the start of a speech
MAX_PAUSE_MS = 8000  # a longer silence ends a turn without the floor


@dataclass(frozen=True, slots=True)
class SpokenTurn:
    person: str | None  # None for a voice in a meeting room in which nobody had the floor
    item: str | None
    start_ms: int
    end_ms: int
    has_floor: bool = False
    is_heard: bool = True  # False if somebody had the floor, and the recorder heard no speech

    @property
    def length_ms(self) -> int:
        return self.end_ms - self.start_ms


def session_turns(
    state: State, speech: Mapping[str, list[Span]], recorded_until_ms: int
) -> list[SpokenTurn]:
    """Returns the turns so far in `speech_by_microphone`, in the order in which they began."""
    return _TurnFinder(state, speech, recorded_until_ms).turns()


def speech_by_microphone(timeline: Timeline) -> dict[str, list[Span]]:
    """Returns when each person or `ROOM` spoke, including speech that was sent after a drop."""
    spans = defaultdict[str, list[Span]](list)
    for speech in timeline.speech:
        spans[person_of(speech.participant)].append((speech.from_ms, speech.to_ms))
    for track in filter(is_late_track, timeline.tracks):
        for piece in track.segments:
            piece_span = (piece.start_ms, piece.start_ms + piece.duration_ms)
            spans[person_of(track.participant)].append(piece_span)
    return {person: merge_spans(own, MAX_SPEECH_GAP_MS) for person, own in spans.items()}


def was_in_room(state: State, person: str | None, periods: Sequence[Span]) -> bool:
    """Whether a person sat in a meeting room at some time of the periods."""
    if guest := state.guests.get(person or ""):
        return guest.invitation is not None and guest.invitation.place == "in_room"
    member = state.member(person or "")
    arrivals = member.arrivals if member else ()
    earlier_count = sum(epoch_ms(arrival.at) <= periods[0][0] for arrival in arrivals)
    # The first arrival counts even if it is later: it may correct the roll call.
    return any(
        arrival.place is Place.IN_ROOM
        for number, arrival in enumerate(arrivals)
        if number >= earlier_count - 1 and (number == 0 or epoch_ms(arrival.at) <= periods[-1][1])
    )


class _TurnFinder:
    def __init__(
        self, state: State, speech: Mapping[str, list[Span]], recorded_until_ms: int
    ) -> None:
        self._state = state
        self._speech = speech
        # In a running session the recording is ahead of the log.
        self._now_ms = max(epoch_ms(state.time), 0 if state.ended_at else recorded_until_ms)
        self._item_spans = [
            (key, self._span(span.start, span.end))
            for key, item in state.items.items()
            for span in item.spans
        ]
        results = (motion.announced_at for motion in state.motions.values())
        step_times = [round(edge) for _, span in self._item_spans for edge in span]
        step_times += [epoch_ms(at) for at in results if at]
        self._step_times = sorted(step_times)
        # Only the notes tell the voices of a shared microphone apart.
        self._room_cuts = sorted(step_times + [epoch_ms(note.at) for note in state.notes])

    def turns(self) -> list[SpokenTurn]:
        parts = [part for floor in self._state.turns for part in self._floor_turns(floor)]
        parts += [part for microphone in self._speech for part in self._other_speech(microphone)]
        parts.sort(key=lambda part: (part.start_ms, part.end_ms))
        return self._joined(parts)

    def _floor_turns(self, floor: Turn) -> Iterator[SpokenTurn]:
        """Yields the floor's time from its first speech. Speaking again after a note is new."""
        span = self._span(floor.began_at, floor.ended_at)
        heard = (s for one in self._microphones(floor) for s in self._speech.get(one, ()))
        speech = clip_spans(merge_spans(heard), *span)
        stretches = list(filter(_is_long, speech)) or [span]
        note_times = [epoch_ms(n.at) for n in self._state.notes if n.person == floor.person]
        turn = SpokenTurn(floor.person, floor.item, 0, 0, has_floor=True, is_heard=bool(speech))
        start = stretches[0][0]
        for (_, paused), (resumed, _) in pairwise(stretches):
            if resumed - paused > MAX_PAUSE_MS and any(start <= at <= resumed for at in note_times):
                yield replace(turn, start_ms=round(start), end_ms=round(paused))
                start = resumed
        yield replace(turn, start_ms=round(start), end_ms=round(span[1]))

    def _other_speech(self, microphone: str) -> Iterator[SpokenTurn]:
        """Yields what a microphone heard while none of its users had the floor."""
        person = None if microphone == ROOM else microphone
        floors = [
            self._span(floor.began_at, floor.ended_at)
            for floor in self._state.turns
            if microphone in self._microphones(floor)
        ]
        cuts = sorted([*self._cuts(person), *(edge for floor in floors for edge in floor)])
        for start, end in filter(_is_long, _split(self._speech[microphone], cuts)):
            if not any(first <= start < last for first, last in floors):
                yield SpokenTurn(person, self._item_at(start), round(start), round(end))

    def _joined(self, parts: Iterable[SpokenTurn]) -> list[SpokenTurn]:
        """Joins the parts between which a speaker only paused."""
        turns: list[SpokenTurn] = []
        last_places: dict[str | None, int] = {}
        for part in parts:
            place = last_places.get(part.person)
            if place is not None and self._continues(turns[place], part, turns[place + 1 :]):
                has_floor = turns[place].has_floor or part.has_floor
                turns[place] = replace(turns[place], end_ms=part.end_ms, has_floor=has_floor)
            else:
                last_places[part.person] = len(turns)
                turns.append(part)
        return turns

    def _continues(self, turn: SpokenTurn, part: SpokenTurn, between: Iterable[SpokenTurn]) -> bool:
        if (turn.has_floor and part.has_floor) or not (turn.is_heard and part.is_heard):
            return False
        if turn.item != part.item or part.start_ms - turn.end_ms > MAX_PAUSE_MS:
            return False
        cuts = self._cuts(turn.person)
        is_cut = bisect_left(cuts, turn.end_ms) < bisect_right(cuts, part.start_ms)
        is_answered = any(other.start_ms >= turn.end_ms - MAX_SPEECH_GAP_MS for other in between)
        return not is_cut and not is_answered

    def _cuts(self, person: str | None) -> list[int]:
        """Returns the times at which a turn without the floor ends."""
        return self._step_times if person else self._room_cuts

    def _microphones(self, floor: Turn) -> list[str]:
        span = self._span(floor.began_at, floor.ended_at)
        is_in_room = was_in_room(self._state, floor.person, [span])
        return [floor.person, ROOM] if is_in_room else [floor.person]

    def _item_at(self, time_ms: float) -> str | None:
        return next((key for key, (start, end) in self._item_spans if start <= time_ms < end), None)

    def _span(self, start: datetime, end: datetime | None) -> Span:
        return epoch_ms(start), epoch_ms(end) if end else self._now_ms


def _split(spans: Iterable[Span], cuts: Sequence[float]) -> Iterator[Span]:
    for start, end in spans:
        inner_cuts = cuts[bisect_right(cuts, start) : bisect_left(cuts, end)]
        yield from pairwise([start, *inner_cuts, end])


def _is_long(span: Span) -> bool:
    return span[1] - span[0] >= MIN_SPEECH_MS
