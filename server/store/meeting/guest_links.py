"""The one link of each online guest, stored as a hash."""

from collections.abc import Collection
from dataclasses import asdict

from sqlalchemy import Connection, delete, select, update

from server.store.rows import fetch_all, fetch_first, insert_if_absent, one_of
from server.store.tables.meeting import GuestLinkRow, guest_link


def put(conn: Connection, link: GuestLinkRow) -> None:
    conn.execute(delete(guest_link).filter_by(session_id=link.session_id, guest=link.guest))
    insert_if_absent(conn, guest_link, asdict(link))


def set_asked_from(conn: Connection, key_hash: str, asked_from: str) -> None:
    conn.execute(update(guest_link).filter_by(key_hash=key_hash).values(asked_from=asked_from))


def by_hash(conn: Connection, key_hash: str) -> GuestLinkRow | None:
    return fetch_first(conn, GuestLinkRow, select(guest_link).filter_by(key_hash=key_hash))


def of_sessions(conn: Connection, session_ids: Collection[str]) -> list[GuestLinkRow]:
    query = select(guest_link).where(one_of(guest_link.c.session_id, session_ids))
    return fetch_all(conn, GuestLinkRow, query)
