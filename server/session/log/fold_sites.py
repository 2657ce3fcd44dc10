"""Applies the naming of sites, and keeps their members' presence in line with each site's link."""

from datetime import datetime

from server.session.log import events
from server.session.log.copying import replace
from server.session.log.events import LoggedEvent
from server.session.log.fold_people import start_presence, stop_presence
from server.session.log.site_state import MAIN_SITE, SiteOutage
from server.session.log.sites import is_cut_off, seated_at
from server.session.log.stages import ENDED
from server.session.log.state import Attendance, Member, State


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


def update_sites(state: State, logged: LoggedEvent) -> State:
    """Drops the members of each site that is cut off after this entry, and restores the others."""
    if not state.sites or state.stage in ENDED:
        return state
    event = logged.event
    if isinstance(event, events.Checkpointed) and event.room_devices is not None:
        state = replace(state, room_devices=event.room_devices)
    for site in (MAIN_SITE, *state.sites):
        state = _update_site(state, site, logged.time)
    return state


def _update_site(state: State, site: str, now: datetime) -> State:
    seated = seated_at(state, site)
    is_cut = bool(seated) and is_cut_off(state, site)
    change = _drop if is_cut else _restore
    changed_members = {
        person: change(state.members[person], now)
        for person in seated
        if state.members[person].present == is_cut
    }
    if changed_members:
        state = replace(state, members={**state.members, **changed_members})
    return _with_outage(state, site, tuple(seated) if is_cut else (), now)


def _drop(member: Member, now: datetime) -> Member:
    return replace(stop_presence(member, now), attendance=Attendance.DROPPED, since=now)


def _restore(member: Member, now: datetime) -> Member:
    return start_presence(replace(member, attendance=Attendance.PRESENT, since=now), now)


def _with_outage(state: State, site: str, people: tuple[str, ...], now: datetime) -> State:
    """Notes who is unreachable at the site now. A change of those people begins a new outage."""
    current = state.outage_of(site)
    if (current.people if current else ()) == people:
        return state
    outages = [
        replace(outage, end=now) if outage is current else outage for outage in state.site_outages
    ]
    if people:
        outages.append(SiteOutage(site, people, now, None))
    return replace(state, site_outages=tuple(outages))
