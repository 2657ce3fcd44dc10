"""Sentences on the sites of a session: who sat where, and which site was cut off."""

from collections import Counter
from collections.abc import Iterator
from datetime import datetime

from server.session.log.site_state import MAIN_SITE
from server.session.log.state import State
from server.session.minutes.current.sentences import (
    capital,
    comrades,
    during_votes,
    joined,
    period_text,
    text,
    time_in,
)
from server.session.minutes.document import time_vi
from server.session.record.people import Person
from server.session.record.record import SessionRecord
from server.session.record.sites import (
    is_cut_by_outage,
    last_seat,
    listed_site,
    lost_links,
    occupied_sites,
    reseatings,
    seating,
    seats,
    sites_in_use,
)


def manner_at_sites(state: State, at: datetime) -> str | None:
    """Says how the cell met, if a named site was in use. Only sites where somebody sat count."""
    occupied = occupied_sites(state, at)
    used_sites = sites_in_use(state, at)
    sites = [site for site in used_sites if site in occupied]
    if not (sites and state.sites.keys() & used_sites):
        return None
    names = [state.place if site == MAIN_SITE else state.sites[site].name for site in sites]
    return text("site.held", count=len(names), names="; ".join(names))


def seat_words(state: State, person: str, at: datetime) -> str:
    """Names the site at which a member sat at that time, or had last sat."""
    return site_words(state, last_seat(state, person, at) or listed_site(state, person, at))


def seat_clauses(record: SessionRecord, person: Person, is_in_room: bool) -> Iterator[str]:
    """Names a member's sites for the annex, each later one with its time."""
    state = record.state
    own_seats = seats(state, person.id, record.ended_at) if state.sites else []
    if len(own_seats) > 1:
        yield text("site.at", site=site_words(state, own_seats[0].site))
        for seat in own_seats[1:]:
            time = time_in(record, seat.since)
            yield text("site.later_at", time=time, site=site_words(state, seat.site))
    elif is_in_room and state.sites:
        yield text("site.at", site=seat_words(state, person.id, state.time))


def _several_seats_sentences(record: SessionRecord) -> Iterator[str]:
    """Explains why the sites' numbers add up to more than the attendance."""
    site_counts = Counter(person for people in seating(record).values() for person in people)
    if moved_count := sum(count > 1 for count in site_counts.values()):
        yield text("site.several_seats", count=moved_count)


def seating_count_sentences(record: SessionRecord) -> Iterator[str]:
    for site, people in seating(record).items():
        yield text("site.seated_count", site=site_words(record.state, site), count=len(people))
    yield from _several_seats_sentences(record)


def seating_sentences(record: SessionRecord) -> Iterator[str]:
    state = record.state
    for site, people in seating(record).items():
        names = ", ".join(map(state.name, people))
        yield text("site.seated", site=site_words(state, site), count=len(people), names=names)
    yield from _several_seats_sentences(record)
    for move in reseatings(record):
        yield text(
            "site.reseated",
            time=time_vi(move.at),
            who=comrades(map(state.name, move.people)),
            old_site=site_words(state, move.old_site),
            new_site=site_words(state, move.new_site),
        )


def lost_link_sentences(record: SessionRecord, so_far: bool) -> Iterator[str]:
    for link in lost_links(record):
        unlinked_key = "hall.lost" if link.has_present_members else "site.unlinked"
        sentence = text(
            "site.lost" if link.people else unlinked_key,
            site=site_words(record.state, link.site),
            when=period_text(record, link.period, holds_now=link.lasting, so_far=so_far),
            count=len(link.people),
        )
        names = [record.state.name(person) for person in link.unreached]
        unreached_key = "site.unreached_main" if link.site == MAIN_SITE else "site.unreached"
        unreached_sentence = text(unreached_key, who=comrades(names)) if names else ""
        cause_sentence = text("site.cut_by_outage") if is_cut_by_outage(record, link) else ""
        votes_sentence = during_votes(record, link.period)
        yield joined(capital(sentence), cause_sentence, unreached_sentence, votes_sentence)


def room_kind(state: State) -> str:
    """Returns the table of the sentences on a room: one of several sites, or the only hall."""
    return "site" if state.sites else "hall"


def site_words(state: State, site: str) -> str:
    if not state.sites:
        return text("hall.name")
    if site == MAIN_SITE:
        return text("site.main")
    return text("site.named", name=state.sites[site].name)
