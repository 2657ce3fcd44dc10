"""How each recording is kept: what the committee has, what was uploaded, holds, destruction."""

from contextlib import suppress

from sqlalchemy import Connection, RowMapping, insert, select, update
from sqlalchemy.exc import IntegrityError

from server.store.people import Line
from server.store.vault_tables import kept_recording as kept


def row(conn: Connection, session_id: str) -> RowMapping | None:
    return conn.execute(select(kept).where(kept.c.session_id == session_id)).mappings().first()


def locked(conn: Connection, session_id: str) -> RowMapping:
    """Its row, made if need be; nobody else changes it until this transaction ends."""
    if row(conn, session_id) is None:
        with suppress(IntegrityError), conn.begin_nested():  # another process was as quick
            conn.execute(insert(kept).values(session_id=session_id))
    query = select(kept).where(kept.c.session_id == session_id).with_for_update()
    return conn.execute(query).mappings().one()


def change(conn: Connection, session_id: str, values: Line) -> None:
    locked(conn, session_id)
    conn.execute(update(kept).where(kept.c.session_id == session_id).values(**values))


def destroyed(conn: Connection, session_id: str) -> bool:
    query = select(kept.c.certificate).where(kept.c.session_id == session_id)
    return bool(conn.execute(query).scalar())
