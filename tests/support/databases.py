"""SQLite databases with the current schema, copied from a template as migrating is slow."""

import atexit
import shutil
import tempfile
from functools import cache
from pathlib import Path
from typing import Any

from sqlalchemy.engine import Engine, make_url
from sqlalchemy.util import LRUCache

from server.store.database import Database, sqlite_engine
from server.store.schema import upgrade


class CompiledStatements(LRUCache):
    """SQLAlchemy's cache, but keyed by the dialect's name instead of each engine's own dialect."""

    def get(self, key: Any, default: Any = None) -> Any:
        return super().get((key[0].name, *key[1:]), default)

    def __setitem__(self, key: Any, compiled: Any) -> None:
        super().__setitem__((key[0].name, *key[1:]), compiled)


COMPILED = CompiledStatements(3000)


def engine_with_shared_cache(url: str) -> Engine:
    """Returns the product's SQLite engine with a compiled-SQL cache shared between tests."""
    engine = sqlite_engine(url)
    engine.update_execution_options(compiled_cache=COMPILED)
    return engine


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
    """Gives the database at `url` the current schema and returns the URL."""
    file = make_url(url).database or ""
    if url.startswith("sqlite:") and not Path(file).exists():
        Path(file).parent.mkdir(parents=True, exist_ok=True, mode=0o700)
        shutil.copyfile(empty_database(), file)
    else:
        database = Database(url)
        upgrade(database)
        database.close()
    return url
