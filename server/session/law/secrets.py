"""Keeps the text of state secrets out of the log.

The log records only that the item was held, by whom, and the count. The text goes into
the cell's own book, on paper (Law 117/2025/QH15).
"""

from server.base.texts import say
from server.session.law.context import CommandContext
from server.session.law.refusal import Unlawful
from server.session.law.requests import Command
from server.session.log.events import AgendaLine
from server.session.log.state import State

_WORDS = ("text", "conclusion", "result", "title")  # of matters that name people, see matters.py
# Commands that members keep under a secret item. They are logged without their text.
_RIGHTS = ("propose-motion", "object", "reserve-opinion")


def secret_item_of(state: State, item: str | None) -> AgendaLine | None:
    """The agenda entry of the current item or of `item`, if that is a state secret."""
    about = (state.items.get(name or "") for name in (state.current, item))
    return next((entry.line for entry in about if entry and entry.line.secret), None)


def redact_secret_text[Request: Command](
    command: str, context: CommandContext[Request]
) -> CommandContext[Request]:
    """The command with its text about a secret item redacted.

    Raises Unlawful for commands that would be meaningless without the text.
    """
    body = context.body
    secret = secret_item_of(context.state, getattr(body, "item", None))
    if secret is None or not any(getattr(body, name, "") for name in _WORDS):
        return context
    if command not in _RIGHTS:
        raise Unlawful("secret_words", number=secret.number)
    return context.with_body(body.model_copy(update={"text": say("course.secret.words")}))
