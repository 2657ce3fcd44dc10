"""Applies the naming of sites, and keeps their members' presence in line with each site's link."""

from datetime import datetime

from server.session.log import events
from server.session.log.copying import replace
from server.session.log.events import LoggedEvent
from server.session.log.fold_people import start_presence, stop_presence
from server.session.log.site_state import MAIN_SITE, SiteOutage
from server.session.log.sites import awaited_at, is_cut_off, seated_at, site_of
from server.session.log.stages import ENDED
from server.session.log.state import Attendance, Interval, Member, Place, State


def apply_site_event(state: State, logged: LoggedEvent) -> State | None:
    """Applies `site-named`, which takes its members and devices from the other sites; else None."""
    named = logged.event
    if not isinstance(named, events.SiteNamed):
        return None
    sites = {key: _without(site, named) for key, site in state.sites.items()}
    return replace(state, sites={**sites, named.site: named})


def _without(site: events.SiteNamed, other: events.SiteNamed) -> events.SiteNamed:
    return replace(
        site,
        people=tuple(person for person in site.people if person not in other.people),
        devices=tuple(device for device in site.devices if device not in other.devices),
        teller=None if site.teller in other.people else site.teller,
    )


def update_sites(before: State, state: State, logged: LoggedEvent) -> State:
    """Drops the members of each site that is cut off after this entry, and restores the others."""
    if not state.sites or state.stage in ENDED:
        return state
    event = logged.event
    if isinstance(event, events.CallVouched):  # no link: the next entry puts the caller online
        return state
    if isinstance(event, events.Checkpointed) and event.room_devices is not None:
        state = replace(state, room_devices=event.room_devices)
    state = _update_unreached(before, state, logged)
    for site in (MAIN_SITE, *state.sites):
        state = _update_site(state, site, logged.time)
    return state


def update_single_hall(before: State, state: State, logged: LoggedEvent) -> State:
    """Notes whom the roll call cannot reach in a session without sites. Nobody there is dropped.

    The state's history must include the entry, because it holds the recorder's last report.
    """
    if state.sites or state.opened_at is None or state.stage in ENDED:
        return state
    is_cut = is_cut_off(state, MAIN_SITE)
    if is_cut:
        state = _with_calls_from_seats(state, MAIN_SITE)
    if not (is_cut or state.site_outages):
        return state
    state = _update_unreached(before, state, logged)
    is_missed = is_cut and bool(awaited_at(state, MAIN_SITE))
    return _with_outage(state, MAIN_SITE, () if is_missed else None, logged.time)


def _update_unreached(before: State, state: State, logged: LoggedEvent) -> State:
    event = logged.event
    changed_members = {
        person: replace(member, unreached=replace(member.unreached, end=logged.time))
        for person, member in state.members.items()
        if member.unreached and member.is_unreached and _is_reached(before, state, person, event)
    }
    if isinstance(event, events.MarkedAbsent) and event.site is not None:
        member = state.members[event.person]
        changed_members[event.person] = replace(member, unreached=Interval(logged.time, None))
    if isinstance(event, events.VoteOpened | events.VoteClosed | events.VoteVoided):
        changed_members |= {
            person: replace(member, was_unreached_in_vote=True)
            for person, member in state.members.items()
            if member.is_unreached
        }
    if not changed_members:
        return state
    return replace(state, members={**state.members, **changed_members})


def _is_reached(before: State, state: State, person: str, event: events.Event) -> bool:
    """Whether the entry settles the member's attendance, or calls the roll at their site."""
    member = state.members[person]
    site = site_of(state, person)
    if member.attendance is not Attendance.ABSENT or member.barred:
        return True
    if isinstance(event, events.MarkedAbsent):
        return event.person == person
    if is_cut_off(state, site):
        return False
    if isinstance(event, events.CheckedIn):
        return event.how == "secretary" and site_of(state, event.person) == site
    return site != site_of(before, person)


def _update_site(state: State, site: str, now: datetime) -> State:
    seated = seated_at(state, site)
    is_awaited = state.opened_at is not None and bool(awaited_at(state, site))
    is_cut = (bool(seated) or is_awaited) and is_cut_off(state, site)
    change = _drop if is_cut else _restore
    changed_members = {
        person: change(state.members[person], now)
        for person in seated
        if state.members[person].present == is_cut
    }
    if changed_members:
        state = replace(state, members={**state.members, **changed_members})
    if is_cut:
        state = _with_calls_from_seats(state, site)
    return _with_outage(state, site, tuple(seated) if is_cut else None, now)


def _with_calls_from_seats(state: State, site: str) -> State:
    """Notes the calls of those who sit at a site that is cut off."""
    callers = {
        person: replace(state.members[person], call=replace(call, from_seat=True))
        for person in seated_at(state, site)
        if (call := state.members[person].call) and not call.from_seat
    }
    return replace(state, members={**state.members, **callers}) if callers else state


def back_at_seat(state: State, person: str, logged: LoggedEvent) -> State:
    """Puts a caller whose call is ending back into their room, if they rang for want of its link.

    Whether they are present there depends on the site's link, like everybody else's presence.
    """
    member = state.members[person]
    if not (member.call and member.call.from_seat and member.checked_in_by_telephone):
        return state
    seat = [arrival for arrival in member.arrivals if arrival.place is Place.IN_ROOM][-1]
    arrivals = (*member.arrivals, replace(seat, at=logged.time, seq=logged.seq))
    member = replace(member, place=seat.place, how=seat.how, arrivals=arrivals)
    if not (member.present or state.sites):  # a single hall needs no link
        member = _restore(member, logged.time)
    return replace(state, members={**state.members, person: member})


def _drop(member: Member, now: datetime) -> Member:
    return replace(stop_presence(member, now), attendance=Attendance.DROPPED, since=now)


def _restore(member: Member, now: datetime) -> Member:
    return start_presence(replace(member, attendance=Attendance.PRESENT, since=now), now)


def _with_outage(state: State, site: str, people: tuple[str, ...] | None, now: datetime) -> State:
    """Notes who is checked in at a site without a link; `people` is None if it has one."""
    current = state.outage_of(site)
    if current is None:
        if people is None:
            return state
        new_outage = SiteOutage(site, people, now, None)
        return replace(state, site_outages=(*state.site_outages, new_outage))
    if people is None:
        updated = replace(current, end=now)
    else:
        updated = replace(current, people=tuple(dict.fromkeys((*current.people, *people))))
    outages = (updated if outage is current else outage for outage in state.site_outages)
    return replace(state, site_outages=tuple(outages))
