"""Reads status from the database that `/readyz` omits, or cannot give while down."""

import os
from contextlib import closing
from dataclasses import dataclass
from datetime import datetime
from functools import partial
from urllib.parse import unquote

from server.config import Config
from server.operations.backup_times import kept_backups
from server.setup.waiting import within
from server.store import upkeep
from server.store.database import Database

ANSWERS = 10.0  # seconds


@dataclass(frozen=True, slots=True)
class Remembered:
    copy_of: datetime | None = None  # restored from a backup of then, and not taken over
    backup_problem: str = ""


def remembered(config: Config) -> Remembered:
    """The stored status; empty if the database is missing, too old or unreachable.

    Creates and changes nothing.
    """
    try:
        return within(ANSWERS, partial(_read, config))
    except Exception:  # the start says which of these it is
        return Remembered()


def _read(config: Config) -> Remembered:
    url = config.database_url
    if url.startswith("sqlite:///") and not os.path.exists(unquote(url.removeprefix("sqlite:///"))):
        return Remembered()
    with closing(Database(url)) as database, database.engine.connect() as conn:
        copy = None if config.demo else upkeep.get(conn, "copy")
        return Remembered(copy[1] if copy else None, kept_backups(conn).problem)
