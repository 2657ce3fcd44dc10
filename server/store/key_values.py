"""A key-value store for the installation's operational state."""

from datetime import datetime
from typing import Any

from sqlalchemy import Connection, bindparam, delete, func, insert, select, update

from server.session.log.stages import ENDED
from server.store import changes
from server.store.tables.federation import outbox
from server.store.tables.meeting import session
from server.store.tables.ops import upkeep

# Names: `recorder` (its last heartbeat), `alarms` (what was sent to each receiver), `unsent` (the
# receivers that alarms did not reach), `backup` (the result of the last scheduled one),
# `committee_away` (it does not countersign), `copy` (restored, and nobody has confirmed that the
# original is off), `audit_key/<peer id>`, `upload_waits` (the recording store refuses
# uploads), `scribe` (the recogniser's last heartbeat), `overloaded` (when video last had to be
# recorded at a lower resolution), `history_differs` (the committee holds different entries of a
# session), `formats/<peer id>` (the formats that this peer can verify), `failing/<channel>` (the
# last failures of e-mail or SMS), `tree/<peer id>` (the version of its last answer about the tree),
# `unmatched/<peer id>` (the bodies that it claims and we lack), `gateway` (its last heartbeat),
# `gateway_refusals` (refused calls), `running` and `off/<time>` (see `store/downtime.py`),
# `recess/<session id>` (the planned minutes of a running recess), `report_obstacle/<session id>`.
# `store/federation/restores.py` and `restore_waits.py` name those of a restore, and
# `store/archive/remains.py` those of what is left after a destruction.

_GET = select(upkeep).where(upkeep.c.name == bindparam("key"))


def put(conn: Connection, name: str, value: Any, now: datetime) -> None:
    """Stores the value. A job can name the key as a topic that wakes it."""
    changes.note(conn, name)
    values = {"value": value, "at": now}
    if conn.execute(update(upkeep).where(upkeep.c.name == name).values(**values)).rowcount == 0:
        conn.execute(insert(upkeep).values(name=name, **values))


def get(conn: Connection, name: str) -> tuple[Any, datetime] | None:
    """Returns a key's value and the time it was stored, or None."""
    row = conn.execute(_GET, {"key": name}).first()
    return (row.value, row.at) if row else None


def with_prefix(conn: Connection, prefix: str) -> dict[str, Any]:
    """Returns the values of all keys with this prefix, keyed by the rest of the name."""
    rows = conn.execute(select(upkeep).where(upkeep.c.name.startswith(prefix, autoescape=True)))
    return {row.name.removeprefix(prefix): row.value for row in rows}


def set_flag(conn: Connection, name: str, enabled: bool, now: datetime) -> None:
    """Sets or clears a flag. A flag that stays set keeps its start time."""
    if not enabled:
        forget(conn, name)
    elif get(conn, name) is None:
        put(conn, name, {}, now)


def forget(conn: Connection, name: str) -> None:
    conn.execute(delete(upkeep).where(upkeep.c.name == name))


def unsealed_since(conn: Connection) -> datetime | None:
    """Returns the earliest end time among the sessions that have no report yet."""
    with_report = select(outbox.c.session_id).where(outbox.c.kind == "report")
    query = select(func.min(session.c.closed_at)).where(
        session.c.stage.in_([str(stage) for stage in ENDED]),
        session.c.opened_at.is_not(None),
        session.c.id.not_in(with_report),
    )
    return conn.execute(query).scalar()
