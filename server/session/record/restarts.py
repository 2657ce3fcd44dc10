"""Which lost links were cut by an outage of the server, and are not a member's or a site's own."""

from dataclasses import replace
from datetime import datetime
from itertools import pairwise

from server.session.log.history import BRIEF, LEASE
from server.session.log.state import Link, Member, State
from server.session.record.people import Absence
from server.session.record.periods import Period


def is_lost_in(state: State, outage: Period, lost_at: datetime) -> bool:
    """Whether a loss logged at this time is that of a device not heard since the outage.

    A device that is heard after the restart keeps its lease, so a later loss is its own. A room's
    device is missed only when the recorder first reports again.
    """
    # The documents of earlier laws were sealed with every loss in the time for reconnecting.
    if not state.convened.under_law(5):
        return outage.start <= lost_at <= outage.end + BRIEF
    is_first_report = lost_at in state.history.first_reports and lost_at <= outage.end + BRIEF
    return outage.start <= lost_at and (lost_at < outage.end + LEASE or is_first_report)


def is_gap_after(state: State, outage: Period, gap: Period) -> bool:
    """Whether the outage cut a link, which was back within the time for reconnecting."""
    return is_lost_in(state, outage, gap.start) and gap.end <= outage.end + BRIEF


def is_within_restart(state: State, gap: Period) -> bool:
    return any(is_gap_after(state, Period(*outage), gap) for outage in state.history.outages)


def cutting_outage(state: State, linked: Period) -> Period | None:
    """Returns the outage that ended a link, which was there when the server stopped."""
    outages = (Period(*outage) for outage in state.history.outages)
    cuts = (o for o in outages if linked.start <= o.start and is_lost_in(state, o, linked.end))
    return next(cuts, None)


def with_outage_noted(state: State, member: Member, absence: Absence) -> Absence:
    """Marks an absence that an outage caused. A caller's begins only with their prompt new call."""
    period = absence.period
    if absence.cause in ("late", "unreached"):
        return replace(absence, by_outage=_was_cut_before_late(state, member, period))
    if absence.cause != "disconnected":
        return absence
    stay_starts = [stay.start for stay in member.intervals if stay.end == period.start]
    if not stay_starts or not cutting_outage(state, Period(stay_starts[0], period.start)):
        return absence
    call_times = (link.at for link in member.links if link.call in ("waiting", "identifying"))
    rang_at = next((at for at in call_times if period.start <= at < period.end), None)
    if rang_at and is_within_restart(state, Period(period.start, rang_at)):
        period = Period(rang_at, period.end)
    return replace(absence, period=period, by_outage=True)


def _was_cut_before_late(state: State, member: Member, lateness: Period) -> bool:
    """Whether a latecomer was there in time, until an outage cut their link before the roll."""
    last_link = _last_lost_link(member, lateness.end)
    if last_link is None:
        return False
    late_from = max(lateness.start, state.starts_at) + BRIEF
    roll_ended_at = state.roll_at or state.time
    is_in_time = last_link.start < late_from and last_link.end <= max(late_from, roll_ended_at)
    return is_in_time and cutting_outage(state, last_link) is not None


def is_unlinked_since_outage(state: State, member: Member, at: datetime) -> bool:
    """Whether an outage in the session's time cut the member's page or call, and none followed."""
    last_link = _last_lost_link(member, at)
    if last_link is None:
        return False
    if any(_is_up(link) for link in member.links if last_link.end <= link.at <= at):
        return False
    outage = cutting_outage(state, last_link)
    return outage is not None and outage.end > min(state.starts_at, state.opened_at or at)


def _last_lost_link(member: Member, end: datetime) -> Period | None:
    links = [link for link in member.links if link.at <= end]
    lost_links = [
        Period(link.at, following.at)
        for link, following in pairwise(links)
        if _is_up(link) and not _is_up(following)
    ]
    return lost_links[-1] if lost_links else None


def _is_up(link: Link) -> bool:
    return link.connected or link.call not in (None, "interrupted")
