"""Which committee each cell and each session of this installation reports to.

A cell follows the tree of bodies. A session keeps the committee that first heard of it, for as
long as that committee is paired, so that a cell's move never splits a session's evidence.
"""

from collections.abc import Collection
from datetime import date
from functools import cache

from sqlalchemy import Connection, and_, select, update

from server.base.routing import Routing
from server.store.bodies.tree import body_of_cell, on_day, tree_on
from server.store.federation import peers
from server.store.federation.rows import PeerRow
from server.store.tables.bodies import cell_body
from server.store.tables.main import cell, session


def routing_on(conn: Connection, day: date) -> Routing:
    return Routing(tree_on(conn, day), [one.id for one in peers.committees(conn)])


def committee_of_cell(conn: Connection, cell_id: str, day: date) -> PeerRow | None:
    """None if no committee is paired, or it is unclear which one is the cell's."""
    chosen = routing_on(conn, day).committee_of(body_of_cell(conn, ("", cell_id), day))
    return peers.peer_by_id(conn, chosen) if chosen else None


def committees_of_cells(conn: Connection, day: date) -> dict[str, str | None]:
    """The id of every cell's committee, by the cell's id."""
    routing = routing_on(conn, day)
    committee_of = cache(routing.committee_of)
    placed = and_(
        cell_body.c.peer_id == "", cell_body.c.cell_id == cell.c.id, on_day(cell_body, day)
    )
    rows = conn.execute(select(cell.c.id, cell_body.c.body_id).outerjoin(cell_body, placed))
    return {cell_id: committee_of(body_id or routing.tree.root) for cell_id, body_id in rows}


def cells_of_committee(conn: Connection, peer_id: str, day: date) -> frozenset[str]:
    return frozenset(one for one, to in committees_of_cells(conn, day).items() if to == peer_id)


def committee_of_session(conn: Connection, session_id: str, day: date) -> PeerRow | None:
    """The committee that the session is bound to, or else its cell's on that day."""
    return committees_of_sessions(conn, [session_id], day).get(session_id)


def committees_of_sessions(
    conn: Connection, session_ids: Collection[str], day: date
) -> dict[str, PeerRow]:
    """By session. One without a committee is left out."""
    paired = {one.id: one for one in peers.committees(conn)}
    if not paired or not session_ids:
        return {}
    query = select(*session.c["id", "cell_id", "committee_id"]).where(session.c.id.in_(session_ids))
    routing, found = None, {}
    for session_id, cell_id, chosen in conn.execute(query).all():
        if chosen not in paired:
            routing = routing or Routing(tree_on(conn, day), list(paired))
            chosen = routing.committee_of(body_of_cell(conn, ("", cell_id), day))
        if chosen:
            found[session_id] = paired[chosen]
    return found


def bind_session(conn: Connection, session_id: str, day: date) -> PeerRow | None:
    """`committee_of_session`, which then stays. Call it before a committee hears of a session."""
    this = session.c.id == session_id
    conn.execute(select(session.c.id).where(this).with_for_update())
    if committee := committee_of_session(conn, session_id, day):
        unbound = update(session).where(this, session.c.committee_id != committee.id)
        conn.execute(unbound.values(committee_id=committee.id))
    return committee
