"""Queries for the heads of access logs: our own, and the committee's that a cell holds."""

from typing import Any

from sqlalchemy import Connection, delete, insert, select

from server.store.inserting import insert_if_absent
from server.store.tables.access import AccessLineRow, access_head, access_line, held_access_head


def has_access_entry(conn: Connection, session_id: str, seq: int, digest: str) -> bool:
    query = select(access_line.c.seq).filter_by(session_id=session_id, seq=seq, hash=digest)
    return conn.execute(query).first() is not None


def reaches_access_head(conn: Connection, session_id: str) -> bool:
    """Returns whether the access log still has the entry that was last written to it."""
    head = conn.execute(select(access_head).filter_by(session_id=session_id)).first()
    return head is None or has_access_entry(conn, session_id, head.seq, head.head)


def advance_access_head(conn: Connection, line: AccessLineRow) -> None:
    """Moves the stored log head only to its direct successor, so that no loss is hidden."""
    this = {"session_id": line.session_id}
    values: dict[str, Any] = {"seq": line.seq, "head": line.hash}
    moved = access_head.update().filter_by(**this, head=line.prev).values(**values)
    if not conn.execute(moved).rowcount:
        insert_if_absent(conn, access_head, {**this, **values})


# At the cell.


def held_heads(conn: Connection, session_ids: list[str]) -> dict[str, str]:
    query = select(held_access_head).where(held_access_head.c.session_id.in_(session_ids))
    return {row.session_id: row.body for row in conn.execute(query)}


def hold_heads(conn: Connection, bodies: dict[str, str]) -> None:
    for session_id, body in bodies.items():
        conn.execute(delete(held_access_head).filter_by(session_id=session_id))
        conn.execute(insert(held_access_head).values(session_id=session_id, body=body))
