"""Copies an SQLite database of the current schema into PostgreSQL, and compares the two.

Schema and rows are written in one transaction, so an interruption leaves the target as it was.
"""

import hashlib
import sqlite3
from collections.abc import Callable, Iterator, Sequence
from contextlib import closing, contextmanager
from dataclasses import dataclass
from typing import Any

import psycopg
import sqlalchemy as sa
from psycopg import sql
from sqlalchemy import Connection, Table, func, select
from sqlalchemy.exc import ArgumentError, DBAPIError

from server.base.texts import say
from server.store import schema
from server.store.columns import whole_schema
from server.store.database import Database, without_password
from server.store.portability import first_obstacle
from server.store.tables.ops import job_lease

BATCH_ROWS = 5000
BATCH_BYTES = 4_000_000
PROGRESS_STEP = 5  # percent
SESSION_SETTINGS = {
    "timezone": "UTC",  # SQLite's times name no zone
    "statement_timeout": "0",
    "idle_in_transaction_session_timeout": "0",
    "synchronous_commit": "on",
}
Report = Callable[[str], None]


class TransferFailed(Exception):
    """The data cannot be moved. The message gives the cause and the next step."""


def parse_target(address: str) -> sa.URL:
    """Raises TransferFailed unless the address is one of PostgreSQL."""
    try:
        url = sa.make_url(address)
    except ArgumentError, ValueError:
        raise TransferFailed(say("move.no_target")) from None
    if url.get_backend_name() != "postgresql" or not address.isprintable():
        raise TransferFailed(say("move.no_target"))
    return url


@contextmanager
def locked_source(database: Database) -> Iterator[Connection]:
    """Holds SQLite's write lock, and commits nothing."""
    try:
        with database.engine.execution_options(immediate=True).connect() as conn:
            conn.begin()
            yield conn
    except DBAPIError as error:
        raise TransferFailed(say("move.unreadable", reason=_error_name(error))) from None


@contextmanager
def target_transaction(address: str) -> Iterator[Connection]:
    """Opens a transaction that excludes migrations and other transfers. Commits at the end."""
    url = parse_target(address)
    in_utf8 = url.update_query_dict({"client_encoding": "utf8"}).render_as_string(False)
    try:
        with closing(Database(in_utf8)) as database, database.engine.begin() as conn:
            if (encoding := conn.scalar(select(func.current_setting("server_encoding")))) != "UTF8":
                raise TransferFailed(say("move.encoding", found=encoding))
            for name, value in SESSION_SETTINGS.items():
                conn.execute(select(func.set_config(name, value, True)))
            conn.execute(schema.LOCK)
            yield conn
    except (DBAPIError, psycopg.Error) as error:
        if isinstance(cause := getattr(error, "orig", error), sqlite3.Error):
            raise
        reason = str(cause).strip().partition("\n")[0]
        message = say("move.target", place=without_password(url), reason=reason)
        raise TransferFailed(message) from None


def count_rows(conn: Connection, table: Table) -> int:
    return conn.execute(select(func.count()).select_from(table)).scalar_one()


def _is_used(conn: Connection) -> bool:
    """Whether any table has a row. A process that refused to start may have left a heartbeat."""
    names = set(sa.inspect(conn).get_table_names()) - {schema.VERSION.name, job_lease.name}
    return any(conn.scalar(select(sa.exists().select_from(sa.table(name)))) for name in names)


@dataclass(frozen=True, slots=True)
class _Size:
    rows: int
    batch: int  # rows in memory at a time


class Transfer:
    """Copies and compares all tables in batches. Raises TransferFailed."""

    def __init__(self, source: Connection, target: Connection, report: Report) -> None:
        self._source = source
        self._target = target
        self._report = report
        report(say("move.checking"))
        if obstacle := first_obstacle(source):
            raise TransferFailed(obstacle)
        # In the order of their foreign keys.
        self.tables = {table: _measure(source, table) for table in whole_schema().sorted_tables}
        self.rows = sum(size.rows for size in self.tables.values())

    def copy(self) -> None:
        """Creates the schema in an unused target, and fills it."""
        if _is_used(self._target) or (schema.current(self._target) or "") > schema.head():
            raise TransferFailed(say("move.used"))
        schema.migrate(self._target)
        self._target.execute(job_lease.delete())
        advance = self._progress("move.copying")
        for table, size in self.tables.items():
            if size.rows:
                with _naming_errors(table):
                    self._copy_table(table, size.batch, advance)

    def _copy_table(self, table: Table, batch: int, advance: Callable[[int], None]) -> None:
        driver = self._target.connection.driver_connection
        assert isinstance(driver, psycopg.Connection)
        name = sql.Identifier(table.name)
        fields = map(sql.Identifier, table.c.keys())
        statement = sql.SQL("COPY {} ({}) FROM STDIN").format(name, sql.SQL(",").join(fields))
        as_stored = select(*(sa.type_coerce(field, sa.types.NullType()) for field in table.c))
        # One COPY for each batch: libpq would buffer without limit for a slower server.
        for rows in _batches(self._source, as_stored, batch):
            with driver.cursor() as cursor, cursor.copy(statement) as stream:
                for row in rows:
                    stream.write_row(tuple(row))
            advance(len(rows))
        if (serial := table.autoincrement_column) is not None:
            sequence = func.pg_get_serial_sequence(table.name, serial.name)
            self._target.execute(select(func.setval(sequence, func.max(serial))))
        driver.execute(sql.SQL("ANALYZE {}").format(name))

    def compare(self) -> None:
        """Reads every row of both sides as the application would, and requires equal values."""
        advance = self._progress("move.comparing")
        for table, size in self.tables.items():
            with _naming_errors(table):
                source_digest = _digest(
                    self._source, table, size.batch, lambda rows: advance(rows / 2)
                )
                target_digest = _digest(
                    self._target, table, size.batch, lambda rows: advance(rows / 2)
                )
            if source_digest != target_digest:
                raise TransferFailed(say("move.differs", table=table.name))

    def _progress(self, code: str) -> Callable[[float], None]:
        rows_done = 0.0
        shown_percent = 0

        def advance(rows: float) -> None:
            nonlocal rows_done, shown_percent
            rows_done += rows
            percent = min(100, int(100 * rows_done / max(1, self.rows)))
            if percent // PROGRESS_STEP > shown_percent // PROGRESS_STEP:
                shown_percent = percent
                self._report(say(code, percent=percent, rows=self.rows))

        return advance


def _measure(conn: Connection, table: Table) -> _Size:
    widths = (func.max(func.length(field)) for field in table.c)
    rows, *widest = conn.execute(select(func.count(), *widths)).one()
    return _Size(rows, min(BATCH_ROWS, 1 + BATCH_BYTES // (1 + sum(filter(None, widest)))))


def _batches(
    conn: Connection, query: sa.Executable, size: int
) -> Iterator[Sequence[Sequence[Any]]]:
    with conn.execute(query, execution_options={"yield_per": size}) as result:
        yield from result.partitions(size)


def _digest(conn: Connection, table: Table, batch: int, advance: Callable[[int], None]) -> int:
    """Returns the sum of the rows' hashes, which depends on neither order nor collation."""
    # SQL's NULL and JSON's null are both read as None.
    nulls = (field.is_(None) for field in table.c if isinstance(field.type, sa.JSON))
    total = 0
    for rows in _batches(conn, select(table, *nulls), batch):
        hashes = (hashlib.sha256(repr(tuple(row)).encode()).digest() for row in rows)
        total += sum(map(int.from_bytes, hashes))
        advance(len(rows))
    return total


@contextmanager
def _naming_errors(table: Table) -> Iterator[None]:
    """Names the table of a bad row. The drivers' own messages would show its content."""
    try:
        yield
    except (psycopg.DataError, psycopg.IntegrityError, ValueError, DBAPIError) as error:
        if isinstance(getattr(error, "orig", None), psycopg.OperationalError):
            raise
        message = say("move.table", table=table.name, reason=_error_name(error))
        raise TransferFailed(message) from None


def _error_name(error: Exception) -> str:
    cause = getattr(error, "orig", error)
    return str(getattr(cause, "sqlite_errorname", type(cause).__name__))
