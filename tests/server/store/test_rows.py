"""Row classes match their tables' columns, and queries fill them by column name."""

import dataclasses
import importlib
import re
from pathlib import Path
from types import NoneType, UnionType
from typing import Any, Literal, Union, get_args, get_origin, get_type_hints

import pytest
from sqlalchemy import JSON, Column, literal, select

import server.store
from server.store.columns import whole_schema
from server.store.database import Database
from server.store.meeting.sessions import ReadMark
from server.store.rows import fetch_all, fetch_first

MODULES = [
    importlib.import_module(f"server.store.{path.parent.name}.rows")
    for path in sorted(Path(server.store.__file__).parent.glob("*/rows.py"))
]
ROW_CLASSES = [
    value
    for module in MODULES
    for value in vars(module).values()
    if dataclasses.is_dataclass(value) and value.__module__ == module.__name__
]
WHOLE_TABLES = [cls for cls in ROW_CLASSES if cls.__name__.endswith("Row")]


def stored_type(column: Column[Any]) -> object:
    plain = getattr(column.type, "impl_instance", column.type)
    return JSON if isinstance(plain, JSON) else plain.python_type


def declared_type(hint: Any) -> tuple[object, bool]:
    """Returns the column type for a type hint, and whether the hint allows None."""
    options = get_args(hint) if get_origin(hint) in (Union, UnionType) else (hint,)
    (kind,) = (get_origin(option) or option for option in options if option is not NoneType)
    return {Literal: str, Any: JSON, dict: JSON, list: JSON}.get(kind, kind), NoneType in options


@pytest.mark.parametrize("row_class", WHOLE_TABLES, ids=lambda cls: cls.__name__)
def test_row_class_matches_table_columns_types_and_nullability(row_class: type) -> None:
    name = re.sub(r"(?<=.)(?=[A-Z])", "_", row_class.__name__.removesuffix("Row")).lower()
    stored = {c.name: (stored_type(c), c.nullable) for c in whole_schema().tables[name].columns}
    declared = {field: declared_type(hint) for field, hint in get_type_hints(row_class).items()}
    assert declared == stored


def test_rows_are_frozen_and_have_slots() -> None:
    assert WHOLE_TABLES
    loose = [
        cls.__name__
        for cls in ROW_CLASSES
        if not cls.__dataclass_params__.frozen or "__slots__" not in vars(cls)
    ]
    assert loose == []


def constants(**columns: object) -> Any:
    return select(*(literal(value).label(name) for name, value in columns.items()))


async def test_columns_are_mapped_to_fields_by_name(database: Database) -> None:
    query = constants(last_page=3, member_id="m", document_id="d")
    mark = ReadMark(document_id="d", member_id="m", last_page=3)
    assert await database.read(fetch_all, ReadMark, query) == [mark]
    assert await database.read(fetch_first, ReadMark, query) == mark
    assert await database.read(fetch_first, ReadMark, query.limit(0)) is None


@pytest.mark.parametrize("fetch", [fetch_all, fetch_first])
async def test_query_with_mismatched_columns_fails_even_without_rows(
    database: Database, fetch: Any
) -> None:
    query = constants(page=3, member_id="m", document_id="d").limit(0)
    with pytest.raises(TypeError, match="ReadMark"):
        await database.read(fetch, ReadMark, query)
