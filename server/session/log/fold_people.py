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
            back = None if person == state.chair else state.chair_away_since
            return replace(
                _with(state, person, _link(state, person, _connected, now)), chair_away_since=back
            )
        case events.Disconnected(person):
            absent_since = now if person == state.chair else state.chair_away_since
            return replace(
                _with(state, person, _link(state, person, _disconnected, now)),
                chair_away_since=absent_since,
            )
        case events.DeviceCertified(person, key_id, spki, label):
            certificate = Certificate(
                key_id=key_id, spki=from_base64url(spki), at=now, seq=logged.seq, label=label
            )
            member = state.members[person]
            others = tuple(c for c in member.certificates if c.key_id != key_id)
            return _with(state, person, replace(member, certificates=(*others, certificate)))
        case events.DeviceKeyRevoked(person, key_id):
            member = state.members[person]
            certificates = tuple(
                replace(c, revoked_at=now) if c.key_id == key_id else c for c in member.certificates
            )
            return _with(state, person, replace(member, certificates=certificates))
        case events.AccountRecovered():
            return replace(state, recoveries=(*state.recoveries, logged.event))
        case events.CheckedIn():
            return _checked_in(state, logged.event, logged)
        case events.CheckInStruck(person):
            wrong = Interval(state.members[person].arrivals[-1].at, now)
            struck = state.struck if state.roll is None else (*state.struck, (person, wrong))
            after = _with(state, person, _unmarked(state.members[person], now))
            return remove_from_floor(replace(after, struck=struck, minutes_stale=True), person, now)
        case events.Vouched(person):
            member = state.members[person]
            return _with(
                state, person, replace(member, vouched_by=(*member.vouched_by, logged.actor))
            )
        case events.MarkedAbsent(person, with_reason, reason):
            kind = Attendance.ABSENT_REASON if with_reason else Attendance.ABSENT
            member = replace(state.members[person], attendance=kind, since=now, reason=reason)
            return _with(state, person, member)
        case events.Left(person, reason):
            gone = replace(
                stop_presence(state.members[person], now),
                reason=reason,
                attendance=Attendance.LEFT,
                since=now,
            )
            # Who goes home once the minutes are agreed changes nothing of what was agreed.
            stale = state.minutes_stale or not state.minutes_agreed
            left = replace(_with(state, person, gone), minutes_stale=stale)
            return remove_from_floor(left, person, now)
        case events.Removed(person, reason):
            gone = replace(
                stop_presence(state.members[person], now),
                reason=reason,
                connected=False,
                attendance=Attendance.REMOVED,
                before_removal=state.members[person],
                since=now,
            )
            left = replace(_with(state, person, gone), minutes_stale=True)
            return remove_from_floor(left, person, now)
        case events.AbsenceExplained(person, since) as why:
            member = state.members[person]
            explanations = {**member.explanations, since: why}
            return _with(state, person, replace(member, explanations=explanations))
        case events.StandingNoted():
            return _standing_noted(state, logged.event, now)
        case _:
            return None


def member_as_convened(line: events.RosterLine, rules: RuleSet) -> Member:
    return Member(line, barred=barred_from_attending(standing(line), rules))


def _standing_noted(state: State, event: events.StandingNoted, now: datetime) -> State:
    """Applies or lifts a suspension or prosecution. A barred member counts as having left."""
    person = event.person
    member = state.members[person]
    line = next(line for line in state.convened.roster if line.id == person)
    if event.standing == "as_convened":
        barred = member_as_convened(line, state.rules).barred
        member = replace(member, line=line, barred=barred, noted=None)
    else:
        if member.checked_in:
            gone = stop_presence(member, now)
            member = replace(gone, attendance=Attendance.LEFT, since=now, reason="")
        suspended = event.standing == "suspended"
        line = replace(
            line,
            suspended=line.suspended or suspended,
            prosecuted=line.prosecuted or not suspended,
        )
        why = Exclusion(event.standing)
        member = replace(member, line=line, barred=why, noted=event, connected=False)
    standings = (*state.standings, (now, event))
    after = replace(_with(state, person, member), standings=standings, minutes_stale=True)
    return remove_from_floor(after, person, now)


def _with(state: State, person: str, member: Member) -> State:
    return replace(state, members={**state.members, person: member})


def _link(
    state: State, person: str, change: Callable[[Member, datetime], Member], now: datetime
) -> Member:
    """Changes a member's connection, also in what a struck check-in would restore."""
    member = change(state.members[person], now)
    if member.unmarked and state.convened.under_law(4):
        return replace(member, unmarked=change(member.unmarked, now))
    return member


def _connected(member: Member, now: datetime) -> Member:
    if not member.attended and member.cut_off_at and now - member.cut_off_at >= BRIEF:
        member = replace(member, came_at=None)
    member = replace(member, connected=True, came_at=member.came_at or now)
    if member.attendance is not Attendance.DROPPED or member.checked_in_by_telephone:
        return member
    return start_presence(replace(member, attendance=Attendance.PRESENT, since=now), now)


def _disconnected(member: Member, now: datetime) -> Member:
    member = replace(member, connected=False, cut_off_at=now)
    # Who sits in the meeting room is there whether their own phone is on or not.
    if not member.present or member.place is Place.IN_ROOM or member.on_telephone:
        return member
    return replace(stop_presence(member, now), attendance=Attendance.DROPPED, since=now)


def _checked_in(state: State, event: events.CheckedIn, logged: LoggedEvent) -> State:
    member = state.members[event.person]
    now = logged.time
    arrival = Arrival(Place(event.place), event.how, now, logged.seq)
    moved = member.place not in (None, arrival.place)
    counters = member.counters
    if event.statement is not None:
        counters = {**counters, event.statement["device"]: event.statement["counter"]}
    left = member.since if member.attendance is Attendance.LEFT else None
    returns = member.returns if left is None else (*member.returns, Interval(left, now))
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
    stale = state.minutes_stale or not member.attended or left is not None
    # Who goes home once the minutes are agreed changes nothing of what was agreed.
    stale = stale or (moved and not state.minutes_agreed)
    since = state.roll_at if event.all_along and state.roll_at else now
    return replace(_with(state, event.person, start_presence(member, since)), minutes_stale=stale)


def _unmarked(member: Member, now: datetime) -> Member:
    """Restores a member's attendance to before a mistaken check-in, keeping device data."""
    if member.unmarked is None:
        raise ValueError("no entry by the secretary to strike")
    before = replace(
        member.unmarked,
        connected=member.connected,
        call=member.call,
        came_at=member.came_at,
        cut_off_at=member.cut_off_at,
        vouched_by=member.vouched_by,
        certificates=member.certificates,
        counters=member.counters,
    )
    return _connected(before, now) if member.connected else before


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
    members = {line.id: _member(state, line) for line in event.roster}
    former = {
        person: replace(member, connected=False, call=None)
        for person, member in {**state.former, **state.members}.items()
        if person not in members
    }
    before = state.convened
    names = {line.member_id: line.name for line in event.roster}
    convened = replace(
        before,
        roster=event.roster,
        chair=event.chair,
        deputy=event.deputy,
        cell_members=event.cell_members,
        tasks=tuple(replace(row, name=names.get(row.member_id, row.name)) for row in before.tasks),
    )
    amendment = Amendment(
        event=event, roster_before=before.roster, chair_before=before.chair, by=actor, at=at
    )
    after = replace(
        state,
        convened=convened,
        members=members,
        former=former,
        deputy=event.deputy,
        eligibility=event.eligibility,
        amendments=(*state.amendments, amendment),
    )
    # Whoever took the chair in the waiting room keeps it, unless the amendment decides otherwise.
    presiding = members.get(state.chair)
    stays = event.chair == before.chair and presiding is not None and not presiding.is_excluded
    if stays or event.chair == state.chair:
        return after
    chair = members[event.chair]
    away = None if chair.connected else chair.cut_off_at
    return replace(after, chair=event.chair, chair_away_since=away, question=None)


def _member(state: State, line: events.RosterLine) -> Member:
    known = state.members.get(line.id) or state.former.get(line.id)
    fresh = member_as_convened(line, state.rules)
    if known is None:
        return fresh
    if known.noted:  # it holds until another `standing-noted` lifts it
        noted = replace(line, suspended=known.line.suspended, prosecuted=known.line.prosecuted)
        return replace(known, line=noted)
    connected = known.connected and fresh.barred is None
    return replace(known, line=line, barred=fresh.barred, connected=connected)
