"""Checks of email and SMS settings, and test messages (`chibo check --send`).

Test messages are neither recorded nor retried.
"""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from datetime import UTC, datetime
from functools import partial
from urllib.parse import urlsplit

import httpx

from server.accounts.messages import mail, sms
from server.accounts.messages.failures import NotSent
from server.base.connection_failures import certificate_error
from server.base.error_causes import error_text
from server.base.names import normalise_phone
from server.base.settings.messages import MailServer, mail_address
from server.base.texts import say
from server.config import Config
from server.ops.condition import Alarm
from server.ops.monitoring.alert_receivers import AlertReceiver, WebhookRefused, receivers
from server.ops.monitoring.alerting import AlertNotification
from server.ops.setup.finding import FAULT, GOOD, CheckResult, fault, good, note
from server.ops.setup.timeouts import run_async_with_timeout, run_with_timeout

ALARM = "alarm"
SENDS = 45.0  # total timeout per message in seconds; longer than any sender's own
LOGS_IN = 25.0  # total login timeout in seconds; longer than the mail sender's own


def send_test_messages(config: Config, destinations: Iterable[str]) -> Iterator[CheckResult]:
    """Sends one test e-mail, SMS or alarm to each distinct destination."""
    for channel, to in dict.fromkeys(map(_parse_destination, destinations)):
        if channel == ALARM:
            yield from _alarms(config)
        elif channel:
            yield _message(config, channel, to)
        else:
            yield CheckResult(FAULT, say("trial.nobody", to=to))


def _parse_destination(text: str) -> tuple[str, str]:
    if text.strip().lower() == ALARM:
        return ALARM, ""
    if address := mail_address(text):
        return "email", address
    if number := normalise_phone(text):
        return "sms", number
    return "", text


def _message(config: Config, way: str, to: str) -> CheckResult:
    try:
        return (_send_email if way == "email" else _send_sms)(config, to)
    except NotSent as error:
        return _failed(to, send_failure(error).text)
    except TimeoutError:
        return _failed(to, say("trial.slow", seconds=round(SENDS)))


def _send_email(config: Config, to: str) -> CheckResult:
    if config.mail is None:
        raise NotSent("email_unset")
    params = {"name": config.name, "url": config.public_url}
    words = say("trial.subject", **params), say("trial.letter", **params)
    for error in run_with_timeout(SENDS, partial(mail.send, config.mail, [to], *words)).values():
        raise error
    return CheckResult(GOOD, say("trial.email_sent", to=to))


def _send_sms(config: Config, to: str) -> CheckResult:
    """Sends a test SMS. It contains a link, like a summons, as some gateways refuse links."""
    if config.sms is None:
        raise NotSent("sms_unset")
    run_async_with_timeout(
        SENDS, sms.send(config.sms, to, say("trial.short", url=config.public_url))
    )
    return CheckResult(GOOD, say("trial.sms_sent", to=to))


def _alarms(config: Config) -> Iterator[CheckResult]:
    # An alarm's subject contains the installation's name, so the test marker is added to the name.
    targets = receivers(replace(config, name=say("trial.marked", name=config.name)))
    if not targets:
        yield fault("no_alarms")
    hook = urlsplit(config.upkeep.webhook).hostname  # the rest of the address is its password
    for target in targets:
        yield _alarm(target, f"webhook {hook}" if target.kind == "webhook" else target.name)


def _alarm(receiver: AlertReceiver, to: str) -> CheckResult:
    try:
        run_async_with_timeout(
            SENDS,
            receiver.send([AlertNotification("test", "began", datetime.now(UTC), Alarm("test"))]),
        )
    except NotSent as error:
        reason = send_failure(error).text
    except TimeoutError:
        reason = say("trial.slow", seconds=round(SENDS))
    except WebhookRefused as error:
        reason = say("trial.webhook_refused", said=error_text(error))
    except (httpx.HTTPError, httpx.InvalidURL, OSError, UnicodeError) as error:
        distrusted = certificate_error(error)
        reason = say("trial.webhook_certificate" if distrusted else "trial.webhook_away")
    else:
        return CheckResult(GOOD, say("trial.alarm_sent", to=to))
    return CheckResult(FAULT, say("trial.alarm_failed", to=to, why=reason))


def _failed(to: str, why: str) -> CheckResult:
    return CheckResult(FAULT, say("trial.failed", to=to, why=why))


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
