"""Process heartbeats: each running process renews a lease of its own."""

from datetime import datetime, timedelta

from sqlalchemy import Connection, bindparam, delete, insert, select, update

from server.store.tables.ops import job_lease

LASTS = timedelta(seconds=20)
_RENEW = (
    update(job_lease)
    .where(job_lease.c.name == bindparam("lease"))
    .values(expires_at=bindparam("until"))
)


def beat(conn: Connection, role: str, instance: str, now: datetime) -> None:
    """Renews this process's heartbeat. The first call also deletes long-expired ones."""
    name = f"alive/{role}/{instance}"
    until = now + LASTS
    done = conn.execute(_RENEW, {"lease": name, "until": until})
    if done.rowcount == 0:
        conn.execute(insert(job_lease).values(name=name, holder=instance, expires_at=until))
        silent = now - LASTS
        conn.execute(
            delete(job_lease).where(
                job_lease.c.name.like(f"alive/{role}/%"), job_lease.c.expires_at < silent
            )
        )


def any_alive(conn: Connection, role: str, now: datetime) -> bool:
    query = select(job_lease.c.name).where(
        job_lease.c.name.like(f"alive/{role}/%"), job_lease.c.expires_at > now
    )
    return conn.execute(query).first() is not None


def is_server_running(conn: Connection, now: datetime) -> bool:
    """Returns whether an application or a worker runs on this database."""
    return any(any_alive(conn, role, now) for role in ("app", "worker"))


def end(conn: Connection, role: str, instance: str) -> None:
    conn.execute(delete(job_lease).where(job_lease.c.name == f"alive/{role}/{instance}"))
