"""Sentences on the sites of a session: who sat where, and which site was cut off."""

from collections.abc import Iterator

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
from server.session.record.sites import lost_links, reseatings, seating


def seating_sentences(record: SessionRecord) -> Iterator[str]:
    state = record.state
    for site, people in seating(record).items():
        names = ", ".join(map(state.name, people))
        yield text("site.seated", site=_site_words(state, site), count=len(people), names=names)
    for move in reseatings(record):
        yield text(
            "site.reseated",
            time=time_vi(move.at),
            who=comrades(map(state.name, move.people)),
            old_site=_site_words(state, move.old_site),
            new_site=_site_words(state, move.new_site),
        )


def lost_link_sentences(record: SessionRecord) -> Iterator[str]:
    for link in lost_links(record):
        sentence = text(
            "site.lost" if link.people else "site.unlinked",
            site=_site_words(record.state, link.site),
            when=period_text(record, link.period, holds_now=link.lasting),
            count=len(link.people),
        )
        names = [record.state.name(person) for person in link.unreached]
        unreached_sentence = text("site.unreached", who=comrades(names)) if names else ""
        yield joined(capital(sentence), unreached_sentence, during_votes(record, link.period))


def _site_words(state: State, site: str) -> str:
    if site == MAIN_SITE:
        return text("site.main")
    return text("site.named", name=state.sites[site].name)
