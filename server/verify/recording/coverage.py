"""Finds parts of a session that were not recorded, or not attested in time. Pure.

The log states when the session was held, who had the floor, and when the recorder
reported the head of its manifest; the manifest lists segments and gaps. An interruption
that the log declares is honest. One that the log hides or contradicts is a fault; what
came too late to prove anything is reported as unchecked.
"""

from bisect import bisect_left, bisect_right
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from itertools import pairwise
from typing import Any

from server.verify.catalogue import phrase
from server.verify.findings import Finding, finding
from server.verify.log.session_times import (
    SessionTimeline,
    Span,
    clip_spans,
    format_clock,
    format_duration,
    format_moment,
    format_span,
    merge_spans,
    moment_at,
    span_containing,
    span_of,
    subtract_spans,
    total_seconds,
)
from server.verify.recording.manifest import is_voice, person_of
from voting.translatable import join

# Seconds. The recorder reports its head every minute, and at once if it or the application is back.
HEADS_APART = 90
BACK_WITHIN = 45
SOON = 120  # after the close: by then the recorder has finished, and the committee has its end
A_WHILE = 15 * 60  # an outage of the whole application that is still a note
CLOCK_STEP = 24 * 3600  # a clock that is set right may move by so much
SLACK = 15  # allowed delay between an event and its record
SHORT = 5  # shorter gaps need no explanation
QUIET = 60  # without any picture or sound: everybody was muted for so long, or it is missing
LONG_TURN = 180  # nobody holds the floor for so long without a microphone
LEAST = 0.1  # of a turn that must be audible to need no finding
MAX_NAMED = 5  # of each kind

Record = Mapping[str, Any]


def interruption_findings(times: SessionTimeline, records: Sequence[Record]) -> Iterator[Finding]:
    """Yields findings on every part of the session that the recording does not cover."""
    segments = [record for record in records if record["type"] == "segment"]
    gaps = [record for record in records if record["type"] == "gap"]
    whole = merge_spans(_span(gap) for gap in gaps if not gap["track"])
    yield from _outside(times, segments)
    times = _while_people_were_there(times, segments)
    yield from _ended_early(times, records)
    yield from _unreported_heads(times, whole)
    yield from _hidden_gaps(times, records, whole)
    yield from _votes_unrecorded(times, whole)
    yield from _empty(times, segments, whole)
    for begin, end in subtract_spans(times.stops, whole)[:MAX_NAMED]:
        if end - begin > SLACK:
            yield finding(
                "coverage.recorder_silent", moment_at(begin), span=format_span(begin, end)
            )


def late_manifest_findings(
    times: SessionTimeline, arrived: datetime | None, excused: timedelta = timedelta(0)
) -> Iterator[Finding]:
    """Reports if the recording's manifest reached another party too long after the session."""
    if arrived is not None and (arrived - excused).timestamp() > times.ended + SOON:
        last = max((at for at in times.heads if at <= times.ended), default=times.opened)
        yield finding(
            "coverage.confirmed_late",
            moment_at(last),
            begin=format_clock(last),
            arrived=format_moment(arrived.timestamp()),
        )


def silent_turn_findings(times: SessionTimeline, records: Iterable[Record]) -> Iterator[Finding]:
    """Reports speaking turns with little or no recorded audio, without naming the speaker."""
    audio_spans = defaultdict[str, list[Span]](list)
    lost = defaultdict[str, list[Span]](list)
    microphones = defaultdict[str, set[str]](set)
    for record in records:
        if record["type"] == "segment" and is_voice(record):
            microphones[person_of(record)].add(record["track"])
            audio_spans[person_of(record)].extend(_possible_spans(record))
        elif record["type"] == "gap" and record["track"]:
            lost[record["track"]].append(_span(record))
    voices = {person: merge_spans(spans) for person, spans in audio_spans.items()}
    silent = []
    for turn in times.turns:
        off = merge_spans([*times.stops, *times.pauses.get(turn.person, ())])
        recorded = total_seconds(subtract_spans([(turn.begin, turn.end)], off))
        sources = [turn.person, "room"] if turn.in_room else [turn.person]
        sound = (clip_spans(voices.get(who, ()), turn.begin, turn.end) for who in sources)
        audio_seconds = total_seconds(merge_spans(span for spans in sound for span in spans))
        if recorded > SLACK and audio_seconds < recorded * LEAST:
            silent.append((turn, audio_seconds))
    silent.sort(key=lambda pair: pair[0].begin - pair[0].end)
    for turn, audio_seconds in silent[:MAX_NAMED]:
        when = format_span(turn.begin, turn.end)
        at = moment_at(turn.begin)
        gaps = merge_spans(span for track in microphones[turn.person] for span in lost[track])
        if 2 * total_seconds(clip_spans(gaps, turn.begin, turn.end)) > turn.end - turn.begin:
            yield finding("coverage.turn_lost", at, span=when)
        elif audio_seconds:
            yield finding(
                "coverage.turn_faint", at, span=when, length=format_duration(audio_seconds)
            )
        elif turn.end - turn.begin < LONG_TURN or turn.in_room:
            yield finding("coverage.turn_silent", at, span=when)
        else:
            yield finding("coverage.long_turn_silent", at, span=when)


def _while_people_were_there(times: SessionTimeline, segments: Sequence[Record]) -> SessionTimeline:
    """Trims a broken-off session's timeline to its last activity, as after a power cut."""
    if times.closed or not segments:
        return times
    acts = [*times.results, *(turn.end for turn in times.turns if turn.end < times.ended)]
    last = max(*acts, *(span_of(segment)[1] for segment in segments), times.opened)
    if last >= times.ended:
        return times
    return replace(times, ended=last, working=clip_spans(times.working, times.opened, last))


def _outside(times: SessionTimeline, segments: Sequence[Record]) -> Iterator[Finding]:
    early = times.gathered - SOON
    late = times.ended + SOON
    # A recorder goes on until the application, which may be down, tells it of the end.
    run = span_containing(merge_spans(map(span_of, segments), SOON), times.ended)
    foreign = list[float]()
    misdated = 0
    afterwards = 0
    for segment in segments:
        begin, end = span_of(segment)
        written = segment.get("time_ms", 0) / 1000
        if end >= early and begin <= late:
            continue
        if early <= written <= late and abs(written - end) < CLOCK_STEP:
            misdated += 1
        elif run and late < begin <= run[1]:
            afterwards += 1
        else:
            foreign.append(begin)
    if foreign:
        yield finding("coverage.foreign", count=len(foreign), time=format_moment(min(foreign)))
    if misdated:
        yield finding("coverage.misdated", count=misdated)
    if run and afterwards:
        until = format_clock(run[1])
        yield finding("coverage.ran_on", time=until)


def _ended_early(times: SessionTimeline, records: Sequence[Record]) -> Iterator[Finding]:
    """Reports if the log or the recorder's clock shows the recording ended before the session."""
    # When the clock is set back the log's time stands still, so the latest time counts.
    ended = bool(records) and records[-1]["type"] == "end"
    closed = max(record.get("time_ms", 0) for record in records) / 1000 if ended else None
    early = [times.stopped_for_good] if times.stopped_for_good < times.ended - SLACK else []
    early += [closed] if closed is not None and closed < times.ended - SOON else []
    if early:
        yield finding(
            "coverage.ended_early",
            moment_at(min(early)),
            time=format_clock(min(early)),
            end=format_clock(times.ended),
        )


def _unreported_heads(times: SessionTimeline, whole: Sequence[Span]) -> Iterator[Finding]:
    """Reports periods without a recorder checkpoint for which the log declares no stop."""
    until = min(times.ended, times.stopped_for_good)
    heads = sorted({times.opened, *(at for at in times.heads if at <= until + BACK_WITHIN)})
    hidden = []
    for at in times.entries:
        place = bisect_right(heads, at)
        # An application that is back may end the session before the recorder has found it again.
        before = heads[place - 1]
        after = heads[place] if place < len(heads) else times.ended
        late = at - before > HEADS_APART and after - at > BACK_WITHIN
        if late and at <= until and not clip_spans(times.stops, at - 1, at + 1):
            hidden.append((before, min(after, until)))
    hidden = merge_spans(hidden)
    for begin, end in hidden[:MAX_NAMED]:
        yield finding("coverage.unreported", moment_at(begin), span=format_span(begin, end))
    # Where the log has no entry either, the application itself was down.
    ends = [*(at for at in heads if at < until), until]
    intervals = [pair for pair in pairwise(ends) if pair[1] - pair[0] > HEADS_APART]
    intervals = subtract_spans(
        subtract_spans(subtract_spans(intervals, hidden), times.stops), whole
    )
    intervals = [span for span in intervals if span[1] - span[0] > HEADS_APART]
    for begin, end in intervals[:MAX_NAMED]:
        yield finding(
            "coverage.log_paused" if end - begin <= A_WHILE else "coverage.log_paused_long",
            moment_at(begin),
            span=format_span(begin, end),
        )


def _hidden_gaps(
    times: SessionTimeline, records: Sequence[Record], whole: Sequence[Span]
) -> Iterator[Finding]:
    """Reports gaps that are in the recorder's manifest but missing from the log."""
    tracks = {row["track"]: row for row in records if row["type"] == "segment"}
    restarts = sorted(row["time_ms"] / 1000 for row in records if row["type"] == "resume")
    hidden = []
    unplayable = list[Span]()
    forgotten = list[Span]()
    for number, gap in enumerate((row for row in records if row["type"] == "gap"), 1):
        begin, end = _span(gap)
        same = times.gaps.get(number) == (gap["track"], gap["from_ms"], gap["to_ms"])
        # Before the opening and after the end the log keeps none, and a recorder that dies before
        # it has reported one forgets it.
        untellable = end <= times.opened + SLACK or end >= times.ended - SLACK
        died = any(start <= end + SLACK for start, _ in clip_spans(whole, end, end + SLACK))
        missing = subtract_spans([(max(begin, times.opened), end)], times.stops)
        if same or untellable or (gap["track"] and died) or total_seconds(missing) <= SLACK:
            continue
        if gap["track"] and gap.get("reason") == "unplayable":  # the recorder never reports these
            unplayable.append((begin, end))
        elif number not in times.gaps and not _could_report(times, gap, restarts):
            forgotten.append((begin, end))
        else:
            hidden.append((begin, end, gap))
    for begin, end, gap in sorted(hidden, key=lambda row: row[0] - row[1])[:MAX_NAMED]:
        what = phrase("terms.media")
        if gap["track"]:
            row = tracks.get(gap["track"], gap)
            kind = {"audio": phrase("terms.audio"), "video": phrase("terms.video")}.get(
                str(row.get("kind")), what
            )
            what = phrase("coverage.track", kind=kind, person=times.name(person_of(row)))
        yield finding(
            "coverage.hidden_gap", moment_at(begin), what=what, span=format_span(begin, end)
        )
    causes = (
        (unplayable, phrase("coverage.unplayable")),
        (forgotten, phrase("coverage.forgotten")),
    )
    for spans, cause in causes:
        for begin, end in merge_spans(spans)[:MAX_NAMED]:
            yield finding("coverage.gap", moment_at(begin), span=format_span(begin, end), why=cause)


def _could_report(times: SessionTimeline, gap: Record, restarts: Sequence[float]) -> bool:
    """Whether the same recorder process logged a checkpoint after this gap, so could report it."""
    written = gap.get("time_ms", gap["to_ms"]) / 1000
    until = min(times.ended, *restarts[bisect_right(restarts, written) :], float("inf"))
    return any(written + SHORT < at < until for at in times.heads)


def _votes_unrecorded(times: SessionTimeline, whole: Sequence[Span]) -> Iterator[Finding]:
    """Reports vote results that were announced during a gap in the recording.

    If nobody sent media a gap seems to begin early; a checkpoint then shows that the recorder ran.
    """
    for at in times.results:
        gap = span_containing(whole, at)
        if gap is None or not gap[0] + SLACK / 2 < at < gap[1] - SLACK / 2:
            continue
        since = max(gap[0], at - HEADS_APART)
        place = bisect_left(times.heads, since)
        if place < len(times.heads) and times.heads[place] <= at + SLACK:
            continue
        # Or the log does: it had a head within the last minute, and the stop only after the result.
        recent = bisect_right(times.heads, at) > bisect_left(times.heads, at - HEADS_APART)
        stopped_later = any(at - SLACK / 2 <= begin <= gap[1] for begin, _ in times.stops)
        if recent and stopped_later:
            yield finding(
                "coverage.stopped_after_result",
                moment_at(at),
                time=format_clock(at),
                begin=format_clock(gap[0]),
            )
        else:
            yield finding(
                "coverage.result_unrecorded",
                moment_at(at),
                time=format_clock(at),
                span=format_span(*gap),
            )


def _empty(
    times: SessionTimeline, segments: Sequence[Record], whole: Sequence[Span]
) -> Iterator[Finding]:
    """Reports long stretches without video or audio, and a session that is hardly recorded."""
    media = merge_spans((span for segment in segments for span in _possible_spans(segment)), SHORT)
    paused = merge_spans(span for spans in times.pauses.values() for span in spans)
    missing = subtract_spans(subtract_spans(times.working, media), paused)
    empty = [
        span
        for span in subtract_spans(subtract_spans(missing, whole), times.stops)
        if span[1] - span[0] >= QUIET
    ]
    total = total_seconds(times.working)
    lacking = total_seconds(missing)
    spans = join((format_span(*span) for span in empty[:MAX_NAMED]), ", ")
    if lacking > A_WHILE / 3 and lacking > total / 2:
        there = format_duration(total - lacking)
        of = format_duration(total)
        rest = phrase("coverage.nothing", spans=spans) if spans else ""
        yield finding(
            "coverage.mostly_unrecorded",
            moment_at(missing[0][0]),
            recorded=there,
            length=of,
            gaps=rest,
        )
        return
    if empty:
        yield finding("coverage.empty", moment_at(empty[0][0]), spans=spans)
    # Minutes are read out before the close, and not in silence.
    if media and empty and empty[-1][1] == times.ended and empty[-1][1] - empty[-1][0] > LONG_TURN:
        yield finding(
            "coverage.end_unrecorded",
            moment_at(empty[-1][0]),
            time=format_clock(empty[-1][0]),
            end=format_clock(times.ended),
        )


def _possible_spans(segment: Record) -> list[Span]:
    """Returns a segment's time span, plus a shifted one if the server's clock was reset.

    Segments are dated by a monotonic clock, while the log follows the server's clock.
    """
    begin, end = span_of(segment)
    step = segment.get("time_ms", 0) / 1000 - end
    stepped = QUIET < abs(step) < CLOCK_STEP and segment.get("closed") == "cut"
    return [(begin, end), (begin + step, end + step)] if stepped else [(begin, end)]


def _span(gap: Record) -> Span:
    return gap["from_ms"] / 1000, gap["to_ms"] / 1000
