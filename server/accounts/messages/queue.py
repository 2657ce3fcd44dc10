"""Adds notifications to the outbox, in the same transaction as the change they report."""

from collections.abc import Collection, Iterable
from datetime import datetime
from typing import Literal

from server.accounts.messages.queries import messages
from server.accounts.messages.timing import NEWS_LIFETIME, reminders
from server.base.keys import new_id
from server.store.accounts.app_devices import push_copies
from server.store.caller import Actor
from server.store.database import Connection

CHANNELS = ("email", "sms")
News = Literal["summons", "moved", "relocated", "moved_both", "cancelled"]


def enqueue_notifications(
    conn: Connection,
    actor: Actor,
    session_id: str,
    starts_at: datetime,
    news: News,
) -> None:
    """Queues a message for everybody summoned, on every channel.

    Whether a person has that channel is checked at sending. Unsent messages about the
    session are obsolete and are dropped, including reminders of the old time.
    """
    messages.drop_unsent(conn, session_id)
    _enqueue(
        conn, actor, session_id, starts_at, news, messages.summoned_member_ids(conn, session_id)
    )


def enqueue_summons(
    conn: Connection, actor: Actor, session_id: str, starts_at: datetime, member_ids: Iterable[str]
) -> None:
    """Queues the summons and its reminders for members who are summoned later than the others."""
    _enqueue(conn, actor, session_id, starts_at, "summons", member_ids)


def enqueue_reminder(
    conn: Connection, actor: Actor, session_id: str, starts_at: datetime, member_ids: Iterable[str]
) -> None:
    """Queues a leader's request to read the summons and reply."""
    _enqueue(conn, actor, session_id, starts_at, "remind", member_ids)


def resend_to_new_address(conn: Connection, actor: Actor, member_id: str, way: str) -> None:
    """Queues the summonses to a member's upcoming sessions again after their address changed.

    The new message has its own id, so a delivery that is under way cannot mark it as sent.
    """
    for session_id, starts_at in messages.coming_sessions_of(conn, member_id, actor.now).items():
        messages.drop_for_members(conn, session_id, [member_id], [way])
        _enqueue(conn, actor, session_id, starts_at, "summons", [member_id], [way])


def enqueue_news(
    conn: Connection,
    kind: Literal["notice", "answer", "recovered"],
    member_ids: Collection[str],
    at: datetime,
    now: datetime,
) -> None:
    """Queues alerts of a notice, an answer or a recovery dated `at`, replacing unsent alerts.

    Nothing is queued for old news, such as what a restored cell fetches again.
    """
    if now - at >= NEWS_LIFETIME:
        return
    messages.drop_news(conn, kind, member_ids)
    match_columns = {"session_id": None, "kind": kind, "state": "waiting"}
    times = {"starts_at": at, "due_at": now, "next_try_at": now}
    rows = [
        {"id": new_id(), "member_id": member_id, "way": way, **match_columns, **times}
        for member_id in member_ids
        for way in CHANNELS
    ]
    messages.put(conn, rows)


def enqueue_push(
    conn: Connection, kind: Literal["recovery"], member_ids: Collection[str], now: datetime
) -> None:
    """Queues an alert for the members' subscribed devices only."""
    alert = {"kind": kind, "starts_at": now, "due_at": now}
    push_copies(conn, [{"member_id": member_id, **alert} for member_id in member_ids])


def _enqueue(
    conn: Connection,
    actor: Actor,
    session_id: str,
    starts_at: datetime,
    news: News | Literal["remind"],
    member_ids: Iterable[str],
    ways: Iterable[str] = CHANNELS,
) -> None:
    due: dict[str, datetime] = {news: actor.now}
    if news not in ("cancelled", "remind"):
        due |= reminders(starts_at, actor.now)
    rows = [
        {
            "id": actor.new_id(),
            "session_id": session_id,
            "member_id": member_id,
            "kind": kind,
            "way": way,
            "starts_at": starts_at,
            "state": "waiting",
            "due_at": time,
            "next_try_at": time,
        }
        for member_id in member_ids
        for way in ways
        for kind, time in due.items()
    ]
    messages.put(conn, rows)
