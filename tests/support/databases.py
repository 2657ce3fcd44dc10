"""SQLite databases with today's schema, copied from one that is made once: migrating takes long."""

import atexit
import shutil
import tempfile
from functools import cache
from pathlib import Path

from sqlalchemy.engine import make_url

from server.store.database import Database
from server.store.schema import upgrade


@cache
def empty_database() -> Path:
    folder = Path(tempfile.mkdtemp(prefix="chibo-schema-"))
    atexit.register(shutil.rmtree, folder, ignore_errors=True)
    database = Database(f"sqlite:///{folder}/empty.db")
    upgrade(database)
    with database.engine.connect() as conn:
        conn.exec_driver_sql("PRAGMA wal_checkpoint(TRUNCATE)")
    database.close()
    return folder / "empty.db"


def with_schema(url: str) -> str:
    """The address, where there is a database with today's schema from now on."""
    file = make_url(url).database or ""
    if url.startswith("sqlite:") and not Path(file).exists():
        Path(file).parent.mkdir(parents=True, exist_ok=True, mode=0o700)
        shutil.copyfile(empty_database(), file)
    else:
        database = Database(url)
        upgrade(database)
        database.close()
    return url
