"""Declares tables from the dataclasses of their rows.

A field's type gives the column's type, and `| None` allows NULL. A plain `str` is unbounded text,
empty by default. Times are UTC, and ids are opaque text. `Annotated[..., Sql(...)]` adds options.
SQLAlchemy's mapped dataclasses are not used because they cannot be frozen or have slots.
"""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import UTC, date, datetime
from functools import cache
from importlib import import_module
from itertools import starmap
from pathlib import Path
from types import NoneType, UnionType
from typing import Annotated, Any, Literal, Union, get_args, get_origin, get_type_hints

from sqlalchemy import BindParameter, ColumnElement, Dialect, bindparam
from sqlalchemy.schema import Column, ForeignKey, MetaData, SchemaItem, Table
from sqlalchemy.sql.operators import OperatorType
from sqlalchemy.types import (
    JSON,
    Boolean,
    Date,
    DateTime,
    Integer,
    LargeBinary,
    String,
    Text,
    TypeDecorator,
    TypeEngine,
)

NAMING = {
    "ix": "ix_%(column_0_label)s",
    "uq": "uq_%(table_name)s_%(column_0_name)s",
    "fk": "fk_%(table_name)s_%(column_0_name)s_%(referred_table_name)s",
    "pk": "pk_%(table_name)s",
}


class UtcDateTime(TypeDecorator[datetime]):
    """A timezone-aware UTC datetime column, also on SQLite, which does not store the zone."""

    impl = DateTime(timezone=True)
    cache_ok = True

    def process_bind_param(self, value: datetime | None, dialect: Dialect) -> datetime | None:
        if value is not None and value.tzinfo is None:
            raise ValueError("a time without a zone")
        return value.astimezone(UTC) if value is not None else None

    def process_result_value(self, value: Any, dialect: Dialect) -> datetime | None:
        if value is None:
            return None
        zoned: datetime = value.replace(tzinfo=UTC) if value.tzinfo is None else value
        return zoned.astimezone(UTC)


def _unbounded(operand: Any) -> Any:
    """Lets a parameter that is filled in later hold a string of any length.

    SQLAlchemy gives a parameter the type of the column that it is compared with. Searching for an
    overlong value would then raise, instead of finding nothing.
    """
    if isinstance(operand, BindParameter) and operand.required:
        return bindparam(operand.key, type_=String(), expanding=operand.expanding)
    return operand


class BoundedString(TypeDecorator[str]):
    """A string column whose maximum length is enforced on SQLite too, as on PostgreSQL.

    Writing a longer value raises ValueError; searching for one finds nothing.
    """

    impl = String
    cache_ok = True

    class comparator_factory(TypeDecorator.Comparator[str], String.Comparator[str]):
        def operate(self, op: OperatorType, *others: Any, **options: Any) -> ColumnElement[Any]:
            return super().operate(op, *map(_unbounded, others), **options)

    def __init__(self, length: int) -> None:
        super().__init__(length)
        self.most = length

    def process_bind_param(self, value: str | None, dialect: Dialect) -> str | None:
        if value is not None and len(value) > self.most:
            raise ValueError(f"more than {self.most} characters")
        return value

    def coerce_compared_value(self, op: Any, value: Any) -> Any:
        return String()


@dataclass(frozen=True, slots=True)
class Sql:
    """The options of a column that its Python type does not give."""

    length: int | None = None  # of a string; without it, unbounded text
    type: TypeEngine[Any] | None = None
    references: str = ""  # the table whose `id` this is
    primary_key: bool = False
    unique: bool = False
    index: bool = False
    default: str | ColumnElement[bool] | None = None
    autoincrement: bool | Literal["auto"] = "auto"


def ref(target: str, *, primary_key: bool = False, index: bool = True) -> Sql:
    """Returns the options of a foreign key to the `id` of the target table."""
    return Sql(40, references=target, primary_key=primary_key, index=index)


Id = Annotated[str, Sql(40)]
Key = Annotated[str, Sql(40, primary_key=True)]
Flag = Annotated[bool, Sql(default="0")]
# private: a member's personal entries, so access to the cell needs a second person's approval.
Tag = Literal["private", "deleted_with_member"]

_metadata = MetaData(naming_convention=NAMING)
_SQL_TYPES: dict[object, Callable[[], TypeEngine[Any]]] = {
    **dict.fromkeys((str, Literal), Text),
    **dict.fromkeys((dict, list, Any), JSON),
    int: Integer,
    bool: Boolean,
    bytes: LargeBinary,
    date: Date,
    datetime: UtcDateTime,
}


def table(name: str, row_type: type, *constraints: SchemaItem, tag: Tag | None = None) -> Table:
    """Declares a table with one column for each field of the row's dataclass."""
    columns = starmap(_column, get_type_hints(row_type, include_extras=True).items())
    return Table(name, _metadata, *columns, *constraints, info={"tag": tag})


def _column(name: str, hint: Any) -> Column[Any]:
    options = None
    nullable = False
    while (origin := get_origin(hint)) in (Annotated, Union, UnionType):
        hint, *others = get_args(hint)
        if origin is Annotated:
            options = others[-1]
        else:
            nullable = NoneType in others
    sql_type = _SQL_TYPES[origin or hint]()
    options = options or Sql(default="" if isinstance(sql_type, Text) and not nullable else None)
    return Column(
        name,
        BoundedString(options.length) if options.length else options.type or sql_type,
        *([ForeignKey(f"{options.references}.id")] if options.references else []),
        nullable=nullable,
        primary_key=options.primary_key,
        unique=options.unique,
        index=options.index,
        server_default=options.default,
        autoincrement=options.autoincrement,
    )


@cache
def whole_schema() -> MetaData:
    """Returns all tables: those in `store/tables/` and in each feature's `tables.py`.

    They are found by file name, so the result does not depend on what a process has imported.
    """
    root = Path(__file__).parents[2]
    for pattern in ("store/tables/[a-z]*.py", "*/tables.py", "*/*/tables.py"):
        for path in sorted(root.glob(f"server/{pattern}")):
            import_module(".".join(path.relative_to(root).with_suffix("").parts))
    return _metadata


def tables_tagged(tag: Tag) -> list[Table]:
    return [table for table in whole_schema().tables.values() if table.info["tag"] == tag]
