"""Checks that messages can be sent, with the senders that summonses and alerts use."""

from collections.abc import Iterator
from functools import partial

from server.config import Config
from server.outgoing import mail
from server.outgoing.failures import NotSent
from server.outgoing.settings import MailServer
from server.setup.finding import FAULT, Finding, good
from server.setup.waiting import within
from server.texts import catalogue, say

LOGS_IN = 25.0  # seconds, all in all; more than a summons waits for one answer


def of_mail_server(config: Config) -> Iterator[Finding]:
    """Connects and logs in; sends nothing."""
    if (server := config.mail) is None:
        return
    try:
        within(LOGS_IN, partial(_log_in, server))
    except TimeoutError:
        yield not_sent(NotSent("mail_slow", at=_place(server)))
    except NotSent as error:
        yield not_sent(error)
    else:
        yield good("mail_login" if server.user else "mail", at=_place(server))


def _log_in(server: MailServer) -> None:
    with mail.MailLine(server) as line:
        line.open()


def _place(server: MailServer) -> str:
    return f"{server.host}:{server.port}"


def not_sent(error: NotSent) -> Finding:
    """The cause as the secretary reads it, and the step that only an administrator can take."""
    code = f"remedy.{error.code}"
    return Finding(FAULT, f"{error} {say(code if code in catalogue() else 'remedy.other')}")
