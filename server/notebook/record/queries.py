"""Queries for a member's record: its entries, correction requests and access log."""

import datetime as dt
from dataclasses import dataclass
from typing import Literal

from sqlalchemy import Connection, func, insert, select, update

from server.notebook.record.tables import record_entry, record_reading, record_request
from server.store.rows import Values, fetch_all
from server.store.tables.accounts import account
from server.store.tables.people import member

EntryKind = Literal["commendation", "discipline"]


@dataclass(frozen=True, slots=True)
class NamedEntry:
    id: str
    kind: EntryKind
    title: str
    issuer: str
    number: str
    date: dt.date
    entered_by: str  # a name


@dataclass(frozen=True, slots=True)
class NamedRequest:
    id: str
    text: str
    asked_at: dt.datetime
    answer: str
    answered_by: str | None  # a name
    answered_at: dt.datetime | None


@dataclass(frozen=True, slots=True)
class Reader:
    account_id: str
    name: str
    times: int
    last_at: dt.datetime


def memberships(conn: Connection, account_id: str) -> list[str]:
    """Returns the account's member ids, current memberships before former ones."""
    query = select(member.c.id).where(member.c.account_id == account_id)
    order = member.c.left_at.is_not(None), member.c.left_at.desc(), member.c.created_at
    return list(conn.execute(query.order_by(*order)).scalars())


def add_entry(conn: Connection, values: Values) -> None:
    conn.execute(insert(record_entry).values(**values))


def withdraw_entry(conn: Connection, member_id: str, entry_id: str, values: Values) -> bool:
    """Withdraws an entry from a member's record. Returns False if there is no such entry."""
    query = update(record_entry).filter_by(id=entry_id, member_id=member_id, withdrawn_at=None)
    return conn.execute(query.values(**values)).rowcount == 1


def entries(conn: Connection, member_id: str) -> list[NamedEntry]:
    query = (
        select(*record_entry.c["id", "kind", "title", "issuer", "number", "date"])
        .add_columns(account.c.name.label("entered_by"))
        .join(account, account.c.id == record_entry.c.entered_by)
        .where(record_entry.c.member_id == member_id, record_entry.c.withdrawn_at.is_(None))
    )
    return fetch_all(conn, NamedEntry, query.order_by(record_entry.c.entered_at))


def add_request(conn: Connection, values: Values) -> None:
    conn.execute(insert(record_request).values(**values))


def answer_request(conn: Connection, member_id: str, request_id: str, values: Values) -> bool:
    """Answers a member's correction request. Returns False if unknown or already answered."""
    query = update(record_request).filter_by(id=request_id, member_id=member_id, answered_at=None)
    return conn.execute(query.values(**values)).rowcount == 1


def requests(conn: Connection, member_id: str) -> list[NamedRequest]:
    """Returns a member's requests to correct their record, newest first."""
    query = (
        select(*record_request.c["id", "text", "asked_at", "answer", "answered_at"])
        .add_columns(account.c.name.label("answered_by"))
        .outerjoin(account, account.c.id == record_request.c.answered_by)
        .where(record_request.c.member_id == member_id)
    )
    return fetch_all(conn, NamedRequest, query.order_by(record_request.c.asked_at.desc()))


def waiting_members(conn: Connection, cell_id: str) -> dict[str, str]:
    """Returns the names, by id, of members with an open correction request, oldest first."""
    query = (
        select(member.c.id, member.c.name)
        .join(record_request, record_request.c.member_id == member.c.id)
        .where(member.c.cell_id == cell_id, record_request.c.answered_at.is_(None))
    )
    return {row.id: row.name for row in conn.execute(query.order_by(record_request.c.asked_at))}


def log_reading(conn: Connection, member_id: str, account_id: str, now: dt.datetime) -> None:
    conn.execute(
        insert(record_reading).values(member_id=member_id, account_id=account_id, read_at=now)
    )


def readers(conn: Connection, member_id: str) -> list[Reader]:
    """Returns who has read a member's record and how often, most recent first."""
    last = func.max(record_reading.c.read_at).label("last_at")
    query = (
        select(record_reading.c.account_id, account.c.name, func.count().label("times"), last)
        .join(account, account.c.id == record_reading.c.account_id)
        .where(record_reading.c.member_id == member_id)
        .group_by(record_reading.c.account_id, account.c.name)
    )
    return fetch_all(conn, Reader, query.order_by(last.desc(), account.c.name))
