"""Logs legal holds and withdrawn requests for destruction, which peers return after a restore."""

from collections.abc import Mapping
from datetime import datetime
from typing import Any, Literal

from sqlalchemy import Connection, exists, select

from server.store import revocations
from server.store.archive.retention import RetentionSubject
from server.store.tables.federation import StateKind
from server.store.tables.ops import DisposalKind, disposal
from server.store.tables.oversight import inbox
from server.store.tables.recordings import kept_recording

Holdable = Literal["recording", DisposalKind]
KINDS: dict[Holdable, StateKind] = {
    "recording": "recording_hold",
    "papers": "papers_hold",
    "documents": "documents_hold",
    "ballots": "ballots_hold",
}


def record(
    conn: Connection,
    session: RetentionSubject,
    what: Holdable,
    asked: Mapping[str, str] | None,
    changes: Mapping[str, Any],
    now: datetime,
) -> None:
    """Logs what a retention action `changes`. `asked` is the request that was pending before."""
    if "hold" in changes:
        hold = changes["hold"] or {}
        revocations.record_state(conn, KINDS[what], session.id, now, peer=session.peer_id, **hold)
    if asked and "asked" in changes:
        revocations.record(conn, "withdrawal", session.id, now, what=what, asked=asked["time"])


def without_report(conn: Connection, peer_id: str) -> set[str]:
    """Returns the peer's sessions whose hold is back after a restore, but not yet their report."""
    files, recordings = (
        select(table.c.session_id).where(
            table.c.hold.is_not(None), ~exists().where(inbox.c.session_id == table.c.session_id)
        )
        for table in (disposal, kept_recording)
    )
    return {
        session_id
        for session_id in conn.scalars(files.union(recordings)).all()
        for kind in KINDS.values()
        for row in revocations.history(conn, kind, session_id)
        if row.detail["peer"] == peer_id
    }
