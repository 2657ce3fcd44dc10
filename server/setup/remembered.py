"""What the installation's database knows and `/readyz` does not say, or cannot while it is down."""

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
    """Nothing where the database is not there yet, too old or away. Makes and changes nothing."""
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
