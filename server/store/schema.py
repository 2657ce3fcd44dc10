"""Schema migrations: upgrades a database, or refuses one of another version."""

from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache
from pathlib import Path

from sqlalchemy import Connection, column, func, inspect, select, table

from server.store.database import Database

MIGRATIONS = Path(__file__).parent / "migrations"
VERSION = table("alembic_version", column("version_num"))
LOCK = select(func.pg_advisory_xact_lock(func.hashtext("schema")))


class SchemaBehind(Exception):
    """The database is older, or newer, than this program."""


@cache
def head() -> str:
    """Returns the schema version that this program needs: the highest migration's number."""
    return max(path.name[1:5] for path in MIGRATIONS.glob("versions/v*.py"))


def current(conn: Connection) -> str | None:
    """Returns the database's version; None for an empty one."""
    if not inspect(conn).has_table(VERSION.name):
        return None
    version: str | None = conn.execute(select(VERSION.c.version_num)).scalar()
    return version


def require_current(conn: Connection) -> None:
    """Raises SchemaBehind, with what to do, unless the database has exactly our version."""
    version = current(conn)
    if version != head():
        raise SchemaBehind(
            f"The database has schema {version or 'none'}, this program needs {head()}. "
            "Make a backup, then run: chibo migrate"
        )


@contextmanager
def migration_lock(database: Database) -> Iterator[None]:
    """Holds the lock that serialises migrations between machines. SQLite needs none."""
    if database.sqlite:
        yield
        return
    with database.translate_errors(writing=False), database.engine.connect() as conn:
        conn.execute(LOCK)
        yield


def upgrade(database: Database, to: str = "head") -> bool:
    """Migrates the schema to version `to` in one transaction. False if already up to date."""
    with database.engine.connect() as conn:
        if current(conn) == head():
            return False
    changing = database.engine.execution_options(immediate=True)
    with database.translate_errors(writing=True), changing.begin() as conn:
        migrate(conn, to)
    return True


def migrate(conn: Connection, to: str = "head") -> None:
    """Migrates the schema within the caller's transaction."""
    from alembic import command  # takes half a second to import, and is rarely needed
    from alembic.config import Config

    settings = Config()
    settings.set_main_option("script_location", str(MIGRATIONS))
    settings.attributes["connection"] = conn
    command.upgrade(settings, to)
