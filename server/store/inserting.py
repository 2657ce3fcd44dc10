"""An insert that leaves an existing row alone, on both databases."""

from sqlalchemy import Connection, Table
from sqlalchemy.dialects import postgresql, sqlite

from server.store.rows import Values


def insert_if_absent(conn: Connection, table: Table, *rows: Values) -> bool:
    """Skips a row whose key is taken, also by a concurrent transaction. True if any was new."""
    if not rows:
        return False
    insert = sqlite.insert if conn.dialect.name == "sqlite" else postgresql.insert
    statement = insert(table).on_conflict_do_nothing().execution_options(preserve_rowcount=True)
    return conn.execute(statement.inline(), [dict(row) for row in rows]).rowcount > 0
