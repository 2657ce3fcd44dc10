"""Queries for rulings on rules. They are immutable: a withdrawal is another row."""

from collections.abc import Mapping, Sequence
from dataclasses import asdict
from datetime import date
from typing import Any

from sqlalchemy import Connection, insert, select

from server.store.accounts.rows import RulingRow
from server.store.bodies.tree import OWN_BODY
from server.store.rows import fetch_all
from server.store.tables.main import ruling, ruling_withdrawal
from voting.rules import RuleSet, RuleValue, Ruling, rules_for


def rules_on(conn: Connection, day: date, body_id: str | None = None) -> RuleSet:
    """The rules of that body, or else of our own, on a day in Vietnam's calendar."""
    return rules_for(day, tuple(_ruling(row) for row in standing_rulings(conn, body_id)))


def standing_rulings(conn: Connection, body_id: str | None = None) -> Sequence[RulingRow]:
    """All of that body, or else of our own, that were not withdrawn, in the order of entry."""
    withdrawn = select(ruling_withdrawal.c.ruling_id)
    query = select(ruling).where(
        ruling.c.id.not_in(withdrawn), ruling.c.body_id == (body_id or OWN_BODY)
    )
    return fetch_all(conn, RulingRow, query.order_by(ruling.c.created_at, ruling.c.id))


def lock_ruling(conn: Connection, ruling_id: str) -> RulingRow | None:
    """That one, unless it was withdrawn; who else would withdraw it waits (SQLite always does)."""
    conn.execute(select(ruling.c.id).where(ruling.c.id == ruling_id).with_for_update())
    return next((row for row in standing_rulings(conn) if row.id == ruling_id), None)


def create_ruling(conn: Connection, row: RulingRow) -> None:
    conn.execute(insert(ruling).values(**asdict(row)))


def withdraw_ruling(conn: Connection, values: Mapping[str, Any]) -> None:
    conn.execute(insert(ruling_withdrawal).values(**values))


def cited(row: RulingRow) -> str:
    """The document as people cite it: 12-QĐ/ĐU ngày 05/01/2027, Đảng ủy xã Mường Tha."""
    return f"{row.number} ngày {row.date:%d/%m/%Y}, {row.issuer}"


def value_of(row: RulingRow) -> RuleValue:
    value: RuleValue = tuple(row.value) if isinstance(row.value, list) else row.value
    return value


def _ruling(row: RulingRow) -> Ruling:
    return Ruling(row.key, value_of(row), row.effective_from, cited(row))
