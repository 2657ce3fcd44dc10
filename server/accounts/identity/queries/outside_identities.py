"""Queries for the one-to-one links between accounts and OpenID identities."""

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import Connection, delete, insert, select

from server.store import revocations
from server.store.tables.accounts import outside_identity, sign_in


def account_of(conn: Connection, subject_hash: str) -> str | None:
    query = select(outside_identity.c.account_id).filter_by(subject_hash=subject_hash)
    return conn.execute(query).scalar()


def linked_at(conn: Connection, account_id: str, issuer: str) -> datetime | None:
    query = select(outside_identity.c.linked_at).filter_by(account_id=account_id, issuer=issuer)
    return conn.execute(query).scalar()


def link(conn: Connection, account_id: str, issuer: str, subject_hash: str, now: datetime) -> None:
    values = {"account_id": account_id, "issuer": issuer, "subject_hash": subject_hash}
    conn.execute(insert(outside_identity).values(**values, linked_at=now))


def unlink(conn: Connection, account_id: str, now: datetime) -> bool:
    """Removes the account's OpenID identity. Returns False if it had none."""
    if not conn.execute(delete(outside_identity).filter_by(account_id=account_id)).rowcount:
        return False
    revocations.record(conn, "outside_identity", account_id, now)
    return True


def sign_ins_through(conn: Connection, account_id: str) -> Sequence[str]:
    """Returns the ids of the account's sign-ins that began at a provider and were not revoked."""
    query = select(sign_in.c.id).where(
        sign_in.c.account_id == account_id,
        sign_in.c.sso_issuer != "",
        sign_in.c.revoked_at.is_(None),
    )
    return conn.execute(query).scalars().all()
