"""Queries for the cells that the tree holds: this installation's, and those that report to it."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import date

from sqlalchemy import Connection, and_, delete, func, select, update

from server.base.tree import Cell
from server.store.accounts import assignments
from server.store.bodies.tree import OWN_BODY, on_day, placements_on
from server.store.tables.bodies import cell_body, tree_change
from server.store.tables.people import cell


@dataclass(frozen=True, slots=True)
class PlacedCell:
    name: str
    body_id: str


def placed_cells(conn: Connection, day: date) -> dict[Cell, PlacedCell]:
    own = {("", row.id): row.name for row in conn.execute(select(*cell.c["id", "name"]))}
    placements = placements_on(conn, day)
    names = assignments.cells(conn) | own
    return {key: PlacedCell(name, placements.body_of(key)) for key, name in names.items()}


def own_cell_named(conn: Connection, body_id: str, name: str, day: date) -> set[str]:
    """This installation's cells of that name in that body."""
    placed = and_(
        cell_body.c.peer_id == "",
        cell_body.c.cell_id == cell.c.id,
        on_day(cell_body, day),
    )
    query = (
        select(cell.c.id)
        .outerjoin(cell_body, placed)
        .where(cell.c.name == name, func.coalesce(cell_body.c.body_id, OWN_BODY) == body_id)
    )
    return set(conn.scalars(query))


def set_committee(conn: Connection, cells: Collection[Cell], name: str) -> None:
    """Sets the committee name that these local cells print on their documents."""
    own = [cell_id for peer_id, cell_id in cells if not peer_id]
    conn.execute(update(cell).where(cell.c.id.in_(own)).values(committee=name))


def forget_cell(conn: Connection, cell_id: str) -> None:
    """Deletes a local cell's placements and moves in the tree of bodies."""
    for table in (cell_body, tree_change):
        conn.execute(delete(table).filter_by(peer_id="", cell_id=cell_id))
