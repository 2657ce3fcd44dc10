"""Single-use invitations to enrol a device."""

from collections.abc import Collection
from dataclasses import asdict
from datetime import datetime

from sqlalchemy import ColumnElement, Connection, insert, select, update

from server.oversight.enrolment.tables import EnrolmentInvitationRow
from server.oversight.enrolment.tables import enrolment_invitation as table
from server.store.rows import fetch_all, fetch_first


def _is_open(now: datetime) -> ColumnElement[bool]:
    return table.c.used_at.is_(None) & table.c.revoked_at.is_(None) & (table.c.expires_at > now)


def create(conn: Connection, row: EnrolmentInvitationRow) -> None:
    conn.execute(insert(table).values(**asdict(row)))


def by_code(conn: Connection, code_hash: str) -> EnrolmentInvitationRow | None:
    query = select(table).where(table.c.code_hash == code_hash)
    return fetch_first(conn, EnrolmentInvitationRow, query)


def open_for(
    conn: Connection, member_ids: Collection[str], now: datetime
) -> list[EnrolmentInvitationRow]:
    query = select(table).where(table.c.member_id.in_(member_ids), _is_open(now))
    return fetch_all(conn, EnrolmentInvitationRow, query)


def use(conn: Connection, invitation_id: str, now: datetime) -> bool:
    """Consumes an enrolment invitation. Returns False if it is used, revoked or expired."""
    query = update(table).where(table.c.id == invitation_id, _is_open(now)).values(used_at=now)
    return conn.execute(query).rowcount == 1


def revoke_open(
    conn: Connection, member_ids: Collection[str], now: datetime, way: str | None = None
) -> int:
    """Revokes these members' open enrolment invitations and returns their number."""
    query = update(table).where(table.c.member_id.in_(member_ids), _is_open(now))
    if way is not None:
        query = query.where(table.c.way == way)
    return conn.execute(query.values(revoked_at=now)).rowcount


def revoke(conn: Connection, invitation_id: str, now: datetime) -> None:
    query = update(table).where(table.c.id == invitation_id, _is_open(now))
    conn.execute(query.values(revoked_at=now))


def revoke_earlier(conn: Connection, member_id: str, kept_id: str, now: datetime) -> None:
    """Revokes a member's other invitations issued up to `now`, so a concurrent one survives."""
    conn.execute(
        update(table)
        .where(
            table.c.member_id == member_id,
            table.c.id != kept_id,
            table.c.issued_at <= now,
            _is_open(now),
        )
        .values(revoked_at=now)
    )
