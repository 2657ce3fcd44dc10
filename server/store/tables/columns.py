"""Building blocks for tables: constraint names, UTC times and common columns."""

from datetime import UTC, datetime
from typing import Any

from sqlalchemy import Column, DateTime, Dialect, ForeignKey, String, Text
from sqlalchemy.types import TypeDecorator

NAMING = {
    "ix": "ix_%(column_0_label)s",
    "uq": "uq_%(table_name)s_%(column_0_name)s",
    "fk": "fk_%(table_name)s_%(column_0_name)s_%(referred_table_name)s",
    "pk": "pk_%(table_name)s",
}


class UtcDateTime(TypeDecorator[datetime]):
    """An aware UTC datetime on every database: SQLite forgets the zone, we put it back."""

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


class BoundedString(TypeDecorator[str]):
    """A string column whose maximum length is enforced on SQLite too, as on PostgreSQL.

    Writing a longer value raises ValueError; searching for one finds nothing.
    """

    impl = String
    cache_ok = True

    def __init__(self, length: int) -> None:
        super().__init__(length)
        self.most = length

    def process_bind_param(self, value: str | None, dialect: Dialect) -> str | None:
        if value is not None and len(value) > self.most:
            raise ValueError(f"more than {self.most} characters")
        return value

    def coerce_compared_value(self, op: Any, value: Any) -> Any:
        return String()


def Id() -> Column[str]:
    return Column("id", BoundedString(40), primary_key=True)


def ref(name: str, target: str, **more: object) -> Column[str]:
    more.setdefault("nullable", False)
    return Column(name, BoundedString(40), ForeignKey(f"{target}.id"), index=True, **more)  # type: ignore[arg-type]


def at(name: str, nullable: bool = False) -> Column[Any]:
    return Column(name, UtcDateTime(), nullable=nullable)


def text(name: str, default: str | None = "") -> Column[str]:
    return Column(name, Text, nullable=False, server_default=default)
