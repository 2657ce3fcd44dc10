"""An insert that leaves an existing row alone, on both databases."""

from functools import cache

from sqlalchemy import Connection, Insert, Table
from sqlalchemy.dialects import postgresql, sqlite

from server.store.rows import Values


def insert_if_absent(conn: Connection, table: Table, *rows: Values) -> bool:
    """Inserts the rows, skipping those whose key exists. Returns True if any was inserted."""
    if not rows:
        return False
    statement = _statement(conn.dialect.name, table)
    return conn.execute(statement, [dict(row) for row in rows]).rowcount > 0


def dialect_insert(dialect: str, table: Table) -> sqlite.Insert | postgresql.Insert:
    """Returns an INSERT that can take ON CONFLICT."""
    return sqlite.insert(table) if dialect == "sqlite" else postgresql.insert(table)


@cache
def _statement(dialect: str, table: Table) -> Insert:
    insert = dialect_insert(dialect, table).on_conflict_do_nothing()
    return insert.execution_options(preserve_rowcount=True).inline()
