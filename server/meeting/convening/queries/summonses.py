"""Queries that change the summonses of a session after its convening."""

from collections.abc import Collection, Mapping
from datetime import datetime
from typing import Literal

from sqlalchemy import Connection, case, delete, insert, update

from server.store.tables.meeting import summons
from server.store.tables.messages import notice

ReplyCode = Literal["none", "coming", "absent"]

REPLY_NOTICES = ("absence_accepted", "absence_refused", "entered_absent", "entered_coming")


def add(conn: Connection, session_id: str, people: Mapping[str, str], now: datetime) -> None:
    """Summons further members to a session. `people` maps member ids to pseudonyms."""
    rows = [
        {"session_id": session_id, "member_id": member_id, "person": person, "sent_at": now}
        for member_id, person in people.items()
    ]
    if rows:
        conn.execute(insert(summons), rows)


def remove(conn: Connection, session_id: str, member_ids: Collection[str]) -> None:
    matching = summons.c.session_id == session_id, summons.c.member_id.in_(member_ids)
    conn.execute(delete(summons).where(*matching))


def renew(conn: Connection, session_id: str, now: datetime, *, keep_replies: bool) -> None:
    """Marks a session's summonses as newly sent.

    Unless `keep_replies`, it clears each member's reply and the leader's answer to that reply.
    """
    no_reply = {"reply": "none", "reason": "", "answer": "none", "entered_by": ""}
    cleared_columns = {} if keep_replies else no_reply
    summons_update = update(summons).where(summons.c.session_id == session_id)
    conn.execute(
        summons_update.values(sent_at=now, seen_at=None, reminded_at=None, **cleared_columns)
    )


def reply(
    conn: Connection,
    session_id: str,
    member_id: str,
    reply_code: ReplyCode,
    reason: str,
    entered_by: str = "",
) -> bool:
    """Stores a member's reply to a summons. Returns False if the member was not summoned.

    `reason` is the member's free text. A changed reply clears the leader's answer to the old one.
    """
    matching = summons.c.session_id == session_id, summons.c.member_id == member_id
    is_same_reply = (summons.c.reply == reply_code) & (summons.c.reason == reason)
    answer = case((is_same_reply, summons.c.answer), else_="none")
    values = {"reply": reply_code, "reason": reason, "answer": answer, "entered_by": entered_by}
    return conn.execute(update(summons).where(*matching).values(values)).rowcount == 1


def answer(conn: Connection, session_id: str, member_ids: Collection[str], decision: str) -> None:
    matching = summons.c.session_id == session_id, summons.c.member_id.in_(member_ids)
    conn.execute(update(summons).where(*matching).values(answer=decision))


def drop_reply_notices(conn: Connection, session_id: str, account_ids: Collection[str]) -> None:
    """Deletes these accounts' unread notices about their reply to a summons."""
    unread = notice.c.account_id.in_(account_ids), notice.c.seen_at.is_(None)
    notice_conditions = (
        notice.c.code.in_(REPLY_NOTICES),
        notice.c.params["session"].as_string() == session_id,
    )
    conn.execute(delete(notice).where(*unread, *notice_conditions))


def mark_reminded(
    conn: Connection, session_id: str, member_ids: Collection[str], now: datetime
) -> None:
    matching = summons.c.session_id == session_id, summons.c.member_id.in_(member_ids)
    conn.execute(update(summons).where(*matching).values(reminded_at=now))
