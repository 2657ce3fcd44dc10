"""Periodic fixity checks of sessions and the file store, to find damage while a backup exists."""

from datetime import datetime, timedelta

from server.archive import queries
from server.archive.fixity_inventory import check_store_fixity
from server.base.texts import say
from server.base.times import VIETNAM
from server.documents.reports import queries as reports_queries
from server.store import key_values
from server.store.accounts.rulings import rules_on
from server.store.archive import stored_files
from server.store.core import CoreServices
from server.store.database import Connection

CHECK_PERIOD_RULE, CHECK_REQUESTED_KEY = "archive.check_days", "archive_check_asked"
DAY, MAX_LISTED = timedelta(days=1), 20


async def run_due_fixity_checks(services: CoreServices) -> None:
    """Run the due fixity checks: session by session, then the whole store.

    A store that does not answer is not counted as a loss: this raises Unavailable, and the
    check is retried.
    """
    database = services.database
    while due := await database.read(_due_sessions, services.clock()):
        from server.archive.fixity import (
            SessionFixityCheck,  # imported late, so that the worker starts quickly
        )

        for session_id in due:
            check, began = SessionFixityCheck(services, session_id), services.clock()
            await check.run()
            await database.write(
                queries.record_fixity_check,
                session_id,
                check.files,
                _truncate_faults(check.faults),
                began,
            )

    async def goes_on() -> bool:
        return await database.read(_store_check_due, services.clock()) is not None

    began = services.clock()
    before = await database.read(_store_check_due, began)
    if before and (faults := await check_store_fixity(services, before, goes_on)) is not None:
        files = await database.read(stored_files.count)
        await database.write(
            queries.record_fixity_check, queries.WHOLE, files, _truncate_faults(faults), began
        )


def _truncate_faults(faults: list[str]) -> list[str]:
    more = len(faults) - MAX_LISTED
    return [*faults[:MAX_LISTED], say("archive.fault.more", n=more)] if more > 0 else faults


def _due_sessions(conn: Connection, now: datetime) -> list[str]:
    """Return the sessions to check: at once on request, else only while none is running."""
    request = key_values.get(conn, CHECK_REQUESTED_KEY)
    if (
        request
        and request[1] <= now
        and (due := queries.due_for_fixity_check(conn, request[1], request[1], request[1]))
    ):
        return due
    if reports_queries.running(conn):
        return []
    return queries.due_for_fixity_check(conn, now - DAY, now - _period(conn, now), now - DAY)


def _store_check_due(conn: Connection, now: datetime) -> datetime | None:
    """Returns the recheck cutoff if the daily or a requested store check is due, else None."""
    asked, last = key_values.get(conn, CHECK_REQUESTED_KEY), queries.last_full_fixity_check(conn)
    if asked and asked[1] <= now and (last is None or last.checked_at < asked[1]):
        return asked[1]
    if reports_queries.running(conn) or (last and now - DAY <= last.checked_at):
        return None
    return now - _period(conn, now)


def _period(conn: Connection, now: datetime) -> timedelta:
    return min(rules_on(conn, now.astimezone(VIETNAM).date()).number(CHECK_PERIOD_RULE), 3650) * DAY
