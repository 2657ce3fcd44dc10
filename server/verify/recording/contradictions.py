"""Detects recordings that contradict the log or show signs of forgery. Pure.

Whoever also tampers with the recorder can make files with any content. The evidence
still reveals some of that: voices of people logged as absent, one file repeated, a track
that changes its owner.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import pairwise
from typing import Any, NamedTuple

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
STILL = 2000  # bytes a second below which segments may be equal; silence takes a quarter of it
SEAL = 400  # bytes that encryption adds to a small file, at most
SOUND_EXPECTED_AFTER = 5 * LONG  # seconds; a longer session without any voice is reported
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


class _Absence(NamedTuple):
    begin: float
    end: float
    reason: str


class _RecordedAbsence(NamedTuple):
    """An absence during which the member's media was recorded. Sorts by its fields."""

    is_minor: bool  # no vote was closed meanwhile, and the session was not abandoned
    person: str
    absence: _Absence


class _Content(NamedTuple):
    sha256: str
    size: int


def find_contradictions(
    log: Sequence[VerifiedEntry], timeline: SessionTimeline, records: Iterable[Record]
) -> Iterator[Finding]:
    segments = [record for record in records if record["type"] == "segment"]
    yield from _recorded_while_absent(log, timeline, segments)
    yield from _track_findings(timeline, segments)
    yield from _duplicate_findings(timeline, segments)
    if (log[0].data or {}).get("mode") == "online":
        strangers = {person_of(record) for record in segments} - timeline.names.keys()
        if strangers:
            yield finding("contradictions.stranger")
    is_long = total_seconds(timeline.working) > SOUND_EXPECTED_AFTER
    if segments and is_long and not any(map(is_voice, segments)):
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
    decision_times = [
        entry.time.timestamp() for entry in log if entry.type in ("vote-closed", "abandoned")
    ]
    cases = []
    harmless_count = 0
    for person, spans in _absences(log, timeline).items():
        media_spans = merge_spans(media.get(person, ()), SLACK)
        for begin, end, reason in spans:
            recorded_spans = clip_spans(media_spans, begin + SLACK, end)
            if total_seconds(recorded_spans) >= LONG:
                matters = any(begin <= at <= end for at in decision_times)
                if reason == _ABSENCE_TEXTS["disconnected"] and not matters:
                    harmless_count += 1
                else:
                    cases.append(
                        _RecordedAbsence(not matters, person, _Absence(begin, end, reason))
                    )
    if harmless_count:
        yield finding("contradictions.page_lost", count=harmless_count)
    for case in sorted(cases)[:MAX_NAMED]:
        yield _recorded_absence_finding(timeline, case)
    if len(cases) > MAX_NAMED:
        all_minor = all(case.is_minor for case in cases)
        yield finding(
            "contradictions.more" if all_minor else "contradictions.more_at_vote",
            count=len(cases) - MAX_NAMED,
        )


def _recorded_absence_finding(timeline: SessionTimeline, case: _RecordedAbsence) -> Finding:
    begin, end, reason = case.absence
    span = format_span(begin, end)
    if reason == _ABSENCE_TEXTS["disconnected"]:
        message = phrase("contradictions.sent_while_disconnected", span=span)
    else:
        name = timeline.name(case.person)
        message = phrase("contradictions.sent_while_absent", person=name, state=reason, span=span)
    if case.is_minor:
        return finding("contradictions.still_sending", moment_at(begin), what=message)
    return finding("contradictions.still_sending_at_vote", moment_at(begin), what=message)


def _absences(
    log: Sequence[VerifiedEntry], times: SessionTimeline
) -> Mapping[str, Sequence[_Absence]]:
    """Returns each member's absences after the opening, without the time spent on a call."""
    calls = _call_times(log, times)
    absences = defaultdict[str, list[_Absence]](list)
    since = dict[str, tuple[float, str]]()
    for entry in log:
        at = entry.time.timestamp()
        person = str((entry.data or {}).get("person", ""))
        if at > times.ended:
            break
        if entry.type in _ABSENCE_TEXTS:
            since.setdefault(person, (at, _ABSENCE_TEXTS[entry.type]))
        elif person in since:
            begin, reason = since[person]
            if entry.type == "checked-in" or reason == _ENDS.get(entry.type):
                absences[person].append(_Absence(begin, at, reason))
                del since[person]
    for person, (begin, reason) in since.items():
        absences[person].append(_Absence(begin, times.ended, reason))
    opened_at = times.opened
    return {
        person: [
            _Absence(*part, reason)
            for begin, end, reason in spans
            if end > opened_at
            for part in subtract_spans([(max(begin, opened_at), end)], calls.get(person, []))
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


def _track_findings(timeline: SessionTimeline, segments: Iterable[Record]) -> Iterator[Finding]:
    tracks = defaultdict[str, list[Record]](list)
    for segment in segments:
        tracks[segment["track"]].append(segment)
    overlap_count = 0
    for records in tracks.values():
        people = list(dict.fromkeys(person_of(segment) for segment in records))
        if len(people) > 1:
            names = join(map(timeline.name, people), ", ")
            yield finding("contradictions.shared_track", people=names)
        spans = sorted(map(span_of, records))
        overlap_starts = [
            start for (_, end), (start, _) in pairwise(spans) if end - start > OVERLAP
        ]
        if overlap_starts and _is_longer_than_it_ran(records):
            yield finding(
                "contradictions.track_too_long",
                moment_at(overlap_starts[0]),
                count=len(overlap_starts),
                time=format_clock(overlap_starts[0]),
            )
        else:
            overlap_count += len(overlap_starts)
    if overlap_count:
        yield finding("contradictions.overlaps", count=overlap_count)


def _is_longer_than_it_ran(track: Sequence[Record]) -> bool:
    """Whether a track's media is longer than the time spent recording it, a sign of forgery.

    A segment's start is an estimate, which delay and the sender's clock move either way. But the
    recorder writes each segment when it ends, and notes that time by its own clock.
    """
    spans = [span_of(record) for record in track]
    length = total_seconds(spans)
    write_times: list[float] = [record["time_ms"] / 1000 for record in track if "time_ms" in record]
    running_seconds = total_seconds(spans[:1]) + sum(
        max(0, b - a) for a, b in pairwise(write_times)
    )
    return length > max(running_seconds, total_seconds(merge_spans(spans))) + SLACK


def _content(record: Record) -> _Content:
    """Returns a segment's plaintext hash and size, as equal data encrypts to different files."""
    if decrypted_name(record):
        return _Content(str(record["clear_sha256"]), record["bytes"] - SEAL)
    return _Content(record["sha256"], record["bytes"])


def _duplicate_findings(timeline: SessionTimeline, segments: Iterable[Record]) -> Iterator[Finding]:
    """Reports identical recording segments, except small ones (silence, a covered camera)."""
    segments = [
        segment
        for segment in segments
        if _content(segment).size * 1000 > STILL * segment["duration_ms"]
    ]
    hash_counts = Counter(_content(segment).sha256 for segment in segments)
    duplicates = [segment for segment in segments if hash_counts[_content(segment).sha256] > 1]
    if duplicates:
        names = join(
            dict.fromkeys(timeline.name(person_of(segment)) for segment in duplicates), ", "
        )
        yield finding("contradictions.duplicates", count=len(duplicates), people=names)
