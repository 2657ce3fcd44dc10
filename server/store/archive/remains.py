"""Notes where destroyed records remain: in a bucket's versions, database copies and backups."""

import hashlib
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Literal

from sqlalchemy import Connection

from server.base.times import from_text, to_text
from server.store import key_values
from server.store.core import Blobs
from server.store.database import Database

type StoreName = Literal["blobs", "recordings"]

_VERSIONS = "kept_versions/"
_COPY = "database_copy/"
_BACKUP_DAYS = "backup_days"


@dataclass(frozen=True, slots=True)
class DatabaseCopy:
    """A whole database that an upgrade, a rollback or a move left in the data folder."""

    name: str  # its path in the data folder
    made_at: datetime
    expires_at: datetime


async def purge(database: Database, store: Blobs, store_name: StoreName, name: str) -> None:
    """Deletes the old versions of a deleted blob or folder, or notes that the store keeps them."""
    key = _key(_VERSIONS, store_name, name)
    if not await store.purge(name):
        await database.write(key_values.put, key, [store_name, name], datetime.now(UTC))
    elif await database.read(key_values.get, key):
        await database.write(key_values.forget, key)


def kept_versions(conn: Connection) -> list[tuple[StoreName, str]]:
    return [(store, name) for store, name in key_values.with_prefix(conn, _VERSIONS).values()]


def note_database_copy(conn: Connection, copy: DatabaseCopy, now: datetime) -> None:
    value = [copy.name, to_text(copy.made_at), to_text(copy.expires_at)]
    key_values.put(conn, _copy_key(copy), value, now)


def forget_database_copy(conn: Connection, copy: DatabaseCopy) -> None:
    key_values.forget(conn, _copy_key(copy))


def forget_database_copies_unseen_since(conn: Connection, since: datetime) -> None:
    """Forgets the copies that no host has noted again, because somebody else removed them."""
    for copy in database_copies(conn):
        _, noted_at = key_values.get(conn, _copy_key(copy)) or (None, since)
        if noted_at < since:
            forget_database_copy(conn, copy)


def database_copies(conn: Connection) -> list[DatabaseCopy]:
    return [
        DatabaseCopy(name, from_text(made_at), from_text(expires_at))
        for name, made_at, expires_at in sorted(key_values.with_prefix(conn, _COPY).values())
    ]


def note_backup_days(conn: Connection, days: int | None, now: datetime) -> None:
    if days != backup_days(conn):
        key_values.put(conn, _BACKUP_DAYS, {"days": days}, now)


def backup_days(conn: Connection) -> int | None:
    """Returns the age at which the last scheduled backups are deleted; None if there are none."""
    value, _ = key_values.get(conn, _BACKUP_DAYS) or ({"days": None}, None)
    days: int | None = value["days"]
    return days


def _copy_key(copy: DatabaseCopy) -> str:
    return _key(_COPY, copy.name, to_text(copy.made_at))


def _key(prefix: str, *parts: str) -> str:
    return prefix + hashlib.sha256(" ".join(parts).encode()).hexdigest()[:32]
