"""An insert that leaves an existing row alone, on both databases."""

from functools import cache

from sqlalchemy import Connection, Insert, Table
from sqlalchemy.dialects import postgresql, sqlite

from server.store.rows import Values


def insert_if_absent(conn: Connection, table: Table, *rows: Values) -> bool:
    """Skips a row whose key is taken, also by a concurrent transaction. True if any was new."""
    if not rows:
        return False
    statement = _statement(conn.dialect.name, table)
    return conn.execute(statement, [dict(row) for row in rows]).rowcount > 0


@cache
def _statement(dialect: str, table: Table) -> Insert:
    insert = sqlite.insert if dialect == "sqlite" else postgresql.insert
    return insert(table).on_conflict_do_nothing().execution_options(preserve_rowcount=True).inline()
