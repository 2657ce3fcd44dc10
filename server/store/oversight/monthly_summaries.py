"""Queries for the drafts of monthly summaries, and for those that were signed or received."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from sqlalchemy import Connection, delete, insert, select, update

from server.store.federation.subjects import Subjects
from server.store.inserting import insert_if_absent
from server.store.rows import Values, fetch_all, fetch_first
from server.store.tables.bodies import body
from server.store.tables.oversight import monthly_draft, monthly_summary

_table = monthly_summary
_HEADS = select(*(column for column in _table.c if column.name != "cells")).order_by(
    _table.c.signed_at, _table.c.version
)


@dataclass(frozen=True, slots=True)
class StoredSummary:
    """A row of `monthly_summary` without its cells."""

    id: str
    body_id: str
    month: str
    version: int
    peer_id: str
    number: str
    signer: str
    position: str
    signed_at: datetime
    digest: str
    counts: dict[str, Any]
    findings: list[dict[str, Any]]
    received_at: datetime | None
    received_by: str
    receipt: str


def lock(conn: Connection, body_id: str) -> None:
    """Makes other writers of this body's summaries wait for the transaction."""
    conn.execute(select(body.c.id).filter_by(id=body_id).with_for_update())


def written(conn: Connection, body_id: str, month: str) -> dict[str, str]:
    query = select(monthly_draft.c.written).filter_by(body_id=body_id, month=month)
    return conn.scalar(query) or {}


def write(conn: Connection, body_id: str, month: str, fields: Values) -> None:
    conn.execute(delete(monthly_draft).filter_by(body_id=body_id, month=month))
    conn.execute(insert(monthly_draft).values(body_id=body_id, month=month, written=fields))


def add(conn: Connection, values: Values) -> bool:
    """Stores a monthly summary. Returns False if it already exists."""
    return insert_if_absent(conn, _table, values)


def get(conn: Connection, summary_id: str) -> StoredSummary | None:
    return fetch_first(conn, StoredSummary, _HEADS.filter_by(id=summary_id))


def find(conn: Connection, /, **having: str) -> list[StoredSummary]:
    """Returns the monthly summaries with these column values, in order of signing."""
    return fetch_all(conn, StoredSummary, _HEADS.filter_by(**having))


def of_months(conn: Connection, months: Collection[str]) -> list[StoredSummary]:
    """Returns the monthly summaries for these months, in order of signing."""
    return fetch_all(conn, StoredSummary, _HEADS.where(_table.c.month.in_(months)))


def cells_of(conn: Connection, summary_id: str) -> list[dict[str, Any]]:
    cells: list[dict[str, Any]] = conn.execute(
        select(_table.c.cells).filter_by(id=summary_id)
    ).scalar_one()
    return cells


def put_receipt(
    conn: Connection, summary_id: str, by: str, received_at: datetime, receipt: str
) -> None:
    values = {"received_by": by, "received_at": received_at, "receipt": receipt}
    conn.execute(update(_table).filter_by(id=summary_id).values(**values))


SUBJECTS = Subjects(
    below=lambda peer_id: select(_table.c.id).filter_by(received_by=peer_id),
    above=lambda peer_id: select(_table.c.id).filter_by(peer_id=peer_id),
)
