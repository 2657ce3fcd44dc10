"""Selects the files of a recording that the upper committee keeps, and those it checks. Pure.

It keeps all audio, every shared screen, and the camera of whoever presides or has the
floor while they do. The committee's body can rule that everything is transferred
(`recording.handed_over_whole`).
"""

from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from typing import NamedTuple

from server.recordings.committee.assessment import SAMPLE_SIZE, Record
from server.verify.chain import VerifiedEntry
from server.verify.log.guests import seats_guest_in_room
from server.verify.log.session import ENDS
from server.verify.recording.manifest import person_of

RULE = "recording.handed_over_whole"
ROOM = "room"  # the participant id of the meeting room's camera
_KEY_BEGINNINGS = ("roll-call-started", "vote-opened")
_KEY_ENDINGS = ("roll-call-finished", "vote-announced", "count-announced", "vote-voided")
_FLOOR_ENDING_EVENTS = ("floor-ended", "left", "removed", "check-in-struck")


class SpeakerInterval(NamedTuple):
    """An interval in which a person's camera, or the room's, is wanted; in epoch ms."""

    person: str
    begin: int
    end: int


def speaker_intervals(log: Sequence[VerifiedEntry]) -> list[SpeakerInterval]:
    """Returns who presided or had the floor when. The last intervals have no end."""
    ended = list[SpeakerInterval]()
    since = dict[str, int]()
    for at, people in _on_stage(log):
        for person in since.keys() - people:
            ended.append(SpeakerInterval(person, since.pop(person), at))
        since |= dict.fromkeys(people - since.keys(), at)
    return ended + [SpeakerInterval(person, begin, 2**53) for person, begin in since.items()]


def _on_stage(log: Sequence[VerifiedEntry]) -> Iterator[tuple[int, set[str]]]:
    chair = ""
    floor = ""
    in_room = set[str]()
    for entry in log:
        data = entry.data or {}
        person = str(data.get("person", ""))
        if entry.type == "convened":
            chair = str(data.get("chair", ""))
        elif entry.type in ("chair-taken", "chair-handed"):
            chair = person
        elif entry.type == "floor-given":
            floor = person
        elif entry.type in ENDS or (entry.type in _FLOOR_ENDING_EVENTS and person == floor):
            floor = ""
        elif entry.type == "checked-in":
            (in_room.add if data.get("place") == "in_room" else in_room.discard)(person)
        elif seats_guest_in_room(entry):
            in_room.add(str(data.get("guest")))
        people = {chair, floor} - {""}
        yield round(entry.time.timestamp() * 1000), people | ({ROOM} if people & in_room else set())


def select_segments(
    segments: Sequence[Record], spans: Sequence[SpeakerInterval], everything: bool
) -> list[Record]:
    """Returns the wanted segments in order of priority: audio, screens, then cameras."""

    def turn(record: Record) -> tuple[int, int]:
        camera = 1 if record["source"] != "camera" else 2
        return 0 if record["kind"] == "audio" else camera, record["start_utc_ms"]

    own = defaultdict[str, list[SpeakerInterval]](list)
    for span in spans:
        own[span.person].append(span)
    wanted = [
        row
        for row in segments
        if everything or turn(row)[0] < 2 or in_view(row, own[person_of(row)])
    ]
    return sorted(wanted, key=turn)


def in_view(segment: Record, spans: Sequence[SpeakerInterval]) -> bool:
    begin = segment["start_utc_ms"]
    end = begin + segment["duration_ms"]
    person = person_of(segment)
    return any(span.person == person and span.begin < end and begin < span.end for span in spans)


def required_files(
    segments: Sequence[Record], log: Sequence[VerifiedEntry], rank: Callable[[bytes], str]
) -> set[str]:
    """Returns the paths of the files that a complete verdict has hashed.

    These are the files handed over by default, all that show a roll call or a vote, and a sample
    of the rest. `rank` draws the sample, so the cell must be unable to compute it.
    """
    required = {row["file"] for row in select_segments(segments, speaker_intervals(log), False)}
    for begin, end in _roll_calls_and_votes(log):
        required.update(
            row["file"]
            for row in segments
            if begin - row["duration_ms"] <= row["start_utc_ms"] <= end
        )
    rest = [row for row in segments if row["file"] not in required]
    rest.sort(key=lambda row: rank(f"{log[0].hash} {row['file']}".encode()))
    return required | {row["file"] for row in rest[:SAMPLE_SIZE]}


def _roll_calls_and_votes(log: Sequence[VerifiedEntry]) -> Iterator[tuple[int, int]]:
    """Yields the beginning and end of each, in epoch ms. An unfinished one lasts to the end."""
    since: dict[str, int] = {}
    for entry in log:
        at = round(entry.time.timestamp() * 1000)
        motion = str((entry.data or {}).get("motion"))
        if entry.type in _KEY_BEGINNINGS:
            since.setdefault(motion, at)
        elif entry.type in _KEY_ENDINGS:
            yield since.pop(motion, at), at
    yield from ((begin, 2**53) for begin in since.values())
