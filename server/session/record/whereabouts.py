"""The one account of where each member, caller and guest was, and of how the log knows it.

A person's account is a list of spans that covers the session from its opening without a gap.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from itertools import pairwise
from typing import Literal

from server.base.times import from_text
from server.session.log.events import MinutesAgreed
from server.session.log.history import BRIEF
from server.session.log.sites import site_of
from server.session.log.state import Attendance, Guest, Interval, Link, Member, Place, State
from server.session.record.people import Absence, Cause, WaitCause, all_absences, with_explanation
from server.session.record.periods import Period
from server.session.record.restarts import cutting_outage, is_gap_after

Presence = Literal["present", "waiting", "unreachable", "absent"]
# The person's own device or call, what somebody entered about them, or the server's outage.
Source = Literal["device", "word", "outage"]
SpanCause = Cause | WaitCause | Literal["", "never_came", "site_cut_off"]

_BY_CAUSE: dict[SpanCause, tuple[Presence, Source]] = {
    "never_came": ("absent", "word"),
    "late": ("absent", "device"),
    "left": ("absent", "device"),
    "permitted": ("absent", "word"),
    "unpermitted": ("absent", "word"),
    "removed": ("absent", "word"),
    "barred": ("absent", "word"),
    "unreached": ("waiting", "word"),  # their site has a link, and the roll is still to be called
    "site_cut_off": ("unreachable", "device"),
    "disconnected": ("unreachable", "device"),
    "call_ended": ("unreachable", "word"),
    "server_down": ("unreachable", "outage"),
    "on_hold": ("waiting", "device"),
    "awaiting_admission": ("waiting", "device"),
    "awaiting_check_in": ("waiting", "device"),
    "awaiting_recovery": ("waiting", "word"),
}
REQUESTS = ("awaiting_admission", "awaiting_check_in", "awaiting_recovery")  # to take part
_EXCLUDED = ("removed", "barred")
_GONE = ("left", "permitted", "unpermitted")
_NOT_YET_THERE = ("never_came", "late")
_NOT_YET_COUNTED = (*_NOT_YET_THERE, "unreached", "site_cut_off")


@dataclass(frozen=True, slots=True)
class Span:
    period: Period
    presence: Presence
    source: Source
    cause: SpanCause = ""  # empty while present


def whereabouts(state: State, person: str, end: datetime) -> list[Span]:
    """Returns where a member or guest was from the opening until `end`."""
    if state.opened_at is None:
        return []
    session = Period(state.opened_at, end)
    if person in state.guests:
        return _guest_spans(state, state.guests[person], session)
    return _member_spans(state, state.members[person], session)


def before_opening(state: State, person: str) -> list[Span]:
    """Returns where a member or guest was from the summoned time until a later opening."""
    if state.opened_at is None or state.opened_at <= state.starts_at:
        return []
    delay = Period(state.starts_at, state.opened_at)
    if person in state.guests:
        return _guest_spans(state, state.guests[person], delay)
    # Nobody is counted before the opening, whatever they do later.
    return _member_spans(state, replace(state.members[person], intervals=(), arrivals=()), delay)


def may_have_kept_out(state: State) -> bool:
    """Whether the server was down while members could come, so that nobody knows who tried.

    That is from the summoned time until the approval of the minutes. A session in one room needs
    the server only to open.
    """
    if state.opened_at is None or not state.convened.under_law(5):
        return False
    outages = [Period(*outage) for outage in outages_before_approval(state)]
    if state.convened.one_room:
        start = max(state.starts_at, state.opened_at)
        outages = [outage for outage in outages if outage.start <= start]
    return any(outage.end - max(outage.start, state.starts_at) >= BRIEF for outage in outages)


def outages_before_approval(state: State) -> tuple[tuple[datetime, datetime], ...]:
    """Returns the server's outages, without those that began once the minutes stood approved."""
    outages = state.history.outages
    if not (outages and state.minutes_agreed):
        return outages
    approved_at = max(s.at for s in state.history.steps if isinstance(s.event, MinutesAgreed))
    return tuple((start, end) for start, end in outages if start < approved_at)


def periods_of(spans: Iterable[Span], presence: Presence) -> list[Period]:
    """Returns the periods in one state, whatever their source and cause."""
    periods: list[Period] = []
    for period in (span.period for span in spans if span.presence == presence):
        if periods and periods[-1].end == period.start:
            periods[-1] = Period(periods[-1].start, period.end)
        else:
            periods.append(period)
    return periods


def span_at(spans: Sequence[Span], at: datetime) -> Span | None:
    """Returns the span that holds at this moment; at the end of the account, its last."""
    return next((span for span in reversed(spans) if span.period.start <= at), None)


def _spans(
    session: Period, changes: Iterable[datetime], span_of: Callable[[Period], Span]
) -> list[Span]:
    """Cuts the session at each change, and joins the neighbouring parts that say the same."""
    inner_changes = (at for at in changes if session.start < at < session.end)
    spans: list[Span] = []
    for start, end in pairwise(sorted({session.start, *inner_changes, session.end})):
        span = span_of(Period(start, end))
        if spans and replace(spans[-1], period=span.period) == span:
            spans[-1] = replace(span, period=Period(spans[-1].period.start, end))
        else:
            spans.append(span)
    return spans


def _edges(periods: Iterable[Period]) -> list[datetime]:
    return [at for period in periods for at in (period.start, period.end)]


def _closed(intervals: Iterable[Interval], end: datetime) -> list[Period]:
    return [Period(interval.start, interval.end or end) for interval in intervals]


def _outages(state: State) -> list[Period]:
    return [Period(*outage) for outage in state.history.outages]


def _away(period: Period, cause: SpanCause) -> Span:
    return Span(period, *_BY_CAUSE[cause], cause)


# Members


def _member_spans(state: State, member: Member, session: Period) -> list[Span]:
    logged_absences = all_absences(state, member, session.end)
    absences = [with_explanation(member, absence) for absence in logged_absences]
    outages = _outages(state)
    reconnections = list(_reconnections(state, absences))
    downtimes = [*outages, *reconnections]
    recovery_waits = _recovery_waits(state, member)
    reached_at = (member.unreached.end or session.end) if member.unreached else session.start
    site = site_of(state, member.line.id)
    site_outages = [
        Period(o.start, o.end or session.end) for o in state.site_outages if o.site == site
    ]

    def span_of(period: Period) -> Span:
        link = _link_at(member, period.start)
        absence = next((a for a in absences if a.period.overlaps(period)), None)
        is_server_down = any(map(period.overlaps, downtimes))
        if member.attended and absence is None:
            return _present(member, link, period, is_server_down)
        cause = absence.cause if absence else _cause_before_coming(member, period.start)
        if cause in _EXCLUDED:
            return _away(period, cause)
        if period.start < reached_at:
            is_cut_off = any(map(period.overlaps, site_outages))
            cause = "site_cut_off" if is_cut_off else "unreached"
        elif cause == "unreached":
            cause = "late"
        is_recovering = any(map(period.overlaps, recovery_waits))
        # A session in one room is attended by walking in, for which no device asks.
        if not state.convened.one_room and (wait := _wait(link, cause, is_recovering)):
            return _away(period, "server_down" if is_server_down else wait)
        if is_server_down and cause not in (*_GONE, *_NOT_YET_COUNTED):
            return _away(period, "server_down")
        span = _away(period, cause)
        return replace(span, source="word") if absence and absence.explained else span

    changes = [
        *_edges(absence.period for absence in absences),
        *_edges(outages),
        *_edges(recovery_waits),
        *_edges(site_outages),
        reached_at,
        *(link.at for link in member.links),
        *(status.at for status in member.statuses),
        *(arrival.at for arrival in member.arrivals),
    ]
    return _spans(session, changes, span_of)


def _reconnections(state: State, absences: Sequence[Absence]) -> Iterator[Period]:
    """Yields the time from each outage until the member was back, and their next short losses."""
    for outage in _outages(state):
        periods = [absence.period for absence in absences if _follows(state, outage, absence)]
        if periods:
            yield Period(outage.start, periods[0].end)
            yield from periods[1:]


def is_reconnection(state: State, absence: Absence) -> bool:
    """Whether a restart disconnected a member, who was soon back."""
    return any(_follows(state, outage, absence) for outage in _outages(state))


def _follows(state: State, outage: Period, absence: Absence) -> bool:
    was_soon_back = is_gap_after(state, outage, absence.period)
    return was_soon_back and absence.cause == "disconnected" and not absence.lasting


def _link_at(member: Member, at: datetime) -> Link:
    return next((link for link in reversed(member.links) if link.at <= at), Link(at))


def _present(member: Member, link: Link, period: Period, is_server_down: bool) -> Span:
    """Somebody in the meeting room stays present without a device, and without the server."""
    earlier_arrivals = [arrival for arrival in member.arrivals if arrival.at <= period.start]
    place = (earlier_arrivals or member.arrivals[:1])[-1].place
    if is_server_down and place is Place.REMOTE:
        return _away(period, "server_down")
    has_device = (link.connected or link.call is not None) and not is_server_down
    return Span(period, "present", "device" if has_device else "word")


def _cause_before_coming(member: Member, at: datetime) -> SpanCause:
    status = next((status for status in reversed(member.statuses) if status.at <= at), None)
    if status.barred if status else member.barred:
        return "barred"
    return "removed" if status and status.attendance is Attendance.REMOVED else "never_came"


def _recovery_waits(state: State, member: Member) -> list[Period]:
    person = member.line.id
    approvals = [from_text(one.at) for one in state.recoveries if one.person == person]
    periods = []
    for wait in (wait for wait in state.recovery_waits if wait.person == person):
        since = from_text(wait.since)
        later_approvals = (at for at in approvals if at >= since)
        periods.append(Period(since, min([from_text(wait.until), *later_approvals])))
    return periods


def _wait(link: Link, cause: SpanCause, is_recovering: bool) -> SpanCause | None:
    """Returns what a member who is not counted waits for, if they are asking to take part."""
    if cause == "on_hold":  # nobody can admit a call during a hold
        return "on_hold"
    if link.call in ("waiting", "identifying") or (link.call and cause in _NOT_YET_COUNTED):
        return "awaiting_admission"
    if link.call == "held":
        return "on_hold"
    if is_recovering:
        return "awaiting_recovery"
    # The page of somebody who has left may stay open.
    return "awaiting_check_in" if link.connected and cause not in _GONE else None


# Guests


def _guest_spans(state: State, guest: Guest, session: Period) -> list[Span]:
    stays = _closed(guest.stays, session.end)
    waits = _closed(guest.waits, session.end)
    # A page that never returns after a restart is missed only a moment later.
    ended_periods = (period for period in (*stays, *waits) if period.end < session.end)
    cuts = ((cutting_outage(state, period), period) for period in ended_periods)
    unnoticed = [Period(outage.start, period.end) for outage, period in cuts if outage]
    outages = [] if guest.in_room else [*_outages(state), *unnoticed]

    def span_of(period: Period) -> Span:
        source: Source = "word" if guest.in_room else "device"
        is_inside = any(map(period.overlaps, stays))
        if not is_inside and not any(map(period.overlaps, waits)):
            has_come = guest.came_at is not None and guest.came_at <= period.start
            before_coming: SpanCause = "late" if guest.came_at else "never_came"
            return Span(period, "absent", source, "left" if has_come else before_coming)
        if any(map(period.overlaps, outages)):
            return _away(period, "server_down")
        return Span(period, "present", source) if is_inside else _away(period, "awaiting_admission")

    return _spans(session, _edges([*stays, *waits, *outages]), span_of)
