"""Outbox delivery in the worker: sends e-mail, SMS and push, and records the outcome.

A message is claimed before it is sent. It is retried only if it certainly did not go out.
If the answer is missing or unclear, or the worker is killed before it records the answer,
the state becomes `unknown`, and the secretary decides whether to send it again.
"""

import asyncio
from contextlib import AsyncExitStack
from datetime import datetime, timedelta

import structlog

from server.accounts.messages import direct, failures, invitations, news, sms, wording
from server.accounts.messages.failures import NotSent, Unconfirmed
from server.accounts.messages.invitations import InvitationMessage
from server.accounts.messages.mail import Mail, SmtpConnection
from server.accounts.messages.push import PAGES, PushConnections
from server.accounts.messages.queries import messages
from server.accounts.messages.queries.messages import AddressedMessage, NewsMessage
from server.accounts.messages.timing import defer_past_quiet_hours, is_too_late, retry_backoff
from server.accounts.messages.wording import Appointment, calendar
from server.base.names import is_generated_number
from server.base.texts import say
from server.config import Config
from server.store.accounts.app_devices import PUSH
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.meeting import presence
from server.store.tables.messages import MessageRow

BATCH_SIZE = 200  # messages looked up together
CLAIM_TIMEOUT = timedelta(minutes=5)  # longer than any server takes for one message
REST = timedelta(minutes=1)  # backoff after a mail server or gateway has failed
AFTER_FAULT = timedelta(minutes=5)  # at most, so that a corrected setting soon takes effect
DEFAULT_SESSION_MINUTES = 120  # used if the agenda gives no length
log = structlog.get_logger()


async def send_due(services: CoreServices, way: str) -> datetime | None:
    """Sends the due messages until the server cannot be used. Returns when the next is due."""
    config = services.config
    database = services.database
    clock = services.clock
    due_messages = await database.read(messages.due, way, clock(), BATCH_SIZE)
    invitation_count = 0
    async with AsyncExitStack() as stack:
        mail_settings = config.mail if due_messages and way == "email" else None
        connection = stack.enter_context(SmtpConnection(mail_settings)) if mail_settings else None
        pushes = await stack.enter_async_context(PushConnections(services))
        for message_id in due_messages:
            message = await database.write(claim, message_id, clock())
            if message is None:
                continue
            is_channel_usable = await _send_claimed(services, connection, pushes, message)
            if not is_channel_usable:
                break
            invitation_count += isinstance(message, InvitationMessage)
            if invitation_count == invitations.AT_A_TIME:  # a summons may have come meanwhile
                break
    await invitations.release_next(services, way)
    return await database.read(messages.next_due_at, way)


async def _send_claimed(
    services: CoreServices,
    smtp: SmtpConnection | None,
    pushes: PushConnections,
    message: MessageRow,
) -> bool:
    """Sends a message and records the outcome. Returns whether the channel can still be used."""
    try:
        if message.way == PUSH:
            await pushes.send(message, _page_of(message))
        else:
            await _deliver(services, smtp, message)
    except NotSent as error:
        if str(error) != message.error:
            log.warning("message_not_sent", way=message.way, kind=message.kind, why=error.code)
        await services.database.write(record_failure, message, error, services.clock())
        return error.personal  # the failure concerns this recipient only
    await services.database.write(record_success, message, services.clock())
    return True


async def _deliver(
    services: CoreServices, smtp: SmtpConnection | None, message: MessageRow
) -> None:
    config = services.config
    if config.demo:
        return  # the demo displays messages instead of sending them
    if message.way == "sms":
        if config.sms is None:
            raise NotSent("sms_unset")
        await sms.send(config.sms, address(message), _sms_text(services, message))
    elif config.mail is None or smtp is None:
        raise NotSent("email_unset")
    elif isinstance(message, AddressedMessage):
        await asyncio.to_thread(smtp.send, _member_mail(config, message))
    elif isinstance(message, InvitationMessage):
        await asyncio.to_thread(smtp.send, invitations.mail(services, message))
    elif isinstance(message, NewsMessage):
        await asyncio.to_thread(smtp.send, news.mail(config, message))
    else:
        await asyncio.to_thread(smtp.send, direct.mail(services, message))


def _sms_text(services: CoreServices, message: MessageRow) -> str:
    if isinstance(message, InvitationMessage):
        return invitations.sms_text(services, message)
    if isinstance(message, NewsMessage):
        return news.sms_text(services.config, message)
    if not isinstance(message, AddressedMessage):
        return direct.sms_text(services, message)
    link = link_to(services.config.public_url, message)
    return wording.sms_text(message.kind, message.starts_at, link)


def _member_mail(config: Config, message: AddressedMessage) -> Mail:
    assert config.mail is not None
    kind = message.kind
    starts_at = message.starts_at
    recipient_address = address(message)
    link = link_to(config.public_url, message)
    appointment = Appointment(
        session_id=message.session_id,
        starts_at=starts_at,
        lasts=timedelta(minutes=message.minutes or DEFAULT_SESSION_MINUTES),
        link=link,
        organizer=config.mail.sender,
        guest=recipient_address,
        changed_at=message.due_at,
        cancelled=kind == "cancelled",
        relocated=kind in ("relocated", "moved_both"),
    )
    return Mail(
        to=recipient_address,
        subject=wording.subject_line(kind, starts_at),
        text=wording.email_body(kind, starts_at, link),
        message_id=f"<{message.id}@{config.mail.domain}>",
        calendar=calendar(appointment) if kind in messages.SESSION_NOTIFICATION_KINDS else None,
    )


def link_to(url: str, message: MessageRow) -> str:
    """Returns the link in a message: the session's page, its entrance or its documents to sign."""
    page = {"soon": "/vao", "sign": "/ky"}.get(message.kind, "")
    return f"{url}/phien/{message.session_id}{page}"


def _page_of(message: MessageRow) -> str:
    """Returns the path of the page that a push notification opens."""
    return link_to("", message) if message.session_id else PAGES.get(message.kind, "/")


def claim(conn: Connection, message_id: str, now: datetime) -> MessageRow | None:
    """Claims a queued message for sending. Returns None if it is skipped or deferred."""
    message = (
        messages.lock_session_message(conn, message_id)
        or messages.lock_direct_message(conn, message_id)
        or messages.lock_news_message(conn, message_id)
    )
    pending = message is not None and message.state in ("waiting", "sending")
    if message is None or not pending or message.next_try_at > now:
        return None  # dropped, settled, or another worker's
    if message.kind == "invite" and (message := invitations.addressed(conn, message, now)) is None:
        return None
    if (isinstance(message, AddressedMessage) and _is_obsolete(conn, message)) or (
        isinstance(message, NewsMessage) and news.is_obsolete(message, now)
    ):
        messages.drop(conn, message_id)
        return None
    if message.state == "sending":  # its worker never recorded the outcome
        error = say(f"outgoing.error.{message.way}_interrupted")
        messages.change(conn, message_id, {"state": "unknown", "error": error})
        return None
    if (updates := _skip_or_postpone(conn, message, now)) is not None:
        messages.change(conn, message_id, updates)
        return None
    messages.change(conn, message_id, {"state": "sending", "next_try_at": now + CLAIM_TIMEOUT})
    return message


def _skip_or_postpone(
    conn: Connection, message: MessageRow, now: datetime
) -> dict[str, object] | None:
    """Returns the column updates that skip or defer a message, or None to send it now."""
    if isinstance(message, InvitationMessage):
        return invitations.skip_or_postpone(conn, message, now)
    if isinstance(message, NewsMessage):
        return news.skip_or_postpone(message, address(message), now)
    if not isinstance(message, AddressedMessage):
        return direct.skip_or_postpone(message, now)
    starts_at = message.starts_at
    recipient = address(message)
    if is_too_late(message.kind, starts_at, now):
        return {"state": "failed", "error": message.error or say("outgoing.error.late")}
    if not recipient:
        return {"state": "failed", "error": say(f"outgoing.error.no_{message.way}")}
    if (later := defer_past_quiet_hours(now, _needed_by(conn, message, now))) > now:
        return {"next_try_at": later, "error": say("outgoing.error.night")}
    if message.way == "email" and messages.already_sent_to(conn, message, recipient):
        return {"state": "sent", "sent_at": now, "error": ""}
    return None


def _needed_by(conn: Connection, message: AddressedMessage, now: datetime) -> datetime:
    """Returns when a message must arrive: by the session's start, or by an earlier start time that
    the member was told before rescheduling.
    """
    starts_at: datetime = message.starts_at
    notified_start = (
        messages.last_notified_start(conn, message)
        if message.kind in messages.SESSION_NOTIFICATION_KINDS
        else None
    )
    if notified_start is not None and now < notified_start < starts_at:
        return notified_start
    return starts_at


def _is_obsolete(conn: Connection, message: AddressedMessage) -> bool:
    """Returns whether a message about a session is obsolete, for example because its recipient has
    left the cell or already joined the session.
    """
    if message.left_at is not None and message.kind != "sign":
        return True
    if message.kind in ("cancelled", "sign"):
        return False
    if message.stage not in messages.AHEAD:
        return True
    if message.kind in messages.SESSION_NOTIFICATION_KINDS:
        return False
    devices = presence.devices(conn, [message.session_id]) if message.kind == "soon" else []
    return message.reply == "absent" or message.person in {device.person for device in devices}


def address(message: MessageRow) -> str:
    """Returns the recipient's address on the message's channel, or "" if they have none."""
    if message.way == PUSH or not isinstance(message, AddressedMessage | NewsMessage):
        return message.recipient
    if message.way == "email":
        return str(message.email)
    return "" if is_generated_number(message.phone) else str(message.phone)


def record_success(conn: Connection, message: MessageRow, now: datetime) -> None:
    messages.change(conn, message.id, {"state": "sent", "sent_at": now, "error": ""})
    failures.note_success(conn, message.way)


def record_failure(conn: Connection, message: MessageRow, error: NotSent, now: datetime) -> None:
    retry_at = now + (retry_backoff(message.due_at, now) if error.personal else REST)
    if error.concerns_administrator:
        failures.note_failure(conn, message.way, error, now)
    if error.code == "mail_relay":
        retry_at = min(retry_at, now + AFTER_FAULT)
    if isinstance(error, Unconfirmed):
        state = "unknown"
    elif error.final:
        state = "failed"
    else:
        state = "waiting"
    messages.change(
        conn, message.id, {"state": state, "next_try_at": retry_at, "error": str(error)}
    )
    if not error.personal:
        messages.postpone_channel(conn, message.way, now, retry_at, str(error))
