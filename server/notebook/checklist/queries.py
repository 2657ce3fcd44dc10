"""Queries for the secretary's checklist."""

from collections.abc import Sequence

from sqlalchemy import Connection, select

from server.session.log.stages import Stage
from server.store.rows import fetch_all
from server.store.tables.meeting import SessionRow, session
from server.store.tables.people import cell

_STAGES = ("draft", *map(str, Stage))


def cell_sessions(conn: Connection, cell_id: str) -> Sequence[SessionRow]:
    """Returns a cell's sessions by start time, including drafts but not rehearsals."""
    query = select(session).where(session.c.cell_id == cell_id, session.c.stage.in_(_STAGES))
    return fetch_all(conn, SessionRow, query.order_by(session.c.starts_at, session.c.created_at))


def lock_cell(conn: Connection, cell_id: str) -> None:
    conn.execute(select(cell.c.id).where(cell.c.id == cell_id).with_for_update(key_share=True))
