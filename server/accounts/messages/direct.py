"""E-mail and SMS from the committee to its officers, and to members without an account there.

They contain at most a link, and no content.
"""

from datetime import datetime
from typing import Literal

from server.accounts.messages.mail import Mail, plain_mail
from server.accounts.messages.queries import messages
from server.accounts.messages.timing import LINK_LIFETIME, defer_past_quiet_hours
from server.accounts.messages.wording import without_diacritics
from server.base.keys import Keyring
from server.base.texts import say
from server.base.times import date_vi
from server.config import Config
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.tables.messages import MessageRow

TOKEN_LENGTH = 32  # hex digits: 128 bits
# `write` and `answered` lead to the opinions page; `reports` goes to an officer.
Kind = Literal["confirm", "code", "write", "answered", "reports"]
OFFICER_PAGE = "/cap-tren"


def channels(config: Config) -> list[str]:
    """Returns the configured message channels. The demo simulates SMS."""
    usable = {"email": config.mail, "sms": config.sms or config.demo}
    return [way for way, settings in usable.items() if settings]


def token_of(keys: Keyring, message_id: str) -> str:
    """Derives a message's link token from the keys, so the database alone cannot yield it."""
    return keys.mac("message-link", message_id.encode())[:TOKEN_LENGTH]


def link_of(services: CoreServices, message_id: str, kind: str = "confirm") -> str:
    """The token follows `#`, which browsers do not send, so no proxy can log it."""
    if kind == "reports":  # the officer signs in, so the link has no token
        return f"{services.config.public_url}{OFFICER_PAGE}"
    page = "/xac-nhan" if kind == "confirm" else "/gop-y"
    return f"{services.config.public_url}{page}#{token_of(services.keys, message_id)}"


def enqueue(
    conn: Connection,
    message_id: str,
    way: str,
    to: str,
    held_at: datetime,
    now: datetime,
    kind: Kind = "confirm",
) -> None:
    """Queues a message with a link, by default to confirm the session held at `held_at`."""
    values = {"id": message_id, "kind": kind, "way": way, "recipient": to}
    times = {"starts_at": held_at, "due_at": now, "next_try_at": now}
    messages.put(conn, [{**values, **times, "state": "waiting"}])


def skip_or_postpone(message: MessageRow, now: datetime) -> dict[str, object] | None:
    expires_at = message.due_at + LINK_LIFETIME
    if now >= expires_at:
        return {"state": "failed", "error": message.error or say("outgoing.error.expired")}
    if message.kind == "write":  # the member has just asked for it
        return None
    if (later := defer_past_quiet_hours(now, expires_at)) > now:
        return {"next_try_at": later, "error": say("outgoing.error.night")}
    return None


def mail(services: CoreServices, message: MessageRow) -> Mail:
    subject = _say("subject", services, message)
    text = _say("letter", services, message)
    return plain_mail(services.config, message.id, message.recipient, subject, text)


def sms_text(services: CoreServices, message: MessageRow) -> str:
    return without_diacritics(_say("short", services, message))


def _say(part: str, services: CoreServices, message: MessageRow) -> str:
    return say(
        f"outgoing.{message.kind}.{part}",
        committee=services.config.name,
        day=date_vi(message.starts_at),
        days=LINK_LIFETIME.days,
        link=link_of(services, message.id, message.kind),
    )
