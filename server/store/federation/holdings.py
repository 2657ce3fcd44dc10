"""Queries to reconcile the reports a committee holds with the receipts a cell has."""

from collections.abc import Mapping, Sequence
from typing import Any

from sqlalchemy import Connection, select, update

from server.store.federation.rows import InboxRow, SentReport
from server.store.rows import fetch_all
from server.store.tables.federation import inbox, inbox_former, outbox, peer


def report_states(conn: Connection, peer_id: str) -> dict[str, str]:
    """The state of each report, by its SHA-256."""
    former = conn.execute(select(inbox_former.c.sha256).filter_by(peer_id=peer_id)).scalars()
    found = dict.fromkeys(former, "returned")
    newest = conn.execute(select(inbox.c.sha256, inbox.c.state).filter_by(peer_id=peer_id))
    return found | {row.sha256: row.state for row in newest}


def acknowledged(conn: Connection, peer_id: str) -> Sequence[SentReport]:
    """Every version that was sent, the oldest first."""
    query = (
        select(outbox, peer.c.url, peer.c.spki)
        .join(peer, peer.c.id == outbox.c.peer_id)
        .where(peer.c.id == peer_id, outbox.c.kind == "report", outbox.c.state == "acknowledged")
    )
    return fetch_all(conn, SentReport, query.order_by(outbox.c.created_at))


def restore(conn: Connection, row: InboxRow, values: Mapping[str, Any]) -> None:
    same = {"peer_id": row.peer_id, "session_id": row.session_id, "sha256": row.sha256}
    conn.execute(update(inbox).filter_by(**same).values(**values))
