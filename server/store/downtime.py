"""Records the periods in which this installation's application was not running.

The monitor writes a heartbeat, in a transaction that it makes anyway. A start long after the last
heartbeat is stored as downtime.
"""

from dataclasses import dataclass
from datetime import datetime, timedelta

from sqlalchemy import Connection, bindparam, update

from server.base.times import from_text, to_text
from server.store import key_values
from server.store.tables.ops import upkeep

SHORTEST = timedelta(minutes=1)  # a restart delays nothing that a verdict would mention
_RUNNING = "running"
_OFF = "off/"
# Not `key_values.put`, which would wake the worker each time.
_RENEW = update(upkeep).where(upkeep.c.name == _RUNNING).values(at=bindparam("now"))


@dataclass(frozen=True, slots=True)
class Downtime:
    begin: datetime
    end: datetime


def note_start(conn: Connection, now: datetime) -> None:
    last = key_values.get(conn, _RUNNING)
    if last is not None and now - last[1] >= SHORTEST:
        key_values.put(conn, _OFF + to_text(last[1]), {"until": to_text(now)}, now)
    key_values.put(conn, _RUNNING, {}, now)


def note_running(conn: Connection, now: datetime) -> None:
    conn.execute(_RENEW, {"now": now})


def all_downtimes(conn: Connection) -> list[Downtime]:
    """Returns the recorded periods in which the application was off, earliest first."""
    stored = sorted(key_values.with_prefix(conn, _OFF).items())
    return [Downtime(from_text(begin), from_text(value["until"])) for begin, value in stored]
