"""Finds what an SQLite database holds that PostgreSQL would refuse, change or leave out."""

from collections.abc import Iterator
from typing import Any

from sqlalchemy import (
    Column,
    ColumnElement,
    Connection,
    Table,
    case,
    cast,
    column,
    func,
    inspect,
    select,
    types,
)

from server.base.texts import say
from server.store.columns import BoundedString, UtcDateTime, whole_schema
from server.store.schema import VERSION

SEARCH_INDEX = "passage_words"  # tables in SQLite; PostgreSQL builds an index of its own


def first_obstacle(conn: Connection) -> str:
    """Returns a message about the first table, column or value that cannot move, or ""."""
    tables = whole_schema().sorted_tables
    inspector = inspect(conn)
    found = {
        f"{name}.{field['name']}"
        for name in inspector.get_table_names()
        if name != VERSION.name and not name.startswith(SEARCH_INDEX)
        for field in inspector.get_columns(name)
    }
    if names := found ^ {f"{table.name}.{field.name}" for table in tables for field in table.c}:
        return say("move.unknown", names=", ".join(sorted(names)))
    return next(filter(None, (_first_bad_value(conn, table) for table in tables)), "")


def _first_bad_value(conn: Connection, table: Table) -> str:
    fault = case(
        *(
            (field.is_not(None) & condition, f"{field.name} {code}")
            for field in table.c
            for code, condition in _faults(field)
        )
    )
    query = select(column("rowid", types.Integer), fault).where(fault.is_not(None)).limit(1)
    if (row := conn.execute(query).first()) is None:
        return ""
    name, code = row[1].split()
    return say("move.value", table=table.name, column=name, row=row[0], reason=say(f"move.{code}"))


def _faults(field: Column[Any]) -> Iterator[tuple[str, ColumnElement[bool]]]:
    """Yields the message code and condition of each way in which a value can be unfit."""
    stored_as = func.typeof(field)
    match field.type:
        case types.Boolean():
            yield "wrong_type", field.not_in([False, True])
        case types.Integer():
            yield "wrong_type", stored_as != "integer"
            if not isinstance(field.type, types.BigInteger):
                yield "too_large", ~field.between(-(2**31), 2**31 - 1)
        case types.LargeBinary():
            yield "wrong_type", stored_as != "blob"
        case types.Date() | UtcDateTime():
            yield "wrong_type", (stored_as != "text") | func.julianday(field).is_(None)
        case types.JSON():
            yield "wrong_type", func.json_valid(field) == 0
            # PostgreSQL would store it, and then fail every query that looks into the column.
            yield "nul", func.instr(func.replace(field, "\\\\", ""), "\\u0000") > 0
        case _:
            yield "wrong_type", stored_as != "text"
            yield "nul", func.instr(cast(field, types.LargeBinary), func.zeroblob(1)) > 0
            if isinstance(field.type, BoundedString):
                yield "too_long", func.length(field) > field.type.most
