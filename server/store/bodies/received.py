"""Queries for data from an upper committee: its Party bodies, their cells and rulings."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict

from sqlalchemy import Connection, Table, bindparam, delete, insert, select

from server.store.rows import Values, fetch_all
from server.store.tables.bodies import (
    Binding,
    BodyLinkRow,
    ReceivedRulingRow,
    body_link,
    received_placement,
    received_ruling,
)
from server.store.tables.federation import peer

_BINDINGS = (
    select(*body_link.c["peer_id", "bound_by"], peer.c.witness)
    .join(peer, peer.c.id == body_link.c.peer_id)
    .where(body_link.c.body_id == bindparam("body"), peer.c.removed_at.is_(None))
    .order_by(peer.c.enrolled_at)
)
_RULINGS = (
    select(received_ruling)
    .where(received_ruling.c.peer_id == bindparam("peer"))
    .order_by(*received_ruling.c["effective_from", "id"])
)


def bindings(conn: Connection, body_id: str) -> Sequence[Binding]:
    """Returns a Party body's links to the paired committees whose rulings apply to it."""
    return fetch_all(conn, Binding, _BINDINGS, {"body": body_id})


def links(conn: Connection, peer_id: str) -> dict[str, BodyLinkRow]:
    """Returns the links from local Party bodies to this committee's, by local body id."""
    query = select(body_link).filter_by(peer_id=peer_id).order_by(body_link.c.body_id)
    return {row.body_id: row for row in fetch_all(conn, BodyLinkRow, query)}


def rulings(conn: Connection, peer_id: str) -> Sequence[ReceivedRulingRow]:
    """Returns the rulings received from a committee, including withdrawn ones."""
    return fetch_all(conn, ReceivedRulingRow, _RULINGS, {"peer": peer_id})


def placements(conn: Connection, peer_id: str) -> dict[str, str]:
    query = select(*received_placement.c["cell_id", "remote_id"]).filter_by(peer_id=peer_id)
    return {row.cell_id: row.remote_id for row in conn.execute(query)}


def has_answered(conn: Connection, peer_id: str, cell_id: str) -> bool:
    query = select(received_placement.c.cell_id).filter_by(peer_id=peer_id, cell_id=cell_id)
    return conn.scalar(query) is not None


def replace_links(conn: Connection, peer_id: str, rows: Iterable[BodyLinkRow]) -> None:
    _replace(conn, body_link, peer_id, [asdict(row) for row in rows])


def replace_rulings(conn: Connection, peer_id: str, rows: Iterable[ReceivedRulingRow]) -> None:
    _replace(conn, received_ruling, peer_id, [asdict(row) for row in rows])


def replace_placements(conn: Connection, peer_id: str, placed: Mapping[str, str]) -> None:
    rows = [{"peer_id": peer_id, "cell_id": cell, "remote_id": at} for cell, at in placed.items()]
    _replace(conn, received_placement, peer_id, rows)


def _replace(conn: Connection, table: Table, peer_id: str, rows: Sequence[Values]) -> None:
    conn.execute(delete(table).filter_by(peer_id=peer_id))
    if rows:
        conn.execute(insert(table), rows)
