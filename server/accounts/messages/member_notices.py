"""Sends a notice to members, reminds them and withdraws it, for the secretary and the committee."""

from collections.abc import Collection
from datetime import datetime, timedelta

from server.accounts.messages.queries import notices
from server.accounts.messages.queue import enqueue_news
from server.store.database import Connection
from server.store.tables.messages import CellNoticeRow
from server.store.tables.papers import NoticeFileRow

REMINDER_INTERVAL = timedelta(hours=24)


def publish(
    conn: Connection, row: CellNoticeRow, member_ids: Collection[str], now: datetime
) -> None:
    notices.create(conn, row, member_ids)
    enqueue_news(conn, "notice", member_ids, row.sent_at, now)


def enclose_received(conn: Connection, row: CellNoticeRow, sha256: str) -> None:
    """Adds a dispatch's PDF to its notice. The job `notice_files` renders it once for all cells."""
    file = NoticeFileRow(
        id=f"n{sha256[:39]}", name="", pages=0, size=0, sha256=sha256, uploaded_at=row.sent_at
    )
    notices.add_file(conn, file)
    notices.enclose(conn, row.id, {file.id: row.title})


def remind(conn: Connection, row: CellNoticeRow, at: datetime, now: datetime) -> None:
    """Reminds the recipients who have not read a notice. `at` is the time of the request."""
    unread = [to.member_id for to in notices.recipients(conn, [row.id]) if to.read_at is None]
    notices.change(conn, row.id, {"reminded_at": at})
    enqueue_news(conn, "notice", unread, at, now)


def withdraw(conn: Connection, row: CellNoticeRow, now: datetime) -> None:
    notices.change(conn, row.id, {"withdrawn_at": row.withdrawn_at or now})
    notices.drop_enclosures(conn, row.id)
