"""Links each opinion and conclusion in the minutes to the turn that it reports. Pure."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from itertools import pairwise

from recording.playback import Timeline
from server.base.times import epoch_ms
from server.meeting.live.context import person_of
from server.recordings.clock import RecordingClock
from server.recordings.models import LineKind, MinutesLine
from server.recordings.turns import SpokenTurn, session_turns, speech_by_microphone, was_in_room
from server.session.log import events
from server.session.log.history import Step
from server.session.log.state import Attendance, State
from server.verify.log.session_times import Span, clip_spans

MIN_FULL_TURN_MS = 15_000  # a shorter turn without the floor may be only a remark


@dataclass(frozen=True, slots=True)
class _Entry:
    kind: LineKind
    person: str | None
    text: str
    item: str | None
    at: datetime
    is_written: bool = False  # its author gave it in writing


@dataclass(frozen=True, slots=True)
class _Link:
    entry: _Entry
    turn: SpokenTurn


def minutes_lines(state: State, timeline: Timeline) -> list[MinutesLine]:
    """Returns the lines in the order in which they were spoken."""
    linker = _Linker(state, timeline)
    entries = sorted(_entries(state), key=lambda entry: entry.at)
    return sorted(map(linker.line, entries), key=lambda line: line.at_ms)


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
        self._speech = speech_by_microphone(timeline)
        self._turns = session_turns(state, self._speech, timeline.end_ms)
        self._links: list[_Link] = []

    def line(self, entry: _Entry) -> MinutesLine:
        """Takes the entries in the order of writing, since each limits what later ones report."""
        periods = self._item_periods(entry.item)
        is_in_room = was_in_room(self._state, entry.person, periods)
        own_speech = self._speech.get(entry.person or "", [])
        speech = [span for period in periods for span in clip_spans(own_speech, *period)]
        is_spoken = entry.person is not None and not entry.is_written
        is_opinion = is_spoken and entry.kind != "conclusion"
        span: Span | None = None
        if is_spoken and (turn := self._reported_turn(entry, is_in_room)):
            self._links.append(_Link(entry, turn))
            span = turn.start_ms, turn.end_ms
        elif is_opinion:  # a word of agreement is too short for a turn
            span = _last_begun(speech, epoch_ms(entry.at))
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

    def _reported_turn(self, entry: _Entry, is_in_room: bool) -> SpokenTurn | None:
        """Returns the author's newest turn that no line reports yet, or else the likeliest."""
        speakers = (entry.person, None) if is_in_room else (entry.person,)
        in_item = [turn for turn in self._turns if turn.item == entry.item]
        possible = [turn for turn in in_item if turn.person in speakers]
        written_ms = epoch_ms(entry.at)
        others = [t for t in in_item if t.person not in speakers and t.start_ms < written_ms]
        if entry.kind == "conclusion":
            possible = self._concluding(entry, possible, others)
        begun = [turn for turn in possible if turn.start_ms <= written_ms]
        earlier = [link for link in self._links if link.entry.item == entry.item]
        own_links = [link for link in earlier if link.entry.person == entry.person]
        reported = {link.turn for link in earlier}
        unreported = [turn for turn in begun if turn not in reported]
        if own_links:
            unreported = [turn for turn in unreported if _is_new(turn, own_links[-1])]
        heard = [turn for turn in unreported if turn.is_heard]
        if heard:
            return _likeliest(entry, heard, reported, others)
        repeated = [link.turn for link in own_links if link.turn in begun]
        fallbacks = unreported or repeated or begun or possible[:1]
        return fallbacks[-1] if fallbacks else None

    def _concluding(
        self, entry: _Entry, turns: Sequence[SpokenTurn], others: Sequence[SpokenTurn]
    ) -> list[SpokenTurn]:
        """Leaves out the introduction, and what was said before the last result or item ended."""
        state = self._state
        motions = state.motions_on(entry.item) if entry.item else state.motions.values()
        ends = [motion.announced_at for motion in motions]
        if entry.item is None:
            ends += [span.end for item in state.items.values() for span in item.spans]
        step_end = max((epoch_ms(end) for end in ends if end and end <= entry.at), default=0)
        discussion_start = next((turn.start_ms for turn in others if _is_full(turn)), 0)
        return [
            replace(turn, start_ms=max(turn.start_ms, step_end))
            for turn in turns
            if turn.end_ms > max(step_end, discussion_start)
        ]

    def _item_periods(self, item: str | None) -> list[Span]:
        """Returns when an item was current; the whole recording for a line outside the items."""
        spans = self._state.items[item].spans if item else ()
        whole_recording = (self._timeline.start_ms, self._timeline.end_ms)
        return [self._span(span.start, span.end) for span in spans] or [whole_recording]

    def _span(self, start: datetime, end: datetime | None) -> Span:
        return epoch_ms(start), epoch_ms(end or self._state.time)

    def _position(self, time_ms: float) -> int:
        return self._clock.clamp(round(time_ms - self._timeline.start_ms))


def _is_new(turn: SpokenTurn, last: _Link) -> bool:
    """Whether a turn can be the subject of a further line by the author of `last`."""
    if turn.start_ms < last.turn.end_ms:
        return False
    return _is_full(turn) or turn.end_ms > epoch_ms(last.entry.at)


def _likeliest(
    entry: _Entry,
    turns: Sequence[SpokenTurn],
    reported: Iterable[SpokenTurn],
    others: Iterable[SpokenTurn],
) -> SpokenTurn:
    """Returns the last full turn since the speech that was last noted, or else the longest."""
    if entry.kind == "conclusion":
        earlier = [*reported, *filter(_is_full, others)]
        kept = []
    else:
        # The minute-taker may be behind, so an unnoted turn of somebody else ends nothing.
        earlier = list(reported)
        turns = [turn for turn in turns if turn.person] or turns
        kept = [turn for turn in turns if turn.has_floor]
    since = max((turn.start_ms for turn in earlier), default=0)
    recent = [turn for turn in turns if turn.start_ms > since or turn in kept] or turns
    full_turns = list(filter(_is_full, recent))
    return full_turns[-1] if full_turns else max(recent, key=lambda turn: turn.length_ms)


def _is_full(turn: SpokenTurn) -> bool:
    return turn.has_floor or turn.length_ms >= MIN_FULL_TURN_MS


def _last_begun(spans: Sequence[Span], time_ms: int) -> Span | None:
    """Returns the last span that had begun at this time, or else the first of all."""
    begun_spans = [span for span in spans if span[0] <= time_ms]
    return begun_spans[-1] if begun_spans else next(iter(spans), None)
