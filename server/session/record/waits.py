"""The waits of a member that documents, chart, score and verdict state, and what else remains."""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from itertools import pairwise

from server.session.log.history import BRIEF
from server.session.log.state import Member, State
from server.session.record.people import Absence, Wait
from server.session.record.periods import Period, duration, whole_minutes, without
from server.session.record.restarts import is_lost_in
from server.session.record.whereabouts import REQUESTS, Span


def attendees_waits(
    member: Member, spans: Iterable[Span], missed_votes: Sequence[Period], end: datetime
) -> tuple[Wait, ...]:
    """Returns an attendee's waits before `end`, without the moment that any check-in takes."""
    waits = _joined(_waits(spans, end))
    # The record of a running session ends with its last entry, which may have ended the wait.
    is_just_held = any(status.on_hold and status.at == end for status in member.statuses)
    if is_just_held or any(stay.start == end for stay in member.intervals):
        waits = [replace(wait, lasting=False) for wait in waits]
    # An outage is stated once for all who attended.
    own_waits = (wait for wait in waits if wait.cause != "server_down")

    def is_stated_alone(wait: Wait) -> bool:
        return _is_long([wait]) or any(map(wait.period.overlaps, missed_votes))

    runs = (run for run in _unbroken_runs(own_waits) if any(map(is_stated_alone, run)))
    return tuple(
        wait
        for run in runs
        for wait in run
        if is_stated_alone(wait) or whole_minutes([wait.period])
    )


def attempts_to_attend(
    spans: Iterable[Span],
    votes: Collection[Period],
    business_ended_at: datetime,
    is_approved: bool,
    end: datetime,
) -> tuple[Wait, ...]:
    """Returns the waits before `end` of a member who was never counted.

    What begins after the approval of the minutes is no wait, because nothing is left to attend.
    """

    def is_attempt(run: Sequence[Wait]) -> bool:
        outlasted_business = run[0].period.start < business_ended_at <= run[-1].period.end
        met_vote = any(_meets_vote(wait, vote) for wait in run for vote in votes)
        return outlasted_business or met_vote or _is_long(run) or any(map(is_deliberate, run))

    waits = _joined(_waits(spans, end))
    if is_approved:
        waits = [wait for wait in waits if wait.period.start < business_ended_at]
    runs = _unbroken_runs(waits)
    return tuple(wait for run in filter(is_attempt, runs) for wait in _main_parts(run))


def first_arrival(spans: Iterable[Span], since: datetime) -> datetime | None:
    """Returns when a member first opened the page, rang or was counted, from `since` on."""
    arrivals = (
        span.period.start
        for span in spans
        if span.presence == "present" or span.cause in ("awaiting_admission", "awaiting_check_in")
    )
    return next((at for at in arrivals if at >= since), None)


def stated_absences(
    state: State,
    absences: Iterable[Absence],
    waits: Sequence[Wait],
    spans: Sequence[Span],
    votes: Mapping[str, Period],
) -> Iterator[Absence]:
    """Yields the absences without the stated waits, so that no moment is stated twice."""
    # A wait is stated until the approval of the minutes, but may go on after it.
    waiting_periods = [
        span.period for span in spans if any(_is_part_of(wait, span) for wait in waits)
    ]
    cut_times = set(_cuts_by_outage(state, waits, spans))
    for absence in absences:
        # Of a latecomer, only the arrival is stated.
        if absence.cause in ("late", "unreached") or not any(
            map(absence.period.overlaps, waiting_periods)
        ):
            yield absence
            continue
        for part in parts_outside(absence, waiting_periods, votes):
            if not _is_brief_loss(part):
                yield replace(part, by_outage=part.by_outage or part.period.start in cut_times)


def _cuts_by_outage(
    state: State, waits: Sequence[Wait], spans: Sequence[Span]
) -> Iterator[datetime]:
    """Yields the end of each outage that cut the call or the page of a waiting member."""
    wait_ends = {wait.period.end for wait in waits if wait.cause != "awaiting_recovery"}
    for span, following in pairwise(spans):
        if span.cause != "server_down" or span.period.start not in wait_ends:
            continue
        is_still_waiting = following.presence == "waiting"
        if not is_still_waiting or is_lost_in(state, span.period, following.period.end):
            yield span.period.end


def _is_part_of(wait: Wait, span: Span) -> bool:
    """Whether the span is this wait, or an outage or another wait that continues it."""
    is_next = span.period.start == wait.period.end
    is_continued = is_next and span.cause in (*REQUESTS, "server_down")
    return is_continued or wait.period.overlaps(span.period)


def parts_outside(
    absence: Absence, waiting_periods: Sequence[Period], votes: Mapping[str, Period]
) -> Iterator[Absence]:
    """Yields the parts of an absence around the waits, each with the votes that fell into it."""
    if not any(map(absence.period.overlaps, waiting_periods)):
        yield absence
        return
    for period in without([absence.period], waiting_periods):
        yield replace(
            absence,
            period=period,
            lasting=absence.lasting and period.end == absence.period.end,
            by_outage=absence.by_outage and period.start == absence.period.start,
            follows_wait=period.start > absence.period.start,
            missed=tuple(motion for motion in absence.missed if votes[motion].overlaps(period)),
        )


def _is_brief_loss(part: Absence) -> bool:
    """Whether this is only the seconds that it takes to ring again."""
    had_effect = part.missed or part.lasting or part.explained
    return part.cause == "disconnected" and not whole_minutes([part.period]) and not had_effect


def _main_parts(run: Sequence[Wait]) -> list[Wait]:
    """Returns the long parts of an unbroken wait; if it has none, the longest."""
    long_parts = [wait for wait in run if _is_long([wait])]
    return long_parts or [max(run, key=lambda wait: duration([wait.period]))]


def _waits(spans: Iterable[Span], end: datetime) -> Iterator[Wait]:
    for span in (span for span in spans if span.period.start < end):
        match span.cause:
            case "awaiting_admission" | "awaiting_check_in" | "awaiting_recovery" | "server_down":
                period = Period(span.period.start, min(span.period.end, end))
                yield Wait(period, span.cause, lasting=period.end == end)
            case _:
                pass


def _joined(waits: Iterable[Wait]) -> list[Wait]:
    """Joins the two parts of a wait that went on through the opening."""
    joined: list[Wait] = []
    for wait in waits:
        if joined and (joined[-1].cause, joined[-1].period.end) == (wait.cause, wait.period.start):
            joined[-1] = replace(wait, period=Period(joined[-1].period.start, wait.period.end))
        else:
            joined.append(wait)
    return joined


def _unbroken_runs(waits: Iterable[Wait]) -> list[list[Wait]]:
    runs: list[list[Wait]] = []
    for wait in waits:
        if runs and runs[-1][-1].period.end == wait.period.start:
            runs[-1].append(wait)
        else:
            runs.append([wait])
    return runs


def _is_long(run: Sequence[Wait]) -> bool:
    return run[-1].lasting or duration(wait.period for wait in run) >= BRIEF


def _meets_vote(wait: Wait, vote: Period) -> bool:
    """A vote's outcome also names whoever begins to wait at the moment of its close."""
    return wait.period.overlaps(vote) or wait.period.start == vote.end


def is_deliberate(wait: Wait) -> bool:
    """A page may be opened in passing. A call or a recovery asks somebody else to act."""
    return wait.cause in ("awaiting_admission", "awaiting_recovery")
