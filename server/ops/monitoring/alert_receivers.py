"""Alert receivers: the webhook and e-mail addresses that the administrator set.

Alerts are sent nowhere else.
"""

import asyncio
from collections.abc import Sequence
from datetime import datetime
from typing import Any, Protocol

import httpx

from server.base.settings.messages import MailServer
from server.base.texts import say
from server.base.times import hour_vi
from server.config import Config
from server.ops.alarm_texts import describe_alarm
from server.ops.condition import Alarm
from server.ops.monitoring.alerting import AlertNotification

TIMEOUT = 10.0  # seconds


class AlertReceiver(Protocol):
    """A destination for alerts.

    `name` is the key of its stored alert state. `kind` is safe to log.
    """

    name: str
    kind: str

    async def send(
        self, found: Sequence[AlertNotification], standing: Sequence[Alarm] = ()
    ) -> None:
        """Returns once the receiver has accepted it; raises the error otherwise."""
        ...


def receivers(config: Config) -> list[AlertReceiver]:
    found: list[AlertReceiver] = []
    if config.upkeep.webhook:
        found.append(WebhookReceiver(config))
    if config.mail:
        found += [EmailReceiver(config, config.mail, address) for address in config.upkeep.mail_to]
    return found


def format_alert(
    config: Config, found: Sequence[AlertNotification], standing: Sequence[Alarm]
) -> tuple[str, str]:
    """The subject and text of an alert. `standing` is every active alarm, new or not."""
    kinds = {one.what for one in found} | ({"stands"} if standing else set())
    kind = next(kind for kind in ("began", "stands", "over") if kind in kinds)
    parts = []
    for one in found:
        if one.alarm is None:
            parts.append(say("alarm_mail.over_line", title=title_of(one)))
            continue
        words = describe_alarm(one.alarm)
        dated = any(isinstance(value, datetime) for value in one.alarm.params.values())
        line = say("alarm_mail.line", title=words.title, since=hour_vi(one.since))
        parts.append(f"{f'{words.title}.' if dated else line}\n{words.todo}")
    notified_codes = {one.code for one in found}
    if others := [
        describe_alarm(alarm).title for alarm in standing if alarm.code not in notified_codes
    ]:
        parts.append("\n".join(say("alarm_mail.still_line", title=title) for title in others))
    parts.append(say("alarm_mail.page", url=f"{config.public_url}/quan-tri?phan=health"))
    return say(f"alarm_mail.{kind}", name=config.name), "\n\n".join(parts)


def title_of(one: AlertNotification) -> str:
    return describe_alarm(one.alarm).title if one.alarm else say(f"alarm.{one.code}.name")


class WebhookReceiver:
    """POST of JSON; `text` is what chat programs show."""

    name = kind = "webhook"

    def __init__(self, config: Config) -> None:
        self._config = config

    async def send(
        self, found: Sequence[AlertNotification], standing: Sequence[Alarm] = ()
    ) -> None:
        subject, text = format_alert(self._config, found, standing)
        body: dict[str, Any] = {
            "text": f"{subject}\n\n{text}",
            "installation": self._config.name,
            "url": self._config.public_url,
            "alarms": [_alert_payload(one) for one in found],
        }
        trusted = httpx.create_ssl_context(trust_env=False)  # the public authorities
        trusted.load_default_certs()  # and those of this machine, SSL_CERT_FILE among them
        async with httpx.AsyncClient(timeout=TIMEOUT, trust_env=False, verify=trusted) as client:
            answer = await client.post(self._config.upkeep.webhook, json=body)
            if not answer.is_success:  # a redirection too: it was set to go there and no further
                raise WebhookRefused(f"status {answer.status_code}")


class EmailReceiver:
    """E-mail to one address."""

    kind = "mail"

    def __init__(self, config: Config, server: MailServer, address: str) -> None:
        self.name = address
        self._config, self._server = config, server

    async def send(
        self, found: Sequence[AlertNotification], standing: Sequence[Alarm] = ()
    ) -> None:
        from server.accounts.messages.mail import send  # most processes never need it

        subject, text = format_alert(self._config, found, standing)
        missed = await asyncio.to_thread(send, self._server, [self.name], subject, text)
        for error in missed.values():
            raise error


class WebhookRefused(Exception):
    """The address answered, and did not take the alarm."""


def _alert_payload(one: AlertNotification) -> dict[str, Any]:
    words = {"title": title_of(one), "todo": describe_alarm(one.alarm).todo if one.alarm else ""}
    urgent = one.alarm.urgent if one.alarm else False
    since = one.since.isoformat()
    return {"code": one.code, "state": one.what, "urgent": urgent, "since": since, **words}
