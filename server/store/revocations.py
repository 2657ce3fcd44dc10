"""The log of withdrawn access, and the copies that this installation holds for its peers."""

import hashlib
from collections.abc import Collection
from dataclasses import asdict
from datetime import datetime
from typing import Any

from sqlalchemy import Connection, Select, Subquery, select

from server.base.keys import new_id
from server.store import comparisons
from server.store.rows import fetch_all, insert_if_absent
from server.store.tables.federation import (
    RevocationKind,
    RevocationRow,
    held_revocation,
    revocation,
)


def record(
    conn: Connection, kind: RevocationKind, subject: str, now: datetime, **detail: str
) -> RevocationRow:
    """Logs a revocation of access. Call it in the transaction that withdraws the access."""
    row = RevocationRow(f"{now:%Y-%m}", new_id(), kind, subject, detail, now)
    add(conn, row)
    return row


def add(conn: Connection, row: RevocationRow) -> bool:
    """Stores a revocation and marks it for replication. Returns False if already stored."""
    if not insert_if_absent(conn, revocation, asdict(row)):
        return False
    comparisons.mark_for_all_peers(conn, row.month)
    return True


def hold(conn: Connection, peer_id: str, month: str, record_id: str, encrypted: str) -> None:
    values = {"peer_id": peer_id, "month": month, "id": record_id, "encrypted": encrypted}
    insert_if_absent(conn, held_revocation, values)


def own(conn: Connection, month: str, ids: Collection[str]) -> list[RevocationRow]:
    query = select(revocation).filter_by(month=month).where(revocation.c.id.in_(ids))
    return fetch_all(conn, RevocationRow, query)


def held(conn: Connection, peer_id: str, month: str, ids: Collection[str]) -> dict[str, str]:
    query = select(held_revocation).filter_by(peer_id=peer_id, month=month)
    rows = conn.execute(query.where(held_revocation.c.id.in_(ids)))
    return {row.id: row.encrypted for row in rows}


def _shared(peer_id: str) -> Subquery:
    """Returns a subquery of our and the peer's revocation ids, which both sides should hold."""
    remote = select(*held_revocation.c["month", "id"]).filter_by(peer_id=peer_id)
    return select(*revocation.c["month", "id"]).union_all(remote).subquery()


def months(peer_id: str) -> Select[Any]:
    return select(_shared(peer_id).c.month).distinct()


def shared_ids(conn: Connection, peer_id: str, month: str) -> set[str]:
    shared = _shared(peer_id)
    return set(conn.scalars(select(shared.c.id).where(shared.c.month == month)))


def digests(conn: Connection, peer_id: str, of_months: Collection[str]) -> list[tuple[str, str]]:
    """Returns, for each month, a hash of the revocation ids shared with the peer."""
    listed = ((month, " ".join(sorted(shared_ids(conn, peer_id, month)))) for month in of_months)
    return [(month, hashlib.sha256(ids.encode()).hexdigest()) for month, ids in listed if ids]


def all_digests(conn: Connection, peer_id: str) -> dict[str, str]:
    return dict(digests(conn, peer_id, conn.scalars(months(peer_id)).all()))
