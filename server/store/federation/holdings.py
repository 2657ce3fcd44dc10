"""Queries to reconcile the reports a committee holds with the receipts a cell has."""

from collections.abc import Mapping, Sequence
from typing import Any

from sqlalchemy import Connection, RowMapping, select, update

from server.store.tables.federation import inbox, inbox_former, outbox


def report_states(conn: Connection, peer_id: str) -> dict[str, str]:
    """The state of each report, by its SHA-256."""
    former = conn.execute(select(inbox_former.c.sha256).filter_by(peer_id=peer_id)).scalars()
    found = dict.fromkeys(former, "returned")
    newest = conn.execute(select(inbox.c.sha256, inbox.c.state).filter_by(peer_id=peer_id))
    return found | {row.sha256: row.state for row in newest}


def acknowledged(conn: Connection, peer_id: str) -> Sequence[RowMapping]:
    """Every version that was sent, the oldest first."""
    query = select(outbox).filter_by(peer_id=peer_id, kind="report", state="acknowledged")
    return conn.execute(query.order_by(outbox.c.created_at)).mappings().all()


def restore(conn: Connection, row: RowMapping, values: Mapping[str, Any]) -> None:
    same = {name: row[name] for name in ("peer_id", "session_id", "sha256")}
    conn.execute(update(inbox).filter_by(**same).values(**values))
