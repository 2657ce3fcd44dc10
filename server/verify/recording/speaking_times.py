"""When a member was entitled to speak, by the log, and when they were recorded. Pure.

Times are milliseconds since 1970. With small numbers for them, this log

    1000  opened by p01
    3000  floor-given to p04
    7000  floor-ended
    9000  closed

gives the speaking times {"p01": [(1000, 3000), (7000, 9000)], "p04": [(3000, 7000)]}. The recorded
times come from the recorder's manifest. Speech may be missing where the first exceed the second.
"""

import math
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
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

_NOBODY = ""
_DEPARTURES = ("left", "removed", "check-in-struck", "standing-noted")
# All that `speaking_times` reads of a log.
ENTRY_TYPES = (
    *("opened", "recess-begun", "resumed", "chair-taken", "chair-handed", "checked-in"),
    *("floor-given", "floor-ended", "muted", "readmitted", *_DEPARTURES, *ENDS),
    *("vote-opened", "vote-closed", "vote-voided", "slip-shown", "slip-hidden"),
)
LONGEST_FILLED_MS = 2000  # the recorder fills a hole with silence, or else ends the segment
LONGEST_SLIP_MS = 1800  # a busy device's clock sets segments apart although nothing is lost
PACKET_MS = 20  # a gap is dated from the start of the last 20 ms that arrived


def entry_ms(entry: VerifiedEntry) -> int:
    return round(entry.time.timestamp() * 1000)


def speaking_times(log: Sequence[VerifiedEntry]) -> dict[str, list[Span]]:
    """Returns each person's spans with the floor; it is the chair's while nobody else has it.

    A lost connection ends no turn. The log does not say when a microphone is opened again, so a
    mute lasts to the end of the turn. In a running session the last span has no end.
    """
    times = {person: merge_spans(turns) for person, turns in _turns(log).items()}
    for pauses_in_vote in slip_pauses(log, until=math.inf).values():
        for person, pauses in pauses_in_vote.items():
            if person in times:  # a microphone is off while its owner marks a secret ballot
                paused = merge_spans(map(_from_seconds, pauses))
                times[person] = subtract_spans(times[person], paused)
    return times


def _from_seconds(span: Span) -> Span:
    begin, end = span
    return round(begin * 1000, 0), round(end * 1000, 0)  # as floats: the end may be infinite


def _turns(log: Sequence[VerifiedEntry]) -> dict[str, list[Span]]:
    """Gives the time from each entry to the next to the member who may speak after it."""
    turns = defaultdict[str, list[Span]](list)
    floor = _Floor()
    boundaries = [*map(entry_ms, log), math.inf]
    for entry, until_next_entry in zip(log, pairwise(boundaries), strict=True):
        floor.follow(entry)
        speaker = floor.speaker()
        if speaker != _NOBODY and not is_guest(speaker):  # a guest's device keeps no speech
            turns[speaker].append(until_next_entry)
    return turns


@dataclass(slots=True)
class _Floor:
    """Who may speak, after the entries that were followed so far."""

    in_session: bool = False  # opened, and neither in recess nor ended
    chair: str = _NOBODY
    given_to: str = _NOBODY
    muted: str = _NOBODY  # until the floor is next given
    departed: set[str] = field(default_factory=set)

    def holder(self) -> str:
        return self.given_to or self.chair

    def speaker(self) -> str:
        """Returns the holder of the floor, or nobody if they cannot be heard."""
        holder = self.holder()
        if not self.in_session or holder == self.muted or holder in self.departed:
            return _NOBODY
        return holder

    def follow(self, entry: VerifiedEntry) -> None:
        data = entry.data or {}
        person = str(data.get("person", _NOBODY))
        match entry.type:
            case "opened":
                self.chair = entry.actor
                self.in_session = True
            case "resumed":
                self.in_session = True
            case kind if kind in ("recess-begun", *ENDS):
                self.in_session = False
            case "chair-taken" | "chair-handed":
                self.chair = person
            case "floor-given":
                self.given_to = person
                self.muted = _NOBODY
            case "floor-ended":
                self.given_to = _NOBODY
            case "muted" if data.get("source") == "microphone" and person == self.holder():
                self.muted = person
            case "checked-in" | "readmitted":
                self.departed.discard(person)
            case kind if kind in _DEPARTURES:
                self.departed.add(person)
                if self.given_to == person:
                    self.given_to = _NOBODY


def recorded_times(records: Iterable[Mapping[str, Any]], person: str) -> list[Span]:
    """When the recorder has sound from any microphone of that person, by a manifest's records.

    Suppressed silence counts as recorded. Packets that were lost inside a segment do not.
    """
    tracks = _read_tracks(records, person)
    return merge_spans(span for track in tracks for span in _track_times(track))


def segment_times(segment: Mapping[str, Any]) -> Span:
    return segment["start_utc_ms"], segment["start_utc_ms"] + segment["duration_ms"]


@dataclass(frozen=True, slots=True)
class _Segment:
    """One recorded file of a microphone."""

    begin: float
    end: float
    was_cut: bool  # the recorder closed it while the track went on


@dataclass(slots=True)
class _Track:
    segments: list[_Segment] = field(default_factory=list)
    losses: list[Span] = field(default_factory=list)  # packets that never arrived


def _read_tracks(records: Iterable[Mapping[str, Any]], person: str) -> list[_Track]:
    """Collects that person's microphone segments and lost packets from the manifest, by track."""
    tracks = defaultdict[str, _Track](_Track)
    for record in records:
        owner, _, _device = str(record.get("participant")).partition(".")
        if owner != person:
            continue
        source = record.get("source")
        if record["type"] == "segment" and source == "microphone":
            begin, end = segment_times(record)
            segment = _Segment(begin, end, was_cut=record.get("closed") == "cut")
            tracks[record["track"]].segments.append(segment)
        elif record["type"] == "gap" and source is None:
            track = tracks[record["track"]]
            if record["reason"] == "loss":
                track.losses.append((record["from_ms"] + PACKET_MS, record["to_ms"]))
    return list(tracks.values())


def _track_times(track: _Track) -> list[Span]:
    """Returns the segments' times, joined where only the clock slipped, less what was lost."""
    segments = sorted(track.segments, key=lambda segment: (segment.begin, segment.end))
    lost = merge_spans(track.losses)
    recorded = [(segment.begin, segment.end) for segment in segments]
    for segment, following in pairwise(segments):
        clock_slipped = segment.was_cut and 0 < following.begin - segment.end <= LONGEST_SLIP_MS
        if clock_slipped and not clip_spans(lost, segment.end, following.begin):
            recorded.append((segment.end, following.begin))
    filled_with_silence = [(begin, end) for begin, end in lost if end - begin <= LONGEST_FILLED_MS]
    return subtract_spans(merge_spans(recorded), filled_with_silence)
