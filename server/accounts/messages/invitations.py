"""Messages with the link by which somebody sets their first password.

They enter the queue a few at a time, so that a summons never waits behind thousands.
"""

from dataclasses import asdict, dataclass
from datetime import datetime, timedelta

from server.accounts.messages import direct
from server.accounts.messages.mail import Mail, plain_mail
from server.accounts.messages.queries import invitations, messages
from server.accounts.messages.queue import CHANNELS
from server.accounts.messages.timing import INVITATION_LASTS, defer_past_quiet_hours
from server.accounts.messages.wording import without_diacritics
from server.base.keys import Keyring
from server.base.texts import say
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.tables.messages import MessageRow

AT_A_TIME = 20
MAX_PENDING = 200  # invitations awaiting a retry, at which no more are released
TRIED_FOR = timedelta(days=2)


@dataclass(frozen=True, slots=True)
class InvitationMessage(MessageRow):
    name: str
    phone: str  # the invitee's sign-in number


def token_of(keys: Keyring, link_id: str) -> str:
    """Derives an invitation's token on demand, so that it is never stored."""
    return keys.mac("invitation-link", link_id.encode())[: direct.TOKEN_LENGTH]


def link_of(services: CoreServices, link_id: str) -> str:
    return f"{services.config.public_url}/mot-lan#{token_of(services.keys, link_id)}"


async def release_next(services: CoreServices, way: str) -> None:
    now = services.clock()
    database = services.database
    if way in CHANNELS and not _is_night(now) and await database.read(invitations.has_held, way):
        await database.write(
            invitations.release, way, now, most=AT_A_TIME, most_pending=MAX_PENDING
        )


def addressed(conn: Connection, message: MessageRow, now: datetime) -> InvitationMessage | None:
    """Adds the invitee's name and phone to a queued invitation message.

    Deletes the message and returns None if its link is no longer valid.
    """
    if (invited := invitations.invited_by_link(conn, message.id)) is None:
        messages.drop(conn, message.id)
        invitations.end_link(conn, message.id, now)
        return None
    return InvitationMessage(**asdict(message), **asdict(invited))


def skip_or_postpone(
    conn: Connection, message: InvitationMessage, now: datetime
) -> dict[str, object] | None:
    """Returns column updates that expire an invitation message or defer it until morning.

    If it can be sent now, extends its link's expiry and returns None.
    """
    if now >= message.due_at + TRIED_FOR:
        return {"state": "failed", "error": message.error or say("outgoing.error.expired")}
    if _is_night(now):
        return {"next_try_at": defer_past_quiet_hours(now, now + TRIED_FOR)}
    invitations.set_expiry(conn, message.id, now + INVITATION_LASTS)
    return None


def mail(services: CoreServices, message: InvitationMessage) -> Mail:
    subject = _say("subject", services, message)
    text = _say("letter", services, message)
    return plain_mail(services.config, message.id, message.recipient, subject, text)


def sms_text(services: CoreServices, message: InvitationMessage) -> str:
    return without_diacritics(_say("short", services, message))


def _say(part: str, services: CoreServices, message: InvitationMessage) -> str:
    return say(
        f"outgoing.invite.{part}",
        sender=services.config.name,
        name=message.name,
        phone=message.phone,
        days=INVITATION_LASTS.days,
        link=link_of(services, message.id),
    )


def _is_night(now: datetime) -> bool:
    return defer_past_quiet_hours(now, now + TRIED_FOR) > now
