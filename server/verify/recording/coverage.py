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
from typing import Any, NamedTuple

from server.verify.catalogue import phrase
from server.verify.findings import Finding, finding
from server.verify.log.session_times import (
    FloorTurn,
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

# The durations below are in seconds. The recorder reports its manifest's head every minute, and
# at once when it or the application has restarted.
HEADS_APART = 90
BACK_WITHIN = 45
SOON = 120  # after the close: by then the recorder has finished, and the committee has its end
A_WHILE = 15 * 60  # an outage of the whole application that is still a note
CLOCK_STEP = 24 * 3600  # a clock that is set right may move by so much
SLACK = 15  # allowed delay between an event and its record
SHORT = 5  # shorter gaps need no explanation
QUIET = 60  # a period this long without any picture or sound is reported
LONG_TURN = 180  # nobody holds the floor for so long without a microphone
LEAST = 0.1  # a turn is reported if less than this share of it has audio
MAX_NAMED = 5  # the most findings of each kind that are reported

Record = Mapping[str, Any]


class _SilentTurn(NamedTuple):
    turn: FloorTurn
    audio_seconds: float


class _HiddenGap(NamedTuple):
    begin: float
    end: float
    record: Record


def interruption_findings(times: SessionTimeline, records: Sequence[Record]) -> Iterator[Finding]:
    """Yields findings on every part of the session that the recording does not cover."""
    segments = [record for record in records if record["type"] == "segment"]
    gaps = [record for record in records if record["type"] == "gap"]
    recorder_gaps = merge_spans(_span(gap) for gap in gaps if not gap["track"])
    yield from _out_of_session_findings(times, segments)
    times = _trim_to_last_activity(times, segments)
    yield from _early_end_findings(times, records)
    yield from _unreported_heads(times, recorder_gaps)
    yield from _hidden_gaps(times, records, recorder_gaps)
    yield from _unrecorded_vote_findings(times, recorder_gaps)
    yield from _no_media_findings(times, segments, recorder_gaps)
    for begin, end in subtract_spans(times.stops, recorder_gaps)[:MAX_NAMED]:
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
    gaps_by_track = defaultdict[str, list[Span]](list)
    microphones = defaultdict[str, set[str]](set)
    for record in records:
        if record["type"] == "segment" and is_voice(record):
            microphones[person_of(record)].add(record["track"])
            audio_spans[person_of(record)].extend(_possible_spans(record))
        elif record["type"] == "gap" and record["track"]:
            gaps_by_track[record["track"]].append(_span(record))
    voices = {person: merge_spans(spans) for person, spans in audio_spans.items()}
    for turn, audio_seconds in _silent_turns(times, voices)[:MAX_NAMED]:
        tracks = microphones[turn.person]
        gaps = merge_spans(span for track in tracks for span in gaps_by_track[track])
        yield _silent_turn_finding(turn, audio_seconds, gaps)


def _silent_turns(
    times: SessionTimeline, voices: Mapping[str, Sequence[Span]]
) -> list[_SilentTurn]:
    """Returns the turns with too little audio while the recorder ran, longest first."""
    silent_turns = []
    for turn in times.turns:
        interruptions = merge_spans([*times.stops, *times.pauses.get(turn.person, ())])
        recorded_seconds = total_seconds(subtract_spans([(turn.begin, turn.end)], interruptions))
        sources = [turn.person, "room"] if turn.in_room else [turn.person]
        sound = (clip_spans(voices.get(source, ()), turn.begin, turn.end) for source in sources)
        audio_seconds = total_seconds(merge_spans(span for spans in sound for span in spans))
        if recorded_seconds > SLACK and audio_seconds < recorded_seconds * LEAST:
            silent_turns.append(_SilentTurn(turn, audio_seconds))
    return sorted(silent_turns, key=lambda row: row.turn.begin - row.turn.end)


def _silent_turn_finding(turn: FloorTurn, audio_seconds: float, gaps: Sequence[Span]) -> Finding:
    """Explains a silent turn. `gaps` are the declared gaps in the speaker's audio tracks."""
    period = format_span(turn.begin, turn.end)
    moment = moment_at(turn.begin)
    turn_seconds = turn.end - turn.begin
    lost_seconds = total_seconds(clip_spans(gaps, turn.begin, turn.end))
    if 2 * lost_seconds > turn_seconds:
        return finding("coverage.turn_lost", moment, span=period)
    if audio_seconds:
        length = format_duration(audio_seconds)
        return finding("coverage.turn_faint", moment, span=period, length=length)
    if turn_seconds < LONG_TURN or turn.in_room:
        return finding("coverage.turn_silent", moment, span=period)
    return finding("coverage.long_turn_silent", moment, span=period)


def _trim_to_last_activity(times: SessionTimeline, segments: Sequence[Record]) -> SessionTimeline:
    """Trims a broken-off session's timeline to its last activity, as after a power cut."""
    if times.closed or not segments:
        return times
    acts = [*times.results, *(turn.end for turn in times.turns if turn.end < times.ended)]
    last = max(*acts, *(span_of(segment)[1] for segment in segments), times.opened)
    if last >= times.ended:
        return times
    return replace(times, ended=last, working=clip_spans(times.working, times.opened, last))


def _out_of_session_findings(
    times: SessionTimeline, segments: Sequence[Record]
) -> Iterator[Finding]:
    """Reports segments that are dated before or after the session."""
    earliest_time = times.gathered - SOON
    latest_time = times.ended + SOON
    # A recorder goes on until the application, which may be down, tells it of the end.
    run = span_containing(merge_spans(map(span_of, segments), SOON), times.ended)
    foreign_starts = list[float]()
    misdated_count = 0
    overrun_count = 0
    for segment in segments:
        begin, end = span_of(segment)
        written_at = segment.get("time_ms", 0) / 1000
        if end >= earliest_time and begin <= latest_time:
            continue
        if earliest_time <= written_at <= latest_time and abs(written_at - end) < CLOCK_STEP:
            misdated_count += 1
        elif run and latest_time < begin <= run[1]:
            overrun_count += 1
        else:
            foreign_starts.append(begin)
    if foreign_starts:
        yield finding(
            "coverage.foreign", count=len(foreign_starts), time=format_moment(min(foreign_starts))
        )
    if misdated_count:
        yield finding("coverage.misdated", count=misdated_count)
    if run and overrun_count:
        until = format_clock(run[1])
        yield finding("coverage.ran_on", time=until)


def _early_end_findings(times: SessionTimeline, records: Sequence[Record]) -> Iterator[Finding]:
    """Reports if the log or the recorder's clock shows the recording ended before the session."""
    # When the clock is set back the log's time stands still, so the latest time counts.
    has_ended = bool(records) and records[-1]["type"] == "end"
    closed_at = max(record.get("time_ms", 0) for record in records) / 1000 if has_ended else None
    early_ends = [times.stopped_for_good] if times.stopped_for_good < times.ended - SLACK else []
    if closed_at is not None and closed_at < times.ended - SOON:
        early_ends.append(closed_at)
    if early_ends:
        yield finding(
            "coverage.ended_early",
            moment_at(min(early_ends)),
            time=format_clock(min(early_ends)),
            end=format_clock(times.ended),
        )


def _unreported_heads(times: SessionTimeline, recorder_gaps: Sequence[Span]) -> Iterator[Finding]:
    """Reports periods without a recorder checkpoint for which the log declares no stop."""
    until = min(times.ended, times.stopped_for_good)
    heads = sorted({times.opened, *(at for at in times.heads if at <= until + BACK_WITHIN)})
    hidden_gaps = []
    for at in times.entries:
        place = bisect_right(heads, at)
        # An application that is back may end the session before the recorder has found it again.
        previous_head = heads[place - 1]
        next_head = heads[place] if place < len(heads) else times.ended
        is_overdue = at - previous_head > HEADS_APART and next_head - at > BACK_WITHIN
        if is_overdue and at <= until and not clip_spans(times.stops, at - 1, at + 1):
            hidden_gaps.append((previous_head, min(next_head, until)))
    hidden_gaps = merge_spans(hidden_gaps)
    for begin, end in hidden_gaps[:MAX_NAMED]:
        yield finding("coverage.unreported", moment_at(begin), span=format_span(begin, end))
    # Where the log has no entry either, the application itself was down.
    ends = [*(at for at in heads if at < until), until]
    intervals = [(begin, end) for begin, end in pairwise(ends) if end - begin > HEADS_APART]
    for explained_spans in (hidden_gaps, times.stops, recorder_gaps):
        intervals = subtract_spans(intervals, explained_spans)
    intervals = [(begin, end) for begin, end in intervals if end - begin > HEADS_APART]
    for begin, end in intervals[:MAX_NAMED]:
        yield finding(
            "coverage.log_paused" if end - begin <= A_WHILE else "coverage.log_paused_long",
            moment_at(begin),
            span=format_span(begin, end),
        )


def _hidden_gaps(
    times: SessionTimeline, records: Sequence[Record], recorder_gaps: Sequence[Span]
) -> Iterator[Finding]:
    """Reports gaps that are in the recorder's manifest but missing from the log."""
    tracks = {row["track"]: row for row in records if row["type"] == "segment"}
    restarts = sorted(row["time_ms"] / 1000 for row in records if row["type"] == "resume")
    hidden_gaps = []
    unplayable_spans = list[Span]()
    unreported_spans = list[Span]()
    for number, gap in enumerate((row for row in records if row["type"] == "gap"), 1):
        begin, end = _span(gap)
        is_logged = times.gaps.get(number) == (gap["track"], gap["from_ms"], gap["to_ms"])
        # The log stores no gap before the opening or after the end. A track's gap is also missing
        # from the log if the recorder crashed before it could report the gap.
        is_outside_session = end <= times.opened + SLACK or end >= times.ended - SLACK
        recorder_died = any(
            start <= end + SLACK for start, _ in clip_spans(recorder_gaps, end, end + SLACK)
        )
        missing_spans = subtract_spans([(max(begin, times.opened), end)], times.stops)
        if (
            is_logged
            or is_outside_session
            or (gap["track"] and recorder_died)
            or total_seconds(missing_spans) <= SLACK
        ):
            continue
        if gap["track"] and gap.get("reason") == "unplayable":  # the recorder never reports these
            unplayable_spans.append((begin, end))
        elif number not in times.gaps and not _could_report(times, gap, restarts):
            unreported_spans.append((begin, end))
        else:
            hidden_gaps.append(_HiddenGap(begin, end, gap))
    longest_first = sorted(hidden_gaps, key=lambda row: row.begin - row.end)
    for begin, end, gap in longest_first[:MAX_NAMED]:
        media_text = _lost_media_text(times, gap, tracks)
        yield finding(
            "coverage.hidden_gap", moment_at(begin), what=media_text, span=format_span(begin, end)
        )
    causes = (
        (unplayable_spans, phrase("coverage.unplayable")),
        (unreported_spans, phrase("coverage.forgotten")),
    )
    for spans, cause in causes:
        for begin, end in merge_spans(spans)[:MAX_NAMED]:
            yield finding("coverage.gap", moment_at(begin), span=format_span(begin, end), why=cause)


def _lost_media_text(times: SessionTimeline, gap: Record, tracks: Mapping[str, Record]) -> str:
    """Names what a gap lacks: all media, or one person's audio or video."""
    all_media = phrase("terms.media")
    if not gap["track"]:
        return all_media
    record = tracks.get(gap["track"], gap)
    kind_names = {"audio": phrase("terms.audio"), "video": phrase("terms.video")}
    kind = kind_names.get(str(record.get("kind")), all_media)
    return phrase("coverage.track", kind=kind, person=times.name(person_of(record)))


def _could_report(times: SessionTimeline, gap: Record, restarts: Sequence[float]) -> bool:
    """Whether the same recorder process logged a checkpoint after this gap, so could report it."""
    written_at = gap.get("time_ms", gap["to_ms"]) / 1000
    until = min(times.ended, *restarts[bisect_right(restarts, written_at) :], float("inf"))
    return any(written_at + SHORT < at < until for at in times.heads)


def _unrecorded_vote_findings(
    times: SessionTimeline, recorder_gaps: Sequence[Span]
) -> Iterator[Finding]:
    """Reports vote results that were announced during a gap in the recording.

    If nobody sent media a gap seems to begin early; a checkpoint then shows that the recorder ran.
    """
    for at in times.results:
        gap = span_containing(recorder_gaps, at)
        if gap is None or not gap[0] + SLACK / 2 < at < gap[1] - SLACK / 2:
            continue
        since = max(gap[0], at - HEADS_APART)
        place = bisect_left(times.heads, since)
        if place < len(times.heads) and times.heads[place] <= at + SLACK:
            continue
        # The log also shows that the recorder ran if it has a recent checkpoint, and declares the
        # stop only after the result.
        has_recent_head = bisect_right(times.heads, at) > bisect_left(times.heads, at - HEADS_APART)
        stopped_later = any(at - SLACK / 2 <= begin <= gap[1] for begin, _ in times.stops)
        if has_recent_head and stopped_later:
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


def _no_media_findings(
    times: SessionTimeline, segments: Sequence[Record], recorder_gaps: Sequence[Span]
) -> Iterator[Finding]:
    """Reports long stretches without video or audio, and a session that is hardly recorded."""
    media = merge_spans((span for segment in segments for span in _possible_spans(segment)), SHORT)
    pauses = merge_spans(span for spans in times.pauses.values() for span in spans)
    missing_spans = subtract_spans(subtract_spans(times.working, media), pauses)
    empty_spans = [
        span
        for span in subtract_spans(subtract_spans(missing_spans, recorder_gaps), times.stops)
        if span[1] - span[0] >= QUIET
    ]
    total = total_seconds(times.working)
    missing_seconds = total_seconds(missing_spans)
    spans = join((format_span(*span) for span in empty_spans[:MAX_NAMED]), ", ")
    if missing_seconds > A_WHILE / 3 and missing_seconds > total / 2:
        recorded_text = format_duration(total - missing_seconds)
        total_text = format_duration(total)
        spans_note = phrase("coverage.nothing", spans=spans) if spans else ""
        yield finding(
            "coverage.mostly_unrecorded",
            moment_at(missing_spans[0][0]),
            recorded=recorded_text,
            length=total_text,
            gaps=spans_note,
        )
        return
    if empty_spans:
        yield finding("coverage.empty", moment_at(empty_spans[0][0]), spans=spans)
    # Minutes are read out before the close, and not in silence.
    if (
        media
        and empty_spans
        and empty_spans[-1][1] == times.ended
        and empty_spans[-1][1] - empty_spans[-1][0] > LONG_TURN
    ):
        yield finding(
            "coverage.end_unrecorded",
            moment_at(empty_spans[-1][0]),
            time=format_clock(empty_spans[-1][0]),
            end=format_clock(times.ended),
        )


def _possible_spans(segment: Record) -> list[Span]:
    """Returns a segment's time span, plus a shifted one if the server's clock was reset.

    Segments are dated by a monotonic clock, while the log follows the server's clock.
    """
    begin, end = span_of(segment)
    step = segment.get("time_ms", 0) / 1000 - end
    clock_stepped = QUIET < abs(step) < CLOCK_STEP and segment.get("closed") == "cut"
    return [(begin, end), (begin + step, end + step)] if clock_stepped else [(begin, end)]


def _span(gap: Record) -> Span:
    return gap["from_ms"] / 1000, gap["to_ms"] / 1000
