"""Extends a session's history by comparing the states before and after an event."""

from collections.abc import Mapping
from datetime import datetime

from server.base.times import from_text
from server.session.log import events
from server.session.log.attendance import headcount
from server.session.log.copying import replace
from server.session.log.events import LoggedEvent
from server.session.log.history import Headcount, History, Step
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
)


def with_statuses(before: State, after: State, now: datetime) -> Mapping[str, Member]:
    """Notes each member's new attendance, so that every absence keeps its cause."""
    if after.members is before.members:
        return after.members
    changed_members = {
        person: replace(member, statuses=(*member.statuses, status))
        for person, member in after.members.items()
        if member is not before.members.get(person) and (status := _new_status(member, now))
    }
    return {**after.members, **changed_members} if changed_members else after.members


def _new_status(member: Member, now: datetime) -> Status | None:
    is_on_hold = member.attendance is Attendance.DROPPED and bool(member.call and member.call.held)
    status = Status(
        at=now,
        attendance=member.attendance,
        reason=member.reason,
        on_hold=is_on_hold,
        barred=member.barred is not None,
    )
    is_unchanged = member.statuses and replace(member.statuses[-1], at=now) == status
    return None if is_unchanged else status


def history_after(before: State, after: State, logged: LoggedEvent) -> History:
    history = before.history
    event = logged.event
    now = logged.time
    if before.stage in ENDED:
        return history
    media = event.media if isinstance(event, events.Checkpointed) else None
    if media is not None and media != history.media_now:
        history = replace(history, media=(*history.media, (now, media)))
    if isinstance(event, events.ServerRestarted):
        history = _with_outage(history, from_text(event.since), now)
    needs_recount = after.members is not before.members or not history.counts
    if after.stage in CALLED and (needs_recount or media is not None):
        count = _recount(after, logged)
        if not history.counts or replace(history.counts[-1], at=now) != count:
            history = replace(history, counts=(*history.counts, count))
        if _hall_is_cut_off(after, history) != history.hall_cut_off:
            history = replace(history, hall_link=(*history.hall_link, now))
    if isinstance(event, _NO_STEP):
        return history
    last_count = history.counts[-1] if history.counts else None
    step = Step(
        seq=logged.seq,
        at=now,
        actor=logged.actor,
        event=event,
        item=after.current,
        chair=after.chair,
        secretary=after.secretary,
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
    """Whether members sit in the hall, and neither its own device nor one of theirs is online."""
    members_in_room = [m for m in state.members.values() if m.present and m.place is Place.IN_ROOM]
    if (
        not members_in_room
        or history.media_now is None
        or any(member.connected for member in members_in_room)
    ):
        return False
    if state.recorder.stage is not RecorderStage.RECORDING:  # nothing new is known
        return history.hall_cut_off
    return "hall" not in history.media_now
