"""When each peer was last heard from, and what it last reported of its health."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from sqlalchemy import Connection, exists, func, select, update

from server.ops.tables import peer_health
from server.store.rows import fetch_all, insert_if_absent
from server.store.tables.federation import peer, told_cell

_BELOW = (peer.c.kind != "committee") & peer.c.confirmed_at.is_not(None)
_JOINED = peer.outerjoin(peer_health, peer_health.c.peer_id == peer.c.id)


@dataclass(frozen=True, slots=True)
class PeerContact:
    id: str
    name: str
    confirmed_at: datetime
    seen_at: datetime | None
    reported_at: datetime | None
    report: dict[str, Any] | None


def record_contacts(conn: Connection, seen: Mapping[str, datetime]) -> None:
    for peer_id, at in sorted(seen.items()):  # in one order, so that processes cannot deadlock
        if not conn.execute(_row(peer_id).values(seen_at=at)).rowcount:
            insert_if_absent(conn, peer_health, {"peer_id": peer_id, "seen_at": at})


def record_report(conn: Connection, peer_id: str, report: dict[str, Any], now: datetime) -> None:
    record_contacts(conn, {peer_id: now})
    conn.execute(_row(peer_id).values(report=report, reported_at=now))


def contacts(conn: Connection) -> Sequence[PeerContact]:
    """Returns the last contact and health report of each confirmed peer that reports here."""
    health = peer_health.c["seen_at", "reported_at", "report"]
    query = select(*peer.c["id", "name", "confirmed_at"], *health).select_from(_JOINED)
    return fetch_all(conn, PeerContact, query.where(_BELOW))


def silent_since(conn: Connection, since: datetime) -> tuple[str, ...]:
    """Names the lower installations that should poll this one but have not since `since`.

    Release 0.1.0 calls only around a session, so its silence means nothing.
    """
    polls = peer_health.c.reported_at.is_not(None) | exists().where(
        told_cell.c.peer_id == peer.c.id
    )
    last = func.coalesce(peer_health.c.seen_at, peer.c.confirmed_at)
    query = select(peer.c.name).select_from(_JOINED).where(_BELOW, polls, last < since)
    return tuple(conn.scalars(query.order_by(peer.c.name)))


def _row(peer_id: str) -> Any:
    return update(peer_health).where(peer_health.c.peer_id == peer_id)
