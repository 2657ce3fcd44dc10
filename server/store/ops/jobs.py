"""The stored status of each background job."""

from collections.abc import Iterable
from dataclasses import asdict, dataclass
from datetime import datetime

from sqlalchemy import Connection, delete, insert, select

from server.store.rows import fetch_all
from server.store.tables.main import job


@dataclass(frozen=True, slots=True)
class JobStatus:
    name: str
    due_at: datetime  # the next run, unless a change wakes the job earlier
    last_success_at: datetime | None = None
    last_error_at: datetime | None = None
    last_error: str = ""
    failures: int = 0  # in a row


def all_statuses(conn: Connection) -> list[JobStatus]:
    return fetch_all(conn, JobStatus, select(job).order_by(job.c.name))


def replace_all(conn: Connection, statuses: Iterable[JobStatus]) -> None:
    """Replaces all stored job statuses, which drops jobs that no longer exist."""
    conn.execute(delete(job))
    conn.execute(insert(job), [asdict(status) for status in statuses])
