"""The worker reads everything that is kept again and again, so that damage is found while a backup
still has the file."""

from datetime import datetime, timedelta

from server.core import CoreServices
from server.session.log.times import VIETNAM
from server.store import archive as store
from server.store import reports, upkeep
from server.store.database import Connection
from server.store.rulings import rules_on

EVERY, ASKED = "archive.check_days", "archive_check_asked"
DAY = timedelta(days=1)


async def check_due(services: CoreServices) -> None:
    """Session by session. A store that does not answer has lost nothing: that raises Unavailable,
    and is tried again."""
    database = services.database
    while due := await database.read(_due, services.clock()):
        from server.archive.checking import Check  # which a worker need not wait for as it starts

        for session_id in due:
            check, began = Check(services, session_id), services.clock()
            await check.run()
            await database.write(store.checked, session_id, check.files, check.faults, began)


def _due(conn: Connection, now: datetime) -> list[str]:
    """What an administrator asked for; by the calendar only while nobody meets."""
    asked = upkeep.get(conn, ASKED)
    if asked and asked[1] <= now and (due := store.unchecked(conn, asked[1], asked[1], asked[1])):
        return due
    if reports.running(conn):
        return []
    days = rules_on(conn, now.astimezone(VIETNAM).date()).number(EVERY)
    return store.unchecked(conn, now - DAY, now - min(days, 3650) * DAY, now - DAY)
