"""Queries for telephone codes and the calls that use them."""

from sqlalchemy import Connection, delete, select, update

from server.session.log.stages import ENDED
from server.store.rows import fetch_first, insert_if_absent
from server.store.tables.accounts import account
from server.store.tables.meeting import TelephoneCodeRow, session, telephone_code
from server.store.tables.people import member

_VALID = (
    select(telephone_code)
    .join(member, member.c.id == telephone_code.c.member_id)
    .outerjoin(account, account.c.id == member.c.account_id)
    .where(member.c.left_at.is_(None), account.c.disabled.is_not(True))
)


def replace_code(conn: Connection, session_id: str, member_id: str, code_hash: str) -> bool:
    """Stores the member's only code, and deletes those of ended sessions. False if it is taken."""
    key = {"session_id": session_id, "member_id": member_id}
    ended_sessions = select(session.c.id).where(
        session.c.id == telephone_code.c.session_id, session.c.stage.in_(sorted(map(str, ENDED)))
    )
    conn.execute(delete(telephone_code).where(ended_sessions.exists()))
    conn.execute(delete(telephone_code).filter_by(**key))
    return insert_if_absent(conn, telephone_code, {**key, "code_hash": code_hash, "unmuted_seq": 0})


def members_with_code(conn: Connection, session_id: str) -> set[str]:
    return set(conn.scalars(select(telephone_code.c.member_id).filter_by(session_id=session_id)))


def by_hash(conn: Connection, code_hash: str) -> TelephoneCodeRow | None:
    query = _VALID.where(telephone_code.c.code_hash == code_hash)
    return fetch_first(conn, TelephoneCodeRow, query)


def by_device(conn: Connection, device: str) -> TelephoneCodeRow | None:
    return fetch_first(conn, TelephoneCodeRow, _VALID.where(telephone_code.c.device == device))


def update_call(conn: Connection, code_hash: str, values: dict[str, str | int]) -> None:
    conn.execute(update(telephone_code).filter_by(code_hash=code_hash).values(values))
