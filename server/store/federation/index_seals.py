"""Queries for the seals of reports' figures and search text."""

from sqlalchemy import Connection, select

from server.store.rows import dialect_insert
from server.store.tables.oversight import index_seal


def put(conn: Connection, session_id: str, mac: str) -> None:
    statement = dialect_insert(conn.dialect.name, index_seal).values(session_id=session_id, mac=mac)
    conn.execute(statement.on_conflict_do_update(index_elements=["session_id"], set_={"mac": mac}))


def get(conn: Connection, session_id: str) -> str | None:
    mac: str | None = conn.scalar(select(index_seal.c.mac).filter_by(session_id=session_id))
    return mac
