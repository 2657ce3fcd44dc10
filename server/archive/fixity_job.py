"""Periodic fixity checks of sessions and the file store, to find damage while a backup exists."""

import re
from collections.abc import Awaitable, Callable
from contextlib import suppress
from datetime import datetime, timedelta

from server.archive import queries
from server.base.texts import say
from server.base.threads import in_long_task_pool
from server.base.times import VIETNAM
from server.documents.reports import queries as reports
from server.store import key_values
from server.store.accounts.rulings import rules_on
from server.store.archive import stored_files
from server.store.blob_inventory import stream_sha256
from server.store.blobs import BlobMissing
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import dispatches, peers, verdicts
from server.store.federation.dispatch_envelopes import has_valid_signature
from server.store.tables.ops import StoredFileRow

CHECK_PERIOD_RULE = "archive.check_days"
CHECK_REQUESTED_KEY = "archive_check_asked"
WAKE_FIXITY_CHECKS = (CHECK_REQUESTED_KEY, stored_files.REPAIRED_KEY)
DAY = timedelta(days=1)
MAX_PERIOD_DAYS = 3650
MAX_LISTED = 20  # faults in one stored result
BATCH_SIZE = 100  # files
REPAIR_CHECK_DELAY = timedelta(seconds=10)  # files that come back together share one check
# Earlier releases recorded no hashes of the files in these folders. Unknown files are registered
# only from these folders, because the bucket may be shared.
LEGACY_PREFIXES = (
    "document", "report", "inbox", "issued", "enclosure", "manifest", "statements", "key", "derived"
)  # fmt: skip
# The committee's files that a verdict rests on, with their session's id.
_EVIDENCE = re.compile(r"(?:manifest|statements|key)/([^-./]+)")


async def run_due_fixity_checks(services: CoreServices) -> datetime | None:
    """Runs the due fixity checks: session by session, then the whole store.

    A store that does not answer is not counted as a loss: this raises Unavailable, and the
    check is retried. Returns when a check after a repair is due, if one waits.
    """
    database = services.database
    while session_ids := await database.read(_due_sessions, services.clock()):
        for session_id in session_ids:
            await _check_session(services, session_id)

    async def may_continue() -> bool:
        return await database.read(_store_check_cutoff, services.clock()) is not None

    if cutoff := await database.read(_store_check_cutoff, services.clock()):
        await _check_store(services, cutoff, may_continue)
    return await _check_after_repair(services)


async def _check_after_repair(services: CoreServices) -> datetime | None:
    """Checks again what was damaged once a file is back, so that the alarm ends with its cause."""
    database = services.database

    async def is_idle() -> bool:
        return not await database.read(reports.running)

    repaired_at = await database.read(_time_of_key, stored_files.REPAIRED_KEY)
    if repaired_at is None or not await is_idle():
        return None
    if repaired_at <= services.clock() < repaired_at + REPAIR_CHECK_DELAY:
        return repaired_at + REPAIR_CHECK_DELAY
    for session in await database.read(queries.damaged, None):
        await _check_session(services, session.session_id)
    last_check = await database.read(queries.last_full_fixity_check)
    if last_check and last_check.damaged:
        period = await database.read(_check_period, services.clock())
        if not await _check_store(services, services.clock() - period, is_idle):
            return None
    await database.write(_forget_repair, repaired_at)
    return None


def _time_of_key(conn: Connection, key: str) -> datetime | None:
    """Returns when the key was last written to the key-value store, or None if it is absent."""
    entry = key_values.get(conn, key)
    if entry is None:
        return None
    _, stored_at = entry
    return stored_at


def _forget_repair(conn: Connection, repaired_at: datetime) -> None:
    """Clears the note of the repair, unless a newer repair replaced it during the check."""
    if _time_of_key(conn, stored_files.REPAIRED_KEY) == repaired_at:
        key_values.forget(conn, stored_files.REPAIRED_KEY)


async def _check_session(services: CoreServices, session_id: str) -> None:
    from server.archive.fixity import SessionFixityCheck  # late, so that the worker starts quickly

    started_at = services.clock()
    check = SessionFixityCheck(services, session_id)
    await check.run()
    faults = _truncate_faults(check.faults)
    await services.database.write(
        _record_session_check, session_id, check.files, faults, started_at
    )


async def _check_store(
    services: CoreServices, cutoff: datetime, may_continue: Callable[[], Awaitable[bool]]
) -> bool:
    """Checks the file store and records the result. Returns False if the check paused."""
    started_at = services.clock()
    faults = await check_store_fixity(services, cutoff, may_continue)
    if faults is None:
        return False
    files = await services.database.read(stored_files.count)
    await services.database.write(
        queries.record_fixity_check, queries.WHOLE, files, _truncate_faults(faults), started_at
    )
    return True


def _record_session_check(
    conn: Connection, session_id: str, files: int, faults: list[str], at: datetime
) -> None:
    """Stores the result. Damage, or its repair, invalidates the session's verdict."""
    previous_result = queries.get_session(conn, session_id)
    if faults or (previous_result and previous_result.faults):
        verdicts.mark_session_stale(conn, session_id)
    queries.record_fixity_check(conn, session_id, files, faults, at)


def _record_file_checks(
    conn: Connection, results: list[tuple[StoredFileRow, str]], at: datetime
) -> None:
    for row, fault in results:
        if fault != row.fault and (evidence := _EVIDENCE.match(row.name)):
            verdicts.mark_session_stale(conn, evidence[1])
    stored_files.record_fixity_checks(conn, results, at)


def _truncate_faults(faults: list[str]) -> list[str]:
    excess = len(faults) - MAX_LISTED
    return [*faults[:MAX_LISTED], say("archive.fault.more", n=excess)] if excess > 0 else faults


def _due_sessions(conn: Connection, now: datetime) -> list[str]:
    """Returns the sessions to check: at once on request, else only while none is running."""
    requested_at = _time_of_key(conn, CHECK_REQUESTED_KEY)
    if requested_at and requested_at <= now:
        session_ids = queries.due_for_fixity_check(conn, requested_at, requested_at, requested_at)
        if session_ids:
            return session_ids
    if reports.running(conn):
        return []
    return queries.due_for_fixity_check(conn, now - DAY, now - _check_period(conn, now), now - DAY)


def _store_check_cutoff(conn: Connection, now: datetime) -> datetime | None:
    """Returns None unless a check of the file store is due.

    Files that were last checked before the returned time must be checked again.
    """
    requested_at = _time_of_key(conn, CHECK_REQUESTED_KEY)
    last_check = queries.last_full_fixity_check(conn)
    if (
        requested_at
        and requested_at <= now
        and (last_check is None or last_check.checked_at < requested_at)
    ):
        return requested_at
    if reports.running(conn) or (last_check and now - DAY <= last_check.checked_at):
        return None
    return now - _check_period(conn, now)


def _check_period(conn: Connection, now: datetime) -> timedelta:
    rules = rules_on(conn, now.astimezone(VIETNAM).date())
    return min(rules.number(CHECK_PERIOD_RULE), MAX_PERIOD_DAYS) * DAY


async def check_store_fixity(
    services: CoreServices, before: datetime, may_continue: Callable[[], Awaitable[bool]]
) -> list[str] | None:
    """Checks the file store and returns its faults; None if it paused, to resume later.

    Files found intact since `before` are skipped. Raises Unavailable.
    """
    database = services.database
    last_name = ""
    for kind in LEGACY_PREFIXES:
        await _register_unknown_files(services, await services.blobs.list_folder(kind))
    while rows := await database.read(
        stored_files.due_for_fixity_check, before, last_name, BATCH_SIZE
    ):
        if not await may_continue():
            return None
        results = [(row, await _file_fault(services, row.name, row.sha256)) for row in rows]
        await database.write(_record_file_checks, results, services.clock())
        last_name = rows[-1].name
    faults = await database.read(stored_files.faults)
    for peer in await database.read(peers.peers):
        if not await _are_dispatches_intact(services, peer.id):
            faults[say("archive.part.dispatches", name=peer.name)] = "damaged"
    return [say(f"archive.fault.{fault}", name=name) for name, fault in faults.items()]


async def _register_unknown_files(services: CoreServices, names: list[str]) -> None:
    """Registers files that have no recorded hash yet, with their current hash."""
    database = services.database
    blobs = services.blobs
    for start in range(0, len(names), BATCH_SIZE):
        batch = set(names[start : start + BATCH_SIZE])
        for name in batch - await database.read(stored_files.known, batch):
            with suppress(BlobMissing):
                sha256 = await stream_sha256(await blobs.read(name))
                await database.write(stored_files.add, name, sha256)
                if await _file_fault(services, name, sha256):  # deleted or replaced meanwhile
                    await database.write(stored_files.forget, name)


async def _file_fault(services: CoreServices, name: str, sha256: str) -> str:
    """Returns the value of the file's `fault` column: "lost", "damaged", or empty if intact."""
    try:
        actual_sha256 = await stream_sha256(await services.blobs.read(name))
    except BlobMissing:
        return "lost"
    return "" if actual_sha256 == sha256 else "damaged"


async def _are_dispatches_intact(services: CoreServices, peer_id: str) -> bool:
    try:
        envelopes = await services.database.read(
            lambda conn: dispatches.find(conn, peer_id=peer_id)
        )
    except ValueError:
        return False
    return await in_long_task_pool(lambda: all(map(has_valid_signature, envelopes)))
