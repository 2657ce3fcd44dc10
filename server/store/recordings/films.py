"""Queries for the progress of video exports."""

from collections.abc import Mapping
from contextlib import suppress
from datetime import datetime

from sqlalchemy import Connection, RowMapping, delete, insert, select, update
from sqlalchemy.exc import IntegrityError

from server.store.tables.films import film

ANEW = {"source": "", "parts": 0, "parts_done": 0, "left_out": (), "parentage": ""}


def request_film(conn: Connection, session_id: str, kind: str, by: str, now: datetime) -> None:
    """One that was stopped goes on; one that lacks files is made anew; any other stays as it is."""
    row = films_by_kind(conn, session_id).get(kind)
    asked = {"state": "making", "asked_by": by, "asked_at": now, "why": ""}
    if row is None:
        with suppress(IntegrityError), conn.begin_nested():  # somebody else asked just now
            conn.execute(insert(film).values(session_id=session_id, kind=kind, **asked, **ANEW))
    elif row["state"] == "stopped":
        change(conn, row, asked)
    elif row["state"] == "done" and row["left_out"]:
        change(conn, row, {**asked, **ANEW})


def change(conn: Connection, row: RowMapping, values: Mapping[str, object]) -> bool:
    """False, and nothing changes, when the film is no longer in the state of that row."""
    same = [film.c[name] == row[name] for name in ("session_id", "kind", "state")]
    return conn.execute(update(film).where(*same).values(**values)).rowcount == 1


def films_by_kind(conn: Connection, session_id: str) -> dict[str, RowMapping]:
    rows = conn.execute(select(film).where(film.c.session_id == session_id)).mappings()
    return {row["kind"]: row for row in rows}


def next_queued(conn: Connection) -> RowMapping | None:
    query = select(film).where(film.c.state == "making").order_by(film.c.asked_at)
    return conn.execute(query.limit(1)).mappings().first()


def forget(conn: Connection, session_id: str) -> None:
    conn.execute(delete(film).where(film.c.session_id == session_id))
