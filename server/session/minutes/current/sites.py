"""Sentences on the sites of a session: who sat where, and which site was cut off."""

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
)
from server.session.minutes.document import time_vi
from server.session.record.record import SessionRecord
from server.session.record.sites import (
    is_cut_by_outage,
    last_seat,
    listed_site,
    lost_links,
    reseatings,
    seating,
    sites_in_use,
)


def manner_at_sites(state: State, at: datetime) -> str | None:
    """Says how the cell met, if a named site was in use. Only sites where somebody sat count."""
    seats = {last_seat(state, person, at) for person in state.members}
    used_sites = sites_in_use(state, at)
    sites = [site for site in used_sites if site in seats]
    if not (sites and state.sites.keys() & used_sites):
        return None
    names = [state.place if site == MAIN_SITE else state.sites[site].name for site in sites]
    return text("site.held", count=len(names), names="; ".join(names))


def seat_words(state: State, person: str, at: datetime) -> str:
    """Names the site at which a member sat at that time, or had last sat."""
    return site_words(state, last_seat(state, person, at) or listed_site(state, person, at))


def seating_count_sentences(record: SessionRecord) -> Iterator[str]:
    for site, people in seating(record).items():
        yield text("site.seated_count", site=site_words(record.state, site), count=len(people))


def seating_sentences(record: SessionRecord) -> Iterator[str]:
    state = record.state
    for site, people in seating(record).items():
        names = ", ".join(map(state.name, people))
        yield text("site.seated", site=site_words(state, site), count=len(people), names=names)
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
