"""Erases the committee's key parts of secret votes that will not be counted."""

from datetime import timedelta

from server.federation.committee.inbox import ENDED
from server.secret_ballots.queries import ballots, committee_boxes, secrets
from server.store.core import CoreServices
from server.store.database import Connection

MAX_AGE = timedelta(hours=24)


def give_up(conn: Connection, box: str) -> bool:
    """Voids an uncounted box, erasing its key part and ballots. Returns whether it did."""
    row = committee_boxes.get(conn, box, lock=True)
    if row is None or row.stage not in committee_boxes.WITH_PART:
        return False
    committee_boxes.change(conn, box, stage="void")
    secrets.drop(conn, box)
    ballots.drop_box(conn, box)
    return True


async def erase_abandoned_parts(services: CoreServices) -> None:
    """Erases the key parts of uncounted boxes that are too old or whose session has ended."""
    database = services.database
    if boxes := await database.read(committee_boxes.abandoned, ENDED, services.clock() - MAX_AGE):
        await database.write(lambda conn: [give_up(conn, box) for box in boxes])
        await database.clear_journal()
