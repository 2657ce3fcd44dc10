"""Reads status from the database that `/readyz` omits, or cannot give while down."""

import os
from contextlib import closing
from dataclasses import dataclass
from datetime import datetime
from functools import partial
from urllib.parse import unquote

from server.config import Config
from server.ops.backup.schedule import backup_status
from server.ops.setup.timeouts import run_with_timeout
from server.store import key_values
from server.store.database import Database

ANSWERS = 10.0  # seconds


@dataclass(frozen=True, slots=True)
class StoredStatus:
    copy_of: datetime | None = None  # restored from a backup of then, and not taken over
    backup_problem: str = ""


def read_stored_status(config: Config) -> StoredStatus:
    """The stored status; empty if the database is missing, too old or unreachable.

    Creates and changes nothing.
    """
    try:
        return run_with_timeout(ANSWERS, partial(_read, config))
    except Exception:  # the start says which of these it is
        return StoredStatus()


def _read(config: Config) -> StoredStatus:
    url = config.database_url
    if url.startswith("sqlite:///") and not os.path.exists(unquote(url.removeprefix("sqlite:///"))):
        return StoredStatus()
    with closing(Database(url)) as database, database.engine.connect() as conn:
        copy = None if config.demo else key_values.get(conn, "copy")
        return StoredStatus(copy[1] if copy else None, backup_status(conn).problem)
