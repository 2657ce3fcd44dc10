"""Queries for each importer's latest organisation list."""

from dataclasses import dataclass
from datetime import datetime
from typing import Any, Literal

from sqlalchemy import Connection, delete, insert, select, update

from server.accounts.people.lists.offices import OfficeAnswer
from server.ops.onboarding.tables import list_import
from server.store.rows import Values, fetch_first

State = Literal["checking", "checked", "importing", "imported"]
BUSY = ("checking", "importing")


@dataclass(frozen=True, slots=True)
class StoredList:
    """An uploaded organisation list's state, without its file and findings."""

    account_id: str
    id: str
    file_name: str
    kind: str
    cell_name: str
    cell_id: str
    offices: dict[str, OfficeAnswer] | None
    state: State
    summary: dict[str, Any] | None
    changed_at: datetime


_LISTS = select(*(column for column in list_import.c if column.name not in ("file", "findings")))


def find(conn: Connection, /, **having: str) -> StoredList | None:
    return fetch_first(conn, StoredList, _LISTS.filter_by(**having))


def next_due(conn: Connection) -> StoredList | None:
    query = _LISTS.where(list_import.c.state.in_(BUSY)).order_by(list_import.c.changed_at)
    return fetch_first(conn, StoredList, query)


def content(conn: Connection, list_id: str, column: Literal["file", "findings"]) -> bytes | None:
    data: bytes | None = conn.scalar(select(list_import.c[column]).filter_by(id=list_id))
    return data


def remove(conn: Connection, account_id: str) -> bool:
    """Deletes the account's uploaded list. Returns False if it is being imported."""
    own = list_import.c.account_id == account_id
    conn.execute(delete(list_import).where(own, list_import.c.state != "importing"))
    return conn.scalar(select(list_import.c.id).where(own)) is None


def create(conn: Connection, values: Values) -> None:
    conn.execute(insert(list_import).values(**values))


def advance(conn: Connection, list_id: str, was: State, values: Values) -> bool:
    """Updates an uploaded list if it is still in state `was`. Returns whether it did."""
    query = update(list_import).filter_by(id=list_id, state=was).values(**values)
    return conn.execute(query).rowcount == 1


def remove_older(conn: Connection, than: datetime) -> None:
    conn.execute(delete(list_import).where(list_import.c.changed_at < than))


def any_older(conn: Connection, than: datetime) -> bool:
    return conn.execute(_LISTS.where(list_import.c.changed_at < than)).first() is not None
