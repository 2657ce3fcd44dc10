"""Selects the files of a recording that the upper committee keeps, and those it checks. Pure.

It keeps all audio, every shared screen, the camera of whoever presides or has the floor while
they do, and every camera during a roll call or a vote. The committee's body can rule that
everything is transferred (`recording.handed_over_whole`).
"""

from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from enum import IntEnum, auto
from typing import NamedTuple

from server.recordings.committee.evidence_types import SAMPLE_SIZE, Record
from server.recordings.models import AFTER_COUNT_MS
from server.verify.chain import VerifiedEntry
from server.verify.log.guests import seats_guest_in_room
from server.verify.log.session import ENDS
from server.verify.log.session_times import Span
from server.verify.recording.manifest import person_of

RULE = "recording.handed_over_whole"
ROOM = "room"  # the participant id of the meeting room's camera
_NO_END_MS = 2**53  # the end of an interval that is still open: later than any real time
_ROLL_CALL_OR_VOTE_STARTS = ("roll-call-started", "vote-opened")
_ROLL_CALL_OR_VOTE_ENDS = ("roll-call-finished", "vote-announced", "count-announced", "vote-voided")
_FLOOR_ENDING_EVENTS = ("floor-ended", "left", "removed", "check-in-struck")


class _Rank(IntEnum):
    """What a segment holds, in the order of transfer."""

    AUDIO = auto()
    SCREEN = auto()
    SPEAKER = auto()
    VOTER = auto()
    LISTENER = auto()


class SpeakerInterval(NamedTuple):
    """An interval in which a person's camera, or the room's, is wanted; in epoch ms."""

    person: str
    begin: int
    end: int


def speaker_intervals(log: Sequence[VerifiedEntry]) -> list[SpeakerInterval]:
    """Returns who presided or had the floor when. The last intervals have no end."""
    intervals = list[SpeakerInterval]()
    start_times = dict[str, int]()
    for time_ms, people in _people_in_view(log):
        for person in start_times.keys() - people:
            intervals.append(SpeakerInterval(person, start_times.pop(person), time_ms))
        start_times |= dict.fromkeys(people - start_times.keys(), time_ms)
    return intervals + [
        SpeakerInterval(person, begin, _NO_END_MS) for person, begin in start_times.items()
    ]


def _people_in_view(log: Sequence[VerifiedEntry]) -> Iterator[tuple[int, set[str]]]:
    """Yields the time of each entry in epoch ms, and whose cameras are wanted from then on."""
    chair = ""
    speaker = ""
    people_in_room = set[str]()
    for entry in log:
        data = entry.data or {}
        person = str(data.get("person", ""))
        if entry.type == "convened":
            chair = str(data.get("chair", ""))
        elif entry.type in ("chair-taken", "chair-handed"):
            chair = person
        elif entry.type == "floor-given":
            speaker = person
        elif entry.type in ENDS or (entry.type in _FLOOR_ENDING_EVENTS and person == speaker):
            speaker = ""
        elif entry.type == "checked-in" and data.get("place") == "in_room":
            people_in_room.add(person)
        elif entry.type == "checked-in":
            people_in_room.discard(person)
        elif seats_guest_in_room(entry):
            people_in_room.add(str(data.get("guest")))
        people = {chair, speaker} - {""}
        if people & people_in_room:
            people.add(ROOM)
        yield round(entry.time.timestamp() * 1000), people


def select_segments(
    segments: Sequence[Record],
    spans: Sequence[SpeakerInterval],
    counts: Sequence[Span],
    everything: bool,
) -> list[Record]:
    """Returns the wanted segments in order of priority: audio, screens, speakers, other cameras.

    `counts` are the periods of roll calls and votes.
    """
    spans_by_person = defaultdict[str, list[SpeakerInterval]](list)
    for span in spans:
        spans_by_person[span.person].append(span)

    def rank(row: Record) -> _Rank:
        if row["kind"] == "audio":
            return _Rank.AUDIO
        if row["source"] != "camera":
            return _Rank.SCREEN
        if in_view(row, spans_by_person[person_of(row)]):
            return _Rank.SPEAKER
        return _Rank.VOTER if _overlaps(row, counts) else _Rank.LISTENER

    ranked_segments = [(rank(row), row) for row in segments]
    ranked_segments.sort(key=lambda ranked: (ranked[0], ranked[1]["start_utc_ms"]))
    return [row for row_rank, row in ranked_segments if everything or row_rank < _Rank.LISTENER]


def _overlaps(segment: Record, periods: Sequence[Span]) -> bool:
    start = segment["start_utc_ms"]
    return any(
        begin - segment["duration_ms"] <= start <= end + AFTER_COUNT_MS for begin, end in periods
    )


def in_view(segment: Record, spans: Sequence[SpeakerInterval]) -> bool:
    begin = segment["start_utc_ms"]
    end = begin + segment["duration_ms"]
    person = person_of(segment)
    return any(span.person == person and span.begin < end and begin < span.end for span in spans)


def required_files(
    segments: Sequence[Record], log: Sequence[VerifiedEntry], rank: Callable[[bytes], str]
) -> set[str]:
    """Returns the paths of the files that a complete verdict has hashed.

    These are the files handed over by default, and a sample of the rest. `rank` draws the sample,
    so the cell must be unable to compute it.
    """
    counts = list(roll_calls_and_votes(log))
    handed_over = select_segments(segments, speaker_intervals(log), counts, everything=False)
    required_paths = {row["file"] for row in handed_over}
    other_segments = [row for row in segments if row["file"] not in required_paths]
    other_segments.sort(key=lambda row: rank(f"{log[0].hash} {row['file']}".encode()))
    return required_paths | {row["file"] for row in other_segments[:SAMPLE_SIZE]}


def roll_calls_and_votes(log: Sequence[VerifiedEntry]) -> Iterator[Span]:
    """Yields the beginning and end of each, in epoch ms. An unfinished one lasts to the end."""
    start_times: dict[str, int] = {}
    for entry in log:
        time_ms = round(entry.time.timestamp() * 1000)
        motion = str((entry.data or {}).get("motion"))
        if entry.type in _ROLL_CALL_OR_VOTE_STARTS:
            start_times.setdefault(motion, time_ms)
        elif entry.type in _ROLL_CALL_OR_VOTE_ENDS:
            yield start_times.pop(motion, time_ms), time_ms
    yield from ((begin, _NO_END_MS) for begin in start_times.values())
