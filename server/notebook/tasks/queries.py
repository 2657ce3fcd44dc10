"""Queries for members' reports on their tasks."""

from dataclasses import asdict, dataclass
from datetime import datetime
from typing import Literal

from sqlalchemy import Connection, func, insert, select

from server.notebook.tasks.tables import task_report
from server.store.rows import fetch_all
from server.store.tables.people import member

Progress = Literal["ongoing", "done", "blocked"]


@dataclass(frozen=True, slots=True)
class StoredReport:
    member_id: str
    task_id: str
    state: Progress
    text: str
    reported_at: datetime


def add(conn: Connection, report: StoredReport) -> None:
    conn.execute(insert(task_report).values(**asdict(report)))


def latest(
    conn: Connection, cell_id: str, until: datetime | None = None
) -> dict[str, StoredReport]:
    """Returns the latest progress report on each of a cell's tasks, optionally as of `until`."""
    newest = (
        select(func.max(task_report.c.n))
        .join(member, member.c.id == task_report.c.member_id)
        .where(
            member.c.cell_id == cell_id, *([task_report.c.reported_at <= until] if until else [])
        )
        .group_by(task_report.c.task_id)
        .correlate(None)
    )
    columns = task_report.c["member_id", "task_id", "state", "text", "reported_at"]
    query = select(*columns).where(task_report.c.n.in_(newest))
    return {row.task_id: row for row in fetch_all(conn, StoredReport, query)}
