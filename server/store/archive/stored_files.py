"""Queries for the blob inventory: each file's hash and its last fixity check."""

from collections.abc import Collection, Sequence
from datetime import datetime

from sqlalchemy import ColumnElement, Connection, delete, exists, func, select, update

from server.store import key_values
from server.store.rows import fetch_all, insert_if_absent
from server.store.tables.ops import StoredFileRow, stored_file

_f = stored_file.c
REPAIRED_KEY = "file_repaired"  # set until what was damaged has been checked again


def known(conn: Connection, names: Collection[str]) -> set[str]:
    return set(conn.execute(select(_f.name).where(_f.name.in_(names))).scalars())


def hashes(conn: Connection) -> dict[str, str]:
    return {row.name: row.sha256 for row in conn.execute(select(_f.name, _f.sha256))}


def add(conn: Connection, name: str, sha256: str) -> None:
    """Adds a file and its hash to the inventory, unless it is already listed."""
    insert_if_absent(conn, stored_file, {"name": name, "sha256": sha256})


def put(conn: Connection, name: str, sha256: str) -> None:
    add(conn, name, sha256)
    conn.execute(update(stored_file).filter_by(name=name).values(sha256=sha256, fault=""))


def mark_lost(conn: Connection, name: str) -> None:
    conn.execute(update(stored_file).filter_by(name=name).values(fault="lost"))


def note_repair(conn: Connection, now: datetime) -> None:
    """Has everything that was found damaged checked again, because a file of any kind is back."""
    key_values.put(conn, REPAIRED_KEY, {}, now)


def hash_if_faulty(conn: Connection, name: str) -> str | None:
    """Returns the hash that a file should have, if it was found damaged or lost."""
    sha256: str | None = conn.scalar(select(_f.sha256).where(_f.name == name, _f.fault != ""))
    return sha256


def is_intact(name: ColumnElement[str]) -> ColumnElement[bool]:
    """Returns an SQL condition: the file of this name was not found damaged or lost."""
    return ~exists().where(_f.name == name, _f.fault != "")


def forget(conn: Connection, name: str) -> None:
    conn.execute(delete(stored_file).filter_by(name=name))


def forget_folder(conn: Connection, folder: str) -> None:
    # Not LIKE, which is case-insensitive on SQLite.
    conn.execute(
        delete(stored_file).where(func.substr(_f.name, 1, len(folder) + 1) == f"{folder}/")
    )


def due_for_fixity_check(
    conn: Connection, before: datetime, after: str, limit: int
) -> Sequence[StoredFileRow]:
    """Returns the next files, by name, that have not passed a fixity check since `before`."""
    unread = _f.checked_at.is_(None) | (_f.checked_at < before) | (_f.fault != "")
    query = select(stored_file).where(_f.name > after, unread).order_by(_f.name).limit(limit)
    return fetch_all(conn, StoredFileRow, query)


def record_fixity_checks(
    conn: Connection, results: Sequence[tuple[StoredFileRow, str]], at: datetime
) -> None:
    """Stores each file's check result, skipping files replaced or deleted meanwhile."""
    for row, fault in results:
        same = update(stored_file).filter_by(name=row.name, sha256=row.sha256)
        conn.execute(same.values(checked_at=at, fault=fault))


def faults(conn: Connection) -> dict[str, str]:
    query = select(_f.name, _f.fault).where(_f.fault != "").order_by(_f.name)
    return {row.name: row.fault for row in conn.execute(query)}


def count(conn: Connection) -> int:
    return conn.execute(select(func.count(_f.name))).scalar_one()
