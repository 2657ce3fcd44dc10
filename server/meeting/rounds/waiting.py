"""Finds the groups of a round that still get a change to its papers or draft."""

from collections.abc import Collection

from server.meeting.rounds.groups import round_sessions
from server.session.log.stages import BROKEN_OFF, GATHERING
from server.store.database import Connection
from server.store.meeting import convening as store
from server.store.tables.meeting import CellSession

UNLOGGED = ("draft", *BROKEN_OFF)  # stages in which a withdrawal cannot be logged


def waiting_groups(
    conn: Connection, session_id: str, item_id: str | None, stages: Collection[str] = GATHERING
) -> list[tuple[CellSession, str | None]]:
    """Returns the round's other unopened sessions, each with its own id of that agenda item."""
    session = store.session_by_id(conn, session_id)
    if session is None or not session.round:
        return []
    number = {item.id: item.number for item in store.agenda(conn, session_id)}.get(item_id or "")
    return [
        (row, next((item.id for item in store.agenda(conn, row.id) if item.number == number), None))
        for _, row in round_sessions(conn, session)
        if row.id != session_id and row.stage in stages and row.opened_at is None
    ]


def lock_draft_groups(
    conn: Connection, session_id: str, item_id: str | None
) -> list[tuple[CellSession, str | None]]:
    """Like `waiting_groups`, for those that an interrupted convening has left as drafts."""
    groups = waiting_groups(conn, session_id, item_id, ["draft"])
    return [(row, item) for row, item in groups if store.lock_session(conn, row.id) == "draft"]
