"""Errors for messages that were not sent, and the record of repeated failures for the alarms."""

from server.base.texts import catalogue, say

# Failures that no change of the mail server, the gateway or their settings would cure, and
# channels that the administrator has chosen not to use.
_NOT_A_FAULT = ("mail_address", "mail_later", "email_unset", "sms_unset", "push_ended")


class NotSent(Exception):
    """A message could not be sent. The error's text is `outgoing.error.<code>`.

    `personal`: other messages can still be sent. `final`: trying this one again is no use.
    """

    def __init__(
        self, code: str, *, personal: bool = False, final: bool = False, **words: str
    ) -> None:
        super().__init__(say(f"outgoing.error.{code}", **words))
        self.code, self.personal, self.final = code, personal, final

    @property
    def concerns_administrator(self) -> bool:
        return self.code not in _NOT_A_FAULT

    def with_remedy(self) -> str:
        """Returns the error text followed by what an administrator can do about it."""
        code = f"remedy.{self.code}"
        return f"{self} {say(code if code in catalogue() else 'remedy.other')}"


class Unconfirmed(NotSent):
    """The message was handed over, and the answer was missing or not recognised.

    It may have been delivered and charged, so only a person decides to send it again.
    """

    def __init__(self, code: str, **words: str) -> None:
        super().__init__(code, personal=True, final=True, **words)
