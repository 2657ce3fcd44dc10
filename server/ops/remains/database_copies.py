"""Expires the copies of the database that an upgrade, a rollback or a move leaves behind.

They are a way back, but they also keep the records that are destroyed later.
"""

import asyncio
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path

import structlog

from server.config import Config
from server.ops.backup.dumps import POSTGRES, SQLITE
from server.ops.backup.schedule import MONTHS, backup_status
from server.store import key_values
from server.store.archive import gate, remains
from server.store.archive.remains import DatabaseCopy
from server.store.core import CoreServices
from server.store.database import Connection, moved_marker
from server.store.installation_keys import default_sqlite_file
from signaling.shared.files import children, exists

BEFORE_UPGRADE = "before-upgrade"
AFTER_UPGRADE = "after-upgrade-"
KEPT_FOR = timedelta(days=30)
UNSEEN_FOR = timedelta(hours=3)  # every host looks for its copies hourly
# The time stored under this key is the first run. Older copies get their 30 days from then.
FIRST_RUN = "database_copies_expire"
_SQLITE_SIDE_FILES = ("-wal", "-shm", "-journal")
log = structlog.get_logger()


async def expire_database_copies(services: CoreServices) -> None:
    """Deletes this host's expired copies, and notes how long the others and the backups stay."""
    config = services.config
    database = services.database
    now = services.clock()
    first_run_at = await database.write(_begin_run, config, now)
    for file, made_at in await asyncio.to_thread(lambda: list(_find_copies(config))):
        name = file.relative_to(config.data_dir).as_posix()
        copy = DatabaseCopy(name, made_at, max(made_at, first_run_at) + KEPT_FOR)
        if await database.read(_may_delete, copy, now):
            await asyncio.to_thread(_delete, file)
            await database.write(remains.forget_database_copy, copy)
            log.info("database_copy_deleted", file=name)
        else:
            await database.write(remains.note_database_copy, copy, now)
    await database.write(remains.forget_database_copies_unseen_since, now - UNSEEN_FOR)


def _begin_run(conn: Connection, config: Config, now: datetime) -> datetime:
    """Notes the backups' lifetime, and returns the time of the first run."""
    days = max(config.upkeep.backup_keep + 1, 31 * MONTHS)
    remains.note_backup_days(conn, days if config.upkeep.backup_dir else None, now)
    key_values.set_flag(conn, FIRST_RUN, True, now)
    _, first_run_at = key_values.get(conn, FIRST_RUN) or (None, now)
    return first_run_at


def _find_copies(config: Config) -> Iterator[tuple[Path, datetime]]:
    """Yields each copy with the time at which it was set aside."""
    data = config.data_dir
    for folder in (data / BEFORE_UPGRADE, *children(data, f"{AFTER_UPGRADE}*")):
        for file in children(folder):
            if file.name in (SQLITE, POSTGRES):
                yield file, _modified_at(file)
    moved_file = default_sqlite_file(config)
    marker = moved_marker(moved_file)
    if not config.database_url.startswith("sqlite:") and exists(marker) and exists(moved_file):
        yield moved_file, _modified_at(marker)


def _modified_at(file: Path) -> datetime:
    return datetime.fromtimestamp(file.stat().st_mtime, UTC)


def _may_delete(conn: Connection, copy: DatabaseCopy, now: datetime) -> bool:
    backed_up_at = backup_status(conn).good_at
    has_later_backup = backed_up_at is not None and backed_up_at > copy.made_at
    return now >= copy.expires_at and has_later_backup and not gate.reasons(conn)


def _delete(file: Path) -> None:
    for suffix in (*_SQLITE_SIDE_FILES, ""):
        file.with_name(file.name + suffix).unlink(missing_ok=True)
    if file.parent.name.startswith(AFTER_UPGRADE) and not children(file.parent):
        file.parent.rmdir()
