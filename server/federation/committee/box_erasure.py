"""Erases the committee's key parts of secret votes that will not be counted."""

from datetime import timedelta

from server.federation.committee.inbox import ENDED
from server.store.boxes import ballots, secrets
from server.store.boxes import committee as store
from server.store.core import CoreServices
from server.store.database import Connection

MAX_AGE = timedelta(hours=24)


def give_up(conn: Connection, box: str) -> bool:
    """Erases the part and the ballots, unless the box is counted. Returns whether it did."""
    row = store.get(conn, box, lock=True)
    if row is None or row.stage not in store.WITH_PART:
        return False
    store.change(conn, box, stage="void")
    secrets.drop(conn, box)
    ballots.drop_box(conn, box)
    return True


async def erase_abandoned_parts(services: CoreServices) -> None:
    """For a cell that never says that a vote is void: at the session's end, or by age."""
    database = services.database
    if boxes := await database.read(store.abandoned, ENDED, services.clock() - MAX_AGE):
        await database.write(lambda conn: [give_up(conn, box) for box in boxes])
        await database.clear_journal()
