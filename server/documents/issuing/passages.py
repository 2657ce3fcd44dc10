"""The fixed sentences that issued documents take from the log. Pure."""

from server.session.minutes.document import (
    Paragraph,
    date_vi,
    paragraph,
    percent_vi,
)
from server.session.minutes.facts import SessionFacts
from server.session.minutes.numbers import cited_number
from server.session.minutes.origins import cite
from server.session.minutes.vote_facts import VoteFacts


def text(key: str, **params: object) -> str:
    return cite(f"issuing.{key}", **params)


def according_to_minutes(facts: SessionFacts, key: str, **params: object) -> Paragraph:
    number = cited_number("minutes", facts.numbers)
    return paragraph(text(key, minutes=number, date=date_vi(facts.opened_at), **params))


def approval_share(vote: VoteFacts) -> str:
    if vote.approve is None or vote.base is None:
        return vote.sentence.rstrip(".")
    percent = percent_vi(vote.approve, vote.base)
    return text("share", approve=vote.approve, base=vote.base, percent=percent)
