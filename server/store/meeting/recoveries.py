"""Queries for the account recoveries that a session's log must state."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Literal

from sqlalchemy import Connection, or_, select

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


def since(conn: Connection, session_id: str, time: datetime) -> Sequence[SummonedRecovery]:
    """Returns the recoveries of a session's summoned members since then, oldest first."""
    verifier = account.alias()
    approver = account.alias()
    # A reset can suspend a second cell's membership until that cell agrees again.
    is_owner = or_(
        member.c.account_id == reset.c.account_id, member.c.waiting_account_id == reset.c.account_id
    )
    query = (
        select(
            summons.c.person,
            reset.c.approved_at,
            reset.c.verified_by,
            verifier.c.name.label("verifier_name"),
            approver.c.name.label("approver_name"),
        )
        .join_from(summons, member, member.c.id == summons.c.member_id)
        .join(reset, is_owner)
        .outerjoin(verifier, verifier.c.id == reset.c.secretary_id)
        .outerjoin(approver, approver.c.id == reset.c.administrator_id)
        .where(summons.c.session_id == session_id, reset.c.approved_at >= time)
        .order_by(reset.c.approved_at, summons.c.person)
    )
    return fetch_all(conn, SummonedRecovery, query)


def unfinished_sessions(conn: Connection, account_id: str) -> Sequence[str]:
    """Returns the sessions that summon the account's owner and have not ended."""
    query = (
        select(session.c.id)
        .join(summons, summons.c.session_id == session.c.id)
        .join(member, member.c.id == summons.c.member_id)
        .where(
            or_(member.c.account_id == account_id, member.c.waiting_account_id == account_id),
            session.c.stage.in_(NOT_ENDED),
            session.c.head_seq > 0,  # an interrupted convening leaves summonses without a log
        )
    )
    return conn.scalars(query).all()
