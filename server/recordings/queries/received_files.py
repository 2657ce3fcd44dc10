"""Queries for the upper committee's copies of recordings: files wanted and stored."""

from collections.abc import Collection, Sequence
from dataclasses import asdict, dataclass
from datetime import datetime

from sqlalchemy import ColumnElement, Connection, and_, func, insert, or_, select, update

from server.recordings.queries import file_checks
from server.store.archive import stored_files
from server.store.federation import verdicts
from server.store.rows import fetch_all, fetch_first, insert_if_absent
from server.store.tables.recordings import HandedFileRow, handed_file


@dataclass(frozen=True, slots=True)
class File:
    """A recording file, by base name. For the manifest, `sha256` is its reported final hash."""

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


def _wanted_filter(before: datetime) -> ColumnElement[bool]:
    """Returns an SQL condition for files neither stored here nor refused since `before`."""
    refused_at = handed_file.c.refused_at
    return and_(handed_file.c.kept_at.is_(None), or_(refused_at.is_(None), refused_at < before))


def mark_wanted(conn: Connection, peer_id: str, session_id: str, files: Collection[File]) -> None:
    """Marks recording files as wanted. A stored one is wanted again only if its hash changed."""
    hash_by_name = {row.name: row.sha256 for row in list_files(conn, peer_id, session_id)}
    new_files = [file for file in files if file.name not in hash_by_name]
    key = {"peer_id": peer_id, "session_id": session_id}
    if new_files:
        conn.execute(insert(handed_file), [key | asdict(file) for file in new_files])
    for file in files:
        if hash_by_name.get(file.name, file.sha256) != file.sha256:
            values = {"sha256": file.sha256, "bytes": file.bytes, "turn": file.turn}
            _update_file(
                conn, peer_id, session_id, file.name, **values, kept_at=None, refused_at=None
            )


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
    query = select(handed_file.c.name).where(
        _session_filter(peer_id, session_id), _wanted_filter(before)
    )
    ordered_query = query.order_by(handed_file.c.turn, handed_file.c.name).limit(most)
    return conn.execute(ordered_query).scalars().all()


def count_remaining(conn: Connection, peer_id: str, session_id: str, before: datetime) -> Remaining:
    query = select(func.count(), func.coalesce(func.sum(handed_file.c.bytes), 0))
    return Remaining(
        *conn.execute(
            query.where(_session_filter(peer_id, session_id), _wanted_filter(before))
        ).one()
    )


def sessions(conn: Connection, peer_id: str, before: datetime) -> Sequence[str]:
    """Returns the peer's sessions that have recording files still wanted."""
    query = (
        select(handed_file.c.session_id).filter_by(peer_id=peer_id).where(_wanted_filter(before))
    )
    return sorted(set(conn.scalars(query)))  # for DISTINCT, SQLite would read every file's row


def last_arrivals(conn: Connection, since: datetime) -> dict[tuple[str, str], datetime]:
    """Returns when a recording's last file was stored, by peer and session, if after `since`."""
    query = select(*handed_file.c["peer_id", "session_id", "kept_at"])
    rows = conn.execute(query.where(handed_file.c.kept_at > since).order_by(handed_file.c.kept_at))
    return {(row.peer_id, row.session_id): row.kept_at for row in rows}


def mark_stored(conn: Connection, peer_id: str, session_id: str, file: File, now: datetime) -> None:
    """Marks a recording file as stored here, whether or not it was requested."""
    old_row = get_file(conn, peer_id, session_id, file.name)
    if file_checks.finish(conn, peer_id, session_id, file.name) or old_row is None:
        verdicts.recheck_by(conn, peer_id, session_id, now + verdicts.FILES_DELAY)
    elif old_row.damaged_at or not next_names(conn, peer_id, session_id, verdicts.AT_ONCE, 2)[1:]:
        verdicts.mark_stale(conn, peer_id, session_id)  # repaired, or the last of the handover
    if old_row and old_row.damaged_at:
        stored_files.note_repair(conn, now)
    values = {"sha256": file.sha256, "kept_at": now, "refused_at": None, "damaged_at": None}
    if not _update_file(conn, peer_id, session_id, file.name, **values):
        key = {"peer_id": peer_id, "session_id": session_id}
        insert_if_absent(conn, handed_file, {**key, **asdict(file), "kept_at": now})


def mark_rejected(
    conn: Connection, peer_id: str, session_id: str, name: str, now: datetime
) -> None:
    """Records that the cell sent the wrong content, or none, for a recording file."""
    _update_file(conn, peer_id, session_id, name, refused_at=now)


def mark_lost(conn: Connection, peer_id: str, session_id: str, name: str, now: datetime) -> None:
    """Marks our copy of a recording file as missing or damaged, so that it is requested again."""
    _update_file(conn, peer_id, session_id, name, kept_at=None, damaged_at=now)
    file_checks.finish(conn, peer_id, session_id, name)
    verdicts.mark_stale(conn, peer_id, session_id)


def forget(conn: Connection, session_id: str, kept_too: bool) -> None:
    """Deletes a destroyed recording's rows of wanted files; with `kept_too`, stored ones too."""
    file_checks.forget(conn, session_id)
    statement = handed_file.delete().where(handed_file.c.session_id == session_id)
    conn.execute(statement if kept_too else statement.where(handed_file.c.kept_at.is_(None)))


def _update_file(
    conn: Connection, peer_id: str, session_id: str, name: str, **values: object
) -> bool:
    statement = update(handed_file).where(
        _session_filter(peer_id, session_id), handed_file.c.name == name
    )
    return conn.execute(statement.values(**values)).rowcount == 1
