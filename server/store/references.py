"""Finds the rows that refer to a row, before that row is deleted."""

from collections.abc import Collection

from sqlalchemy import Connection, Table, exists, select

from server.store.columns import whole_schema


def is_referenced(
    conn: Connection, table: Table, row_id: str, ignoring: Collection[Table] = ()
) -> bool:
    """Returns whether a foreign key of any table but those in `ignoring` points to the row."""
    columns = (
        key.parent
        for other in whole_schema().tables.values()
        if other not in ignoring
        for key in other.foreign_keys
        if key.references(table)
    )
    return any(conn.scalar(select(exists().where(column == row_id))) for column in columns)
