"""Queries for the cells whose first month is over."""

from collections.abc import Collection

from sqlalchemy import Connection, select

from server.base.tree import Cell
from server.store.accounts.scopes import among_cells
from server.store.tables.oversight import followed, inbox


def with_report(conn: Connection, cells: Collection[Cell]) -> set[Cell]:
    same = (inbox.c.peer_id == followed.c.peer_id) & (inbox.c.session_id == followed.c.session_id)
    query = (
        select(*followed.c["peer_id", "cell_id"])
        .join(inbox, same)
        .where(among_cells(followed, cells))
        .distinct()
    )
    return {(row.peer_id, row.cell_id) for row in conn.execute(query)}
