"""Extends a session's history by comparing the states before and after an event."""

from collections.abc import Mapping
from datetime import datetime

from server.base.times import from_text
from server.session.log import events
from server.session.log.attendance import headcount
from server.session.log.copying import replace
from server.session.log.events import LoggedEvent
from server.session.log.fold_people import with_link_noted
from server.session.log.history import Headcount, History, Step
from server.session.log.sites import has_link, seated_at, site_of_chair
from server.session.log.stages import CALLED, ENDED
from server.session.log.state import Attendance, Member, Place, RecorderStage, State, Status
from voting.electorate import Category, MemberStanding

# Frequent entries that no document lists individually.
_NO_STEP = (
    events.Connected,
    events.Disconnected,
    events.DeviceCertified,
    events.CheckedIn,
    events.BallotCast,
    events.BoxBallot,
    events.Checkpointed,
    events.HeadWitnessed,
    events.MessageSaid,
    events.PaperShown,
    events.ServerRestarted,
    events.TextPrepared,
)


def with_statuses(before: State, after: State, now: datetime) -> Mapping[str, Member]:
    """Notes each member's new attendance, so that every absence keeps its cause."""
    if after.members is before.members:
        return after.members
    changed_members = {
        person: with_link_noted(_with_status_noted(member, now), now)
        for person, member in after.members.items()
        if member is not before.members.get(person)
    }
    return {**after.members, **changed_members} if changed_members else after.members


def _with_status_noted(member: Member, now: datetime) -> Member:
    is_on_hold = member.attendance is Attendance.DROPPED and bool(member.call and member.call.held)
    status = Status(
        at=now,
        attendance=member.attendance,
        reason=member.reason,
        on_hold=is_on_hold,
        barred=member.barred is not None,
    )
    if member.statuses and replace(member.statuses[-1], at=now) == status:
        return member
    return replace(member, statuses=(*member.statuses, status))


def history_after(before: State, after: State, logged: LoggedEvent) -> History:
    """Returns the history with this entry added. The history of an ended session is final."""
    history = before.history
    if before.stage in ENDED:
        return history
    event = logged.event
    history = _with_first_report(_with_media(history, logged), logged)
    if isinstance(event, events.ServerRestarted):
        history = _with_outage(history, from_text(event.since), logged.time)
    if _needs_recount(before, after, event):
        history = _with_headcount(history, after, logged)
        history = _with_hall_link(history, after, logged.time)
    if not isinstance(event, _NO_STEP):
        history = _with_step(history, after, logged)
    return history


def _reported_media(event: events.Event) -> tuple[str, ...] | None:
    """Returns the media that a recorder's checkpoint confirms, or None if it reports nothing."""
    return event.media if isinstance(event, events.Checkpointed) else None


def _with_media(history: History, logged: LoggedEvent) -> History:
    """Adds the media that the recorder confirms, if they differ from its previous report."""
    media = _reported_media(logged.event)
    if media is None or media == history.media_now:
        return history
    return replace(history, media=(*history.media, (logged.time, media)))


def _with_first_report(history: History, logged: LoggedEvent) -> History:
    """Adds the time of the recorder's first report on the media since the last outage."""
    if not history.outages or _reported_media(logged.event) is None:
        return history
    _, restarted_at = history.outages[-1]
    if any(at >= restarted_at for at in history.first_reports):
        return history
    return replace(history, first_reports=(*history.first_reports, logged.time))


def _needs_recount(before: State, after: State, event: events.Event) -> bool:
    """Whether the event may have changed the headcount or the link to the hall."""
    if after.stage not in CALLED:
        return False
    is_first_count = not before.history.counts
    have_members_changed = after.members is not before.members
    may_change_link = _reported_media(event) is not None or bool(after.sites)
    return is_first_count or have_members_changed or may_change_link


def _with_headcount(history: History, state: State, logged: LoggedEvent) -> History:
    """Adds the current headcount, unless only its time differs from the previous one."""
    count = _recount(state, logged)
    if history.counts and replace(history.counts[-1], at=logged.time) == count:
        return history
    return replace(history, counts=(*history.counts, count))


def _with_hall_link(history: History, state: State, now: datetime) -> History:
    """Notes the time if the link to the hall has just been lost or restored.

    `hall_link` lists the times of loss and restoration alternately, and `hall_cut_off` is true
    while their number is odd. Appending a time therefore switches `hall_cut_off`.
    """
    if _hall_is_cut_off(state, history) == history.hall_cut_off:
        return history
    return replace(history, hall_link=(*history.hall_link, now))


def _with_step(history: History, state: State, logged: LoggedEvent) -> History:
    """Adds the entry together with the item, chair, secretary and headcount that follow it."""
    last_count = history.counts[-1] if history.counts else None
    step = Step(
        seq=logged.seq,
        at=logged.time,
        actor=logged.actor,
        event=logged.event,
        item=state.current,
        chair=state.chair,
        secretary=state.secretary,
        count=last_count,
    )
    return replace(history, steps=(*history.steps, step))


def _with_outage(history: History, start: datetime, end: datetime) -> History:
    """Adds a server outage, merged with the previous one if the two touch or overlap."""
    outages = history.outages
    if outages:
        previous_start, previous_end = outages[-1]
        if start <= previous_end:
            start = previous_start
            outages = outages[:-1]
    return replace(history, outages=(*outages, (start, end)))


def _recount(state: State, logged: LoggedEvent) -> Headcount:
    """Counts again. The commonest change, an ordinary voter's connection, cannot move the base."""
    if state.sites:  # one member's connection may be the link of several
        return headcount(state, logged.time)
    if isinstance(logged.event, events.Connected | events.Disconnected) and state.history.counts:
        person = logged.event.person
        last_count = state.history.counts[-1]
        member = state.members[person]
        if member.standing == MemberStanding(person, Category.OFFICIAL):
            voters = (
                last_count.voters | {person} if member.present else last_count.voters - {person}
            )
            return Headcount(logged.time, voters, last_count.base, last_count.needed)
    return headcount(state, logged.time)


def _hall_is_cut_off(state: State, history: History) -> bool:
    """Whether members sit in the hall, and neither its own device nor one of theirs is online.

    Of several sites, this concerns the chair's. The members of the others drop out instead.
    """
    if state.sites:
        site = site_of_chair(state)
        return site is not None and bool(seated_at(state, site)) and not has_link(state, site)
    members_in_room = [m for m in state.members.values() if m.present and m.place is Place.IN_ROOM]
    if (
        not members_in_room
        or history.media_now is None
        or any(member.connected for member in members_in_room)
    ):
        return False
    if state.recorder.stage is not RecorderStage.RECORDING:
        # Without a running recorder nothing new is known, so the previous answer stands.
        return history.hall_cut_off
    return "hall" not in history.media_now
