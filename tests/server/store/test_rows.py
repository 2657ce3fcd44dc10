"""Row classes say of their columns what the tables say."""

import dataclasses
import importlib
import re
from pathlib import Path
from types import NoneType, UnionType
from typing import Any, Literal, Union, get_args, get_origin, get_type_hints

import pytest
from sqlalchemy import JSON, Column, literal, select

import server.store
from server.store.database import Database
from server.store.meeting.rows import ReadMark
from server.store.rows import fetch_all, fetch_first
from server.store.tables.main import metadata

MODULES = [
    importlib.import_module(f"server.store.{path.parent.name}.rows")
    for path in sorted(Path(server.store.__file__).parent.glob("*/rows.py"))
]
ROW_CLASSES = [
    found
    for module in MODULES
    for found in vars(module).values()
    if dataclasses.is_dataclass(found) and found.__module__ == module.__name__
]
WHOLE_TABLES = [one for one in ROW_CLASSES if one.__name__.endswith("Row")]


def stored_type(column: Column[Any]) -> object:
    plain = getattr(column.type, "impl_instance", column.type)
    return JSON if isinstance(plain, JSON) else plain.python_type


def declared_type(hint: Any) -> tuple[object, bool]:
    """The type of column that holds such a value, and whether None is allowed."""
    options = get_args(hint) if get_origin(hint) in (Union, UnionType) else (hint,)
    (kind,) = (get_origin(one) or one for one in options if one is not NoneType)
    return {Literal: str, Any: JSON, dict: JSON, list: JSON}.get(kind, kind), NoneType in options


@pytest.mark.parametrize("row_class", WHOLE_TABLES, ids=lambda one: one.__name__)
def test_a_table_row_has_the_columns_types_and_nullability_of_its_table(row_class: type) -> None:
    name = re.sub(r"(?<=.)(?=[A-Z])", "_", row_class.__name__.removesuffix("Row")).lower()
    stored = {c.name: (stored_type(c), c.nullable) for c in metadata.tables[name].columns}
    declared = {field: declared_type(hint) for field, hint in get_type_hints(row_class).items()}
    assert declared == stored


def test_rows_are_frozen_and_have_slots() -> None:
    assert WHOLE_TABLES
    loose = [
        one.__name__
        for one in ROW_CLASSES
        if not one.__dataclass_params__.frozen or "__slots__" not in vars(one)
    ]
    assert loose == []


def constants(**columns: object) -> Any:
    return select(*(literal(value).label(name) for name, value in columns.items()))


async def test_columns_reach_their_fields_by_name(database: Database) -> None:
    query = constants(last_page=3, member_id="m", document_id="d")
    mark = ReadMark(document_id="d", member_id="m", last_page=3)
    assert await database.read(fetch_all, ReadMark, query) == [mark]
    assert await database.read(fetch_first, ReadMark, query) == mark
    assert await database.read(fetch_first, ReadMark, query.limit(0)) is None


@pytest.mark.parametrize("fetch", [fetch_all, fetch_first])
async def test_a_query_with_other_columns_fails_even_without_rows(
    database: Database, fetch: Any
) -> None:
    query = constants(page=3, member_id="m", document_id="d").limit(0)
    with pytest.raises(TypeError, match="ReadMark"):
        await database.read(fetch, ReadMark, query)
