"""Reads the tree of bodies as it was on a day, and records changes to it.

The writers check nothing: their callers decide what is allowed, after `lock_tree`.
"""

from collections.abc import Mapping
from dataclasses import asdict
from datetime import date

from sqlalchemy import (
    ColumnElement,
    Connection,
    Date,
    Table,
    bindparam,
    delete,
    func,
    insert,
    select,
    update,
)

from server.base.names import DEFAULT_INSTALLATION_NAME
from server.base.tree import ALWAYS, Body, Cell, Placements, Tree
from server.store.rows import Values, fetch_all, insert_if_absent
from server.store.tables.accounts import installation
from server.store.tables.bodies import body, body_parent, cell_body
from server.store.tables.federation import peer
from server.store.tables.people import role

OWN_BODY = func.coalesce(select(installation.c.id).limit(1).scalar_subquery(), "")


_OWN_BODY = select(OWN_BODY)


def own_body(conn: Connection) -> str:
    """Returns the id of the root body, which is the installation's id."""
    return str(conn.scalar(_OWN_BODY))


def on_day(table: Table, day: date | ColumnElement[date]) -> ColumnElement[bool]:
    return (table.c.since <= day) & (table.c.until.is_(None) | (table.c.until > day))


_BODIES = select(body)
_PARENTS = select(*body_parent.c["body_id", "parent_id"]).where(
    on_day(body_parent, bindparam("day", type_=Date))
)


def tree_on(conn: Connection, day: date) -> Tree:
    bodies = {row.id: row for row in fetch_all(conn, Body, _BODIES)}
    links = conn.execute(_PARENTS, {"day": day})
    parents = {id_: parent for id_, parent in links if bodies[id_].exists_on(day)}
    return Tree(own_body(conn), bodies, parents)


def placements_on(conn: Connection, day: date) -> Placements:
    query = select(*cell_body.c["peer_id", "cell_id", "body_id"]).where(on_day(cell_body, day))
    body_by_cell = {
        (peer_id, cell_id): body_id for peer_id, cell_id, body_id in conn.execute(query)
    }
    peer_rows = conn.execute(select(*peer.c["id", "body_id"]).where(peer.c.body_id != ""))
    return Placements(own_body(conn), body_by_cell, {row.id: row.body_id for row in peer_rows})


_PLACED = select(cell_body.c.body_id).where(
    cell_body.c.peer_id == bindparam("peer"),
    cell_body.c.cell_id == bindparam("cell"),
    on_day(cell_body, bindparam("day", type_=Date)),
)
_PAIRED = select(peer.c.body_id).where(peer.c.id == bindparam("peer"), peer.c.body_id != "")
_BODY_OF_CELL = select(
    func.coalesce(_PLACED.scalar_subquery(), _PAIRED.scalar_subquery(), OWN_BODY)
)


def body_of_cell(conn: Connection, cell: Cell, day: date) -> str:
    """Returns the id of the body that a cell is in on a day, using a prebuilt query."""
    return str(conn.scalar(_BODY_OF_CELL, {"peer": cell[0], "cell": cell[1], "day": day}))


_BODIES_OF_ROLE = select(func.coalesce(role.c.body_id, OWN_BODY)).where(
    role.c.account_id == bindparam("account"),
    role.c.role == bindparam("name"),
    role.c.ended_at.is_(None),
)


def bodies_of_role(conn: Connection, account_id: str, name: str) -> frozenset[str]:
    """Returns the Party bodies in which the account has this role; an unset body is the root."""
    return frozenset(conn.scalars(_BODIES_OF_ROLE, {"account": account_id, "name": name}))


def lock_tree(conn: Connection) -> None:
    conn.execute(select(body.c.id).where(body.c.id == OWN_BODY).with_for_update())


def create_root(conn: Connection, installation_id: str, name: str) -> None:
    root = Body(
        id=installation_id,
        level="commune",
        name=name,
        code="",
        since=ALWAYS,
        until=None,
        successor_id="",
        peer_id="",
    )
    insert_if_absent(conn, body, asdict(root))


def name_unnamed_root(conn: Connection, name: str) -> None:
    """Names a root body that was created before its installation had a name."""
    is_unnamed_root = (body.c.id == OWN_BODY) & (body.c.name == DEFAULT_INSTALLATION_NAME)
    if name != DEFAULT_INSTALLATION_NAME:
        conn.execute(update(body).where(is_unnamed_root).values(name=name))


def create_body(conn: Connection, new: Body, parent_id: str) -> None:
    conn.execute(insert(body).values(**asdict(new)))
    set_parent(conn, new.id, parent_id, new.since)


def change_body(conn: Connection, body_id: str, values: Values) -> None:
    conn.execute(update(body).where(body.c.id == body_id).values(**values))


def set_parent(conn: Connection, body_id: str, parent_id: str, since: date) -> None:
    _begin_period(conn, body_parent, {"body_id": body_id}, since, parent_id=parent_id)


def place_cell(conn: Connection, cell: Cell, body_id: str, since: date) -> None:
    """Puts a cell under a Party body from that day on. `ALWAYS` replaces its whole history."""
    _begin_period(conn, cell_body, {"peer_id": cell[0], "cell_id": cell[1]}, since, body_id=body_id)


def _begin_period(
    conn: Connection, table: Table, key: Mapping[str, str], since: date, **values: str
) -> None:
    """Inserts a period starting at `since`, ending the current one and deleting later ones."""
    conn.execute(delete(table).filter_by(**key).where(table.c.since >= since))
    conn.execute(update(table).filter_by(**key).where(on_day(table, since)).values(until=since))
    conn.execute(insert(table).values(**key, **values, since=since))
