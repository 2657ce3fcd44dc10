"""Database access for SQLite and PostgreSQL.

Transactions are short and synchronous, and run in threads off the event loop.
"""

import asyncio
import sqlite3
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager
from contextvars import copy_context
from functools import partial
from pathlib import Path
from typing import Any, Concatenate

import structlog
from sqlalchemy import Connection as Connection  # for the signatures of transactions
from sqlalchemy import Engine, create_engine, event
from sqlalchemy.engine import URL, ExceptionContext, make_url
from sqlalchemy.exc import DataError, InterfaceError, InternalError, OperationalError
from sqlalchemy.exc import TimeoutError as PoolTimeout

from server.base.errors import BadInput, Unavailable
from server.base.texts import say
from server.store import changes
from server.store.batching import Batcher
from signaling.shared.files import exists

AWAY = "database_away"  # the code of a refusal
FULL = "disk_full"  # the code of a refusal
READ_ONLY = "25006"  # PostgreSQL's SQLSTATE for a write to a read-only server
JOURNAL_WAIT = 0.25  # seconds
log = structlog.get_logger()


class WrongDatabase(Exception):
    """The settings name a database that is not this installation's live one."""


def moved_marker(file: Path) -> Path:
    """Returns the file whose presence says that an SQLite database was moved to PostgreSQL."""
    return Path(f"{file.resolve()}-moved")


def is_missing_file(url: str | URL) -> bool:
    """Returns whether the address names an SQLite file that is absent. A query would create it."""
    address = make_url(url)
    return address.get_backend_name() == "sqlite" and not exists(str(address.database))


def without_password(url: URL) -> str:
    public = url._replace(password=None).difference_update_query(["password", "sslpassword"])
    return public.render_as_string()


class Database:
    """Runs store functions `f(conn, ...)`, each in a transaction of its own.

    On SQLite all writes go through one thread, so that writers queue here and not on file locks;
    every commit is synced to disk before `write` returns. Every commit that changed rows is
    published (`server.store.changes`).
    """

    def __init__(self, url: str) -> None:
        self.url = make_url(url)
        self.sqlite = self.url.get_backend_name() == "sqlite"
        self.engine = sqlite_engine(url) if self.sqlite else postgres_engine(url)
        self._moved = moved_marker(Path(str(self.url.database))) if self.sqlite else None
        self._writing = self.engine.execution_options(immediate=True)
        changes.track_statements(self._writing)
        self._writers = ThreadPoolExecutor(1 if self.sqlite else 8, "db-write")
        self._readers = ThreadPoolExecutor(4 if self.sqlite else 8, "db-read")
        self._read_batches: dict[object, Batcher[Any, Any]] = {}  # by store function
        self._write_batches = Batcher[Callable[[Connection], Any], Any](
            lambda writes: self.write(lambda conn: [write(conn) for write in writes])
        )
        self.trouble = ""  # "", or why the last attempt failed: database_away, disk_full
        self.backlog = 0  # transactions of `read` and `write` that wait or run

    async def _run[T](self, threads: ThreadPoolExecutor, work: Callable[[], T]) -> T:
        self.backlog += 1
        try:
            return await asyncio.get_running_loop().run_in_executor(threads, work)
        finally:
            self.backlog -= 1

    async def read[**P, T](
        self, f: Callable[Concatenate[Connection, P], T], *args: P.args, **kwargs: P.kwargs
    ) -> T:
        """Runs `f` in a transaction that is rolled back."""

        def run() -> T:
            with self.translate_errors(writing=False), self.engine.connect() as conn:
                return f(conn, *args, **kwargs)

        return await self._run(self._readers, run)

    async def read_batched[K, T](
        self, f: Callable[[Connection, list[K]], Sequence[T]], key: K
    ) -> T:
        """Reads for one key, in one call of `f` with the keys of all concurrent callers.

        `f` is a module-level function that returns one result for each key, in order. Nothing is
        cached: the transaction begins after this call.
        """
        if f not in self._read_batches:
            self._read_batches[f] = Batcher(lambda keys: self.read(f, keys))
        result: T = await self._read_batches[f].submit(key)
        return result

    @property
    def batched_readers(self) -> int:
        """How many calls of `read_batched` are waiting."""
        return sum(batcher.waiting for batcher in self._read_batches.values())

    async def write[**P, T](
        self, f: Callable[Concatenate[Connection, P], T], *args: P.args, **kwargs: P.kwargs
    ) -> T:
        """Runs `f` and commits; when this returns the change is durable."""

        def run() -> T:
            return self.write_blocking(f, *args, **kwargs)

        return await self._run(self._writers, partial(copy_context().run, run))

    async def write_batched[**P, T](
        self, f: Callable[Concatenate[Connection, P], T], *args: P.args, **kwargs: P.kwargs
    ) -> T:
        """Like `write`, but concurrent calls share a transaction and its sync (group commit).

        `f` must change nothing outside the database: it runs again if another call fails.
        PostgreSQL groups commits itself, and a shared transaction would only hold locks longer.
        """
        if not self.sqlite:
            return await self.write(f, *args, **kwargs)
        result: T = await self._write_batches.submit(lambda conn: f(conn, *args, **kwargs))
        return result

    def write_blocking[**P, T](
        self, f: Callable[Concatenate[Connection, P], T], *args: P.args, **kwargs: P.kwargs
    ) -> T:
        """Runs `f` in a transaction and commits it, blocking the calling thread."""
        with self.translate_errors(writing=True), self._writing.begin() as conn:
            self.require_not_moved()  # under the write lock, which a move holds
            changes.begin(conn)
            result = f(conn, *args, **kwargs)
            change = changes.collect(conn)
            if change.topics and not self.sqlite:
                changes.notify(conn, change)
        if change.topics and self.sqlite:
            changes.write_to_pipe(self.url, change)
        return result

    def require_not_moved(self) -> None:
        if self._moved and exists(self._moved):
            raise WrongDatabase(say("move.retired", file=self.url.database, marker=self._moved))

    async def clear_journal(self) -> bool:
        """Empties SQLite's write-ahead log, which still holds the pages of deleted rows.

        Gives up after JOURNAL_WAIT rather than hold up writers behind a long reader, such as a
        backup, and then returns False.
        """

        def run() -> bool:
            with closing(sqlite3.connect(str(self.url.database), timeout=JOURNAL_WAIT)) as conn:
                busy, _, _ = conn.execute("PRAGMA wal_checkpoint(TRUNCATE)").fetchone()
            return not busy

        loop = asyncio.get_running_loop()
        return not self.sqlite or await loop.run_in_executor(self._writers, run)

    @contextmanager
    def translate_errors(self, writing: bool) -> Iterator[None]:
        """Translates database errors into refusals, and updates `trouble`.

        An unreachable database or a full disk raises Unavailable. A value that cannot be
        stored, such as text with a NUL on PostgreSQL, raises BadInput. Reads may succeed while
        writes fail, so a read does not clear a full disk.
        """
        try:
            yield
        except (OperationalError, InterfaceError, InternalError, PoolTimeout) as error:
            if (code := transient_error_code(error)) is None:
                raise
            if self.trouble != code:
                log.error("database_trouble", trouble=code)
            self.trouble = code
            raise Unavailable(code) from error
        except (DataError, OverflowError) as error:  # SQLite overflows on large integers
            log.warning("not_storable", exc_info=error)
            raise BadInput("not_storable") from error
        if self.trouble and (writing or self.trouble == AWAY):
            log.warning("database_back", after=self.trouble)
            self.trouble = ""

    def close(self) -> None:
        self._writers.shutdown()
        self._readers.shutdown()
        self.engine.dispose()


def transient_error_code(error: Exception) -> str | None:
    """Returns the refusal code for a transient database error, or None for a bug of ours."""
    original = getattr(error, "orig", None)
    if isinstance(original, sqlite3.Error):
        name = getattr(original, "sqlite_errorname", "")
        if name == "SQLITE_FULL":
            return FULL
        transient = ("SQLITE_BUSY", "SQLITE_LOCKED", "SQLITE_IOERR", "SQLITE_CANTOPEN")
        return AWAY if name.startswith(transient) else None
    state = getattr(original, "sqlstate", None)
    if state == "53100":  # disk_full
        return FULL
    # No SQLSTATE: unreachable. Classes 08, 53, 57: connection, resources, operator.
    return AWAY if state in (None, READ_ONLY) or str(state)[:2] in ("08", "53", "57") else None


SQLITE_PRAGMAS = {
    "journal_mode": "WAL",
    "synchronous": "FULL",
    "foreign_keys": "ON",
    "secure_delete": "ON",  # deleted rows are overwritten; not every build does so by default
    "busy_timeout": "30000",
}
CONNECT = {"timeout": 30, "check_same_thread": False}
# Timeouts: seconds for connecting, milliseconds for a dead connection.
REMOTE = {"connect_timeout": 5, "tcp_user_timeout": 10_000}


def postgres_engine(url: str) -> Engine:
    parts = make_url(url).set(drivername="postgresql+psycopg")
    # A standby accepts no writes: it counts as unavailable, so no connection stays on it.
    parts = parts.set(query={"target_session_attrs": "read-write", **parts.query})
    # No prepared statements: a pooler may run the next transaction on another backend.
    options = {**REMOTE, "prepare_threshold": None}
    engine = create_engine(
        parts, pool_size=16, pool_pre_ping=True, hide_parameters=True, connect_args=options
    )

    @event.listens_for(engine, "handle_error")
    def leave_standby(context: ExceptionContext) -> None:
        if getattr(context.original_exception, "sqlstate", None) == READ_ONLY:
            context.is_disconnect = True  # discards the pool, whose pings would still succeed

    return engine


def sqlite_engine(url: str) -> Engine:
    if file := make_url(url).database:
        Path(file).parent.mkdir(parents=True, exist_ok=True, mode=0o700)
    engine = create_engine(url, hide_parameters=True, connect_args=CONNECT)

    @event.listens_for(engine, "connect")
    def configure(connection: sqlite3.Connection, _record: Any) -> None:
        connection.isolation_level = None  # we begin transactions ourselves
        for pragma, value in SQLITE_PRAGMAS.items():
            connection.execute(f"PRAGMA {pragma}={value}")

    @event.listens_for(engine, "begin")
    def begin(conn: Connection) -> None:
        immediate = conn.get_execution_options().get("immediate")
        # Straight to the driver: through SQLAlchemy it would cost as much as a query.
        driver = conn.connection.driver_connection
        assert isinstance(driver, sqlite3.Connection)
        driver.execute("BEGIN IMMEDIATE" if immediate else "BEGIN")

    return engine
