"""The exception for a session command that the rules of procedure refuse.

It carries a code, which selects three sentences in texts/session.toml.
"""

from server.base.errors import Param, Refused
from server.base.texts import catalogue, say
from voting.translatable import join

WRONG_PERSON = (
    "not_chair",
    "not_chair_or_secretary",
    "not_secretary",
    "not_deputy",
    "not_board",
    "not_participant",
)


class Unlawful(Refused):
    """Raised when a session command is refused. `code` selects `[session.refused.<code>]`."""

    def __init__(self, code: str, **params: Param) -> None:
        super().__init__(code, **params)
        self.status = 403 if code in WRONG_PERSON else 409

    @property
    def message(self) -> str:
        return join((self.reason, self.remedy))

    @property
    def details(self) -> dict[str, Param]:
        return {**self.params, "arithmetic": self.arithmetic, "remedy": self.remedy}

    @property
    def reason(self) -> str:
        """What is not possible and why, one full sentence."""
        return say(f"session.refused.{self.code}.reason", **self.params)

    @property
    def arithmetic(self) -> str:
        """The figures behind the refusal, such as "Có 12, cần 14." (have 12, need 14), or ""."""
        return self._optional("arithmetic")

    @property
    def remedy(self) -> str:
        """A sentence on how to resolve the refusal, or "" if nothing can."""
        return self._optional("remedy")

    def _optional(self, part: str) -> str:
        code = f"session.refused.{self.code}.{part}"
        return say(code, **self.params) if code in catalogue() else ""
