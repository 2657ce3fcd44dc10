"""Queries for the privacy notice and for a member's download."""

from collections.abc import Collection
from dataclasses import asdict
from typing import Any

from sqlalchemy import Connection, Select, func, select

from server.notebook.privacy.download_tables import Copied
from server.notebook.privacy.models import Entry
from server.notebook.privacy.tables import PrivacyShowingRow, privacy_notice, privacy_showing
from server.store.columns import whole_schema
from server.store.rows import fetch_first, insert_if_absent, one_of
from server.store.tables.meeting import session, summons
from server.store.tables.people import member

_NEWEST_FIRST = privacy_showing.c.shown_at.desc()


def add_showing(conn: Connection, row: PrivacyShowingRow, text: str) -> None:
    insert_if_absent(conn, privacy_notice, {"version": row.version, "text": text})
    insert_if_absent(conn, privacy_showing, asdict(row))


def last_showing(conn: Connection, reader: str) -> PrivacyShowingRow | None:
    query = select(privacy_showing).filter_by(reader=reader).order_by(_NEWEST_FIRST)
    return fetch_first(conn, PrivacyShowingRow, query.limit(1))


def not_shown(conn: Connection, cell_id: str, version: str) -> list[str]:
    """Returns the names of the present members whose last notice was not this version."""
    own = select(privacy_showing.c.version).where(privacy_showing.c.reader == member.c.id)
    last = func.coalesce(own.order_by(_NEWEST_FIRST).limit(1).scalar_subquery(), "")
    query = select(member.c.name).filter_by(cell_id=cell_id, left_at=None).where(last != version)
    return list(conn.scalars(query.order_by(member.c.created_at, member.c.name)))


def showings(conn: Connection, reader: str) -> list[Entry]:
    query = select(privacy_showing.c.shown_at, privacy_notice).where(
        privacy_showing.c.reader == reader, privacy_showing.c.version == privacy_notice.c.version
    )
    return _entries(conn, query.order_by(_NEWEST_FIRST))


def summoned_to(conn: Connection, member_id: str) -> list[str]:
    return list(conn.scalars(select(summons.c.session_id).filter_by(member_id=member_id)))


def copy_rows(
    conn: Connection, copied: Copied, owner_id: str, session_ids: Collection[str] = ()
) -> list[Entry]:
    """Returns the declared columns of an account's or a member's rows, newest first."""
    table = whole_schema().tables[copied.table]
    owner = "account_id" if copied.scope == "account" else "member_id"
    columns = [table.c[name] for name in copied.columns.split()]
    query: Select[Any] = select(*columns)
    if copied.scope == "session":
        query = select(session.c.title.label("session"), *columns).join_from(table, session)
        query = query.where(one_of(session.c.id, session_ids))
    if copied.completed_at:
        query = query.where(table.c[copied.completed_at].is_not(None))
    is_own = table.c["id" if copied.table == "account" else owner] == owner_id
    return _entries(conn, query.where(is_own).order_by(columns[0].desc()))


def _entries(conn: Connection, query: Select[Any]) -> list[Entry]:
    rows = conn.execute(query).mappings()
    return [{str(name): value for name, value in row.items()} for row in rows]
