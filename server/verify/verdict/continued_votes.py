"""Follows a vote that one sitting voided into the later sittings of its session. Pure."""

from collections.abc import Iterator, Sequence

from server.verify.answers import Ground, ground
from server.verify.catalogue import phrase
from server.verify.log.held_vote import HeldVote
from server.verify.log.history import History
from server.verify.verdict.lawful_votes import (
    has_same_words,
    repeat_phrase,
    void_phrase,
    votes_left_to_next_sitting,
)


def continued_vote_grounds(sitting: History, later: Sequence[History], at: str) -> Iterator[Ground]:
    """Says what became of the votes that a sitting left. `later` ends with the closing sitting."""
    for vote in votes_left_to_next_sitting(sitting):
        void = void_phrase(sitting, vote)
        repeat = _repeat_in(later, sitting, vote)
        if repeat is None:
            yield ground("sittings.vote_not_repeated", at=at, sentence=void)
        elif repeat.result["passed"]:
            sentence = phrase("votes.repeated", void=void, again=repeat_phrase(vote, repeat))
            yield ground("sittings.vote_repeated", at=at, sentence=sentence)
        else:
            sentence = phrase("votes.reversed", void=void, again=repeat_phrase(vote, repeat))
            yield ground("sittings.vote_reversed", at=at, sentence=sentence)


def _repeat_in(later: Sequence[History], sitting: History, void: HeldVote) -> HeldVote | None:
    """Returns the first announced vote on the same words, or else on the same subject."""
    votes = [(history, vote) for history in later for vote in history.announced]
    subject = _subject(sitting, void)
    same_words = (vote for _, vote in votes if has_same_words(void, vote))
    same_subject = (vote for history, vote in votes if _subject(history, vote) == subject)
    return next(same_words, None) or next(same_subject, None)


def _subject(history: History, vote: HeldVote) -> tuple[object, ...]:
    """What a vote was about, without the ids that each sitting gives anew."""
    draft = vote.proposal.get("draft") or {}
    amendment = vote.proposal["text"] if draft.get("amendment") else None
    title = _item_titles(history).get(vote.proposal["item"])
    return title, amendment, draft.get("part"), vote.proposal.get("matter")


def _item_titles(history: History) -> dict[str, str]:
    titles = {item["id"]: item["title"] for item in history.terms["items"]}
    added_items = (row.data for row in history.log if row.type == "item-added" and row.data)
    return titles | {item["item"]: item["title"] for item in added_items}
