"""When a member was entitled to speak, by the log, and when they were recorded. Pure.

Times are milliseconds since 1970.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import pairwise
from typing import Any

from server.verify.chain import VerifiedEntry
from server.verify.log.guests import is_guest
from server.verify.log.session import ENDS
from server.verify.log.session_times import (
    Span,
    clip_spans,
    merge_spans,
    slip_pauses,
    subtract_spans,
)

_DEPARTURES = ("left", "removed", "check-in-struck", "standing-noted")
# All that `speaking_times` reads of a log.
ENTRY_TYPES = (
    *("opened", "recess-begun", "resumed", "chair-taken", "chair-handed", "checked-in"),
    *("floor-given", "floor-ended", "muted", "readmitted", *_DEPARTURES, *ENDS),
    *("vote-opened", "vote-closed", "vote-voided", "slip-shown", "slip-hidden"),
)
LONGEST_FILLED_MS = 2000  # the recorder fills a hole with silence, or else ends the segment
LONGEST_SLIP_MS = 1800  # a busy device's clock sets segments apart although nothing is lost
PACKET_MS = 20  # a gap is dated from the start of the last packet that arrived


def entry_ms(entry: VerifiedEntry) -> int:
    return round(entry.time.timestamp() * 1000)


def speaking_times(log: Sequence[VerifiedEntry]) -> dict[str, list[Span]]:
    """Returns each person's spans with the floor; it is the chair's while nobody else has it.

    A lost connection ends no turn. The log does not say when a microphone is opened again, so a
    mute lasts to the end of the turn. In a running session the last span has no end.
    """
    turns = defaultdict[str, list[Span]](list)
    changes = [*_speakers(log), (float("inf"), "")]
    for (begin, person), (end, _) in pairwise(changes):
        if person and not is_guest(person):  # a guest's device keeps no speech
            turns[person].append((begin, end))
    times = {person: merge_spans(spans) for person, spans in turns.items()}
    for by_person in slip_pauses(log, until=float("inf")).values():
        for person in by_person.keys() & times.keys():
            paused = ((round(a * 1000, 0), round(b * 1000, 0)) for a, b in by_person[person])
            times[person] = subtract_spans(times[person], merge_spans(paused))
    return times


def _speakers(log: Iterable[VerifiedEntry]) -> Iterator[tuple[float, str]]:
    """Yields (time, person who may speak) after each log entry; "" means nobody."""
    chair = floor = muted = ""
    sitting = False
    gone = set[str]()
    for entry in log:
        data = entry.data or {}
        person = str(data.get("person", ""))
        match entry.type:
            case "opened":
                chair = entry.actor
                sitting = True
            case "chair-taken" | "chair-handed":
                chair = person
            case "floor-given":
                floor = person
                muted = ""
            case "floor-ended":
                floor = ""
            case "muted" if data.get("source") == "microphone" and person == (floor or chair):
                muted = person
            case "checked-in" | "readmitted":
                gone.discard(person)
            case kind if kind in _DEPARTURES:
                gone.add(person)
                floor = "" if floor == person else floor
            case kind if kind in ("recess-begun", "resumed", *ENDS):
                sitting = kind == "resumed"
        speaker = floor or chair
        yield entry_ms(entry), speaker if sitting and speaker not in (muted, *gone) else ""


def recorded_times(records: Iterable[Mapping[str, Any]], person: str) -> list[Span]:
    """When the recorder has sound from any microphone of that person, by a manifest's records.

    Suppressed silence counts as recorded. Packets that were lost inside a segment do not.
    """
    tracks = defaultdict[str, list[Mapping[str, Any]]](list)
    for record in records:
        own = str(record.get("participant")).partition(".")[0] == person
        if own and (record["type"], record.get("source")) in (
            ("segment", "microphone"),
            ("gap", None),
        ):
            tracks[record["track"]].append(record)
    return merge_spans(span for track in tracks.values() for span in _track_times(track))


def _track_times(records: Sequence[Mapping[str, Any]]) -> list[Span]:
    segments = sorted((row for row in records if row["type"] == "segment"), key=segment_times)
    losses = (row for row in records if row["type"] == "gap" and row["reason"] == "loss")
    lost = merge_spans((gap["from_ms"] + PACKET_MS, gap["to_ms"]) for gap in losses)
    spans = [segment_times(segment) for segment in segments]
    for segment, following in pairwise(segments):
        end = segment_times(segment)[1]
        begin = following["start_utc_ms"]
        slipped = segment.get("closed") == "cut" and 0 < begin - end <= LONGEST_SLIP_MS
        if slipped and not clip_spans(lost, end, begin):
            spans.append((end, begin))
    filled = [(begin, end) for begin, end in lost if end - begin <= LONGEST_FILLED_MS]
    return subtract_spans(merge_spans(spans), filled)


def segment_times(segment: Mapping[str, Any]) -> Span:
    return segment["start_utc_ms"], segment["start_utc_ms"] + segment["duration_ms"]
