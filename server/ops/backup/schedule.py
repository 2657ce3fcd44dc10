"""Backup schedule and retention, and the outcome of the last attempt."""

import asyncio
import os
import signal
from collections.abc import Iterable
from contextlib import suppress
from datetime import datetime, time, timedelta

import structlog

from server.base.child_processes import background_child
from server.base.times import VIETNAM
from server.ops.condition import BackupStatus
from server.ops.supervisor import CHIBO
from server.store import key_values
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.meeting import sessions

RETRY_AFTER = timedelta(hours=1)  # after one that failed
WEEKS, MONTHS = 5, 12
BACKUP_TIMEOUT = timedelta(
    hours=12
)  # a backup reads a lot of the disk that a running session writes to
log = structlog.get_logger()


def due(now: datetime, at: time, last: BackupStatus | None) -> bool:
    """Once a day at that hour in Vietnam, and as soon as possible when that hour was missed."""
    if last is None or last.tried_at is None:
        return True
    if last.tried_at > now + RETRY_AFTER:  # by a clock that was ahead: that day may be years away
        return True
    planned = now.astimezone(VIETNAM).replace(
        hour=at.hour, minute=at.minute, second=0, microsecond=0
    )
    if planned > now:
        planned -= timedelta(days=1)
    return last.tried_at < planned or (bool(last.problem) and now - last.tried_at >= RETRY_AFTER)


def backups_to_keep(made: Iterable[datetime], days: int) -> set[datetime]:
    """The backups to keep: the last of each of `days` days, 5 weeks and 12 months.

    Periods without a backup do not count, so a server that was off for a year loses
    nothing.
    """
    times = sorted(made)
    found: set[datetime] = set()
    for count, period in ((days, "%Y-%j"), (WEEKS, "%G-%V"), (MONTHS, "%Y-%m")):
        last = {time.astimezone(VIETNAM).strftime(period): time for time in times}
        found |= set(sorted(last.values())[-count:])
    return found


def backup_status(conn: Connection) -> BackupStatus:
    stored = key_values.get(conn, "backup")
    record = stored[0] if stored else {}
    good, tried = record.get("good_at"), record.get("tried_at")
    return BackupStatus(
        datetime.fromisoformat(good) if good else None,
        record.get("problem", ""),
        datetime.fromisoformat(tried) if tried else None,
    )


def record_outcome(conn: Connection, problem: str, now: datetime) -> None:
    """Stores the outcome of the attempt that began at `now`."""
    good_at = backup_status(conn).good_at if problem else now
    fields = {
        "good_at": good_at.isoformat() if good_at else None,
        "problem": problem,
        "tried_at": now.isoformat(),
    }
    key_values.put(conn, "backup", fields, now)


async def back_up_when_due(services: CoreServices) -> None:
    """Runs a backup that is due in a child process.

    The child can be stopped at any time, and its memory is freed when it exits.
    """
    if services.config.upkeep.backup_dir is None:
        return
    now, at = services.clock(), services.config.upkeep.backup_at
    last = await services.database.read(backup_status)
    if not due(now, at, last):
        return
    if await services.database.read(sessions.running) and not due(now - BACKUP_TIMEOUT, at, last):
        return
    process = await asyncio.create_subprocess_exec(
        *(*CHIBO, "backup", "--scheduled"),
        stdin=asyncio.subprocess.DEVNULL,
        stdout=asyncio.subprocess.PIPE,
        stderr=asyncio.subprocess.STDOUT,
        preexec_fn=background_child(),
    )
    try:
        output = (await process.communicate())[0].decode().strip()
    finally:
        if process.returncode is None:
            with suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGTERM)  # and its pg_dump
            await process.wait()
    if process.returncode:
        log.error("backup_failed", reason=output)
        if (await services.database.read(backup_status)).tried_at == last.tried_at:
            problem = output or f"exit status {process.returncode}"  # it could not say so itself
            await services.database.write(record_outcome, problem[-300:], now)
    else:
        log.info("backed_up", result=output)
