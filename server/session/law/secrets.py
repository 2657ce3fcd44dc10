"""Nothing of a state secret is kept: the log tells that its item was held, by whom, and the count.

Its words go into the cell's own book, on paper (Law 117/2025/QH15).
"""

from dataclasses import replace

from server.session.law.case import Case
from server.session.law.refusal import Unlawful
from server.texts import say

_WORDS = ("text", "conclusion", "result")
# Rights that a secret takes from nobody: the log tells that they were used, without the words.
_RIGHTS = ("propose-motion", "object", "reserve-opinion")


def withheld(command: str, case: Case) -> Case:
    """The command without words about a secret item. Raises Unlawful where words are all of it."""
    state, body = case.state, case.body
    about = (state.items.get(item or "") for item in (state.current, getattr(body, "item", None)))
    secret = next((item.line for item in about if item and item.line.secret), None)
    if secret is None or not any(getattr(body, name, "") for name in _WORDS):
        return case
    if command not in _RIGHTS:
        raise Unlawful("secret_words", number=secret.number)
    return replace(case, body=body.model_copy(update={"text": say("course.secret.words")}))
