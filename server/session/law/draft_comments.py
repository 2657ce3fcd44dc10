"""Brings members' comments on a draft into the session, and warns of unanswered ones."""

from collections.abc import Sequence

from server.base.texts import say
from server.base.user_text import shorten
from server.session.law.context import CommandContext, CommentFact, Events
from server.session.log.events import AmendmentProposed, CommentsReceived, Event

MAX_QUOTED_COMMENTS = 3
MAX_QUOTED_CHARACTERS = 120


def received_comments(context: CommandContext) -> Events:
    """Returns the opening's entry for each draft that has comments."""
    by_item: dict[str, list[str]] = {}
    for key, comment in context.facts.comments.items():
        # Law 3 added the `comments-received` entry.
        if context.state.convened.under_law(3) and context.state.draft_of(comment.item):
            by_item.setdefault(comment.item, []).append(key)
    return [CommentsReceived(item, tuple(keys)) for item, keys in by_item.items()]


def unanswered_comments(context: CommandContext, item: str) -> list[str]:
    """Returns the sentences of a warning on a draft's unanswered comments, if it has any."""
    waiting = [key for key, fate in context.state.drafts[item].comments if fate == "open"]
    known = [context.facts.comments[key] for key in waiting if key in context.facts.comments]
    quotes = map(_quote, known[:MAX_QUOTED_COMMENTS])
    return [say("drafts.warning.comments", count=len(waiting)), *quotes] if waiting else []


def _quote(comment: CommentFact) -> str:
    words = shorten(comment.text.rstrip("."), MAX_QUOTED_CHARACTERS)
    return say("drafts.warning.comment", name=comment.name, text=words)


def logged_comments(events: Sequence[Event]) -> dict[str, CommentFact]:
    """Returns what the events claim about comments, which a replay has to assume."""
    comments = {}
    for event in events:
        if isinstance(event, CommentsReceived):
            comments.update(dict.fromkeys(event.comments, CommentFact(event.item)))
        elif isinstance(event, AmendmentProposed) and event.comment:
            comments[event.comment] = CommentFact(event.item, event.person)
    return comments
