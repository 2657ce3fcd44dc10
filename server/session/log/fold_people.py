"""Applies events about people: roster, connections, check-ins, device keys, removal."""

from collections.abc import Callable
from datetime import datetime

from server.session.log import events
from server.session.log.copying import replace
from server.session.log.events import LoggedEvent
from server.session.log.history import BRIEF
from server.session.log.state import (
    Amendment,
    Arrival,
    Attendance,
    Certificate,
    Interval,
    Link,
    Member,
    Place,
    State,
    standing,
)
from voting.electorate import Exclusion, barred_from_attending
from voting.ruleset import RuleSet
from voting.signing import from_base64url


def apply_people_event(state: State, logged: LoggedEvent) -> State | None:
    """Applies an attendance or device key event to the state; returns None for any other."""
    now = logged.time
    match logged.event:
        case events.Connected(person):
            member = _change_connection(state, person, _connect, now)
            away_since = None if person == state.chair else state.chair_away_since
            return replace(_with_member(state, person, member), chair_away_since=away_since)
        case events.Disconnected(person):
            member = _change_connection(state, person, _disconnect, now)
            away_since = now if person == state.chair else state.chair_away_since
            return replace(_with_member(state, person, member), chair_away_since=away_since)
        case events.DeviceCertified(person, key_id, spki, label):
            certificate = Certificate(
                key_id=key_id, spki=from_base64url(spki), at=now, seq=logged.seq, label=label
            )
            return _add_certificate(state, person, certificate)
        case events.DeviceKeyRevoked(person, key_id):
            return _revoke_certificate(state, person, key_id, now)
        case events.AccountRecovered():
            return replace(state, recoveries=(*state.recoveries, logged.event))
        case events.RecoveryAwaited():
            return replace(state, recovery_waits=(*state.recovery_waits, logged.event))
        case events.CheckedIn():
            return _check_in(state, logged.event, logged)
        case events.CheckInStruck(person):
            return _strike_check_in(state, person, now)
        case events.Vouched(person):
            member = state.members[person]
            return _with_member(
                state, person, replace(member, vouched_by=(*member.vouched_by, logged.actor))
            )
        case events.MarkedAbsent(person, with_reason, reason):
            kind = Attendance.ABSENT_REASON if with_reason else Attendance.ABSENT
            member = replace(state.members[person], attendance=kind, since=now, reason=reason)
            return _with_member(state, person, member)
        case events.Left(person, reason):
            return _leave(state, person, reason, now)
        case events.Removed(person, reason):
            return _remove(state, person, reason, now)
        case events.AbsenceExplained(person, since) as explanation:
            member = state.members[person]
            explanations = {**member.explanations, since: explanation}
            return _with_member(state, person, replace(member, explanations=explanations))
        case events.StandingNoted():
            return _note_standing(state, logged.event, now)
        case _:
            return None


def _add_certificate(state: State, person: str, certificate: Certificate) -> State:
    """Adds a device's certificate, replacing an earlier one for the same key."""
    member = state.members[person]
    other_certificates = [c for c in member.certificates if c.key_id != certificate.key_id]
    member = replace(member, certificates=(*other_certificates, certificate))
    return _with_member(state, person, member)


def _revoke_certificate(state: State, person: str, key_id: str, now: datetime) -> State:
    member = state.members[person]
    certificates = tuple(
        replace(c, revoked_at=now) if c.key_id == key_id else c for c in member.certificates
    )
    return _with_member(state, person, replace(member, certificates=certificates))


def _strike_check_in(state: State, person: str, now: datetime) -> State:
    """Undoes a mistaken check-in. The mistake is recorded only if the roll call is finished."""
    member = state.members[person]
    mistaken_presence = Interval(member.arrivals[-1].at, now)
    mistakes = state.struck
    if state.roll is not None:
        mistakes = (*mistakes, (person, mistaken_presence))
    state = _with_member(state, person, _undo_check_in(member, now))
    return remove_from_floor(replace(state, struck=mistakes, minutes_stale=True), person, now)


def _leave(state: State, person: str, reason: str, now: datetime) -> State:
    member = stop_presence(state.members[person], now)
    member = replace(member, reason=reason, attendance=Attendance.LEFT, since=now)
    # A member who leaves after the minutes were agreed does not make them out of date.
    minutes_stale = state.minutes_stale or not state.minutes_agreed
    state = replace(_with_member(state, person, member), minutes_stale=minutes_stale)
    return remove_from_floor(state, person, now)


def _remove(state: State, person: str, reason: str, now: datetime) -> State:
    member = replace(
        stop_presence(state.members[person], now),
        reason=reason,
        connected=False,
        attendance=Attendance.REMOVED,
        before_removal=state.members[person],
        since=now,
    )
    state = replace(_with_member(state, person, member), minutes_stale=True)
    return remove_from_floor(state, person, now)


def member_as_convened(line: events.RosterLine, rules: RuleSet) -> Member:
    return Member(line, barred=barred_from_attending(standing(line), rules))


def _note_standing(state: State, event: events.StandingNoted, now: datetime) -> State:
    """Applies or lifts a suspension or prosecution. A barred member counts as having left."""
    person = event.person
    member = state.members[person]
    line = next(line for line in state.convened.roster if line.id == person)
    if event.standing == "as_convened":
        exclusion = member_as_convened(line, state.rules).barred
        member = replace(member, line=line, barred=exclusion, noted=None)
    else:
        if member.checked_in:
            departed_member = stop_presence(member, now)
            member = replace(departed_member, attendance=Attendance.LEFT, since=now, reason="")
        is_suspension = event.standing == "suspended"
        line = replace(
            line,
            suspended=line.suspended or is_suspension,
            prosecuted=line.prosecuted or not is_suspension,
        )
        new_exclusion = Exclusion(event.standing)
        member = replace(member, line=line, barred=new_exclusion, noted=event, connected=False)
    standings = (*state.standings, (now, event))
    new_state = replace(
        _with_member(state, person, member), standings=standings, minutes_stale=True
    )
    return remove_from_floor(new_state, person, now)


def _with_member(state: State, person: str, member: Member) -> State:
    return replace(state, members={**state.members, person: member})


def _change_connection(
    state: State, person: str, change: Callable[[Member, datetime], Member], now: datetime
) -> Member:
    """Returns the member after `change` has connected or disconnected them.

    `member.unmarked` is a copy of the member from before the secretary checked them in, which is
    restored if that check-in is struck. From law 4 on, the copy is changed too.
    """
    member = change(state.members[person], now)
    if member.unmarked and state.convened.under_law(4):
        return replace(member, unmarked=change(member.unmarked, now))
    return member


def _connect(member: Member, now: datetime) -> Member:
    if not member.attended and member.cut_off_at and now - member.cut_off_at >= BRIEF:
        member = replace(member, came_at=None)
    member = replace(member, connected=True, came_at=member.came_at or now)
    if member.attendance is not Attendance.DROPPED or member.checked_in_by_telephone:
        return member
    return start_presence(replace(member, attendance=Attendance.PRESENT, since=now), now)


def _disconnect(member: Member, now: datetime) -> Member:
    member = replace(member, connected=False, cut_off_at=now)
    # A member in the meeting room or on a telephone call stays present without a connection.
    if not member.present or member.place is Place.IN_ROOM or member.on_telephone:
        return member
    return replace(stop_presence(member, now), attendance=Attendance.DROPPED, since=now)


def _check_in(state: State, event: events.CheckedIn, logged: LoggedEvent) -> State:
    member = state.members[event.person]
    now = logged.time
    arrival = Arrival(Place(event.place), event.how, now, logged.seq)
    has_changed_place = member.place not in (None, arrival.place)
    counters = member.counters
    if event.statement is not None:
        counters = {**counters, event.statement["device"]: event.statement["counter"]}
    left_at = member.since if member.attendance is Attendance.LEFT else None
    returns = member.returns if left_at is None else (*member.returns, Interval(left_at, now))
    member = replace(
        member,
        attendance=Attendance.PRESENT,
        returns=returns,
        place=arrival.place,
        arrivals=(*member.arrivals, arrival),
        since=now,
        how=event.how,
        unmarked=replace(member, unmarked=None) if event.how == "secretary" else None,
        reason="",
        counters=counters,
    )
    minutes_stale = state.minutes_stale or not member.attended or left_at is not None
    # A change of place after the minutes were agreed does not make them out of date.
    minutes_stale = minutes_stale or (has_changed_place and not state.minutes_agreed)
    present_since = state.roll_at if event.all_along and state.roll_at else now
    return replace(
        _with_member(state, event.person, start_presence(member, present_since)),
        minutes_stale=minutes_stale,
    )


def with_link_noted(member: Member, now: datetime) -> Member:
    """Notes a change of the member's connection or call, from which their waits are known."""
    link = Link(now, member.connected, member.call.stage if member.call else None)
    last_link = member.links[-1] if member.links else Link(now)
    if (link.connected, link.call) == (last_link.connected, last_link.call):
        return member
    return replace(member, links=(*member.links, link))


def _undo_check_in(member: Member, now: datetime) -> Member:
    """Restores a member's attendance to before a mistaken check-in, keeping device data."""
    if member.unmarked is None:
        raise ValueError("no entry by the secretary to strike")
    restored_member = replace(
        member.unmarked,
        connected=member.connected,
        call=member.call and replace(member.call, from_seat=False),
        links=member.links,
        came_at=member.came_at,
        cut_off_at=member.cut_off_at,
        vouched_by=member.vouched_by,
        certificates=member.certificates,
        counters=member.counters,
    )
    return _connect(restored_member, now) if member.connected else restored_member


def start_presence(member: Member, now: datetime) -> Member:
    if member.intervals and member.intervals[-1].end is None:
        return member
    return replace(member, intervals=(*member.intervals, Interval(now, None)))


def stop_presence(member: Member, now: datetime) -> Member:
    if not member.intervals or member.intervals[-1].end is not None:
        return member
    last = replace(member.intervals[-1], end=now)
    return replace(member, intervals=(*member.intervals[:-1], last), asked_at=None)


def remove_from_floor(state: State, person: str, now: datetime) -> State:
    """Ends the person's turn to speak and removes them from the speakers' queue."""
    queue = tuple(p for p in state.queue if p != person)
    if state.floor is None or state.floor.person != person:
        return replace(state, queue=queue)
    turns = (*state.turns[:-1], replace(state.turns[-1], ended_at=now))
    return replace(state, queue=queue, floor=None, turns=turns)


def amended(state: State, event: events.SummonsAmended, actor: str, at: datetime) -> State:
    """The state with the new roster. Those who stay keep their connection and device keys."""
    members = {line.id: _member_after_amendment(state, line) for line in event.roster}
    former_members = {
        person: replace(member, connected=False, call=None)
        for person, member in {**state.former, **state.members}.items()
        if person not in members
    }
    old_convening = state.convened
    names = {line.member_id: line.name for line in event.roster}
    new_convening = replace(
        old_convening,
        roster=event.roster,
        chair=event.chair,
        deputy=event.deputy,
        cell_members=event.cell_members,
        tasks=tuple(
            replace(row, name=names.get(row.member_id, row.name)) for row in old_convening.tasks
        ),
    )
    amendment = Amendment(
        event=event,
        roster_before=old_convening.roster,
        chair_before=old_convening.chair,
        by=actor,
        at=at,
    )
    new_state = replace(
        state,
        convened=new_convening,
        members=members,
        former=former_members,
        deputy=event.deputy,
        eligibility=event.eligibility,
        amendments=(*state.amendments, amendment),
    )
    # Whoever took the chair in the waiting room keeps it, unless the amendment decides otherwise.
    current_chair = members.get(state.chair)
    keeps_chair = (
        event.chair == old_convening.chair
        and current_chair is not None
        and not current_chair.is_excluded
    )
    if keeps_chair or event.chair == state.chair:
        return new_state
    chair = members[event.chair]
    away_since = None if chair.connected else chair.cut_off_at
    return replace(new_state, chair=event.chair, chair_away_since=away_since, question=None)


def _member_after_amendment(state: State, line: events.RosterLine) -> Member:
    existing_member = state.members.get(line.id) or state.former.get(line.id)
    new_member = member_as_convened(line, state.rules)
    if existing_member is None:
        return new_member
    if existing_member.noted:  # it lasts until another `standing-noted` event lifts it
        noted_line = replace(
            line,
            suspended=existing_member.line.suspended,
            prosecuted=existing_member.line.prosecuted,
        )
        return replace(existing_member, line=noted_line)
    is_connected = existing_member.connected and new_member.barred is None
    return replace(existing_member, line=line, barred=new_member.barred, connected=is_connected)
