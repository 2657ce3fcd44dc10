"""Tables of the notices and messages that are sent to people."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated, Any

from sqlalchemy import Index

from server.store.columns import Id, Key, Sql, ref, table


# Shown to an account on its next screen: "mật khẩu đã được đặt lại".
@dataclass(frozen=True, slots=True)
class NoticeRow:
    id: Key
    account_id: Annotated[str, ref("account")]
    code: Id
    params: dict[str, Any]
    created_at: dt.datetime
    seen_at: dt.datetime | None


notice = table("notice", NoticeRow)


# Outbox to people, written with the change it announces, sent by the worker.
@dataclass(frozen=True, slots=True)
class MessageRow:
    id: Key
    session_id: Annotated[str | None, ref("session")]  # both null in the committee's messages
    member_id: Annotated[str | None, ref("member")]
    recipient: str  # the address, if there is no member to take it from
    kind: Annotated[str, Sql(10)]  # summons, moved, cancelled; day, soon: reminders
    way: Annotated[str, Sql(10)]  # email, sms
    starts_at: dt.datetime  # of the session, as this message announces it
    state: Annotated[str, Sql(10)]  # held, waiting, sending, sent, failed, unknown
    due_at: dt.datetime
    next_try_at: dt.datetime
    sent_at: dt.datetime | None
    error: str  # why it has not gone out, as a sentence


message = table(
    "message",
    MessageRow,
    Index("ix_message_state", "state", "next_try_at"),
    tag="deleted_with_member",
)


@dataclass(frozen=True, slots=True)
class CellNoticeRow:
    id: Key  # of the dispatch, if the committee sent it
    cell_id: Annotated[str, ref("cell")]
    peer_id: Id  # the committee; empty: the cell's own
    issuer: str
    author: str
    title: str
    text: str
    sent_at: dt.datetime
    reminded_at: dt.datetime | None = None
    withdrawn_at: dt.datetime | None = None
    reported: int | None = None  # unused; SQLite before 3.35 cannot drop it


cell_notice = table("cell_notice", CellNoticeRow)


@dataclass(frozen=True, slots=True)
class NoticeRecipientRow:
    notice_id: Annotated[str, ref("cell_notice", primary_key=True)]
    member_id: Annotated[str, ref("member", primary_key=True)]
    read_at: dt.datetime | None


notice_recipient = table("notice_recipient", NoticeRecipientRow, tag="deleted_with_member")
