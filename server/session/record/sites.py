"""Who sat at which site, and when a site was cut off."""

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import datetime
from itertools import zip_longest

from server.session.log import events
from server.session.log.site_state import MAIN_SITE, SiteOutage
from server.session.log.state import Arrival, Attendance, Interval, Member, Place, State
from server.session.record.passing_links import joined_outages
from server.session.record.people import Person, all_absences
from server.session.record.periods import Period
from server.session.record.record import SessionRecord


@dataclass(frozen=True, slots=True)
class LostLink:
    site: str
    people: tuple[str, ...]  # who were checked in there
    unreached: tuple[str, ...]  # whom the roll call missed because of it
    period: Period
    lasting: bool  # to the end of the session, or until now
    has_present_members: bool = False  # who sat in the only hall, and were counted all the same


@dataclass(frozen=True, slots=True)
class Reseating:
    """Members who had been checked in at one site were listed at another."""

    people: tuple[str, ...]
    old_site: str
    new_site: str
    at: datetime


@dataclass(frozen=True, slots=True)
class Seat:
    site: str
    since: datetime


def seats(state: State, person: str, until: datetime) -> list[Seat]:
    """Returns the sites at which a member had sat by that time, in order.

    A list that changes during the roll call is being corrected, so only the later changes count.
    """
    # The documents of earlier wordings were sealed with the last site alone.
    first_time = until if state.convened.wording < 6 else min(state.roll_at or until, until)
    arrivals = (arrival.at for arrival in state.members[person].arrivals)
    changes = (change.at for change in _list_changes(state, person))
    later_times = {at for at in (*arrivals, *changes) if first_time < at <= until}
    taken: list[Seat] = []
    for at in sorted({first_time, *later_times}):
        site = last_seat(state, person, at)
        if site and (not taken or taken[-1].site != site):
            taken.append(Seat(site, at))
    return taken


def occupied_sites(state: State, until: datetime) -> set[str]:
    """Returns the sites at which somebody had sat by that time."""
    return {seat.site for person in state.members for seat in seats(state, person, until)}


def seating(record: SessionRecord) -> dict[str, list[str]]:
    """Returns who attended in a room, under each site of theirs; nothing if no site was named."""
    state = record.state
    if not state.sites:
        return {}
    people_by_site: dict[str, list[str]] = {site: [] for site in (MAIN_SITE, *state.sites)}
    for person in record.people.values():
        own_seats = seats(state, person.id, record.ended_at) if person.attended else []
        for site in {seat.site for seat in own_seats}:
            people_by_site[site].append(person.id)
    return {site: people for site, people in people_by_site.items() if people}


def attended_moves(record: SessionRecord, member: Member) -> Iterator[tuple[Arrival, datetime]]:
    """Yields each change of place, with the time from which the member counted as present there.

    A caller who hangs up at a site without a link is present only once the link returns.
    """
    absences = list(all_absences(record.state, member, record.ended_at))
    moves = member.moves
    for move, next_move in zip_longest(moves, moves[1:]):
        gap = next((one for one in absences if one.period.start == move.at), None)
        if gap is None or move.place is not Place.IN_ROOM:
            yield move, move.at
        elif not gap.lasting and (next_move is None or gap.period.end < next_move.at):
            yield move, gap.period.end


def sites_in_use(state: State, at: datetime) -> list[str]:
    """Returns the sites at which, by that time, somebody had sat or a list was out of reach."""
    unreached_sites = {
        listed_site(state, person, member.unreached.start)
        for person, member in state.members.items()
        if member.unreached
    }
    used_sites = occupied_sites(state, at) | (unreached_sites - {MAIN_SITE})
    return [site for site in (MAIN_SITE, *state.sites) if site in used_sites]


def last_seat(state: State, person: str, at: datetime) -> str | None:
    """Returns the site at which a member had last sat by that time, if any."""
    member = state.members[person]
    if not _came_to_room_by(member, at):
        return None
    return listed_site(state, person, _left_room_at(member, at) or at)


def _left_room_at(member: Member, at: datetime) -> datetime | None:
    """Returns since when a member who had sat in a room was online or gone, if they were."""
    arrivals = [arrival for arrival in member.arrivals if arrival.at <= at]
    came_at = max(arrival.at for arrival in arrivals if arrival.place is Place.IN_ROOM)
    moves = [arrival.at for arrival in arrivals if arrival.at > came_at]
    departures = [
        status.at
        for status in member.statuses
        if came_at < status.at <= at and status.attendance is Attendance.LEFT
    ]
    return min([*moves, *departures], default=None)


def listed_site(state: State, person: str, at: datetime) -> str:
    """Returns the site that listed a member at that time."""
    changes = (change for change in _list_changes(state, person) if change.at <= at)
    return [MAIN_SITE, *(change.new_site for change in changes)][-1]


def _list_changes(state: State, person: str) -> Iterator[Reseating]:
    site = MAIN_SITE
    for step in state.history.steps:
        if isinstance(step.event, events.SiteNamed):
            new_site = _site_after(step.event, person, site)
            if new_site != site:
                yield Reseating((person,), site, new_site, step.at)
            site = new_site


def _came_to_room_by(member: Member, at: datetime) -> bool:
    return any(arrival.place is Place.IN_ROOM and arrival.at <= at for arrival in member.arrivals)


def reseatings(record: SessionRecord) -> Iterator[Reseating]:
    """Yields the changes of site after the roll call."""
    state = record.state
    people_by_move = defaultdict(list)
    for person, member in state.members.items():
        for change in _list_changes(state, person):
            is_after_roll = state.roll_at is not None and change.at > state.roll_at
            if is_after_roll and _came_to_room_by(member, change.at):
                people_by_move[change.at, change.old_site, change.new_site].append(person)
    for (at, old_site, new_site), people in sorted(people_by_move.items()):
        yield Reseating(tuple(people), old_site, new_site, at)


def _site_after(named: events.SiteNamed, person: str, old_site: str) -> str:
    if person in named.people:
        return named.site
    return MAIN_SITE if old_site == named.site else old_site


def lost_links(record: SessionRecord) -> list[LostLink]:
    """Returns the sites' outages that touched the roll call, a vote or a stated absence."""
    end = record.ended_at
    outages = (outage for outage in joined_outages(record.state) if outage.start <= end)
    links = (_lost_link(record.state, outage, end) for outage in outages)
    stated_links = [link for link in links if _is_worth_mentioning(record, link)]
    if record.state.sites:
        return stated_links
    return [_with_hall_outages(record, link) for link in stated_links]


def is_cut_by_outage(record: SessionRecord, link: LostLink) -> bool:
    """Whether it was the server's outage that cut the site's link."""
    absences = (absence for person in link.people for absence in record.people[person].absences)
    return any(away.by_outage and away.period.start == link.period.start for away in absences)


def has_undeducted_loss(record: SessionRecord) -> bool:
    """Whether a site's stated loss of its link was too short to cost somebody there minutes."""

    def is_deducted(person: Person, period: Period) -> bool:
        absences = (*person.absences, *person.closing_losses)
        return any(map(period.overlaps, (*(away.period for away in absences), *person.reconnects)))

    return not all(
        is_deducted(record.people[person], link.period)
        for link in lost_links(record)
        for person in link.people
    )


def _with_hall_outages(record: SessionRecord, link: LostLink) -> LostLink:
    """Joins the only hall's outage for those not yet called with that for those who sat there."""
    outages = [outage for outage in record.hall_outages if outage.overlaps(link.period)]
    if not outages:
        return link
    period = Period(min(link.period.start, outages[0].start), max(link.period.end, outages[-1].end))
    is_still_cut = record.state.history.hall_cut_off and period.end == record.ended_at
    return replace(
        link, period=period, lasting=link.lasting or is_still_cut, has_present_members=True
    )


def other_hall_outages(record: SessionRecord) -> list[Period]:
    """Returns the hall's outages that are no part of a lost link."""
    periods = [link.period for link in lost_links(record) if link.has_present_members]
    return [outage for outage in record.hall_outages if not any(map(outage.overlaps, periods))]


def cause_key(state: State, cause: str) -> str:
    """Returns the key of the words for an absence. Those for a single hall name no site."""
    return "unreached_hall" if cause == "unreached" and not state.sites else cause


def _lost_link(state: State, outage: SiteOutage, end: datetime) -> LostLink:
    period = Period(outage.start, min(outage.end or end, end))
    is_lasting = outage.end is None or outage.end > end
    unreached_people = tuple(
        person
        for person, member in state.members.items()
        if member.unreached
        and _was_unreached_in(member.unreached, period)
        and listed_site(state, person, max(member.unreached.start, period.start)) == outage.site
    )
    return LostLink(outage.site, outage.people, unreached_people, period, is_lasting)


def _was_unreached_in(unreached: Interval, period: Period) -> bool:
    return unreached.start <= period.end and (unreached.end is None or unreached.end > period.start)


def _is_worth_mentioning(record: SessionRecord, link: LostLink) -> bool:
    if link.unreached or not link.people:
        return bool(link.unreached)
    period = link.period
    if record.is_restart_gap(period) and not link.lasting:
        return False
    absences = (absence for person in link.people for absence in record.people[person].absences)
    is_stated = any(absence.period.overlaps(period) for absence in absences)
    return is_stated or bool(record.votes_during(period))
