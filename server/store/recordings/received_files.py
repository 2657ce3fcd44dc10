"""Queries for the upper committee's copies of recordings: files wanted and stored."""

from collections.abc import Collection, Sequence
from dataclasses import asdict, dataclass
from datetime import datetime

from sqlalchemy import (
    ColumnElement,
    Connection,
    and_,
    func,
    insert,
    or_,
    select,
    update,
)

from server.store.inserting import insert_if_absent
from server.store.oversight import verdicts
from server.store.recordings.rows import HandedFileRow
from server.store.rows import fetch_all, fetch_first
from server.store.tables.federation import handed_file


@dataclass(frozen=True, slots=True)
class File:
    """By the last part of its name in the manifest. The manifest itself has in `sha256` the head of
    its last line, as the cell sent it; empty before."""

    name: str
    sha256: str
    bytes: int
    turn: int = 0


@dataclass(frozen=True, slots=True)
class Remaining:
    files: int
    bytes: int


def _session_filter(peer_id: str, session_id: str) -> ColumnElement[bool]:
    return and_(handed_file.c.peer_id == peer_id, handed_file.c.session_id == session_id)


def _wanted(before: datetime) -> ColumnElement[bool]:
    """Files that are not stored here and were not refused since `before`."""
    refused = handed_file.c.refused_at
    return and_(handed_file.c.kept_at.is_(None), or_(refused.is_(None), refused < before))


def mark_wanted(conn: Connection, peer_id: str, session_id: str, files: Collection[File]) -> None:
    """Also these. One that is here stays, unless the manifest now has another under its name."""
    known = {row.name: row.sha256 for row in list_files(conn, peer_id, session_id)}
    new = [file for file in files if file.name not in known]
    key = {"peer_id": peer_id, "session_id": session_id}
    if new:
        conn.execute(insert(handed_file), [key | asdict(file) for file in new])
    for file in files:
        if known.get(file.name, file.sha256) != file.sha256:
            values = {"sha256": file.sha256, "bytes": file.bytes, "turn": file.turn}
            _change(conn, peer_id, session_id, file.name, **values, kept_at=None, refused_at=None)


def list_files(conn: Connection, peer_id: str, session_id: str) -> Sequence[HandedFileRow]:
    return fetch_all(
        conn, HandedFileRow, select(handed_file).where(_session_filter(peer_id, session_id))
    )


def get_file(conn: Connection, peer_id: str, session_id: str, name: str) -> HandedFileRow | None:
    query = select(handed_file).where(
        _session_filter(peer_id, session_id), handed_file.c.name == name
    )
    return fetch_first(conn, HandedFileRow, query)


def next_names(
    conn: Connection, peer_id: str, session_id: str, before: datetime, most: int
) -> Sequence[str]:
    query = select(handed_file.c.name).where(_session_filter(peer_id, session_id), _wanted(before))
    ordered = query.order_by(handed_file.c.turn, handed_file.c.name).limit(most)
    return conn.execute(ordered).scalars().all()


def count_remaining(conn: Connection, peer_id: str, session_id: str, before: datetime) -> Remaining:
    query = select(func.count(), func.coalesce(func.sum(handed_file.c.bytes), 0))
    return Remaining(
        *conn.execute(query.where(_session_filter(peer_id, session_id), _wanted(before))).one()
    )


def sessions(conn: Connection, peer_id: str, before: datetime) -> Sequence[str]:
    """Those of that installation of which something is wanted."""
    query = select(handed_file.c.session_id).filter_by(peer_id=peer_id).where(_wanted(before))
    return sorted(set(conn.scalars(query)))  # for DISTINCT, SQLite would read every file's row


def mark_stored(conn: Connection, peer_id: str, session_id: str, file: File, now: datetime) -> None:
    """The file lies in our store, whether it had been wanted or not."""
    verdicts.mark_stale(conn, peer_id, session_id, now + verdicts.FILES_DELAY)
    values = {"sha256": file.sha256, "kept_at": now, "refused_at": None, "damaged_at": None}
    if not _change(conn, peer_id, session_id, file.name, **values):
        key = {"peer_id": peer_id, "session_id": session_id}
        insert_if_absent(conn, handed_file, {**key, **asdict(file), "kept_at": now})


def mark_rejected(
    conn: Connection, peer_id: str, session_id: str, name: str, now: datetime
) -> None:
    """What came under that name was not it."""
    _change(conn, peer_id, session_id, name, refused_at=now)


def mark_lost(conn: Connection, peer_id: str, session_id: str, name: str, now: datetime) -> None:
    """Our own copy is gone or damaged: it is wanted again."""
    _change(conn, peer_id, session_id, name, kept_at=None, damaged_at=now)


def forget(conn: Connection, session_id: str, kept_too: bool) -> None:
    """Of a destroyed recording nothing is wanted any more."""
    these = handed_file.delete().where(handed_file.c.session_id == session_id)
    conn.execute(these if kept_too else these.where(handed_file.c.kept_at.is_(None)))


def _change(conn: Connection, peer_id: str, session_id: str, name: str, **values: object) -> bool:
    this = update(handed_file).where(
        _session_filter(peer_id, session_id), handed_file.c.name == name
    )
    return conn.execute(this.values(**values)).rowcount == 1
