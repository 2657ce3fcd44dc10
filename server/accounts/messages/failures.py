"""The error for a message that could not be sent."""

from server.base.texts import say


class NotSent(Exception):
    """Prints as the sentence `outgoing.error.<code>`.

    `personal`: it is about this person or message, and others can still be sent. `final`: trying
    this one again is no use.
    """

    def __init__(
        self, code: str, *, personal: bool = False, final: bool = False, **words: str
    ) -> None:
        super().__init__(say(f"outgoing.error.{code}", **words))
        self.code, self.personal, self.final = code, personal, final
