"""Split-brain protection: a restored installation must be told to take over.

If the original and the copy both ran, both would lead the running session and both
would write to the committee with the same key.
"""

from contextlib import closing
from datetime import datetime

from server.config import Config
from server.own_keys import require_keys
from server.session.log.times import hour_vi
from server.setup.machine import start_command
from server.store import people, sessions, upkeep
from server.store.database import Connection, Database
from server.store.schema import require_current
from server.texts import say


class StillACopy(Exception):
    """The copy has not taken over. The message says what to check and what to run."""


def mark_copy(conn: Connection, made_at: datetime) -> None:
    """Marks the database as restored from a backup made at `made_at`."""
    upkeep.put(conn, "copy", {}, made_at)


def require_original(conn: Connection, config: Config) -> None:
    """Raises StillACopy for a restored copy that has not taken over, except in a demo."""
    found = None if config.demo else upkeep.get(conn, "copy")
    if found:
        raise StillACopy(say("copy.asks", made=hour_vi(found[1])))


def take_over(config: Config, now: datetime) -> str:
    with closing(Database(config.database_url)) as database:
        return database.write_blocking(_take_over, config, now)


def _take_over(conn: Connection, config: Config, now: datetime) -> str:
    require_current(conn)
    if upkeep.get(conn, "copy") is None:
        return say("copy.original")
    require_keys(conn, config)
    upkeep.forget(conn, "copy")
    people.write_audit(conn, now, None, "copy.take_over", "")
    said = say("copy.taken_over", command=start_command())
    if titles := sessions.due(conn, now):
        return f"{say('copy.held_meanwhile', titles='; '.join(titles))}\n{said}"
    return said
