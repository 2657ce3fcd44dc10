"""Queries for the progress of video exports."""

import json
from collections.abc import Mapping
from datetime import datetime

from sqlalchemy import Connection, delete, select, update

from server.recordings.tables import FilmRow, film
from server.store.rows import fetch_all, fetch_first, insert_if_absent

ANEW = {"source": "", "parts": 0, "parts_done": 0, "left_out": (), "parentage": ""}
# ffmpeg's own decoder, which releases up to 0.5.0 used, turns some Opus packets into noise.
AUDIO_DECODER = "libopus"


def has_faulty_decoder(row: FilmRow) -> bool:
    """Returns whether a finished film was made with ffmpeg's own Opus decoder."""
    return bool(row.parentage) and "audio_decoder" not in json.loads(row.parentage)["record"]


def request_film(conn: Connection, session_id: str, kind: str, by: str, now: datetime) -> None:
    """Queues a video export: starts it, resumes a stopped one, or redoes a faulty one."""
    row = films_by_kind(conn, session_id).get(kind)
    request = {"state": "making", "asked_by": by, "asked_at": now, "why": ""}
    if row is None:
        insert_if_absent(conn, film, {"session_id": session_id, "kind": kind, **request, **ANEW})
    elif row.state == "stopped":
        change(conn, row, request)
    elif row.state == "done" and (row.left_out or has_faulty_decoder(row)):
        change(conn, row, {**request, **ANEW})


def change(conn: Connection, row: FilmRow, values: Mapping[str, object]) -> bool:
    """Updates a video export if its state is still that of `row`. Returns whether it did."""
    same = {"session_id": row.session_id, "kind": row.kind, "state": row.state}
    return conn.execute(update(film).filter_by(**same).values(**values)).rowcount == 1


def films_by_kind(conn: Connection, session_id: str) -> dict[str, FilmRow]:
    rows = fetch_all(conn, FilmRow, select(film).where(film.c.session_id == session_id))
    return {row.kind: row for row in rows}


def next_queued(conn: Connection) -> FilmRow | None:
    query = select(film).where(film.c.state == "making").order_by(film.c.asked_at)
    return fetch_first(conn, FilmRow, query.limit(1))


def forget(conn: Connection, session_id: str) -> None:
    conn.execute(delete(film).where(film.c.session_id == session_id))
