"""Queries that change the summonses of a session after its convening."""

from collections.abc import Collection, Mapping
from datetime import datetime

from sqlalchemy import Connection, case, delete, insert, update

from server.store.tables.main import notice, summons

REPLY_NOTICES = ("absence_accepted", "absence_refused", "entered_absent", "entered_coming")


def add(conn: Connection, session_id: str, people: Mapping[str, str], now: datetime) -> None:
    """`people` has the pseudonym of each member id."""
    rows = [
        {"session_id": session_id, "member_id": member_id, "person": person, "sent_at": now}
        for member_id, person in people.items()
    ]
    if rows:
        conn.execute(insert(summons), rows)


def remove(conn: Connection, session_id: str, member_ids: Collection[str]) -> None:
    theirs = summons.c.session_id == session_id, summons.c.member_id.in_(member_ids)
    conn.execute(delete(summons).where(*theirs))


def renew(conn: Connection, session_id: str, now: datetime, *, keep_answers: bool) -> None:
    """Nobody has seen the changed summons yet. An answer holds only for the hour it was about."""
    cleared = {"reply": "none", "reason": "", "answer": "none", "entered_by": ""}
    answers = {} if keep_answers else cleared
    renewed = update(summons).where(summons.c.session_id == session_id)
    conn.execute(renewed.values(sent_at=now, seen_at=None, reminded_at=None, **answers))


def reply(
    conn: Connection, session_id: str, member_id: str, said: str, reason: str, entered_by: str = ""
) -> bool:
    """False when that member was not summoned. A changed reply needs a new answer."""
    theirs = summons.c.session_id == session_id, summons.c.member_id == member_id
    same = (summons.c.reply == said) & (summons.c.reason == reason)
    answer = case((same, summons.c.answer), else_="none")
    values = {"reply": said, "reason": reason, "answer": answer, "entered_by": entered_by}
    return conn.execute(update(summons).where(*theirs).values(values)).rowcount == 1


def answer(conn: Connection, session_id: str, member_ids: Collection[str], given: str) -> None:
    theirs = summons.c.session_id == session_id, summons.c.member_id.in_(member_ids)
    conn.execute(update(summons).where(*theirs).values(answer=given))


def drop_reply_notices(conn: Connection, session_id: str, account_ids: Collection[str]) -> None:
    """These accounts' unread notices about their reply, which a newer one replaces."""
    theirs = notice.c.account_id.in_(account_ids), notice.c.seen_at.is_(None)
    about = notice.c.code.in_(REPLY_NOTICES), notice.c.params["session"].as_string() == session_id
    conn.execute(delete(notice).where(*theirs, *about))


def mark_reminded(
    conn: Connection, session_id: str, member_ids: Collection[str], now: datetime
) -> None:
    theirs = summons.c.session_id == session_id, summons.c.member_id.in_(member_ids)
    conn.execute(update(summons).where(*theirs).values(reminded_at=now))
