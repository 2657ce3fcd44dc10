"""Which committee each cell and each session of this installation reports to.

A cell follows the tree of bodies. A session keeps the committee that first heard of it, so that
a cell's move never splits a session's evidence.
"""

from collections.abc import Collection
from datetime import date
from functools import cache

from sqlalchemy import ColumnElement, Connection, and_, or_, select, true, update

from server.base.routing import Routing
from server.store.bodies.tree import body_of_cell, on_day, tree_on
from server.store.federation import peers
from server.store.rows import fetch_first, one_of
from server.store.tables.bodies import cell_body
from server.store.tables.federation import PeerRow, peer
from server.store.tables.meeting import session
from server.store.tables.people import cell


def routing_on(conn: Connection, day: date) -> Routing:
    return Routing(tree_on(conn, day), committee_ids(conn))


def committee_ids(conn: Connection) -> list[str]:
    return [committee.id for committee in peers.committees(conn)]


def committee_of_cell(conn: Connection, cell_id: str, day: date) -> PeerRow | None:
    """Returns the committee that a cell reports to, or None if unpaired or ambiguous."""
    committee_id = routing_on(conn, day).committee_of(body_of_cell(conn, ("", cell_id), day))
    return peers.peer_by_id(conn, committee_id) if committee_id else None


def is_cell_of(conn: Connection, peer_id: str, cell_id: str, day: date) -> bool:
    return routing_on(conn, day).committee_of(body_of_cell(conn, ("", cell_id), day)) == peer_id


def bodies_of_cells(conn: Connection, day: date, root: str) -> dict[str, str]:
    query = select(cell.c.id, cell_body.c.body_id).outerjoin(
        cell_body, _is_placement_of(cell.c.id, day)
    )
    return {cell_id: body_id or root for cell_id, body_id in conn.execute(query)}


def committees_of_cells(conn: Connection, day: date) -> dict[str, str | None]:
    routing = routing_on(conn, day)
    committee_of = cache(routing.committee_of)
    bodies = bodies_of_cells(conn, day, routing.tree.root)
    return {cell_id: committee_of(body_id) for cell_id, body_id in bodies.items()}


def count_unclear_cells(conn: Connection, day: date) -> int:
    """Returns how many cells report to nobody although a committee is paired."""
    if not peers.committees(conn):
        return 0
    return sum(to is None for to in committees_of_cells(conn, day).values())


def reports_to(conn: Connection, peer_id: str, day: date) -> ColumnElement[bool]:
    """Returns an SQL condition on `cell` for the cells that report to this committee."""
    routing = routing_on(conn, day)
    bodies = [id_ for id_ in routing.tree.bodies if routing.committee_of(id_) == peer_id]
    placed_cells = select(cell_body.c.cell_id).where(
        cell_body.c.peer_id == "", on_day(cell_body, day)
    )
    if routing.committee_of(routing.tree.root) == peer_id:
        return cell.c.id.not_in(placed_cells.where(cell_body.c.body_id.not_in(bodies)))
    return cell.c.id.in_(placed_cells.where(cell_body.c.body_id.in_(bodies)))


def cell_names(conn: Connection, peer_id: str, day: date) -> dict[str, str]:
    query = select(*cell.c["id", "name"]).where(reports_to(conn, peer_id, day))
    return {row.id: row.name for row in conn.execute(query)}


def cells_of_committee(conn: Connection, peer_id: str, day: date) -> frozenset[str]:
    return frozenset(cell_names(conn, peer_id, day))


def bound_committee(conn: Connection, session_id: str) -> PeerRow | None:
    """Returns the committee that a session permanently reports to; None before first contact."""
    query = select(peer).join(session, session.c.committee_id == peer.c.id)
    session_query = query.where(session.c.id == session_id, peer.c.confirmed_at.is_not(None))
    return fetch_first(conn, PeerRow, session_query)


def may_be_bound_to(peer_id: str | None) -> ColumnElement[bool]:
    """Returns an SQL condition for sessions with this committee or none yet; all for None."""
    bound = session.c.committee_id
    return true() if peer_id is None else or_(bound == peer_id, bound == "")


def committee_of_session(conn: Connection, session_id: str, day: date) -> PeerRow | None:
    """Returns the committee that the session is bound to, or else its cell's on that day."""
    return committees_of_sessions(conn, [session_id], day).get(session_id)


def recording_reader(conn: Connection, session_id: str, day: date) -> str | None:
    """Returns the id of the committee that may fetch the session's recording.

    A restored database may lack a session whose files are still on disk. If only one committee is
    paired, it may fetch those too, so that it does not record them as lost.
    """
    if conn.scalar(select(session.c.id).where(session.c.id == session_id)) is None:
        paired = peers.committees(conn)
        return paired[0].id if len(paired) == 1 else None
    committee = committee_of_session(conn, session_id, day)
    return committee.id if committee else None


def committees_of_sessions(
    conn: Connection, session_ids: Collection[str], day: date
) -> dict[str, PeerRow]:
    """Maps each session to the committee it reports to, omitting those without one."""
    committees_by_id = {row.id: row for row in peers.committees(conn)} if session_ids else {}
    if not committees_by_id:
        return {}
    query = (
        select(session.c.id, session.c.committee_id, cell_body.c.body_id)
        .outerjoin(cell_body, _is_placement_of(session.c.cell_id, day))
        .where(one_of(session.c.id, session_ids))
    )
    routing = None
    committees = {}
    for session_id, committee_id, body_id in conn.execute(query).all():
        if committee_id not in committees_by_id:
            routing = routing or Routing(tree_on(conn, day), list(committees_by_id))
            committee_id = routing.committee_of(body_id or routing.tree.root)
        if committee_id:
            committees[session_id] = committees_by_id[committee_id]
    return committees


def bind_session(conn: Connection, session_id: str, day: date) -> PeerRow | None:
    """Fixes for good which committee a session reports to, and returns it. Call before sending."""
    this = session.c.id == session_id
    conn.execute(select(session.c.id).where(this).with_for_update())
    if committee := committee_of_session(conn, session_id, day):
        unbound = update(session).where(this, session.c.committee_id != committee.id)
        conn.execute(unbound.values(committee_id=committee.id))
    return committee


def _is_placement_of(cell_id: ColumnElement[str], day: date) -> ColumnElement[bool]:
    return and_(cell_body.c.peer_id == "", cell_body.c.cell_id == cell_id, on_day(cell_body, day))
