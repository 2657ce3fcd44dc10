"""Leases for leader election. They expire by the database's clock, not a process's."""

from datetime import timedelta

from sqlalchemy import ColumnElement, Connection, delete, false, insert, select, update
from sqlalchemy.exc import IntegrityError

from server.store.meeting.presence import database_now
from server.store.tables.main import job_lease


def acquire(conn: Connection, name: str, holder: str, seconds: int, seat: str = "") -> bool:
    """Acquires or renews a lease. False while another process holds it.

    `seat` is a supervisor's slot id. At most one live process has it, because a successor
    starts only after its predecessor died. So a holder `<seat>/…` is this process or a dead
    one.
    """
    now = database_now(conn)
    expires_at = now + timedelta(seconds=seconds)
    renewed = conn.execute(
        update(job_lease)
        .where(
            job_lease.c.name == name,
            (job_lease.c.holder == holder) | (job_lease.c.expires_at < now) | _gone(seat),
        )
        .values(holder=holder, expires_at=expires_at)
    )
    if renewed.rowcount == 1:
        return True
    try:
        with conn.begin_nested():
            conn.execute(insert(job_lease).values(name=name, holder=holder, expires_at=expires_at))
    except IntegrityError:
        return False
    return True


def _gone(seat: str) -> ColumnElement[bool]:
    return job_lease.c.holder.startswith(f"{seat}/", autoescape=True) if seat else false()


def holders(conn: Connection, prefix: str, lasting: int = 0) -> dict[str, str]:
    """Holders by name, of the leases that begin so and hold for at least so many seconds."""
    until = database_now(conn) + timedelta(seconds=lasting)
    query = select(job_lease.c.name, job_lease.c.holder).where(
        job_lease.c.name.startswith(prefix, autoescape=True), job_lease.c.expires_at > until
    )
    return {row.name: row.holder for row in conn.execute(query)}


def is_held(conn: Connection, name: str) -> bool:
    """Whether any process holds the lease now."""
    now = database_now(conn)
    query = select(job_lease.c.name).where(job_lease.c.name == name, job_lease.c.expires_at > now)
    return conn.execute(query).first() is not None


def release(conn: Connection, name: str, holder: str) -> None:
    conn.execute(delete(job_lease).where(job_lease.c.name == name, job_lease.c.holder == holder))
