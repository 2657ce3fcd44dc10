"""Leases for leader election. They expire by the database's clock, not a process's."""

import re
from collections.abc import Collection
from datetime import timedelta

from sqlalchemy import Connection, bindparam, delete, select, update

from server.store.meeting.presence import database_now
from server.store.rows import insert_if_absent
from server.store.tables.ops import job_lease

# Built once: these run every few seconds for as long as the installation does.
_RENEW = (
    update(job_lease)
    .where(
        job_lease.c.name == bindparam("lease"),
        (job_lease.c.holder == bindparam("by"))
        | (job_lease.c.expires_at < bindparam("now"))
        | job_lease.c.holder.like(bindparam("predecessors"), escape="\\"),
    )
    .values(holder=bindparam("by"), expires_at=bindparam("until"))
)
_HOLDERS = select(job_lease.c.name, job_lease.c.holder).where(
    job_lease.c.name.like(bindparam("names"), escape="\\"),
    job_lease.c.expires_at > bindparam("until"),
)


def acquire(conn: Connection, name: str, holder: str, seconds: int, seat: str = "") -> bool:
    """Acquires or renews a lease. Returns False while another process holds it.

    `seat` is a supervisor's slot id. A successor starts only after its predecessor died, so a
    holder `<seat>/…` is this process or a dead one.
    """
    now = database_now(conn)
    expires_at = now + timedelta(seconds=seconds)
    predecessors = _starting_with(f"{seat}/") if seat else None
    renewed = conn.execute(
        _RENEW,
        {
            "lease": name,
            "by": holder,
            "now": now,
            "until": expires_at,
            "predecessors": predecessors,
        },
    )
    if renewed.rowcount == 1:
        return True
    row = {"name": name, "holder": holder, "expires_at": expires_at}
    return insert_if_absent(conn, job_lease, row)


def _starting_with(prefix: str) -> str:
    """Returns the LIKE pattern of all texts with this prefix."""
    return re.sub(r"[\\%_]", r"\\\g<0>", prefix) + "%"


def holders(conn: Connection, prefix: str, lasting: int = 0) -> dict[str, str]:
    """Returns the holders, by name, of leases with this prefix valid for `lasting` seconds."""
    until = database_now(conn) + timedelta(seconds=lasting)
    rows = conn.execute(_HOLDERS, {"names": _starting_with(prefix), "until": until})
    return {row.name: row.holder for row in rows}


def is_held(conn: Connection, name: str) -> bool:
    now = database_now(conn)
    query = select(job_lease.c.name).where(job_lease.c.name == name, job_lease.c.expires_at > now)
    return conn.execute(query).first() is not None


def was_taken(conn: Connection, name: str) -> bool:
    """Whether the lease is held or has expired."""
    query = select(job_lease.c.name).where(job_lease.c.name == name)
    return conn.execute(query).first() is not None


def extend(conn: Connection, names: Collection[str], seconds: int) -> None:
    """Lets the last holders keep these leases, even expired ones, for at least `seconds`."""
    until = database_now(conn) + timedelta(seconds=seconds)
    ending = update(job_lease).where(job_lease.c.name.in_(names), job_lease.c.expires_at < until)
    conn.execute(ending.values(expires_at=until))


def release(conn: Connection, name: str, holder: str) -> None:
    conn.execute(delete(job_lease).where(job_lease.c.name == name, job_lease.c.holder == holder))
