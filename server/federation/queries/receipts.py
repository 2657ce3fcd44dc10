"""Numbers the receipts that a committee issues for reports.

A committee restored from a backup cannot know which numbers it issued after that
backup, so from then on its numbers include the minute of the restore.
"""

from datetime import datetime

from sqlalchemy import Connection

from server.base.times import VIETNAM
from server.store import key_values

SERIES = "receipt_series"


def begin_series(conn: Connection, lost_at: datetime, now: datetime) -> None:
    """Starts a new series of receipt numbers, unless one was started after `lost_at`."""
    begun = key_values.get(conn, SERIES)
    if begun is None or begun[1] <= lost_at:
        key_values.put(conn, SERIES, {}, now)


def format_receipt_number(conn: Connection, number: int) -> str:
    begun = key_values.get(conn, SERIES)
    return f"BN {number:04d}" + (f"/{begun[1].astimezone(VIETNAM):%y%m%d-%H%M}" if begun else "")
