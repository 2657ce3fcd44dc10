"""Backup schedule and retention, and the outcome of the last attempt."""

import asyncio
import os
import signal
from collections.abc import Iterable
from contextlib import suppress
from datetime import datetime, time, timedelta
from pathlib import Path
from typing import Literal

import structlog

from server.base.child_processes import child_command
from server.base.machine import share_file_system
from server.base.times import VIETNAM
from server.ops.backup.queries import is_in_use
from server.ops.condition import BackupStatus
from server.ops.supervisor import CHIBO
from server.store import changes, key_values
from server.store.columns import whole_schema
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.meeting import sessions

RETRY_AFTER = timedelta(hours=1)  # after a failed backup
WEEKS = 5
MONTHS = 12
# The longest that the nightly backup waits for running sessions to end. It waits because it
# reads heavily from the disk that a session writes to.
BACKUP_TIMEOUT = timedelta(hours=12)
INTERIM_EVERY = timedelta(hours=1)
INTERIM_GAP = timedelta(minutes=15)  # sessions that close within it share a backup
AFTER_CLOSE = timedelta(minutes=2)  # for the recording to end and the report to be sealed
MAX_PROBLEM_LENGTH = 300  # characters that are stored from the end of a failed backup's output
# Keys in `key_values`. Only the time at which each was stored matters.
CHANGED = "changed"
INTERIM = "interim_backup"
ON_DATA_DISK = "backups_on_data_disk"  # its value is their folder
KEYS_CHANGED = "keys_changed"
# An idle server writes to these tables too, when it polls its peers or checks its archive.
_HOUSEKEEPING = {
    *("outbox", "peer_backoff", "peer_health", "changed_subject"),
    *("stored_file", "archive_check", "verdict_summary"),
}
CONTENT_TABLES = sorted(whole_schema().tables.keys() - _HOUSEKEEPING - changes.UNPUBLISHED)
log = structlog.get_logger()


def due(now: datetime, at: time, last: BackupStatus | None) -> bool:
    """Checks if the daily backup is due: at `at` in Vietnam, or after a missed or failed run."""
    if last is None or last.tried_at is None:
        return True
    if last.tried_at > now + RETRY_AFTER:  # recorded while the clock was ahead, perhaps by years
        return True
    planned_at = now.astimezone(VIETNAM).replace(
        hour=at.hour, minute=at.minute, second=0, microsecond=0
    )
    if planned_at > now:
        planned_at -= timedelta(days=1)
    return last.tried_at < planned_at or (bool(last.problem) and now - last.tried_at >= RETRY_AFTER)


def interim_due(
    now: datetime, last: datetime, changed_at: datetime | None, closed_at: datetime | None
) -> bool:
    """Checks if an interim backup is due: hourly after changes, sooner after a session closes.

    `last` is when the last backup began.
    """
    if closed_at and last < closed_at + AFTER_CLOSE <= now and now - last >= INTERIM_GAP:
        return True
    return changed_at is not None and changed_at > last and now - last >= INTERIM_EVERY


def backups_to_keep(backup_times: Iterable[datetime], days: int) -> set[datetime]:
    """Selects the backups to keep: the last of each of `days` days, 5 weeks and 12 months.

    Periods without a backup do not count, so a server that was off for a year loses nothing.
    """
    times = sorted(backup_times)
    times_to_keep: set[datetime] = set()
    for count, period in ((days, "%Y-%j"), (WEEKS, "%G-%V"), (MONTHS, "%Y-%m")):
        last_by_period = {time.astimezone(VIETNAM).strftime(period): time for time in times}
        times_to_keep |= set(sorted(last_by_period.values())[-count:])
    return times_to_keep


def backup_status(conn: Connection) -> BackupStatus:
    """A good backup is encrypted, holds the keys and has passed its test restore."""
    record, _ = key_values.get(conn, "backup") or ({}, None)
    good_at = record.get("encrypted_at")
    tried_at = record.get("tried_at")
    return BackupStatus(
        datetime.fromisoformat(good_at) if good_at else None,
        record.get("problem", ""),
        datetime.fromisoformat(tried_at) if tried_at else None,
    )


def record_outcome(
    conn: Connection, problem: str, now: datetime, is_encrypted: bool = True
) -> None:
    """Stores the outcome of the backup attempt that began at `now`."""
    good_at = now if is_encrypted else None
    if problem:
        good_at = backup_status(conn).good_at
    fields = {
        "encrypted_at": good_at.isoformat() if good_at else None,
        "problem": problem,
        "tried_at": now.isoformat(),
    }
    key_values.put(conn, "backup", fields, now)


def record_disk(conn: Connection, folder: Path, data_dir: Path, now: datetime) -> None:
    """Records whether the backups in `folder` would be lost together with the data."""
    if share_file_system(folder, data_dir):
        key_values.put(conn, ON_DATA_DISK, {"folder": str(folder)}, now)
    else:
        key_values.forget(conn, ON_DATA_DISK)


def folder_on_data_disk(conn: Connection) -> str:
    """Returns the backups' folder if it was on the data's file system at the last backup."""
    value, _ = key_values.get(conn, ON_DATA_DISK) or ({"folder": ""}, None)
    return str(value["folder"])


def record_interim(conn: Connection, problem: str, now: datetime) -> None:
    """Records an interim backup. Its failure raises an alarm that only a full backup clears."""
    key_values.put(conn, INTERIM, {}, now)
    if problem:
        record_outcome(conn, problem, backup_status(conn).tried_at or now)


async def note_change(services: CoreServices) -> None:
    """Records that data changed, so an interim backup becomes due. Also runs at worker start."""
    if services.config.upkeep.backup_dir is not None:
        await services.database.write(key_values.put, CHANGED, {}, services.clock())


def note_new_keys(conn: Connection, now: datetime) -> None:
    """Records that no backup holds the present keys, so an interim one is due at once."""
    key_values.put(conn, KEYS_CHANGED, {}, now)


def _time_of(conn: Connection, key: str) -> datetime | None:
    _, stored_at = key_values.get(conn, key) or (None, None)
    return stored_at


def _last_attempts(conn: Connection) -> list[datetime]:
    return [at for at in (backup_status(conn).tried_at, _time_of(conn, INTERIM)) if at]


def due_backup(
    conn: Connection, now: datetime, at: time, has_passphrase: bool = False
) -> Literal["scheduled", "interim", ""]:
    """Returns which backup is due: "scheduled" (nightly), "interim" or "".

    While a session runs, the nightly one waits until it is overdue, and the closing of another
    session triggers no interim one. The first encrypted backup does not wait for the night.
    """
    status = backup_status(conn)
    running = sessions.running(conn)
    overdue_cutoff = now - BACKUP_TIMEOUT
    # `due` would mistake an attempt after `overdue_cutoff` for a sign that the clock was ahead.
    tried_lately = status.tried_at is not None and overdue_cutoff < status.tried_at <= now
    is_overdue = due(overdue_cutoff, at, status) and not tried_lately
    awaits_first = has_passphrase and status.good_at is None and not status.problem
    if (awaits_first or due(now, at, status)) and (is_overdue or not running):
        return "scheduled"
    last_attempt_at = max(
        (attempt_at for attempt_at in _last_attempts(conn) if attempt_at <= now), default=now
    )
    keys_changed_at = _time_of(conn, KEYS_CHANGED)
    if keys_changed_at and last_attempt_at < keys_changed_at <= now:
        return "interim"
    closed_at = None if running else sessions.last_close(conn, now - AFTER_CLOSE)
    return (
        "interim" if interim_due(now, last_attempt_at, _time_of(conn, CHANGED), closed_at) else ""
    )


async def back_up_when_due(services: CoreServices) -> None:
    """Runs a due backup in a child process, which can be killed and frees its memory on exit."""
    if services.config.upkeep.backup_dir is None:
        return
    now = services.clock()
    upkeep = services.config.upkeep
    if not (
        kind := await services.database.read(due_backup, now, upkeep.backup_at, upkeep.has_backups)
    ):
        return
    # A server that was started after a failed restore must not write the folder's newest backup.
    if not await services.database.read(is_in_use):
        return
    attempts = await services.database.read(_last_attempts)
    process = await asyncio.create_subprocess_exec(
        *child_command(*CHIBO, "backup", f"--{kind}", background=True),
        stdin=asyncio.subprocess.DEVNULL,
        stdout=asyncio.subprocess.PIPE,
        stderr=asyncio.subprocess.STDOUT,
        start_new_session=True,
    )
    try:
        stdout, _ = await process.communicate()
        output = stdout.decode().strip()
    finally:
        if process.returncode is None:
            with suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGTERM)  # and its pg_dump
            await process.wait()
    if process.returncode:
        log.error("backup_failed", reason=output)
        if await services.database.read(_last_attempts) == attempts:
            problem = output or f"exit status {process.returncode}"  # the child recorded nothing
            record = record_interim if kind == "interim" else record_outcome
            await services.database.write(record, problem[-MAX_PROBLEM_LENGTH:], now)
    else:
        log.info("backed_up", result=output)
