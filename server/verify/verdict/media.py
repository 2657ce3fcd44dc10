"""Finds the parts of a session for which the log confirms no sound, or no picture. Pure."""

from collections.abc import Iterator, Sequence
from datetime import datetime
from itertools import pairwise

from server.verify.answers import Ground, ground
from server.verify.chain import VerifiedEntry
from server.verify.log.history import History
from server.verify.log.laws import under_law
from server.verify.log.session import ENDS
from server.verify.log.session_times import (
    SessionTimeline,
    Span,
    clip_spans,
    format_duration,
    merge_spans,
    moment_at,
    session_timeline,
    subtract_spans,
    total_seconds,
)
from server.verify.log.working_time import IDLE, is_step
from voting.ruleset import RuleSet

_ITEM_BEGINS = ("item-started", "item-reopened")
_ITEM_ENDS = ("item-finished", "item-postponed")
_NO_WORK = ("left", "floor-ended", "chair-asked", "vote-voided", *ENDS)


def media_grounds(history: History, rules: RuleSet) -> Iterator[Ground]:
    """Yields a doubt for each part without sound or picture; under law 4, only a point."""
    if not under_law(history.terms, 4):  # earlier checkpoints do not say what was being recorded
        return
    times = session_timeline(history.log)
    if times is None or not rules.flag("recording.required"):
        return
    for doubt in _doubts(history, times, rules):
        if under_law(history.terms, 5):
            yield doubt
        else:
            yield ground("media.earlier_law", doubt.seq or doubt.at, sentence=doubt.sentence)


def _doubts(history: History, times: SessionTimeline, rules: RuleSet) -> Iterator[Ground]:
    if (roll_end := history.first("roll-call-finished")) is None:
        return  # the session was broken off before any business
    sound = _confirmed(history.log, times, "sound")
    near = rules.number("recording.near_seconds")

    def is_heard(first: VerifiedEntry, last: VerifiedEntry) -> bool:
        spans = clip_spans(sound, first.time.timestamp() - near, last.time.timestamp() + near)
        return total_seconds(spans) > 0

    roll_start = history.first("roll-call-started") or roll_end
    if not is_heard(roll_start, roll_end):
        yield ground("media.roll_call", roll_start.seq)
    for vote in history.announced:
        if not is_heard(vote.opening, vote.last):
            yield ground("media.vote", vote.opening.seq, title=vote.title)
    yield from _discussion_doubts(_discussion(history, times), sound, rules)
    if not _confirmed(history.log, times, "picture"):
        yield ground("media.picture")


def _discussion_doubts(
    discussion: Sequence[Span], sound: Sequence[Span], rules: RuleSet
) -> Iterator[Ground]:
    pause = rules.number("recording.pause_seconds")
    silences = [span for span in subtract_spans(discussion, sound) if span[1] - span[0] > pause]
    silent_seconds = total_seconds(silences)
    seconds = total_seconds(discussion)
    if 100 * silent_seconds > rules.number("recording.silent_percent") * seconds:
        yield ground(
            "media.discussion",
            moment_at(silences[0][0]),
            silent=format_duration(silent_seconds),
            length=format_duration(seconds),
        )


def _confirmed(log: Sequence[VerifiedEntry], times: SessionTimeline, medium: str) -> list[Span]:
    """Returns when the recorder ran, and its last checkpoint named this medium."""
    reports = [
        (entry.time.timestamp(), entry.data["media"])
        for entry in log
        if entry.type == "checkpointed" and entry.data and entry.data.get("media") is not None
    ]
    spans = merge_spans(
        (begin, min(end, times.ended))
        for (begin, media), (end, _) in pairwise([*reports, (times.ended, ())])
        if medium in media and begin < times.ended
    )
    # The recorder's own account of a gap replaces the application's.
    gaps = merge_spans(
        (gap.from_ms / 1000, gap.to_ms / 1000) for gap in times.gaps.values() if not gap.track
    )
    other_stops = [stop for stop in times.stops if not total_seconds(clip_spans(gaps, *stop))]
    return subtract_spans(spans, merge_spans([*gaps, *other_stops]))


def _discussion(history: History, times: SessionTimeline) -> list[Span]:
    """Returns the time under agenda items, without votes, recesses, outages and idle hours."""
    log = [entry for entry in history.log if entry.time.timestamp() <= times.ended]
    steps = [entry for entry in log if is_step(entry, history.roll.people)]
    step_times = [*(step.time.timestamp() for step in steps), times.ended]
    idle = [span for span in pairwise(step_times) if span[1] - span[0] >= IDLE.total_seconds()]
    recesses = subtract_spans([(times.opened, times.ended)], times.working)
    outages = [
        (datetime.fromisoformat(entry.data["since"]).timestamp(), entry.time.timestamp())
        for entry in log
        if entry.type == "server-restarted" and entry.data
    ]
    votes = [
        (
            vote.opening.time.timestamp(),
            vote.last.time.timestamp() if vote.state in ("announced", "voided") else times.ended,
        )
        for vote in history.votes.values()
    ]
    work = [step for step in steps if step.type not in _NO_WORK]
    items = _item_spans([*work, *_end_of_open_item(history, work[-1])])
    return subtract_spans(items, merge_spans([*idle, *recesses, *outages, *votes]))


def _end_of_open_item(history: History, last_step: VerifiedEntry) -> list[VerifiedEntry]:
    """Returns the entry up to which an unfinished item lasts beyond the last step, if any.

    That is the sitting's end, unless whoever ended it lost their link after the last step.
    """
    end = history.end
    if end is None or end.actor not in history.roll.people:
        return []
    if (end.data or {}).get("leaderless_since"):
        return []
    losses = [
        entry
        for entry in history.log[last_step.seq : end.seq]
        if entry.type == "disconnected" and (entry.data or {}).get("person") == end.actor
    ]
    return losses[-1:] or [end]


def _item_spans(steps: Sequence[VerifiedEntry]) -> list[Span]:
    """Returns when an item was current, up to the last of these entries."""
    spans = list[Span]()
    current = None
    for step, next_step in pairwise(steps):
        item = (step.data or {}).get("item")
        if step.type in _ITEM_BEGINS:
            current = item
        elif step.type in _ITEM_ENDS and item == current:
            current = None
        if current is not None:
            spans.append((step.time.timestamp(), next_step.time.timestamp()))
    return merge_spans(spans)
