"""Which lost links were cut by an outage of the server, and are not a member's or a site's own."""

from dataclasses import replace
from itertools import pairwise

from server.session.log.history import BRIEF
from server.session.log.state import Link, Member, State
from server.session.record.people import Absence
from server.session.record.periods import Period


def is_within_restart(state: State, period: Period) -> bool:
    """Whether the period lies in an outage and the time for reconnecting after it."""
    outages = state.history.outages
    return any(start <= period.start and period.end <= end + BRIEF for start, end in outages)


def with_outage_noted(state: State, member: Member, absence: Absence) -> Absence:
    """Marks an absence that an outage caused. A caller's begins only with their prompt new call."""
    period = absence.period
    if absence.cause in ("late", "unreached"):
        return replace(absence, by_outage=_was_cut_before_late(state, member, period))
    if absence.cause != "disconnected":
        return absence
    stay_starts = [stay.start for stay in member.intervals if stay.end == period.start]
    if not stay_starts or not _was_cut(state, Period(stay_starts[0], period.start)):
        return absence
    call_times = (link.at for link in member.links if link.call in ("waiting", "identifying"))
    rang_at = next((at for at in call_times if period.start <= at < period.end), None)
    if rang_at and is_within_restart(state, Period(period.start, rang_at)):
        period = Period(rang_at, period.end)
    return replace(absence, period=period, by_outage=True)


def _was_cut(state: State, linked: Period) -> bool:
    """Whether a link was there when the server stopped, and its loss was logged at the restart."""
    outages = state.history.outages
    return any(linked.start <= start <= linked.end <= end + BRIEF for start, end in outages)


def _was_cut_before_late(state: State, member: Member, lateness: Period) -> bool:
    """Whether a latecomer was there in time, until an outage cut their link before the roll."""
    links = [link for link in member.links if link.at <= lateness.end]
    lost_links = [
        Period(link.at, following.at)
        for link, following in pairwise(links)
        if _is_up(link) and not _is_up(following)
    ]
    if not lost_links:
        return False
    last_link = lost_links[-1]
    late_from = max(lateness.start, state.starts_at) + BRIEF
    roll_ended_at = state.roll_at or state.time
    is_in_time = last_link.start < late_from and last_link.end <= max(late_from, roll_ended_at)
    return is_in_time and _was_cut(state, last_link)


def _is_up(link: Link) -> bool:
    return link.connected or link.call is not None
