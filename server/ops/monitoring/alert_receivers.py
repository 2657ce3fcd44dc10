"""Alert receivers: the webhook and e-mail addresses that the administrator set.

Alerts are sent nowhere else.
"""

import asyncio
from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any, Protocol

import certifi
import httpx

from server.base.settings.messages import MailServer
from server.base.texts import say
from server.base.times import hour_vi
from server.config import Config
from server.ops.alarm_texts import describe_alarm
from server.ops.condition import Alarm
from server.ops.monitoring.alerting import AlertNotification
from server.store import key_values
from server.store.database import Connection
from signaling.shared.tls import client_context

TIMEOUT = 10.0  # seconds


class AlertReceiver(Protocol):
    """A destination for operational alerts, such as a webhook or an e-mail address.

    `name` is the key of its stored alert state. `kind` is safe to log.
    """

    name: str
    kind: str

    async def send(
        self, alerts: Sequence[AlertNotification], standing: Sequence[Alarm] = ()
    ) -> None:
        """Sends the alerts, and raises if the receiver does not accept them."""
        ...


def receivers(config: Config) -> list[AlertReceiver]:
    targets: list[AlertReceiver] = []
    if config.upkeep.webhook:
        targets.append(WebhookReceiver(config))
    if config.mail:
        targets += [
            EmailReceiver(config, config.mail, address) for address in config.upkeep.mail_to
        ]
    return targets


def format_alert(
    config: Config, alerts: Sequence[AlertNotification], standing: Sequence[Alarm]
) -> tuple[str, str]:
    """The subject and text of an alert. `standing` is every active alarm, new or not."""
    kinds = {alert.what for alert in alerts} | ({"stands"} if standing else set())
    kind = next(kind for kind in ("began", "stands", "over") if kind in kinds)
    parts = [_alert_paragraph(alert) for alert in alerts]
    notified_codes = {alert.code for alert in alerts}
    other_titles = [
        describe_alarm(alarm).title for alarm in standing if alarm.code not in notified_codes
    ]
    if other_titles:
        parts.append("\n".join(say("alarm_mail.still_line", title=title) for title in other_titles))
    parts.append(say("alarm_mail.page", url=f"{config.public_url}/quan-tri?phan=health"))
    return say(f"alarm_mail.{kind}", name=config.name), "\n\n".join(parts)


def _alert_paragraph(alert: AlertNotification) -> str:
    """Describes one alert. Its start time is left out if the alarm has a time of its own."""
    if alert.alarm is None:
        return say("alarm_mail.over_line", title=title_of(alert))
    words = describe_alarm(alert.alarm)
    has_own_time = any(isinstance(value, datetime) for value in alert.alarm.params.values())
    if has_own_time:
        heading = f"{words.title}."
    else:
        heading = say("alarm_mail.line", title=words.title, since=hour_vi(alert.since))
    return f"{heading}\n{words.todo}"


def title_of(alert: AlertNotification) -> str:
    return describe_alarm(alert.alarm).title if alert.alarm else say(f"alarm.{alert.code}.name")


class WebhookReceiver:
    """Sends alerts as a JSON POST, with a `text` field for chat programs."""

    name = kind = "webhook"

    def __init__(self, config: Config) -> None:
        self._config = config

    async def send(
        self, alerts: Sequence[AlertNotification], standing: Sequence[Alarm] = ()
    ) -> None:
        subject, text = format_alert(self._config, alerts, standing)
        body: dict[str, Any] = {
            "text": f"{subject}\n\n{text}",
            "installation": self._config.name,
            "url": self._config.public_url,
            "alarms": [_alert_payload(alert) for alert in alerts],
        }
        tls_context = client_context(certifi.where())  # the public authorities
        tls_context.load_default_certs()  # and those of this machine, SSL_CERT_FILE among them
        async with httpx.AsyncClient(
            timeout=TIMEOUT, trust_env=False, verify=tls_context
        ) as client:
            answer = await client.post(self._config.upkeep.webhook, json=body)
            if not answer.is_success:  # redirects too: alerts go only to the configured URL
                raise WebhookRefused(f"status {answer.status_code}")


class EmailReceiver:
    """Sends alerts by e-mail to one address."""

    kind = "mail"

    def __init__(self, config: Config, server: MailServer, address: str) -> None:
        self.name = address
        self._config = config
        self._server = server

    async def send(
        self, alerts: Sequence[AlertNotification], standing: Sequence[Alarm] = ()
    ) -> None:
        from server.accounts.messages.mail import send  # most processes never need it

        subject, text = format_alert(self._config, alerts, standing)
        errors_by_address = await asyncio.to_thread(send, self._server, [self.name], subject, text)
        for error in errors_by_address.values():
            raise error


class WebhookRefused(Exception):
    """The webhook answered an alert with a status other than 2xx."""


def _alert_payload(alert: AlertNotification) -> dict[str, Any]:
    words = {
        "title": title_of(alert),
        "todo": describe_alarm(alert.alarm).todo if alert.alarm else "",
    }
    is_urgent = alert.alarm.urgent if alert.alarm else False
    since = alert.since.isoformat()
    return {"code": alert.code, "state": alert.what, "urgent": is_urgent, "since": since, **words}


def record_failed_receivers(
    conn: Connection, unsent: Mapping[str, datetime], now: datetime
) -> None:
    stored_times = {receiver: since.isoformat() for receiver, since in unsent.items()}
    key_values.put(conn, "unsent", stored_times, now)


def failed_receivers(conn: Connection) -> dict[str, datetime]:
    entry = key_values.get(conn, "unsent")
    stored_times = entry[0] if entry else {}
    return {receiver: datetime.fromisoformat(since) for receiver, since in stored_times.items()}
