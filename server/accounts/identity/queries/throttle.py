"""Queries for brute-force throttling: failed attempts per key.

A key is the hash of a client address, or of an address and an account.
"""

from datetime import datetime

from sqlalchemy import Connection, bindparam, delete, select, update

from server.accounts.identity.tables import ThrottleRow, throttle
from server.store.rows import KEYS, fetch_first, insert_if_absent

_IS_KEY = throttle.c.key == bindparam("hash")
_LOCK = select(throttle).where(_IS_KEY).with_for_update()
_RECORD = update(throttle).where(_IS_KEY)
_FORGET = delete(throttle).where(throttle.c.key.in_(KEYS))
_REFUND = (
    update(throttle)
    .where(throttle.c.key.in_(KEYS), throttle.c.failures > 0)
    .values(failures=throttle.c.failures - 1)
)
_FORGET_OLDER = delete(throttle).where(throttle.c.last_at < bindparam("before"))


def lock_row(conn: Connection, key: str, now: datetime) -> ThrottleRow:
    """Locks and returns a throttle key's row, creating it if needed."""
    while (row := fetch_first(conn, ThrottleRow, _LOCK, {"hash": key})) is None:
        # The insert waits for a concurrent attempt, which may delete the row again.
        insert_if_absent(conn, throttle, {"key": key, "failures": 0, "last_at": now})
    return row


def record(
    conn: Connection, key: str, count: int, now: datetime, blocked_until: datetime | None
) -> None:
    values = {"failures": count, "last_at": now, "blocked_until": blocked_until}
    conn.execute(_RECORD, {"hash": key, **values})


def forget(conn: Connection, keys: list[str]) -> None:
    conn.execute(_FORGET, {"keys": keys})


def refund_attempt(conn: Connection, keys: list[str]) -> None:
    conn.execute(_REFUND, {"keys": keys})


def any_above(conn: Connection, prefix: str, failures: int, since: datetime) -> bool:
    """Returns whether any recently used key with this prefix has more than `failures`."""
    query = select(throttle.c.key).where(
        throttle.c.key.startswith(prefix, autoescape=True),
        throttle.c.failures > failures,
        throttle.c.last_at > since,
    )
    return conn.execute(query.limit(1)).first() is not None


def forget_older(conn: Connection, before: datetime) -> None:
    conn.execute(_FORGET_OLDER, {"before": before})
