"""Queries for the outbox of e-mail, SMS and push."""

import datetime as dt
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from sqlalchemy import Connection, case, delete, func, insert, select, update

from server.session.log.stages import GATHERING
from server.store.accounts.app_devices import PUSH, push_copies
from server.store.rows import fetch_all, fetch_first
from server.store.tables.meeting import agenda_item, session, summons
from server.store.tables.messages import MessageRow, cell_notice, message, notice_recipient
from server.store.tables.people import member

AHEAD = tuple(map(str, GATHERING))  # session stages in which members can still be summoned
# The kinds that announce a session or a change to it, as opposed to reminders.
SESSION_NOTIFICATION_KINDS = ("summons", "moved", "relocated", "moved_both", "cancelled")
_MAY_HAVE_ARRIVED = message.c.state.in_(("sent", "unknown"))


def summoned_member_ids(conn: Connection, session_id: str) -> Sequence[str]:
    """Returns the ids of the members summoned to a session who have not left the cell."""
    query = (
        select(summons.c.member_id)
        .join(member, member.c.id == summons.c.member_id)
        .where(summons.c.session_id == session_id, member.c.left_at.is_(None))
    )
    return conn.execute(query.order_by(summons.c.person)).scalars().all()


def put(conn: Connection, rows: Sequence[Mapping[str, Any]]) -> None:
    """Queues messages, plus a push for each subscribed device of the receiving members."""
    if rows:
        conn.execute(insert(message), [dict(row) for row in rows])
        push_copies(conn, rows)


def change(conn: Connection, message_id: str, values: Mapping[str, Any]) -> None:
    conn.execute(update(message).where(message.c.id == message_id).values(**values))


def drop(conn: Connection, message_id: str) -> None:
    conn.execute(delete(message).where(message.c.id == message_id))


def drop_unsent(conn: Connection, session_id: str) -> None:
    conn.execute(delete(message).where(message.c.session_id == session_id, ~_MAY_HAVE_ARRIVED))


def due(conn: Connection, way: str, now: datetime, limit: int) -> Sequence[str]:
    """Returns the ids of a channel's due messages, longest waiting first and invitations last.

    This includes messages that a worker claimed and never finished.
    """
    query = (
        select(message.c.id).where(*_due_conditions(way, now)).order_by(message.c.kind == "invite")
    )
    return conn.execute(query.order_by(message.c.next_try_at).limit(limit)).scalars().all()


def next_due_at(conn: Connection, way: str) -> datetime | None:
    pending = message.c.state.in_(("waiting", "sending"))
    query = select(func.min(message.c.next_try_at)).where(pending, message.c.way == way)
    return conn.execute(query).scalar()


def postpone_channel(
    conn: Connection, way: str, now: datetime, until: datetime, error: str
) -> None:
    """Postpones every message that is due on this channel."""
    conn.execute(
        update(message).where(*_due_conditions(way, now)).values(next_try_at=until, error=error)
    )


def _due_conditions(way: str, now: datetime) -> tuple[Any, ...]:
    pending = message.c.state.in_(("waiting", "sending"))
    return (pending, message.c.way == way, message.c.next_try_at <= now)


def lock_direct_message(conn: Connection, message_id: str) -> MessageRow | None:
    """Locks and returns a message that is addressed directly rather than to a member."""
    query = select(message).filter_by(id=message_id, member_id=None).with_for_update()
    return fetch_first(conn, MessageRow, query)


@dataclass(frozen=True, slots=True)
class NewsMessage(MessageRow):
    """A queued alert that tells a member of an unread notice or reply."""

    phone: str
    email: str
    left_at: dt.date | None
    has_unread: bool  # a notice that is not withdrawn


def lock_news_message(conn: Connection, message_id: str) -> NewsMessage | None:
    """Locks and returns a message to a member that is not about a session."""
    unread_notices = select(notice_recipient).filter_by(member_id=message.c.member_id, read_at=None)
    unread = unread_notices.join(cell_notice).where(cell_notice.c.withdrawn_at.is_(None)).exists()
    query = (
        select(message, *member.c["phone", "email", "left_at"], unread.label("has_unread"))
        .join(member, member.c.id == message.c.member_id)
        .where(message.c.id == message_id, message.c.session_id.is_(None))
        .with_for_update(of=message)
    )
    return fetch_first(conn, NewsMessage, query)


def drop_news(conn: Connection, kind: str, member_ids: Collection[str]) -> None:
    """Deletes these members' messages of that kind, except any being sent."""
    conn.execute(
        delete(message).where(
            message.c.kind == kind,
            message.c.member_id.in_(member_ids),
            message.c.state != "sending",
        )
    )


@dataclass(frozen=True, slots=True)
class MemberMessage(MessageRow):
    """A message to a local cell's member about one of its sessions."""

    session_id: str
    member_id: str


@dataclass(frozen=True, slots=True)
class AddressedMessage(MemberMessage):
    """A session message with the recipient's contacts and reply, and the session's stage."""

    phone: str
    email: str
    left_at: dt.date | None
    person: str
    reply: str
    stage: str
    minutes: int


def lock_session_message(conn: Connection, message_id: str) -> AddressedMessage | None:
    """Locks and returns a session message, with its recipient's contact details and reply."""
    minutes = select(func.sum(agenda_item.c.minutes)).where(
        agenda_item.c.session_id == session.c.id
    )
    query = (
        select(
            message,
            member.c.phone,
            member.c.email,
            member.c.left_at,
            summons.c.person,
            # Whoever was refused an absence is still expected, and is reminded.
            case((summons.c.answer == "refused", "none"), else_=summons.c.reply).label("reply"),
            session.c.stage,
            func.coalesce(minutes.scalar_subquery(), 0).label("minutes"),
        )
        .join(session, session.c.id == message.c.session_id)
        .join(member, member.c.id == message.c.member_id)
        .join(
            summons,
            (summons.c.session_id == message.c.session_id)
            & (summons.c.member_id == message.c.member_id),
        )
        .where(message.c.id == message_id)
        .with_for_update(of=message)
    )
    return fetch_first(conn, AddressedMessage, query)


def already_sent_to(conn: Connection, outgoing: MessageRow, email: str) -> bool:
    """Returns whether the same message was already sent to this shared e-mail address."""
    query = (
        select(message.c.id)
        .join(member, member.c.id == message.c.member_id)
        .where(
            message.c.session_id == outgoing.session_id,
            message.c.kind == outgoing.kind,
            message.c.way == outgoing.way,
            message.c.due_at == outgoing.due_at,
            message.c.state == "sent",
            member.c.email == email,
        )
    )
    return conn.execute(query.limit(1)).first() is not None


def last_notified_start(conn: Connection, outgoing: MessageRow) -> datetime | None:
    """Returns the session start time last announced to this member on this channel."""
    query = select(message.c.starts_at).where(
        message.c.session_id == outgoing.session_id,
        message.c.member_id == outgoing.member_id,
        message.c.way == outgoing.way,
        _MAY_HAVE_ARRIVED,
    )
    return conn.execute(query.order_by(message.c.due_at.desc()).limit(1)).scalar()


def coming_sessions_of(conn: Connection, member_id: str, now: datetime) -> dict[str, datetime]:
    """Returns the start time, by id, of each upcoming session that the member is summoned to."""
    query = (
        select(session.c.id, session.c.starts_at)
        .join(summons, summons.c.session_id == session.c.id)
        .where(summons.c.member_id == member_id)
        .where(session.c.stage.in_(AHEAD), session.c.starts_at > now)
    )
    return {row.id: row.starts_at for row in conn.execute(query)}


def drop_for_members(
    conn: Connection, session_id: str, member_ids: Collection[str], ways: Collection[str] = ()
) -> None:
    """Deletes these members' notifications about a session, on these channels or on all."""
    matching = [message.c.session_id == session_id, message.c.member_id.in_(member_ids)]
    if ways:
        matching.append(message.c.way.in_(ways))
    conn.execute(delete(message).where(*matching, message.c.kind != "sign"))


def requeue_unknown(
    conn: Connection, session_id: str, member_ids: Collection[str], now: datetime
) -> None:
    """Queues these members' latest notifications again, where their outcome is unknown."""
    ids = [row.id for row in latest_notifications(conn, session_id) if row.member_id in member_ids]
    conn.execute(
        update(message)
        .where(message.c.id.in_(ids), message.c.state == "unknown")
        .values(state="waiting", next_try_at=now, error="")
    )


def latest_notifications(conn: Connection, session_id: str) -> Sequence[MemberMessage]:
    """Returns each member's latest notification about the session, by e-mail and by SMS.

    A push does not count: its service accepts it even for a phone that will never show it.
    """
    query = select(message).where(
        message.c.session_id == session_id,
        message.c.kind.in_(SESSION_NOTIFICATION_KINDS),
        message.c.way != PUSH,
    )
    rows = fetch_all(conn, MemberMessage, query.order_by(message.c.due_at))
    latest_by_recipient = {(row.member_id, row.way): row for row in rows}
    return list(latest_by_recipient.values())


def sent_lately(conn: Connection, phone: str) -> Sequence[MessageRow]:
    """Returns the last session e-mail and SMS sent to the member with this phone number.

    There is no time limit: the newest message of each channel is returned, however old it is.
    """
    query = (
        select(message)
        .join(member, member.c.id == message.c.member_id)
        .where(member.c.phone == phone, message.c.state == "sent", message.c.way != PUSH)
        .where(message.c.session_id.is_not(None))
        .order_by(message.c.sent_at.desc())
    )
    newest = {row.way: row for row in reversed(fetch_all(conn, MessageRow, query))}
    return list(newest.values())
