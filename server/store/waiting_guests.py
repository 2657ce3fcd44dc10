"""Leases of online guests. Each poll of a guest's page renews one."""

from datetime import timedelta

from sqlalchemy import Connection, delete

from server.store import leases
from server.store.meeting.presence import database_now
from server.store.tables.ops import job_lease

_PREFIX = "guest/"


def renew(conn: Connection, guest: str, lasting: timedelta) -> None:
    """Renews a guest's lease and deletes the expired leases of other guests."""
    expired = job_lease.c.expires_at < database_now(conn)
    conn.execute(delete(job_lease).where(job_lease.c.name.startswith(_PREFIX), expired))
    leases.acquire(conn, _PREFIX + guest, guest, int(lasting.total_seconds()))


def polling(conn: Connection) -> frozenset[str]:
    """Returns the guests of all sessions whose lease has not expired."""
    return frozenset(leases.holders(conn, _PREFIX).values())
