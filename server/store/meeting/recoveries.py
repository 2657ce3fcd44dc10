"""Queries for the account recoveries that a session's log must state."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Literal

from sqlalchemy import ColumnElement, Connection, func, select

from server.store.meeting.sessions import NOT_ENDED
from server.store.rows import fetch_all
from server.store.tables.accounts import Verification, account, reset
from server.store.tables.meeting import session, summons
from server.store.tables.people import member


@dataclass(frozen=True, slots=True)
class SummonedRecovery:
    """An approved reset of a summoned member's account. A reset on the host names nobody."""

    person: str
    approved_at: datetime
    verified_by: Literal[Verification, ""]
    verifier_name: str | None
    approver_name: str | None


def _belongs_to(account_ids: Collection[str | ColumnElement[str]]) -> ColumnElement[bool]:
    """Selects these accounts' roster entries, also one that a reset has suspended."""
    is_suspended = member.c.waiting_account_id.in_(account_ids) & (member.c.control != "asked")
    return member.c.account_id.in_(account_ids) | is_suspended


def since(conn: Connection, session_id: str, time: datetime) -> Sequence[SummonedRecovery]:
    """Returns the recoveries of a session's summoned members since then, oldest first."""
    verifier = account.alias()
    approver = account.alias()
    query = (
        select(
            summons.c.person,
            reset.c.approved_at,
            reset.c.verified_by,
            verifier.c.name.label("verifier_name"),
            approver.c.name.label("approver_name"),
        )
        .join_from(summons, member, member.c.id == summons.c.member_id)
        .join(reset, _belongs_to([reset.c.account_id]))
        .outerjoin(verifier, verifier.c.id == reset.c.secretary_id)
        .outerjoin(approver, approver.c.id == reset.c.administrator_id)
        .where(summons.c.session_id == session_id, reset.c.approved_at >= time)
        .where(reset.c.administrator_id.is_not(None))  # a restore's lock lets nobody in
        .order_by(reset.c.approved_at, summons.c.person)
    )
    return fetch_all(conn, SummonedRecovery, query)


@dataclass(frozen=True, slots=True)
class Seat:
    """An account's place on the roster of a session that has not ended."""

    session_id: str
    person: str
    account_id: str | None


_OWNER = func.coalesce(member.c.account_id, member.c.waiting_account_id)
_SEATS = (
    select(summons.c.session_id, summons.c.person, _OWNER.label("account_id"))
    .join(member, member.c.id == summons.c.member_id)
    .join(session, session.c.id == summons.c.session_id)
    .where(session.c.stage.in_(NOT_ENDED))
    .where(session.c.head_seq > 0)  # an interrupted convening leaves summonses without a log
)


def seats_of(conn: Connection, account_ids: Collection[str]) -> list[Seat]:
    return fetch_all(conn, Seat, _SEATS.where(_belongs_to(account_ids)))


def account_at(conn: Connection, session_id: str, person: str) -> str | None:
    """Returns the account of that person, unless its access to the cell is suspended."""
    seat = _SEATS.where(summons.c.session_id == session_id, summons.c.person == person)
    account_id: str | None = conn.scalar(seat.with_only_columns(member.c.account_id))
    return account_id
