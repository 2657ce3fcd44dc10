"""Keeps the planned length of a running recess, which is not part of the log or the record."""

from datetime import timedelta

from server.session.log.stages import Stage
from server.session.log.state import State
from server.session.view.agenda_models import Recess
from server.store import key_values
from server.store.database import Connection, Database

_KEY_PREFIX = "recess/"


def store_planned_minutes(minutes: int | None, conn: Connection, state: State) -> None:
    """Stores the length of the recess that has just begun. None deletes a stored length."""
    key = _KEY_PREFIX + state.session
    if minutes is None:
        key_values.forget(conn, key)
    else:
        key_values.put(conn, key, minutes, state.time)


async def running_recess(database: Database, state: State) -> Recess | None:
    """Returns the times of the session's recess, or None if it is not in recess."""
    if state.stage is not Stage.RECESS:
        return None
    began_at = state.recesses[-1].start
    stored = await database.read(key_values.get, _KEY_PREFIX + state.session)
    if stored is None:
        return Recess(began_at=began_at, planned_end=None)
    minutes, _ = stored
    return Recess(began_at=began_at, planned_end=began_at + timedelta(minutes=minutes))
