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
MAX_LISTED = 20
BATCH_SIZE = 100  # files
REPAIRS_SETTLE = timedelta(seconds=10)  # files that come back together share one check
# Files of releases without a ledger. Only these are adopted, as the bucket may be shared.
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
    while due := await database.read(_due_sessions, services.clock()):
        for session_id in due:
            await _check_session(services, session_id)

    async def goes_on() -> bool:
        return await database.read(_store_check_due, services.clock()) is not None

    if before := await database.read(_store_check_due, services.clock()):
        await _check_store(services, before, goes_on)
    return await _check_after_repair(services)


async def _check_after_repair(services: CoreServices) -> datetime | None:
    """Checks again what was damaged once a file is back, so that the alarm ends with its cause."""
    database = services.database

    async def is_idle() -> bool:
        return not await database.read(reports.running)

    repair = await database.read(key_values.get, stored_files.REPAIRED_KEY)
    if repair is None or not await is_idle():
        return None
    _, repaired_at = repair
    if repaired_at <= services.clock() < repaired_at + REPAIRS_SETTLE:
        return repaired_at + REPAIRS_SETTLE
    for session in await database.read(queries.damaged, None):
        await _check_session(services, session.session_id)
    last = await database.read(queries.last_full_fixity_check)
    if last and last.damaged:
        period = await database.read(_period, services.clock())
        if not await _check_store(services, services.clock() - period, is_idle):
            return None
    await database.write(_forget_repair, repaired_at)
    return None


def _forget_repair(conn: Connection, repaired_at: datetime) -> None:
    """Keeps the note of a repair that came during the check."""
    repair = key_values.get(conn, stored_files.REPAIRED_KEY)
    if repair and repair[1] == repaired_at:
        key_values.forget(conn, stored_files.REPAIRED_KEY)


async def _check_session(services: CoreServices, session_id: str) -> None:
    from server.archive.fixity import SessionFixityCheck  # late, so that the worker starts quickly

    began = services.clock()
    check = SessionFixityCheck(services, session_id)
    await check.run()
    faults = _truncate_faults(check.faults)
    await services.database.write(_record_session_check, session_id, check.files, faults, began)


async def _check_store(
    services: CoreServices, before: datetime, goes_on: Callable[[], Awaitable[bool]]
) -> bool:
    """Checks the file store and records the result. Returns False if the check paused."""
    began = services.clock()
    faults = await check_store_fixity(services, before, goes_on)
    if faults is None:
        return False
    files = await services.database.read(stored_files.count)
    await services.database.write(
        queries.record_fixity_check, queries.WHOLE, files, _truncate_faults(faults), began
    )
    return True


def _record_session_check(
    conn: Connection, session_id: str, files: int, faults: list[str], at: datetime
) -> None:
    """Stores the result. Damage, or its repair, invalidates the session's verdict."""
    before = queries.get_session(conn, session_id)
    if faults or (before and before.faults):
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
    more = len(faults) - MAX_LISTED
    return [*faults[:MAX_LISTED], say("archive.fault.more", n=more)] if more > 0 else faults


def _due_sessions(conn: Connection, now: datetime) -> list[str]:
    """Returns the sessions to check: at once on request, else only while none is running."""
    request = key_values.get(conn, CHECK_REQUESTED_KEY)
    if (
        request
        and request[1] <= now
        and (due := queries.due_for_fixity_check(conn, request[1], request[1], request[1]))
    ):
        return due
    if reports.running(conn):
        return []
    return queries.due_for_fixity_check(conn, now - DAY, now - _period(conn, now), now - DAY)


def _store_check_due(conn: Connection, now: datetime) -> datetime | None:
    """If an integrity check of the file store is due, returns a cutoff: files last checked before
    it must be checked again.

    Otherwise returns None.
    """
    asked = key_values.get(conn, CHECK_REQUESTED_KEY)
    last = queries.last_full_fixity_check(conn)
    if asked and asked[1] <= now and (last is None or last.checked_at < asked[1]):
        return asked[1]
    if reports.running(conn) or (last and now - DAY <= last.checked_at):
        return None
    return now - _period(conn, now)


def _period(conn: Connection, now: datetime) -> timedelta:
    return min(rules_on(conn, now.astimezone(VIETNAM).date()).number(CHECK_PERIOD_RULE), 3650) * DAY


async def check_store_fixity(
    services: CoreServices, before: datetime, goes_on: Callable[[], Awaitable[bool]]
) -> list[str] | None:
    """Checks the file store and returns its faults; None if it paused, to resume later.

    Files found intact since `before` are skipped. Raises Unavailable.
    """
    database = services.database
    after = ""
    for kind in LEGACY_PREFIXES:
        await _adopt(services, await services.blobs.list_folder(kind))
    while rows := await database.read(stored_files.due_for_fixity_check, before, after, BATCH_SIZE):
        if not await goes_on():
            return None
        checked = [(row, await _fault(services, row.name, row.sha256)) for row in rows]
        await database.write(_record_file_checks, checked, services.clock())
        after = rows[-1].name
    faults = await database.read(stored_files.faults)
    for peer in await database.read(peers.peers):
        if not await _dispatches_hold(services, peer.id):
            faults[say("archive.part.dispatches", name=peer.name)] = "damaged"
    return [say(f"archive.fault.{fault}", name=name) for name, fault in faults.items()]


async def _adopt(services: CoreServices, names: list[str]) -> None:
    """Registers files that have no recorded hash yet, with their current hash."""
    database = services.database
    blobs = services.blobs
    for begin in range(0, len(names), BATCH_SIZE):
        some = set(names[begin : begin + BATCH_SIZE])
        for name in some - await database.read(stored_files.known, some):
            with suppress(BlobMissing):
                sha256 = await stream_sha256(await blobs.read(name))
                await database.write(stored_files.add, name, sha256)
                if await _fault(services, name, sha256):  # deleted or replaced meanwhile
                    await database.write(stored_files.forget, name)


async def _fault(services: CoreServices, name: str, sha256: str) -> str:
    try:
        actual = await stream_sha256(await services.blobs.read(name))
    except BlobMissing:
        return "lost"
    return "" if actual == sha256 else "damaged"


async def _dispatches_hold(services: CoreServices, peer_id: str) -> bool:
    try:
        stored = await services.database.read(lambda conn: dispatches.find(conn, peer_id=peer_id))
    except ValueError:
        return False
    return await in_long_task_pool(lambda: all(map(has_valid_signature, stored)))
