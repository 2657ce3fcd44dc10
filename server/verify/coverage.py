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

from server.verify.findings import Finding, Level
from server.verify.recordings import person_of
from server.verify.session_times import (
    SessionTimeline,
    Span,
    clip_spans,
    format_clock,
    format_duration,
    format_moment,
    merge_spans,
    span_containing,
    span_of,
    subtract_spans,
    total_seconds,
)

# Seconds. The recorder reports its head every minute, and at once if it or the application is back.
HEADS_APART = 90
BACK_WITHIN = 45
SOON = 120  # after the close: by then the recorder has finished, and the committee has its end
A_WHILE = 15 * 60  # an outage of the whole application that is still a note
CLOCK_STEP = 24 * 3600  # a clock that is set right may move by so much
SLACK = 15  # between what happens and what is written of it
SHORT = 5  # a hole that nobody needs to explain
QUIET = 60  # without any picture or sound: everybody was muted for so long, or it is missing
LONG_TURN = 180  # nobody holds the floor for so long without a microphone
LEAST = 0.1  # of a turn that must be audible to need no finding
MAX_NAMED = 5  # of each kind

Record = Mapping[str, Any]


def interruption_findings(held: SessionTimeline, records: Sequence[Record]) -> Iterator[Finding]:
    """Nothing only if the recording goes through the whole session, as far as its log can tell."""
    segments = [one for one in records if one["type"] == "segment"]
    gaps = [one for one in records if one["type"] == "gap"]
    whole = merge_spans(_span(one) for one in gaps if not one["track"])
    yield from _outside(held, segments)
    held = _while_people_were_there(held, segments)
    yield from _ended_early(held, records)
    yield from _unreported_heads(held, whole)
    yield from _hidden_gaps(held, records, whole)
    yield from _votes_unrecorded(held, whole)
    yield from _empty(held, segments, whole)
    for begin, end in subtract_spans(held.stops, whole)[:MAX_NAMED]:
        if end - begin > SLACK:
            yield Finding("note", f"Nhật ký không có tin của máy ghi {_from_to(begin, end)}.")


def late_manifest_findings(
    held: SessionTimeline, came: datetime | None, excused: timedelta = timedelta(0)
) -> Iterator[Finding]:
    """`came` is when somebody else than the cell's server had the end of the manifest."""
    if came is not None and (came - excused).timestamp() > held.ended + SOON:
        last = max((at for at in held.heads if at <= held.ended), default=held.opened)
        yield Finding(
            "unchecked",
            f"Đoạn ghi từ {format_clock(last)} đến khi họp xong mãi lúc "
            f"{format_moment(came.timestamp())} mới "
            "được xác nhận, như khi một máy chủ tắt hoặc mất mạng: không có gì sớm hơn để đối "
            "chiếu.",
        )


def silent_turn_findings(held: SessionTimeline, records: Iterable[Record]) -> Iterator[Finding]:
    """Turns that are not heard. They name nobody: not everybody finds the button."""
    audio_spans = defaultdict[str, list[Span]](list)
    lost, microphones = defaultdict[str, list[Span]](list), defaultdict[str, set[str]](set)
    for one in records:
        if one["type"] == "segment" and one["kind"] == "audio":
            microphones[person_of(one)].add(one["track"])
            audio_spans[person_of(one)].extend(_possible_spans(one))
        elif one["type"] == "gap" and one["track"]:
            lost[one["track"]].append(_span(one))
    voices = {person: merge_spans(spans) for person, spans in audio_spans.items()}
    silent = []
    for turn in held.turns:
        off = merge_spans([*held.stops, *held.pauses.get(turn.person, ())])
        recorded = total_seconds(subtract_spans([(turn.begin, turn.end)], off))
        sources = [turn.person, "room"] if turn.in_room else [turn.person]
        sound = (clip_spans(voices.get(one, ()), turn.begin, turn.end) for one in sources)
        audio_seconds = total_seconds(merge_spans(span for spans in sound for span in spans))
        if recorded > SLACK and audio_seconds < recorded * LEAST:
            silent.append((turn, audio_seconds))
    silent.sort(key=lambda one: one[0].begin - one[0].end)
    for turn, audio_seconds in silent[:MAX_NAMED]:
        when = _from_to(turn.begin, turn.end)
        message = f"Có một lượt phát biểu {when} mà bản ghi"
        gaps = merge_spans(span for track in microphones[turn.person] for span in lost[track])
        if 2 * total_seconds(clip_spans(gaps, turn.begin, turn.end)) > turn.end - turn.begin:
            yield Finding("note", f"Tiếng của lượt phát biểu {when} không đến được máy ghi.")
        elif audio_seconds:
            yield Finding("note", f"{message} chỉ có {format_duration(audio_seconds)} tiếng.")
        elif turn.end - turn.begin < LONG_TURN or turn.in_room:
            yield Finding("note", f"{message} không có tiếng.")
        else:
            cause = "Thường do micro tắt hoặc hỏng."
            yield Finding(
                "unchecked", f"{message} không có tiếng: chưa kiểm được đã nói gì. {cause}"
            )


def _while_people_were_there(held: SessionTimeline, segments: Sequence[Record]) -> SessionTimeline:
    """After a power cut a session is broken off when nobody has been there for long."""
    if held.closed or not segments:
        return held
    acts = [*held.results, *(turn.end for turn in held.turns if turn.end < held.ended)]
    last = max(*acts, *(span_of(one)[1] for one in segments), held.opened)
    if last >= held.ended:
        return held
    return replace(held, ended=last, working=clip_spans(held.working, held.opened, last))


def _outside(held: SessionTimeline, segments: Sequence[Record]) -> Iterator[Finding]:
    early, late = held.gathered - SOON, held.ended + SOON
    # A recorder goes on until the application, which may be down, tells it of the end.
    run = span_containing(merge_spans(map(span_of, segments), SOON), held.ended)
    foreign, misdated, afterwards = list[float](), 0, 0
    for one in segments:
        (begin, end), written = span_of(one), one.get("time_ms", 0) / 1000
        if end >= early and begin <= late:
            continue
        if early <= written <= late and abs(written - end) < CLOCK_STEP:
            misdated += 1
        elif run and late < begin <= run[1]:
            afterwards += 1
        else:
            foreign.append(begin)
    if foreign:
        yield Finding(
            "broken",
            f"{len(foreign)} tệp hình, tiếng không phải của buổi họp này: mang thời gian ngoài "
            f"buổi họp, sớm nhất {format_moment(min(foreign))}.",
        )
    if misdated:
        yield Finding(
            "note",
            f"{misdated} tệp hình, tiếng được ghi trong buổi họp nhưng mang giờ lệch, như khi "
            "đồng hồ của một máy được chỉnh lại.",
        )
    if run and afterwards:
        until = format_clock(run[1])
        yield Finding("note", f"Máy ghi nhận tin họp xong muộn nên còn ghi tiếp đến {until}.")


def _ended_early(held: SessionTimeline, records: Sequence[Record]) -> Iterator[Finding]:
    """By the log, or by the recorder's own clock."""
    # When the clock is set back the log's time stands still, so the latest time counts.
    ended = bool(records) and records[-1]["type"] == "end"
    closed = max(one.get("time_ms", 0) for one in records) / 1000 if ended else None
    early = [held.stopped_for_good] if held.stopped_for_good < held.ended - SLACK else []
    early += [closed] if closed is not None and closed < held.ended - SOON else []
    if early:
        yield Finding(
            "broken",
            f"Việc ghi đã kết thúc lúc {format_clock(min(early))}, "
            "trong khi nhật ký ghi buổi họp còn đến "
            f"{format_clock(held.ended)}.",
        )


def _unreported_heads(held: SessionTimeline, whole: Sequence[Span]) -> Iterator[Finding]:
    """Where the log went on and the recorder reported nothing, though no stop is logged."""
    until = min(held.ended, held.stopped_for_good)
    heads = sorted({held.opened, *(at for at in held.heads if at <= until + BACK_WITHIN)})
    hidden = []
    for at in held.lines:
        place = bisect_right(heads, at)
        # An application that is back may end the session before the recorder has found it again.
        before, after = heads[place - 1], heads[place] if place < len(heads) else held.ended
        late = at - before > HEADS_APART and after - at > BACK_WITHIN
        if late and at <= until and not clip_spans(held.stops, at - 1, at + 1):
            hidden.append((before, min(after, until)))
    hidden = merge_spans(hidden)
    for begin, end in hidden[:MAX_NAMED]:
        yield Finding(
            "broken",
            f"Máy ghi không báo vào nhật ký lần nào {_from_to(begin, end)}, dù nhật ký không ghi "
            "là việc ghi đã dừng.",
        )
    # Where the log has no entry either, the application itself was down.
    ends = [*(at for at in heads if at < until), until]
    intervals = [pair for pair in pairwise(ends) if pair[1] - pair[0] > HEADS_APART]
    intervals = subtract_spans(subtract_spans(subtract_spans(intervals, hidden), held.stops), whole)
    intervals = [one for one in intervals if one[1] - one[0] > HEADS_APART]
    for begin, end in intervals[:MAX_NAMED]:
        level: Level = "note" if end - begin <= A_WHILE else "unchecked"
        message = f"Nhật ký không có dòng nào {_from_to(begin, end)}"
        yield Finding(level, f"{message}: đoạn ghi lúc ấy về sau mới được xác nhận.")


def _hidden_gaps(
    held: SessionTimeline, records: Sequence[Record], whole: Sequence[Span]
) -> Iterator[Finding]:
    """Gaps of the recorder's own account that the log does not have: it reports each by number."""
    tracks = {one["track"]: one for one in records if one["type"] == "segment"}
    restarts = sorted(one["time_ms"] / 1000 for one in records if one["type"] == "resume")
    found, unplayable, forgotten = [], list[Span](), list[Span]()
    for number, gap in enumerate((one for one in records if one["type"] == "gap"), 1):
        begin, end = _span(gap)
        same = held.gaps.get(number) == (gap["track"], gap["from_ms"], gap["to_ms"])
        # Before the opening and after the end the log keeps none, and a recorder that dies before
        # it has reported one forgets it.
        untellable = end <= held.opened + SLACK or end >= held.ended - SLACK
        died = any(start <= end + SLACK for start, _ in clip_spans(whole, end, end + SLACK))
        missing = subtract_spans([(max(begin, held.opened), end)], held.stops)
        if same or untellable or (gap["track"] and died) or total_seconds(missing) <= SLACK:
            continue
        if gap["track"] and gap.get("reason") == "unplayable":  # the recorder never reports these
            unplayable.append((begin, end))
        elif number not in held.gaps and not _could_report(held, gap, restarts):
            forgotten.append((begin, end))
        else:
            found.append((begin, end, gap))
    for begin, end, gap in sorted(found, key=lambda one: one[0] - one[1])[:MAX_NAMED]:
        what = "hình, tiếng"
        if gap["track"]:
            one = tracks.get(gap["track"], gap)
            kind = {"audio": "tiếng", "video": "hình"}.get(str(one.get("kind")), what)
            what = f"{kind} của {held.name(person_of(one))}"
        message = f"Bản ghi thiếu {what} {_from_to(begin, end)}, mà nhật ký không ghi là gián đoạn"
        yield Finding("broken", message + ".")
    causes = (
        (unplayable, "máy ghi nhận được tín hiệu hỏng, không làm thành tệp được"),
        (forgotten, "máy ghi dừng hoặc mất kết nối trước khi kịp báo vào nhật ký"),
    )
    for spans, cause in causes:
        for begin, end in merge_spans(spans)[:MAX_NAMED]:
            yield Finding("note", f"Bản ghi thiếu một đoạn {_from_to(begin, end)}: {cause}.")


def _could_report(held: SessionTimeline, gap: Record, restarts: Sequence[float]) -> bool:
    """Whether a statement reached the log after the gap was written, from the same run of the
    recorder: only that run knows the gap to be unreported."""
    written = gap.get("time_ms", gap["to_ms"]) / 1000
    until = min(held.ended, *restarts[bisect_right(restarts, written) :], float("inf"))
    return any(written + SHORT < at < until for at in held.heads)


def _votes_unrecorded(held: SessionTimeline, whole: Sequence[Span]) -> Iterator[Finding]:
    """The law announces no result while nothing is recorded. Where nobody sent anything a gap seems
    to begin early: then the recorder's own statement shows that it was there."""
    for at in held.results:
        gap = span_containing(whole, at)
        if gap is None or not gap[0] + SLACK / 2 < at < gap[1] - SLACK / 2:
            continue
        since = max(gap[0], at - HEADS_APART)
        place = bisect_left(held.heads, since)
        if place < len(held.heads) and held.heads[place] <= at + SLACK:
            continue
        # Or the log does: it had a head within the last minute, and the stop only after the result.
        recent = bisect_right(held.heads, at) > bisect_left(held.heads, at - HEADS_APART)
        stopped_later = any(at - SLACK / 2 <= begin <= gap[1] for begin, _ in held.stops)
        if recent and stopped_later:
            yield Finding(
                "note",
                f"Máy ghi dừng sau khi công bố kết quả lúc {format_clock(at)}; từ "
                f"{format_clock(gap[0])} bản ghi đã không có hình, tiếng nào.",
            )
        else:
            yield Finding(
                "broken",
                f"Kết quả biểu quyết được công bố lúc {format_clock(at)}, "
                "khi bản ghi không ghi được gì "
                f"({_from_to(*gap)}).",
            )


def _empty(
    held: SessionTimeline, segments: Sequence[Record], whole: Sequence[Span]
) -> Iterator[Finding]:
    """Stretches without any picture or sound. Of a session that is hardly recorded there is
    little to check."""
    media = merge_spans((span for one in segments for span in _possible_spans(one)), SHORT)
    paused = merge_spans(span for spans in held.pauses.values() for span in spans)
    missing = subtract_spans(subtract_spans(held.working, media), paused)
    empty = [
        one
        for one in subtract_spans(subtract_spans(missing, whole), held.stops)
        if one[1] - one[0] >= QUIET
    ]
    total, lacking = total_seconds(held.working), total_seconds(missing)
    spans = ", ".join(_from_to(*one) for one in empty[:MAX_NAMED])
    if lacking > A_WHILE / 3 and lacking > total / 2:
        there, of = format_duration(total - lacking), format_duration(total)
        rest = f", không có gì {spans}" if spans else ""
        message = f"Chưa kiểm được phần lớn buổi họp: bản ghi chỉ có {there} trong {of}{rest}."
        yield Finding("unchecked", message)
        return
    if empty:
        yield Finding("note", f"Bản ghi không có hình, tiếng nào {spans}.")
    # Minutes are read out before the close, and not in silence.
    if media and empty and empty[-1][1] == held.ended and empty[-1][1] - empty[-1][0] > LONG_TURN:
        last = f"Hình, tiếng cuối cùng của bản ghi là lúc {format_clock(empty[-1][0])}"
        yield Finding(
            "unchecked",
            f"{last}, còn nhật ký ghi họp đến {format_clock(held.ended)}: "
            "chưa kiểm được đoạn cuối.",
        )


def _possible_spans(segment: Record) -> list[Span]:
    """Segments are dated by a clock that never steps. If the server's clock, which the log follows,
    was set meanwhile, the time at which a segment was written places it in the log."""
    begin, end = span_of(segment)
    step = segment.get("time_ms", 0) / 1000 - end
    stepped = QUIET < abs(step) < CLOCK_STEP and segment.get("closed") == "cut"
    return [(begin, end), (begin + step, end + step)] if stepped else [(begin, end)]


def _span(gap: Record) -> Span:
    return gap["from_ms"] / 1000, gap["to_ms"] / 1000


def _from_to(begin: float, end: float) -> str:
    return f"từ {format_clock(begin)} đến {format_clock(end)}"
