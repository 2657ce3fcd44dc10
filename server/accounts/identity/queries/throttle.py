"""Queries for brute-force throttling: failed attempts per key.

A key is the hash of a client address, or of an address and an account.
"""

from datetime import datetime

from sqlalchemy import Connection, delete, select, update

from server.accounts.identity.tables import ThrottleRow, throttle
from server.store.rows import fetch_first, insert_if_absent


def lock_row(conn: Connection, key: str, now: datetime) -> ThrottleRow:
    """Locks and returns a throttle key's row, creating it if needed."""
    query = select(throttle).where(throttle.c.key == key).with_for_update()
    while (row := fetch_first(conn, ThrottleRow, query)) is None:
        # The insert waits for a concurrent attempt, which may delete the row again.
        insert_if_absent(conn, throttle, {"key": key, "failures": 0, "last_at": now})
    return row


def record(
    conn: Connection, key: str, count: int, now: datetime, blocked_until: datetime | None
) -> None:
    values = {"failures": count, "last_at": now, "blocked_until": blocked_until}
    conn.execute(update(throttle).where(throttle.c.key == key).values(**values))


def forget(conn: Connection, keys: list[str]) -> None:
    conn.execute(delete(throttle).where(throttle.c.key.in_(keys)))


def refund_attempt(conn: Connection, keys: list[str]) -> None:
    has_failures = throttle.c.key.in_(keys) & (throttle.c.failures > 0)
    conn.execute(update(throttle).where(has_failures).values(failures=throttle.c.failures - 1))


def any_above(conn: Connection, prefix: str, failures: int, since: datetime) -> bool:
    """Returns whether any recently used key with this prefix has more than `failures`."""
    query = select(throttle.c.key).where(
        throttle.c.key.startswith(prefix, autoescape=True),
        throttle.c.failures > failures,
        throttle.c.last_at > since,
    )
    return conn.execute(query.limit(1)).first() is not None


def forget_older(conn: Connection, before: datetime) -> None:
    conn.execute(delete(throttle).where(throttle.c.last_at < before))
