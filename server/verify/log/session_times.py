"""A session's timeline from its log, against which the recording is checked. Pure.

Times are seconds since 1970; a span is a start and an end.
"""

from bisect import bisect_right
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any, NamedTuple

from server.verify.catalogue import Text, phrase
from server.verify.chain import VerifiedEntry
from server.verify.log.amendments import names_of
from server.verify.log.guests import seats_guest_in_room
from server.verify.log.session import ENDS, VIETNAM

Span = tuple[float, float]
_HEADS = ("checkpointed", "recording-finished")
_NOT_BY_PEOPLE = ("recorder", "upper")


@dataclass(frozen=True, slots=True)
class FloorTurn:
    """One member's turn to speak."""

    person: str
    begin: float
    end: float
    in_room: bool  # together with others: the room's own device may have the voice


class LoggedGap(NamedTuple):
    """A gap in the recording, as the log declares it."""

    track: str  # empty if nothing at all was recorded
    from_ms: int
    to_ms: int


class _Floor(NamedTuple):
    person: str
    since: float


@dataclass(slots=True)
class SessionTimeline:
    """The times of a session. Spans are sorted and disjoint."""

    gathered: float  # when the waiting room opened; the recorder runs from then on
    opened: float
    ended: float
    names: Mapping[str, str]
    working: list[Span] = field(default_factory=list)  # without the breaks
    stops: list[Span] = field(default_factory=list)  # the log says that nothing was recorded
    heads: list[float] = field(default_factory=list)  # the recorder reported its manifest's end
    entries: list[float] = field(default_factory=list)  # times of entries by people or the system
    gaps: dict[int, LoggedGap] = field(default_factory=dict)  # by the number of the gap
    turns: list[FloorTurn] = field(default_factory=list)
    pauses: dict[str, list[Span]] = field(default_factory=dict)  # by person: their slip was open
    results: list[float] = field(default_factory=list)  # when results were announced
    stopped_for_good: float = float("inf")
    closed: bool = True  # False if the session was adjourned or abandoned

    def name(self, person: str) -> str:
        full_name = self.names.get(person)
        return phrase("terms.comrade", name=full_name) if full_name else phrase("terms.room")


def session_timeline(log: Sequence[VerifiedEntry]) -> SessionTimeline | None:
    """Builds the session's timeline from its log; None if it never opened or has not ended."""
    opening = next((entry for entry in log if entry.type == "opened"), None)
    end = next((entry for entry in log if entry.type in ENDS), None)
    if opening is None or end is None:
        return None
    gathering = next((entry for entry in log if entry.type == "waiting-opened"), opening)
    times = SessionTimeline(
        gathering.time.timestamp(),
        opening.time.timestamp(),
        end.time.timestamp(),
        names_of(log),
    )
    times.closed = end.type == "closed"
    _add_recorder_times(times, log)
    _add_turns_and_results(times, log[: end.seq])
    for by_person in slip_pauses(log).values():
        for person, spans in by_person.items():
            times.pauses[person] = merge_spans([*times.pauses.get(person, ()), *spans])
    breaks = _recesses(log[: end.seq], times.ended)
    times.working = subtract_spans([(times.opened, times.ended)], breaks)
    return times


def _recesses(log: Sequence[VerifiedEntry], session_end: float) -> list[Span]:
    """Returns the session's breaks. A break that was never ended lasts until `session_end`."""
    breaks = list[Span]()
    since = None
    for entry in log:
        if entry.type == "recess-begun":
            since = entry.time.timestamp()
        elif entry.type == "resumed" and since is not None:
            breaks.append((since, entry.time.timestamp()))
            since = None
    if since is not None:
        breaks.append((since, session_end))
    return merge_spans(breaks)


def _add_recorder_times(times: SessionTimeline, log: Sequence[VerifiedEntry]) -> None:
    """Adds the recorder's logged checkpoints, gaps and stops to the timeline."""
    stops = list[Span]()
    since = None
    for entry in log:
        at = entry.time.timestamp()
        data = entry.data or {}
        if entry.type in _HEADS:
            times.heads.append(at)
            times.stopped_for_good = at if entry.type == "recording-finished" else float("inf")
        elif entry.type == "recording-gap" and data:
            times.gaps[data["number"]] = LoggedGap(data["track"], data["from_ms"], data["to_ms"])
        elif entry.type in ("opened", "recorder-changed") and data:
            is_recording = data.get("recorder", data.get("state")) == "recording"
            if is_recording and since is not None:
                stops.append((since, at))
                since = None
            elif not is_recording and since is None:
                logged_start = data.get("since")
                since = datetime.fromisoformat(logged_start).timestamp() if logged_start else at
        if times.opened < at <= times.ended and entry.actor not in _NOT_BY_PEOPLE:
            times.entries.append(at)
    if since is not None and since < times.ended:
        stops.append((since, times.ended))
    times.stops = merge_spans(stops)


_OFF_THE_FLOOR = ("floor-ended", "left", "removed", "check-in-struck", "standing-noted")


def _add_turns_and_results(times: SessionTimeline, log: Iterable[VerifiedEntry]) -> None:
    """Adds speaking turns and the times of announced results to the timeline."""
    in_room = set[str]()
    floor: _Floor | None = None
    for entry in log:
        at = entry.time.timestamp()
        data = entry.data or {}
        person = str(data.get("person", ""))
        has_left_floor = entry.type in _OFF_THE_FLOOR and floor and floor.person == person
        if floor and (has_left_floor or entry.type in ("floor-given", *ENDS)):
            times.turns.append(FloorTurn(floor.person, floor.since, at, floor.person in in_room))
            floor = None
        if entry.type == "checked-in" and data.get("place") == "in_room":
            in_room.add(person)
        elif entry.type == "checked-in":
            in_room.discard(person)
        elif seats_guest_in_room(entry):
            in_room.add(str(data.get("guest")))
        elif entry.type == "floor-given":
            floor = _Floor(person, at)
        elif entry.type in ("vote-announced", "count-announced"):
            times.results.append(at)


def slip_pauses(
    log: Iterable[VerifiedEntry], until: float | None = None
) -> dict[str, dict[str, list[Span]]]:
    """Returns when camera and microphone paused for secret voting, by motion and person.

    A pause lies within its vote, whatever the log says. One that has not ended lasts `until` that
    time, or is left out.
    """
    pauses = dict[str, dict[str, list[Span]]]()
    since = dict[str, float]()
    open_motion = None
    for entry in log:
        at = entry.time.timestamp()
        data = entry.data or {}
        person = str(data.get("person"))
        resuming_people = list[str]()
        in_vote = open_motion is not None and data.get("motion") == open_motion
        if entry.type == "slip-shown" and in_vote:
            since.setdefault(person, at)
        elif entry.type == "slip-hidden" and in_vote and person in since:
            resuming_people = [person]
        ends_vote = entry.type in ("vote-opened", *ENDS)
        ends_vote = ends_vote or (in_vote and entry.type in ("vote-closed", "vote-voided"))
        unpaused_members = list(since) if ends_vote else resuming_people
        for member in unpaused_members:
            pauses.setdefault(str(open_motion), {}).setdefault(member, []).append(
                (since.pop(member), at)
            )
        if ends_vote:
            open_motion = (
                data["motion"] if entry.type == "vote-opened" and data.get("box") else None
            )
    if until is not None:
        for person, at in since.items():
            pauses.setdefault(str(open_motion), {}).setdefault(person, []).append((at, until))
    return pauses


def span_of(segment: Mapping[str, Any]) -> Span:
    """Returns a recording segment's start and end, in seconds since 1970."""
    begin = segment["start_utc_ms"] / 1000
    return begin, begin + segment["duration_ms"] / 1000


def merge_spans(spans: Iterable[Span], join: float = 0) -> list[Span]:
    """Sorts spans and merges those that overlap or are at most `join` apart."""
    merged_spans = list[Span]()
    for begin, end in sorted(spans):
        if merged_spans and begin <= merged_spans[-1][1] + join:
            merged_spans[-1] = (merged_spans[-1][0], max(merged_spans[-1][1], end))
        elif end > begin:
            merged_spans.append((begin, end))
    return merged_spans


def subtract_spans(spans: Iterable[Span], cut: Sequence[Span]) -> list[Span]:
    """Returns the parts of `spans` outside `cut`. Both must be sorted and disjoint."""
    remaining = list[Span]()
    for begin, end in spans:
        for cut_begin, cut_end in _overlapping_spans(cut, begin, end):
            if cut_begin > begin:
                remaining.append((begin, cut_begin))
            begin = max(begin, cut_end)
        if end > begin:
            remaining.append((begin, end))
    return remaining


def clip_spans(spans: Sequence[Span], begin: float, end: float) -> list[Span]:
    """The parts of `spans` between the two times."""
    return [
        (max(start, begin), min(stop, end)) for start, stop in _overlapping_spans(spans, begin, end)
    ]


def span_containing(spans: Sequence[Span], at: float) -> Span | None:
    return next(iter(_overlapping_spans(spans, at, at)), None)


def total_seconds(spans: Iterable[Span]) -> float:
    return sum(end - begin for begin, end in spans)


def format_clock(at: float) -> str:
    return moment_at(at).strftime("%H:%M:%S")


def format_span(begin: float, end: float) -> Text:
    return phrase("terms.span", begin=format_clock(begin), end=format_clock(end))


def moment_at(at: float) -> datetime:
    return datetime.fromtimestamp(at, VIETNAM)


def format_duration(seconds: float) -> Text:
    return (
        phrase("terms.in_minutes", count=round(seconds / 60))
        if seconds >= 60
        else phrase("terms.in_seconds", count=round(seconds))
    )


def format_moment(at: float) -> str:
    return moment_at(at).strftime("%H:%M %d/%m/%Y")


def _overlapping_spans(spans: Sequence[Span], begin: float, end: float) -> Iterable[Span]:
    """Yields those of the sorted spans that overlap the period, found by binary search."""
    place = max(bisect_right(spans, (begin, float("inf"))) - 1, 0)
    while place < len(spans) and spans[place][0] <= end:
        if spans[place][1] > begin:
            yield spans[place]
        place += 1
