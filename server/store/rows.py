"""Turns query results into frozen dataclasses: a table's row type, or the shape of one query."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping
from dataclasses import fields
from functools import cache
from operator import itemgetter
from typing import Any, TypeVar

from sqlalchemy import BindParameter, Connection, Executable, bindparam

R = TypeVar("R")
Values = Mapping[str, object]  # by name: the columns to write, or the parameters of a query
KEYS: BindParameter[Any] = bindparam("keys", expanding=True)  # for `column.in_(KEYS)`


def fetch_all(
    conn: Connection, row_type: type[R], query: Executable, parameters: Values | None = None
) -> list[R]:
    """Returns all rows as `row_type`. Raises TypeError unless the columns match its fields."""
    with conn.execute(query, parameters) as result:
        in_field_order = _field_order(row_type, tuple(result.keys()))  # type: ignore[arg-type]
        return [row_type(*in_field_order(row)) for row in result.all()]


def fetch_first(
    conn: Connection, row_type: type[R], query: Executable, parameters: Values | None = None
) -> R | None:
    with conn.execute(query, parameters) as result:
        in_field_order = _field_order(row_type, tuple(result.keys()))  # type: ignore[arg-type]
        row = result.first()
    return None if row is None else row_type(*in_field_order(row))


def fetch_one(conn: Connection, row_type: type[R], query: Executable) -> R:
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
