"""Schedules periodic fixity checks, so damage is found while a backup has the file."""

from datetime import datetime, timedelta

from server.archive.sweeping import sweep
from server.core import CoreServices
from server.session.log.times import VIETNAM
from server.store import archive as store
from server.store import reports, stored_files, upkeep
from server.store.database import Connection
from server.store.rulings import rules_on
from server.texts import say

EVERY, ASKED = "archive.check_days", "archive_check_asked"
DAY, MOST_NAMED = timedelta(days=1), 20


async def check_due(services: CoreServices) -> None:
    """Run the due fixity checks: session by session, then the whole store.

    A store that does not answer is not counted as a loss: this raises Unavailable, and the
    check is retried.
    """
    database = services.database
    while due := await database.read(_due, services.clock()):
        from server.archive.checking import Check  # which a worker need not wait for as it starts

        for session_id in due:
            check, began = Check(services, session_id), services.clock()
            await check.run()
            await database.write(store.checked, session_id, check.files, _few(check.faults), began)

    async def goes_on() -> bool:
        return await database.read(_sweep_due, services.clock()) is not None

    began = services.clock()
    before = await database.read(_sweep_due, began)
    if before and (faults := await sweep(services, before, goes_on)) is not None:
        files = await database.read(stored_files.count)
        await database.write(store.checked, store.WHOLE, files, _few(faults), began)


def _few(faults: list[str]) -> list[str]:
    more = len(faults) - MOST_NAMED
    return [*faults[:MOST_NAMED], say("archive.fault.more", n=more)] if more > 0 else faults


def _due(conn: Connection, now: datetime) -> list[str]:
    """Return the sessions to check: at once on request, else only while none is running."""
    asked = upkeep.get(conn, ASKED)
    if asked and asked[1] <= now and (due := store.unchecked(conn, asked[1], asked[1], asked[1])):
        return due
    if reports.running(conn):
        return []
    return store.unchecked(conn, now - DAY, now - _period(conn, now), now - DAY)


def _sweep_due(conn: Connection, now: datetime) -> datetime | None:
    """Since when a file must have been read, if it is time to look: daily, for those that are new,
    damaged or due."""
    asked, last = upkeep.get(conn, ASKED), store.swept(conn)
    if asked and asked[1] <= now and (last is None or last["checked_at"] < asked[1]):
        return asked[1]
    if reports.running(conn) or (last and now - DAY <= last["checked_at"]):
        return None
    return now - _period(conn, now)


def _period(conn: Connection, now: datetime) -> timedelta:
    return min(rules_on(conn, now.astimezone(VIETNAM).date()).number(EVERY), 3650) * DAY
