"""Adds notifications to the outbox, in the same transaction as the change they report."""

from datetime import datetime
from typing import Literal

from server.accounts.messages.timing import reminders
from server.store.accounts import messages as store
from server.store.caller import Actor
from server.store.database import Connection

CHANNELS = ("email", "sms")


def enqueue_notifications(
    conn: Connection,
    actor: Actor,
    session_id: str,
    starts_at: datetime,
    news: Literal["summons", "moved", "cancelled"],
) -> None:
    """Queues a message for everybody summoned, on every channel.

    Whether a person has that channel is checked at sending. Unsent messages about the
    session are obsolete and are dropped, including reminders of the old time.
    """
    store.drop_unsent(conn, session_id)
    due: dict[str, datetime] = {news: actor.now}
    if news != "cancelled":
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
        for member_id in store.summoned_member_ids(conn, session_id)
        for way in CHANNELS
        for kind, time in due.items()
    ]
    store.put(conn, rows)
