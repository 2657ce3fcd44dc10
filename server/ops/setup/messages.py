"""Checks that messages can be sent, with the senders that summonses and alerts use."""

from collections.abc import Iterator
from functools import partial

from server.accounts.messages import mail
from server.accounts.messages.failures import NotSent
from server.base.settings.messages import MailServer
from server.config import Config
from server.ops.setup.finding import FAULT, CheckResult, good, note
from server.ops.setup.timeouts import run_with_timeout

LOGS_IN = 25.0  # seconds, all in all; more than a summons waits for one answer


def check_mail_server(config: Config) -> Iterator[CheckResult]:
    """Checks that the mail server accepts a connection and login. Sends no mail."""
    if (server := config.mail) is None:
        return
    try:
        run_with_timeout(LOGS_IN, partial(_log_in, server))
    except TimeoutError:
        yield send_failure(NotSent("mail_slow", at=_place(server)))
    except NotSent as error:
        yield send_failure(error)
    else:
        yield good("mail_login" if server.user else "mail", at=_place(server))


def check_sms_gateway(config: Config) -> Iterator[CheckResult]:
    """Checks only the SMS gateway's settings, as a real test would send a message."""
    if config.sms is not None and not config.sms.accepted:
        yield note("sms_any_reply")


def _log_in(server: MailServer) -> None:
    with mail.SmtpConnection(server) as connection:
        connection.open()


def _place(server: MailServer) -> str:
    return f"{server.host}:{server.port}"


def send_failure(error: NotSent) -> CheckResult:
    return CheckResult(FAULT, error.with_remedy())
