"""Queries for the secretary's checklist."""

from sqlalchemy import Connection, select

from server.store.tables.people import cell


def lock_cell(conn: Connection, cell_id: str) -> None:
    conn.execute(select(cell.c.id).where(cell.c.id == cell_id).with_for_update(key_share=True))
