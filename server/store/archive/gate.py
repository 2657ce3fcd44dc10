"""The one check before anything irreversible: destruction, consent to it, pruning of backups.

Each reason for refusing is also the code of an alarm. The check itself compares the machine's
clock with its last stored reading, so no job can act on a jump that is not yet recorded.
"""

from collections.abc import Collection, Iterator
from datetime import UTC, datetime, timedelta

from sqlalchemy import Connection, bindparam, select, update
from sqlalchemy.exc import DatabaseError

from server.base.errors import Conflict
from server.store import key_values
from server.store.accounts import rulings
from server.store.database import transient_error_code
from server.store.federation import restore_waits
from server.store.rows import insert_if_absent
from server.store.tables.ops import disposal, upkeep
from server.store.tables.recordings import kept_recording

RESTORE = "restore_unreviewed"
CLOCK = "clock_unreviewed"
RETENTION = "retention_unreadable"
BACKUP = "backup_unreadable"
REASONS = (RESTORE, CLOCK, RETENTION, BACKUP)
# A server that was off for longer looks the same. Retention periods count in months.
LARGE_JUMP = timedelta(days=7)
RETENTION_RULES = (
    *("recording.kept_months", "recording.kept_for_term", "archive.ballots_months"),
    *("archive.election_ballots_years", "archive.discipline_ballots_years"),
    *("archive.documents_permanent", "archive.documents_years"),
    *("archive.papers_permanent", "archive.papers_years"),
)
READING = "clock_reading"  # key; its value is non-empty from a large jump until the review
_UPDATE = update(upkeep).where(upkeep.c.name == READING)
_RENEW = _UPDATE.where(upkeep.c.at.between(bindparam("since"), bindparam("until"))).values(
    at=bindparam("now")
)


def reasons(conn: Connection, pruning: bool = False) -> dict[str, str]:
    """Returns why nothing may be destroyed now, each with the names of what cannot be read.

    Only `pruning` depends on the backups.
    """
    found = dict.fromkeys(awaiting_review(conn), "")
    if pruning and (backups := key_values.get(conn, BACKUP)):
        found[BACKUP] = ", ".join(backups[0])
    if names := ", ".join(_unreadable_retention(conn)):
        found[RETENTION] = names
    return found


def require_open(conn: Connection) -> None:
    """Raises Conflict if nothing may be destroyed. Call it in the transaction that destroys."""
    for reason in reasons(conn):
        raise Conflict(reason)


def awaiting_review(conn: Connection) -> list[str]:
    """Returns the reasons that a person's review ends."""
    found = [RESTORE] if restore_waits.review_pending(conn) else []
    if reading := key_values.get(conn, READING):
        jumped, at = reading
        if jumped or abs(_machine_time() - at) > LARGE_JUMP:
            found.append(CLOCK)
    return found


def record_review(conn: Connection) -> None:
    now = _machine_time()
    restore_waits.set_review_pending(conn, False, now)
    key_values.put(conn, READING, {}, now)


def record_clock(conn: Connection) -> None:
    """Stores a reading of the clock.

    A large jump stays recorded if the clock returns, because rows may have wrong dates by then.
    """
    now = _machine_time()
    times = {"now": now, "since": now - LARGE_JUMP, "until": now + LARGE_JUMP}
    if conn.execute(_RENEW, times).rowcount:
        return
    insert_if_absent(conn, upkeep, {"name": READING, "value": {}, "at": now})
    far = ~upkeep.c.at.between(times["since"], times["until"])
    conn.execute(_UPDATE.where(far).values(value={"jumped": True}, at=now))


def record_unreadable_backups(conn: Connection, names: Collection[str]) -> None:
    if names:
        key_values.put(conn, BACKUP, sorted(names), _machine_time())
    else:
        key_values.forget(conn, BACKUP)


def _machine_time() -> datetime:
    """Not a caller's `now`, which can be the start of a long job or a simulated past."""
    return datetime.now(UTC)


def _unreadable_retention(conn: Connection) -> Iterator[str]:
    """Yields the rules and tables in which a retention ruling or a legal hold cannot be read."""
    source = "ruling"
    try:
        yield from rulings.with_unusable_value(conn, RETENTION_RULES)
        for table in (kept_recording, disposal):
            source = table.name
            holds = conn.scalars(select(table.c.hold).where(table.c.hold.is_not(None))).all()
            if not all(hold and isinstance(hold, dict) for hold in holds):
                yield source
    except ValueError:  # not JSON, or not a date
        yield source
    except DatabaseError as error:
        if transient_error_code(error):
            raise
        yield source
