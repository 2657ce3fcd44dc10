"""Errors for messages that were not sent, and the record of repeated failures for the alarms."""

from datetime import datetime, timedelta

from server.accounts.messages.queue import CHANNELS
from server.base.error_causes import error_text
from server.base.texts import catalogue, say
from server.store import key_values
from server.store.accounts.app_devices import PUSH
from server.store.database import Connection
from voting.translatable import join

# Failures that no change of the mail server, the gateway or their settings would cure,
# channels that the administrator has chosen not to use, and one that has its own alarm.
_NOT_A_FAULT = (
    "mail_address",
    "mail_later",
    "email_unset",
    "sms_unset",
    "push_ended",
    "sms_unchecked",
)
FAILURES_FOR_ALARM = 3  # in a row; fewer may be a restart, or one wrong number
REMEMBERED = timedelta(days=1)  # after the last attempt, if nothing is sent any more


class NotSent(Exception):
    """A message could not be sent. The error's text is `outgoing.error.<code>`.

    `personal`: other messages can still be sent. `final`: trying this one again is no use.
    `reply`: the SMS gateway's own words, which only the administrator is shown.
    """

    def __init__(
        self,
        code: str,
        *,
        personal: bool = False,
        final: bool = False,
        reply: str = "",
        **words: str,
    ) -> None:
        super().__init__(say(f"outgoing.error.{code}", **words))
        self.code = code
        self.personal = personal
        self.final = final
        self.reply = reply

    @property
    def concerns_administrator(self) -> bool:
        return self.code not in _NOT_A_FAULT

    def with_remedy(self) -> str:
        """Returns the text for an administrator: the error, any reply, and what to do."""
        code = f"remedy.{self.code}"
        reply = say("remedy.reply", reply=self.reply) if self.reply else ""
        return join([error_text(self), reply, say(code if code in catalogue() else "remedy.other")])


class Unconfirmed(NotSent):
    """A message reached the mail server or SMS gateway, but its reply was missing or unclear.

    It may have been delivered and charged, so only a person decides to send it again.
    """

    def __init__(self, code: str, reply: str = "", **words: str) -> None:
        super().__init__(code, personal=True, final=True, reply=reply, **words)


def note_failure(conn: Connection, way: str, error: NotSent, now: datetime) -> None:
    stored_value = key_values.get(conn, _key(way))
    before = (
        stored_value[0]["failures"] if stored_value and now - stored_value[1] < REMEMBERED else 0
    )
    key_values.put(conn, _key(way), {"failures": before + 1, "problem": error.with_remedy()}, now)


def note_success(conn: Connection, way: str) -> None:
    key_values.forget(conn, _key(way))


def failing_channels(conn: Connection, now: datetime) -> dict[str, str]:
    """Returns the last error and its remedy for each channel that keeps failing."""
    problems = {}
    for way in (*CHANNELS, PUSH):
        stored_value = key_values.get(conn, _key(way))
        if (
            stored_value
            and stored_value[0]["failures"] >= FAILURES_FOR_ALARM
            and now - stored_value[1] < REMEMBERED
        ):
            problems[way] = stored_value[0]["problem"]
    return problems


def _key(way: str) -> str:
    return f"failing/{way}"
