"""Queries for devices registered for push or offline reading, and for queueing pushes."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import ColumnElement, Connection, delete, insert, select, update

from server.base.keys import new_id
from server.store.rows import fetch_first
from server.store.tables.accounts import account, app_device, sign_in
from server.store.tables.messages import message
from server.store.tables.people import member

PUSH = "push"  # the channel; the recipient of its messages is a device's id
UNUSED = timedelta(days=120)  # then a device is forgotten
MOST = 10  # devices of one account
_NO_SUBSCRIPTION = {"endpoint": None, "p256dh": None, "auth": None}
_WITH_ACCOUNT = app_device.join(sign_in, sign_in.c.id == app_device.c.sign_in_id).join(
    account, (account.c.id == sign_in.c.account_id) & account.c.disabled.is_(False)
)


@dataclass(frozen=True, slots=True)
class AppDevice:
    id: str
    sign_in_id: str
    endpoint: str | None
    p256dh: str | None
    auth: str | None
    seen_at: datetime
    account_id: str


def by_id(conn: Connection, device_id: str, now: datetime) -> AppDevice | None:
    """Returns a device, unless it is unknown, revoked, long unused or of a disabled account."""
    query = (
        select(app_device, sign_in.c.account_id)
        .select_from(_WITH_ACCOUNT)
        .where(app_device.c.id == device_id, app_device.c.seen_at > now - UNUSED)
    )
    return fetch_first(conn, AppDevice, query)


def create(
    conn: Connection, device_id: str, account_id: str, sign_in_id: str, now: datetime
) -> None:
    """Registers a device, evicting the account's least recently used ones over the limit."""
    account_devices = (
        select(app_device.c.id).select_from(_WITH_ACCOUNT).where(account.c.id == account_id)
    )
    surplus = (
        conn.execute(account_devices.order_by(app_device.c.seen_at.desc()))
        .scalars()
        .all()[MOST - 1 :]
    )
    _forget(conn, app_device.c.id.in_(surplus) | (app_device.c.seen_at <= now - UNUSED))
    conn.execute(insert(app_device).values(id=device_id, sign_in_id=sign_in_id, seen_at=now))


def touch(conn: Connection, device_id: str, sign_in_id: str, now: datetime) -> None:
    conn.execute(
        update(app_device).filter_by(id=device_id).values(sign_in_id=sign_in_id, seen_at=now)
    )


def subscribe(conn: Connection, device_id: str, endpoint: str, p256dh: str, auth: str) -> None:
    """Stores a device's push subscription, removing that endpoint from any other device."""
    conn.execute(update(app_device).filter_by(endpoint=endpoint).values(**_NO_SUBSCRIPTION))
    values = {"endpoint": endpoint, "p256dh": p256dh, "auth": auth}
    conn.execute(update(app_device).filter_by(id=device_id).values(**values))


def unsubscribe(conn: Connection, device_id: str) -> None:
    conn.execute(update(app_device).filter_by(id=device_id).values(**_NO_SUBSCRIPTION))
    conn.execute(delete(message).filter_by(way=PUSH, recipient=device_id))


def forget(conn: Connection, device_id: str) -> None:
    _forget(conn, app_device.c.id == device_id)


def forget_revoked(conn: Connection) -> None:
    """Deletes the devices of revoked sign-ins. Call it after ending sign-ins."""
    revoked_sign_in = select(sign_in.c.id).where(
        sign_in.c.id == app_device.c.sign_in_id, sign_in.c.revoked_at.is_not(None)
    )
    _forget(conn, revoked_sign_in.exists())


def _forget(conn: Connection, which: ColumnElement[bool]) -> None:
    if ids := conn.execute(select(app_device.c.id).where(which)).scalars().all():
        conn.execute(delete(message).where(message.c.way == PUSH, message.c.recipient.in_(ids)))
        conn.execute(delete(app_device).where(app_device.c.id.in_(ids)))


def push_copies(conn: Connection, rows: Sequence[Mapping[str, Any]]) -> None:
    """Queues a push copy of each message for every subscribed device of its recipient."""
    member_ids = {row["member_id"] for row in rows if row.get("member_id")}
    devices = conn.execute(
        select(member.c.id, app_device.c.id)
        .select_from(_WITH_ACCOUNT.join(member, member.c.account_id == account.c.id))
        .where(member.c.id.in_(member_ids), app_device.c.endpoint.is_not(None))
    ).all()
    for member_id, device_id in devices:
        _queue(conn, device_id, [row for row in rows if row.get("member_id") == member_id])


def push_notice(conn: Connection, account_ids: Collection[str], now: datetime) -> None:
    """Queues a push to these accounts' devices, saying that they have a new notice."""
    query = (
        select(app_device.c.id)
        .select_from(_WITH_ACCOUNT)
        .where(account.c.id.in_(account_ids), app_device.c.endpoint.is_not(None))
    )
    for device_id in conn.execute(query).scalars().all():
        _queue(conn, device_id, [{"kind": "account", "starts_at": now, "due_at": now}])


def _queue(conn: Connection, device_id: str, rows: Sequence[Mapping[str, Any]]) -> None:
    for row in rows:
        session_id = row.get("session_id")
        push_key = {
            "way": PUSH,
            "recipient": device_id,
            "session_id": session_id,
            "kind": row["kind"],
        }
        # Pushes of one kind have the same text, so the newest replaces the others.
        conn.execute(delete(message).filter_by(**push_key))
        conn.execute(
            insert(message).values(
                **push_key,
                id=new_id(),
                member_id=row.get("member_id"),
                starts_at=row["starts_at"],
                state="waiting",
                due_at=row["due_at"],
                next_try_at=row["due_at"],
            )
        )


def push_planned(conn: Connection, device_id: str, account_id: str, now: datetime) -> None:
    """Queues for a new subscriber the reminders that were planned before it subscribed."""
    planned_messages = (
        select(message)
        .join(member, member.c.id == message.c.member_id)
        .where(member.c.account_id == account_id, message.c.way != PUSH)
        .where(message.c.state == "waiting", message.c.due_at > now)
    )
    _queue(conn, device_id, [dict(row) for row in conn.execute(planned_messages).mappings()])
