"""The paragraphs on a vote in the minutes and the report."""

from collections.abc import Iterable
from dataclasses import asdict
from functools import partial

from server.base.texts import say, wording_before
from server.session.minutes.document import Paragraph, Run, paragraph, percent_vi, sentence
from server.session.minutes.origins import cite
from server.session.minutes.paper_ballots import paper_paragraphs
from server.session.minutes.phrases import comrade, names, quoted, text
from server.session.minutes.secret_ballots import box_text, voided_box_sentences
from server.session.minutes.vote_facts import VoteFacts


def _attempt(vote: VoteFacts) -> str:
    return text("attempt", n=vote.attempt) if vote.attempt > 1 else ""


def voided_vote_text(vote: VoteFacts) -> str:
    """Returns the sentences on a voided vote: the reason, and the counts so far."""
    why = sentence(vote.void_reason)
    voided = text("void", attempt=_attempt(vote), text=quoted(vote.text), reason=why)
    if vote.box:
        return " ".join((voided, *voided_box_sentences(vote.box)))
    # Wording 2 added the counts at the moment when the vote was voided.
    if vote.discarded is None or wording_before(2):
        return voided
    key = "void_closed" if vote.discarded.closed else "void_open"
    return f"{voided} {text(key, **asdict(vote.discarded))}"


def not_voted_text(vote: VoteFacts, document: str) -> str:
    """Formats the number of non-voters, and how many of them were absent."""
    assert vote.not_voted is not None
    # Wording 2 added the number of non-voters who were absent.
    if wording_before(2) or not vote.away:
        return str(vote.not_voted)
    # Wording 2 counts the absent apart from the other non-voters; wording 3 includes them.
    count = vote.not_voted - vote.away if wording_before(3) else vote.not_voted
    return say(f"reports.{document}.not_voted_and_away", not_voted=count, away=vote.away)


def override_paragraphs(vote: VoteFacts) -> Iterable[Paragraph]:
    """Yields paragraphs on discarded counts and the chair's reasons for ignoring warnings."""
    yield from map(paragraph, vote.earlier)
    words = partial(cite, text=quoted(vote.text), names=names(map(comrade, vote.unheard)))
    if vote.why_ordinary:
        yield paragraph(words("ballots.minutes.ordinary", reason=sentence(vote.why_ordinary)))
    if vote.unheard:
        key = "unheard" if vote.why_unheard else "unheard_silent"
        yield paragraph(words(f"ballots.minutes.{key}", reason=sentence(vote.why_unheard)))


def paper_vote_paragraph(vote: VoteFacts) -> Paragraph:
    params = {"attempt": _attempt(vote), "text": quoted(vote.text)}
    if vote.box:
        return paragraph(box_text("put", **params, ruling=vote.box.ruling))
    return paragraph(cite("ballots.minutes.put", **params))


def vote_paragraphs(vote: VoteFacts) -> Iterable[Paragraph]:
    yield from override_paragraphs(vote)
    if vote.paper:
        yield paper_vote_paragraph(vote)
        yield from (*paper_paragraphs(vote.paper, vote.box), *_objections(vote))
        return
    if vote.base is None or vote.approve is None:
        yield paragraph(voided_vote_text(vote))
        yield from _objections(vote)
        return
    wording = text(
        "vote",
        attempt=_attempt(vote),
        text=quoted(vote.text),
        base=vote.base,
        approve=vote.approve,
        disapprove=vote.disapprove,
        abstain=vote.abstain,
        not_voted=not_voted_text(vote, "minutes"),
        percent=percent_vi(vote.approve, vote.base),
        needed=vote.needed,
    )
    yield Paragraph((Run(wording), Run(text("passed" if vote.passed else "failed"), True)))
    for key, people in (
        ("against", vote.against),
        ("abstaining", vote.abstaining),
        ("by_hand", vote.by_hand),
        ("by_hand_chair", vote.by_hand_chair),
    ):
        if people:
            yield paragraph(text(key, names=names(map(comrade, people))))
    yield from telephone_paragraphs(vote)
    yield from _objections(vote)


def telephone_paragraphs(vote: VoteFacts) -> Iterable[Paragraph]:
    if vote.by_telephone:
        callers = names(map(comrade, vote.by_telephone))
        yield paragraph(cite("reports.telephone.ballots", text=quoted(vote.text), names=callers))


def _objections(vote: VoteFacts) -> Iterable[Paragraph]:
    for name, words in vote.objections:
        yield paragraph(text("objection", name=name, text=sentence(words)))
