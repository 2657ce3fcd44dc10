"""Helpers for queries on both databases: typed results, conditions and inserts."""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import fields
from functools import cache
from operator import itemgetter
from typing import Any

from sqlalchemy import (
    BindParameter,
    ColumnElement,
    Connection,
    Executable,
    Insert,
    String,
    Table,
    bindparam,
    exists,
    false,
    select,
)
from sqlalchemy.dialects import postgresql, sqlite

from server.store.columns import whole_schema

Values = Mapping[str, object]  # by name: the columns to write, or the parameters of a query
KEYS: BindParameter[Any] = bindparam("keys", expanding=True)  # for `column.in_(KEYS)`


def fetch_all[R](
    conn: Connection, row_type: type[R], query: Executable, parameters: Values | None = None
) -> list[R]:
    """Returns all rows as `row_type`. Raises TypeError unless the columns match its fields."""
    with conn.execute(query, parameters) as result:
        in_field_order = _field_order(row_type, tuple(result.keys()))  # type: ignore[arg-type]
        return [row_type(*in_field_order(row)) for row in result.all()]


def fetch_first[R](
    conn: Connection, row_type: type[R], query: Executable, parameters: Values | None = None
) -> R | None:
    with conn.execute(query, parameters) as result:
        in_field_order = _field_order(row_type, tuple(result.keys()))  # type: ignore[arg-type]
        row = result.first()
    return None if row is None else row_type(*in_field_order(row))


def fetch_one[R](conn: Connection, row_type: type[R], query: Executable) -> R:
    """Returns the query's only row as `row_type`. Raises ValueError for any other count."""
    (row,) = fetch_all(conn, row_type, query)
    return row


def fetch_grouped(
    conn: Connection, query: Executable, keys: Iterable[str], **parameters: object
) -> defaultdict[str, list[Any]]:
    """Runs a query with `KEYS`. Returns tuples of its other columns, grouped by the first."""
    groups = defaultdict[str, list[Any]](list)
    if distinct := list(set(keys)):
        for row in conn.execute(query, {"keys": distinct, **parameters}).all():
            groups[row[0]].append(row[1:])
    return groups


@cache
def _field_order(row_type: Any, columns: tuple[str, ...]) -> Callable[[Any], Any]:
    names = [field.name for field in fields(row_type)]
    if sorted(names) != sorted(columns):
        raise TypeError(f"{row_type.__name__} has the fields {names}, the query {columns}")
    return itemgetter(*map(columns.index, names))


def is_referenced(
    conn: Connection, table: Table, row_id: str, ignoring: Collection[Table] = ()
) -> bool:
    """Returns whether a foreign key of any table but those in `ignoring` points to the row."""
    columns = (
        key.parent
        for other in whole_schema().tables.values()
        if other not in ignoring
        for key in other.foreign_keys
        if key.references(table)
    )
    return any(conn.scalar(select(exists().where(column == row_id))) for column in columns)


def one_of(column: ColumnElement[str], values: Collection[str]) -> ColumnElement[bool]:
    """Returns an SQL `IN` condition that works for any number of values.

    SQLAlchemy quotes the values into the statement. As parameters they could exceed SQLite's
    limit, and PostgreSQL would reuse the plan of one list for another.
    """
    if not values:
        return false()
    listed = bindparam(None, sorted(values), String(), expanding=True, literal_execute=True)
    return column.in_(listed)


def insert_if_absent(conn: Connection, table: Table, *rows: Values) -> bool:
    """Inserts the rows, skipping those whose key exists. Returns True if any was inserted."""
    if not rows:
        return False
    statement = _statement(conn.dialect.name, table)
    return conn.execute(statement, [dict(row) for row in rows]).rowcount > 0


def dialect_insert(dialect: str, table: Table) -> sqlite.Insert | postgresql.Insert:
    """Returns an INSERT that can take ON CONFLICT."""
    return sqlite.insert(table) if dialect == "sqlite" else postgresql.insert(table)


@cache
def _statement(dialect: str, table: Table) -> Insert:
    insert = dialect_insert(dialect, table).on_conflict_do_nothing()
    return insert.execution_options(preserve_rowcount=True).inline()
