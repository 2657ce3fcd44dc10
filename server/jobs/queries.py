"""The stored status of each background job."""

from collections.abc import Iterable
from dataclasses import asdict

from sqlalchemy import Connection, delete, insert, select

from server.store.rows import fetch_all
from server.store.tables.ops import JobStatus, job


def all_statuses(conn: Connection) -> list[JobStatus]:
    return fetch_all(conn, JobStatus, select(job).order_by(job.c.name))


def replace_all(conn: Connection, statuses: Iterable[JobStatus]) -> None:
    """Replaces all stored job statuses, which drops jobs that no longer exist."""
    conn.execute(delete(job))
    conn.execute(insert(job), [asdict(status) for status in statuses])
