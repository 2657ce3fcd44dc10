"""Queries for the signed messages between two committees. Their `cell_id` is empty."""

from collections.abc import Collection, Iterable
from datetime import datetime

from sqlalchemy import Connection, exists, func, select

from server.base.tree import Cell
from server.oversight.exchange.tables import forwarded_dispatch
from server.store.federation.dispatch_models import Envelope
from server.store.rows import insert_if_absent
from server.store.tables.federation import dispatch, peer

PASSED_DOWN = ("paper", "notice", "reminder")  # the kinds that a lower committee passes on


def received(conn: Connection, since: datetime | None, **having: str) -> list[Envelope]:
    """Returns the dispatches that higher committees sent for forwarding, newest first."""
    above = select(peer.c.id).filter_by(kind="committee")
    query = select(*dispatch.c["body", "spki", "signature"]).filter_by(cell_id="", **having)
    query = query.where(dispatch.c.peer_id.in_(above), dispatch.c.kind.in_(PASSED_DOWN))
    if since:
        query = query.where(dispatch.c.kept_at >= since)
    rows = conn.execute(query.order_by(dispatch.c.kept_at.desc()))
    return [Envelope(**row) for row in rows.mappings()]


def count_undelivered(conn: Connection, peer_ids: Collection[str]) -> dict[str, int]:
    """Counts, per lower committee, our dispatches that it has not acknowledged."""
    other = dispatch.alias()
    receipt = exists().where(other.c.about == dispatch.c.id, other.c.kind == "receipt")
    query = select(dispatch.c.peer_id, func.count()).where(
        dispatch.c.peer_id.in_(peer_ids),
        dispatch.c.kind.in_((*PASSED_DOWN, "petition_answer")),
        ~receipt,
    )
    return {row[0]: row[1] for row in conn.execute(query.group_by(dispatch.c.peer_id))}


def forwarded_to(conn: Connection, dispatch_ids: Collection[str]) -> dict[str, set[Cell]]:
    cells: dict[str, set[Cell]] = {dispatch_id: set() for dispatch_id in dispatch_ids}
    query = select(forwarded_dispatch).where(forwarded_dispatch.c.dispatch_id.in_(dispatch_ids))
    for row in conn.execute(query):
        cells[row.dispatch_id].add((row.peer_id, row.cell_id))
    return cells


def claim_forwarding(conn: Connection, dispatch_id: str, cells: Iterable[Cell]) -> list[Cell]:
    """Marks a dispatch as forwarded to these cells. Returns the cells not marked before."""
    names = forwarded_dispatch.c.keys()
    return [
        cell
        for cell in sorted(cells)
        if insert_if_absent(
            conn, forwarded_dispatch, dict(zip(names, (dispatch_id, *cell), strict=True))
        )
    ]
