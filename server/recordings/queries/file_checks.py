"""Queries for the queue of recording files that the committee has yet to hash."""

from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import Connection, delete, exists, func, select

from server.recordings.tables import FileCheckRow, file_check
from server.store.federation import verdicts
from server.store.rows import fetch_first, insert_if_absent
from server.store.tables.recordings import handed_file

# A file with a row in `handed_file` is here, or comes with the handover.
_STAYS_AT_CELL = ~exists().where(
    *(handed_file.c[name] == file_check.c[name] for name in ("peer_id", "session_id", "name"))
)


def request(
    conn: Connection,
    peer_id: str,
    session_id: str,
    segments: Iterable[Mapping[str, Any]],
    now: datetime,
) -> None:
    """Queues these records of the manifest. A file that is already queued keeps its time."""
    common = {"peer_id": peer_id, "session_id": session_id, "requested_at": now}
    rows = [
        common
        | {"name": segment["file"].rpartition("/")[2], "path": segment["file"]}
        | {"sha256": segment["sha256"], "bytes": segment["bytes"]}
        for segment in segments
    ]
    if rows:
        insert_if_absent(conn, file_check, *rows)


def get(conn: Connection, peer_id: str, session_id: str, name: str) -> FileCheckRow | None:
    query = select(file_check).filter_by(peer_id=peer_id, session_id=session_id, name=name)
    return fetch_first(conn, FileCheckRow, query)


def queued(conn: Connection, peer_id: str, session_id: str) -> dict[str, datetime]:
    """Returns when each queued file was requested, by its path in the manifest."""
    query = select(*file_check.c["path", "requested_at"])
    return dict(conn.execute(query.filter_by(peer_id=peer_id, session_id=session_id)).all())


def count(conn: Connection, peer_id: str, session_id: str, since: datetime) -> int:
    query = select(func.count()).where(file_check.c.requested_at >= since)
    query = query.select_from(file_check).filter_by(peer_id=peer_id, session_id=session_id)
    return conn.execute(query).scalar_one()


def next_from_cell(
    conn: Connection, peer_id: str, session_id: str, limit: int
) -> tuple[Sequence[str], int, int]:
    """Returns the next names to upload only for hashing, and the files and bytes left."""
    query = select(file_check.c.name).filter_by(peer_id=peer_id, session_id=session_id)
    query = query.where(_STAYS_AT_CELL)
    totals = query.with_only_columns(func.count(), func.coalesce(func.sum(file_check.c.bytes), 0))
    files, size = conn.execute(totals).one()
    return conn.scalars(query.order_by(file_check.c.name).limit(limit)).all(), files, size


def sessions(conn: Connection, peer_id: str) -> Sequence[str]:
    query = select(file_check.c.session_id).filter_by(peer_id=peer_id).where(_STAYS_AT_CELL)
    return conn.scalars(query.distinct()).all()


def finish(conn: Connection, peer_id: str, session_id: str, name: str) -> bool:
    """Removes a file from the queue; False if it was not in it. The last renews the verdict."""
    key = {"peer_id": peer_id, "session_id": session_id}
    if not conn.execute(delete(file_check).filter_by(**key, name=name)).rowcount:
        return False
    if not conn.execute(select(file_check.c.name).filter_by(**key).limit(1)).first():
        verdicts.mark_stale(conn, peer_id, session_id)
    return True


def cancel(conn: Connection, peer_id: str, session_id: str, paths: Iterable[str]) -> None:
    for path in paths:
        finish(conn, peer_id, session_id, path.rpartition("/")[2])


def forget(conn: Connection, session_id: str) -> None:
    conn.execute(delete(file_check).filter_by(session_id=session_id))
