"""Queries for referrals: petitions that were passed to a higher body."""

from collections.abc import Sequence
from dataclasses import asdict
from datetime import datetime

from sqlalchemy import Connection, func, select, update

from server.store.rows import Values, fetch_all, fetch_first, insert_if_absent
from server.store.tables.federation import ReferralRow, referral


def create(conn: Connection, row: ReferralRow) -> bool:
    """Stores a referral. Returns False if it already exists."""
    return insert_if_absent(conn, referral, asdict(row))


def lock(conn: Connection, referral_id: str) -> ReferralRow | None:
    query = select(referral).filter_by(id=referral_id).with_for_update()
    return fetch_first(conn, ReferralRow, query)


def change(conn: Connection, referral_id: str, values: Values) -> None:
    conn.execute(update(referral).filter_by(id=referral_id).values(**values))


def of_session(conn: Connection, session_id: str) -> dict[str, ReferralRow]:
    rows = fetch_all(conn, ReferralRow, select(referral).filter_by(session_id=session_id))
    return {row.about: row for row in rows}


def open_or_answered_since(conn: Connection, since: datetime) -> Sequence[ReferralRow]:
    """Returns the referrals that are unanswered or were answered since then, oldest first."""
    recent = referral.c.answered_at.is_(None) | (referral.c.answered_at >= since)
    query = select(referral).where(recent).order_by(*referral.c["passed_at", "id"])
    return fetch_all(conn, ReferralRow, query)


def count_open(conn: Connection, peer_id: str) -> int:
    query = select(func.count()).select_from(referral).filter_by(peer_id=peer_id, answered_at=None)
    return conn.scalar(query) or 0
