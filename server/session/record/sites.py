"""Who sat at which site, and when a site was cut off."""

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime

from server.session.log import events
from server.session.log.site_state import MAIN_SITE, SiteOutage
from server.session.log.sites import site_of
from server.session.log.state import Member, Place, State
from server.session.record.periods import Period
from server.session.record.record import SessionRecord


@dataclass(frozen=True, slots=True)
class LostLink:
    site: str
    people: tuple[str, ...]  # who were checked in there
    unreached: tuple[str, ...]  # whom the roll call missed because of it
    period: Period
    lasting: bool  # to the end of the session, or until now


@dataclass(frozen=True, slots=True)
class Reseating:
    """Members who had been checked in at one site were listed at another."""

    people: tuple[str, ...]
    old_site: str
    new_site: str
    at: datetime


def seating(record: SessionRecord) -> dict[str, list[str]]:
    """Returns who attended in a room, by their last site; nothing if no site was named."""
    state = record.state
    if not state.sites:
        return {}
    people_by_site: dict[str, list[str]] = {site: [] for site in (MAIN_SITE, *state.sites)}
    for person in record.people.values():
        if person.attended and _came_to_room_by(person.member, record.ended_at):
            people_by_site[site_of(state, person.id)].append(person.id)
    return {site: people for site, people in people_by_site.items() if people}


def sites_in_use(state: State, at: datetime) -> list[str]:
    """Returns the sites at which, by that time, somebody had sat or had been out of reach."""
    site_by_person = _seats_at(state, at)
    used_sites = {
        site_by_person[person]
        for person, member in state.members.items()
        if _came_to_room_by(member, at) or member.unreached
    }
    return [site for site in (MAIN_SITE, *state.sites) if site in used_sites]


def _seats_at(state: State, at: datetime) -> dict[str, str]:
    """Returns each member's site as it was listed at that time."""
    site_by_person = dict.fromkeys(state.members, MAIN_SITE)
    for step in state.history.steps:
        if isinstance(step.event, events.SiteNamed) and step.at <= at:
            for person, old_site in site_by_person.items():
                site_by_person[person] = _site_after(step.event, person, old_site)
    return site_by_person


def _came_to_room_by(member: Member, at: datetime) -> bool:
    return any(arrival.place is Place.IN_ROOM and arrival.at <= at for arrival in member.arrivals)


def reseatings(record: SessionRecord) -> Iterator[Reseating]:
    """Yields the changes of site after the roll call."""
    state = record.state
    site_by_person = dict.fromkeys(state.members, MAIN_SITE)
    for step in record.steps(events.SiteNamed):
        assert isinstance(step.event, events.SiteNamed)
        is_after_roll = state.roll_at is not None and step.at > state.roll_at
        people_by_move = defaultdict(list)
        for person, old_site in site_by_person.items():
            new_site = site_by_person[person] = _site_after(step.event, person, old_site)
            was_seated = is_after_roll and _came_to_room_by(state.members[person], step.at)
            if was_seated and new_site != old_site:
                people_by_move[old_site, new_site].append(person)
        for (old_site, new_site), people in people_by_move.items():
            yield Reseating(tuple(people), old_site, new_site, step.at)


def _site_after(named: events.SiteNamed, person: str, old_site: str) -> str:
    if person in named.people:
        return named.site
    return MAIN_SITE if old_site == named.site else old_site


def lost_links(record: SessionRecord) -> list[LostLink]:
    """Returns the sites' outages that touched the roll call, a vote or a stated absence."""
    end = record.ended_at
    outages = (outage for outage in record.state.site_outages if outage.start <= end)
    links = (_lost_link(record.state, outage, end) for outage in outages)
    return [link for link in links if _is_worth_mentioning(record, link)]


def _lost_link(state: State, outage: SiteOutage, end: datetime) -> LostLink:
    period = Period(outage.start, min(outage.end or end, end))
    is_lasting = outage.end is None or outage.end > end
    unreached_people = tuple(
        person
        for person, member in state.members.items()
        if site_of(state, person) == outage.site and _was_unreached_in(member, period)
    )
    return LostLink(outage.site, outage.people, unreached_people, period, is_lasting)


def _was_unreached_in(member: Member, period: Period) -> bool:
    if member.unreached is None or member.unreached.start > period.end:
        return False
    return member.unreached.end is None or member.unreached.end > period.start


def _is_worth_mentioning(record: SessionRecord, link: LostLink) -> bool:
    if link.unreached or not link.people:
        return bool(link.unreached)
    period = link.period
    absences = (absence for person in link.people for absence in record.people[person].absences)
    is_stated = any(a.period.start <= period.start <= a.period.end for a in absences)
    return is_stated or bool(record.votes_during(period))
