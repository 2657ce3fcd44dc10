"""Split-brain protection: a restored installation must be told to take over.

If the original and the copy both ran, both would lead the running session and both
would write to the committee with the same key.
"""

from contextlib import closing
from datetime import datetime

from server.base.machine import start_command
from server.base.texts import say
from server.base.times import hour_vi
from server.config import Config
from server.store import key_values
from server.store.accounts import people
from server.store.database import Connection, Database
from server.store.installation_keys import require_keys
from server.store.meeting import sessions
from server.store.schema import require_current


class StillACopy(Exception):
    """The copy has not taken over. The message says what to check and what to run."""


def mark_copy(conn: Connection, made_at: datetime) -> None:
    """Marks the database as restored from a backup made at `made_at`."""
    key_values.put(conn, "copy", {}, made_at)


def require_original(conn: Connection, config: Config) -> None:
    """Raises StillACopy for a restored copy that has not taken over, except in a demo."""
    found = None if config.demo else key_values.get(conn, "copy")
    if found:
        raise StillACopy(say("copy.asks", made=hour_vi(found[1])))


def take_over(config: Config, now: datetime) -> str:
    with closing(Database(config.database_url)) as database:
        return database.write_blocking(_take_over, config, now)


def _take_over(conn: Connection, config: Config, now: datetime) -> str:
    require_current(conn)
    if key_values.get(conn, "copy") is None:
        return say("copy.original")
    require_keys(conn, config)
    key_values.forget(conn, "copy")
    people.write_audit(conn, now, None, "copy.take_over", "")
    message = say("copy.taken_over", command=start_command())
    if titles := sessions.due(conn, now):
        return f"{say('copy.held_meanwhile', titles='; '.join(titles))}\n{message}"
    return message
