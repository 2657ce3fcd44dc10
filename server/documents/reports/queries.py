"""Queries for report files and for sessions whose report or log hash the committee awaits."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import Connection, delete, func, insert, select, update

from server.session.log.stages import ENDED, RUNNING
from server.store.federation.routing import may_be_bound_to
from server.store.rows import fetch_first
from server.store.tables.documents import ReportRow, report
from server.store.tables.federation import outbox
from server.store.tables.meeting import session

_RUNNING = [stage.value for stage in RUNNING]
_ENDED = [stage.value for stage in ENDED]


def running(conn: Connection, committee_id: str | None = None) -> Sequence[str]:
    """Returns the ids of the running sessions, optionally only those for one committee."""
    query = select(session.c.id).where(session.c.stage.in_(_RUNNING), may_be_bound_to(committee_id))
    return conn.execute(query).scalars().all()


def unreported(conn: Connection, since: datetime | None = None) -> Sequence[str]:
    """Returns the ids of held sessions whose newest report the committee has not acknowledged."""
    done = (
        select(func.count())
        .where(
            outbox.c.session_id == session.c.id,
            outbox.c.kind == "report",
            outbox.c.state == "acknowledged",
        )
        .scalar_subquery()
    )
    query = select(session.c.id).where(
        session.c.stage.in_(_ENDED),
        session.c.opened_at.is_not(None),
        done < session.c.corrections + 1,
    )
    if since:
        query = query.where(session.c.closed_at >= since)
    return conn.execute(query.order_by(session.c.closed_at)).scalars().all()


def recently_ended(
    conn: Connection, since: datetime, committee_id: str | None = None
) -> Sequence[str]:
    """Returns the ids of the sessions ended `since`, for the committee to countersign their end.

    Includes sessions cancelled before opening, so that the committee does not wait for them.
    """
    query = select(session.c.id).where(session.c.stage.in_(_ENDED), session.c.closed_at >= since)
    return conn.execute(query.where(may_be_bound_to(committee_id))).scalars().all()


def put_review(conn: Connection, message_id: str, body: str) -> None:
    """Stores the committee's review of a sent report, a ReportStatus as JSON."""
    conn.execute(update(outbox).where(outbox.c.id == message_id).values(body=body))


def version(conn: Connection, session_id: str) -> int:
    """Returns the version number of a session's latest report: 1 plus its corrections."""
    query = select(session.c.corrections).where(session.c.id == session_id)
    return int(conn.execute(query).scalar_one()) + 1


def file_row(conn: Connection, session_id: str, kind: str, form: str) -> ReportRow | None:
    query = select(report).where(
        report.c.session_id == session_id, report.c.kind == kind, report.c.form == form
    )
    return fetch_first(conn, ReportRow, query)


def put_files(conn: Connection, session_id: str, rows: Sequence[Mapping[str, Any]]) -> None:
    """Replaces the rows that describe a session's rendered report files."""
    conn.execute(delete(report).where(report.c.session_id == session_id))
    conn.execute(insert(report), [{"session_id": session_id, **row} for row in rows])
