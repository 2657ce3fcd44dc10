"""SQL conditions that queries of several areas share."""

from collections.abc import Collection

from sqlalchemy import ColumnElement, String, bindparam, false


def one_of(column: ColumnElement[str], values: Collection[str]) -> ColumnElement[bool]:
    """Returns an SQL `IN` condition that works for any number of values.

    SQLAlchemy quotes the values into the statement. As parameters they could exceed SQLite's
    limit, and PostgreSQL would reuse the plan of one list for another.
    """
    if not values:
        return false()
    listed = bindparam(None, sorted(values), String(), expanding=True, literal_execute=True)
    return column.in_(listed)
