"""Detects recordings that contradict the log or show signs of forgery. Pure.

Whoever also tampers with the recorder can make files with any content. The evidence
still reveals some of that: voices of people logged as absent, one file repeated, a track
that changes its owner.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import pairwise
from typing import Any

from server.verify.catalogue import phrase
from server.verify.chain import VerifiedEntry
from server.verify.findings import Finding, finding
from server.verify.log.session_times import (
    SessionTimeline,
    Span,
    clip_spans,
    format_clock,
    format_span,
    merge_spans,
    moment_at,
    span_of,
    subtract_spans,
    total_seconds,
)
from server.verify.recording.manifest import decrypted_name, is_voice, person_of
from voting.translatable import join

Record = Mapping[str, Any]
SLACK = 30  # seconds that a connection may still carry sound after the log has lost somebody
LONG = 60  # seconds of media: more than a farewell or a device briefly left on
OVERLAP = 2  # seconds by which two segments of one track may touch unremarked
STILL = 2000  # bytes a second; silence takes a quarter of it
SEAL = 400  # bytes that encryption adds to a small file, at most
MAX_NAMED = 5
_ABSENCE_TEXTS = {
    "disconnected": phrase("contradictions.disconnected"),
    "left": phrase("contradictions.left"),
    "removed": phrase("contradictions.removed"),
    "standing-noted": phrase("contradictions.barred"),
    "marked-absent": phrase("contradictions.absent"),
    "check-in-struck": phrase("contradictions.absent"),
}
# The absence that each entry ends. A check-in ends any.
_ENDS = {"connected": _ABSENCE_TEXTS["disconnected"], "readmitted": _ABSENCE_TEXTS["removed"]}
Away = tuple[float, float, str]


def find_contradictions(
    log: Sequence[VerifiedEntry], timeline: SessionTimeline, records: Iterable[Record]
) -> Iterator[Finding]:
    segments = [record for record in records if record["type"] == "segment"]
    yield from _recorded_while_absent(log, timeline, segments)
    yield from _tracks(timeline, segments)
    yield from _duplicates(timeline, segments)
    if (log[0].data or {}).get("mode") == "online":
        strangers = {person_of(record) for record in segments} - timeline.names.keys()
        if strangers:
            yield finding("contradictions.stranger")
    long = total_seconds(timeline.working) > 5 * LONG
    if segments and long and not any(map(is_voice, segments)):
        yield finding("contradictions.no_sound")


def _recorded_while_absent(
    log: Sequence[VerifiedEntry], timeline: SessionTimeline, segments: Iterable[Record]
) -> Iterator[Finding]:
    """Reports members whose media was recorded while the log says that they were absent.

    A device may lose only the page's connection and keep the media's. That matters if a vote was
    closed or the session abandoned meanwhile.
    """
    media = defaultdict[str, list[Span]](list)
    for segment in segments:
        media[person_of(segment)].append(span_of(segment))
    decided = [
        entry.time.timestamp() for entry in log if entry.type in ("vote-closed", "abandoned")
    ]
    cases = []
    harmless = 0
    for person, spans in _absences(log, timeline).items():
        seen = merge_spans(media.get(person, ()), SLACK)
        for begin, end, why in spans:
            there = clip_spans(seen, begin + SLACK, end)
            if total_seconds(there) >= LONG:
                matters = any(begin <= at <= end for at in decided)
                if why == _ABSENCE_TEXTS["disconnected"] and not matters:
                    harmless += 1
                else:
                    cases.append((not matters, person, begin, end, why))
    if harmless:
        yield finding("contradictions.page_lost", count=harmless)
    for minor, person, begin, end, why in sorted(cases)[:MAX_NAMED]:
        span = format_span(begin, end)
        if why == _ABSENCE_TEXTS["disconnected"]:
            message = phrase("contradictions.sent_while_disconnected", span=span)
        else:
            message = phrase(
                "contradictions.sent_while_absent",
                person=timeline.name(person),
                state=why,
                span=span,
            )
        if minor:
            yield finding("contradictions.still_sending", moment_at(begin), what=message)
        else:
            yield finding("contradictions.still_sending_at_vote", moment_at(begin), what=message)
    if len(cases) > MAX_NAMED:
        minor = all(case[0] for case in cases)
        yield finding(
            "contradictions.more" if minor else "contradictions.more_at_vote",
            count=len(cases) - MAX_NAMED,
        )


def _absences(log: Sequence[VerifiedEntry], times: SessionTimeline) -> Mapping[str, Sequence[Away]]:
    calls = _call_times(log, times)
    absences = defaultdict[str, list[Away]](list)
    since = dict[str, tuple[float, str]]()
    for entry in log:
        at = entry.time.timestamp()
        person = str((entry.data or {}).get("person", ""))
        if at > times.ended:
            break
        if entry.type in _ABSENCE_TEXTS:
            since.setdefault(person, (at, _ABSENCE_TEXTS[entry.type]))
        elif person in since:
            begin, why = since[person]
            if entry.type == "checked-in" or why == _ENDS.get(entry.type):
                absences[person].append((begin, at, why))
                del since[person]
    for person, (begin, why) in since.items():
        absences[person].append((begin, times.ended, why))
    opened = times.opened
    return {
        person: [
            (*part, why)
            for begin, end, why in spans
            if end > opened
            for part in subtract_spans([(max(begin, opened), end)], calls.get(person, []))
        ]
        for person, spans in absences.items()
    }


def _call_times(log: Sequence[VerifiedEntry], times: SessionTimeline) -> dict[str, list[Span]]:
    """Returns when each member had an admitted call, whose sound needs no page or check-in."""
    spans = defaultdict[str, list[Span]](list)
    since = dict[str, float]()
    for entry in log:
        at = entry.time.timestamp()
        person = str((entry.data or {}).get("person", ""))
        if entry.type == "call-admitted":
            since[person] = at
        elif entry.type in ("call-ended", "left", "removed", "standing-noted") and person in since:
            spans[person].append((since.pop(person), at))
    for person, begin in since.items():
        spans[person].append((begin, times.ended))
    return spans


def _tracks(timeline: SessionTimeline, segments: Iterable[Record]) -> Iterator[Finding]:
    tracks = defaultdict[str, list[Record]](list)
    for segment in segments:
        tracks[segment["track"]].append(segment)
    touching = 0
    for records in tracks.values():
        people = list(dict.fromkeys(person_of(segment) for segment in records))
        if len(people) > 1:
            names = join(map(timeline.name, people), ", ")
            yield finding("contradictions.shared_track", people=names)
        spans = sorted(map(span_of, records))
        over = [after[0] for before, after in pairwise(spans) if before[1] - after[0] > OVERLAP]
        if over and _longer_than_it_ran(records):
            yield finding(
                "contradictions.track_too_long",
                moment_at(over[0]),
                count=len(over),
                time=format_clock(over[0]),
            )
        else:
            touching += len(over)
    if touching:
        yield finding("contradictions.overlaps", count=touching)


def _longer_than_it_ran(track: Sequence[Record]) -> bool:
    """Whether a track's media is longer than the time spent recording it, a sign of forgery.

    A segment's start is an estimate, which delay and the sender's clock move either way. But the
    recorder writes each segment when it ends, and notes that time by its own clock.
    """
    spans = [span_of(record) for record in track]
    length = total_seconds(spans)
    written: list[float] = [record["time_ms"] / 1000 for record in track if "time_ms" in record]
    ran = total_seconds(spans[:1]) + sum(max(0, b - a) for a, b in pairwise(written))
    return length > max(ran, total_seconds(merge_spans(spans))) + SLACK


def _content(record: Record) -> tuple[str, int]:
    """Returns a segment's plaintext hash and size, as equal data encrypts to different files."""
    if decrypted_name(record):
        return str(record["clear_sha256"]), record["bytes"] - SEAL
    return record["sha256"], record["bytes"]


def _duplicates(timeline: SessionTimeline, segments: Iterable[Record]) -> Iterator[Finding]:
    """Reports identical recording segments, except small ones (silence, a covered camera)."""
    segments = [seg for seg in segments if _content(seg)[1] * 1000 > STILL * seg["duration_ms"]]
    times = Counter(_content(seg)[0] for seg in segments)
    again = [seg for seg in segments if times[_content(seg)[0]] > 1]
    if again:
        names = join(dict.fromkeys(timeline.name(person_of(seg)) for seg in again), ", ")
        yield finding("contradictions.duplicates", count=len(again), people=names)
