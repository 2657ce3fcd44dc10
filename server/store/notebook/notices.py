"""Queries for notices to members, their recipients, and the cells' reports of who has read."""

from collections.abc import Collection, Sequence
from dataclasses import asdict, dataclass
from datetime import datetime
from typing import Any

from sqlalchemy import Connection, delete, func, insert, select, update

from server.store.rows import Values, fetch_all, fetch_first
from server.store.tables.main import member
from server.store.tables.notices import cell_notice, notice_recipient, notice_report
from server.store.tables.oversight import dispatch

_CURRENT = member.c.left_at.is_(None)
_READ = notice_recipient.c.read_at.is_not(None)


@dataclass(frozen=True, slots=True)
class CellNoticeRow:
    id: str
    cell_id: str
    peer_id: str
    issuer: str
    author: str
    title: str
    text: str
    sent_at: datetime
    reminded_at: datetime | None = None
    withdrawn_at: datetime | None = None
    reported: int | None = None


@dataclass(frozen=True, slots=True)
class ReceivedNotice:
    id: str
    issuer: str
    title: str
    sent_at: datetime
    read_at: datetime | None


@dataclass(frozen=True, slots=True)
class Recipient:
    notice_id: str
    member_id: str
    name: str
    read_at: datetime | None


@dataclass(frozen=True, slots=True)
class NoticeDispatch:
    """One cell's copy of a notice of the committee, whose id is `about`."""

    id: str
    about: str
    peer_id: str
    cell_id: str
    received: bool
    withdrawn: bool


@dataclass(frozen=True, slots=True)
class NoticeReportRow:
    dispatch_id: str
    recipients: list[dict[str, Any]]
    reported_at: datetime


def create(conn: Connection, row: CellNoticeRow, member_ids: Collection[str]) -> None:
    conn.execute(insert(cell_notice).values(**asdict(row)))
    if rows := [{"notice_id": row.id, "member_id": one} for one in member_ids]:
        conn.execute(insert(notice_recipient), rows)


def change(conn: Connection, notice_id: str, values: Values) -> None:
    conn.execute(update(cell_notice).filter_by(id=notice_id).values(**values))


def get(conn: Connection, notice_id: str) -> CellNoticeRow | None:
    return fetch_first(conn, CellNoticeRow, select(cell_notice).filter_by(id=notice_id))


def of_cell(conn: Connection, cell_id: str, most: int) -> list[CellNoticeRow]:
    """The newest first."""
    query = select(cell_notice).filter_by(cell_id=cell_id).order_by(cell_notice.c.sent_at.desc())
    return fetch_all(conn, CellNoticeRow, query.limit(most))


def recipients(conn: Connection, notice_ids: Collection[str]) -> list[Recipient]:
    """Without those who left the cell before reading."""
    query = select(notice_recipient, member.c.name).join(member).where(_CURRENT | _READ)
    return fetch_all(conn, Recipient, query.where(notice_recipient.c.notice_id.in_(notice_ids)))


def received(conn: Connection, account_id: str, most: int, unread: bool) -> list[ReceivedNotice]:
    """What was sent to the account as a present member and not withdrawn; the newest first."""
    query = (
        select(*cell_notice.c["id", "issuer", "title", "sent_at"], notice_recipient.c.read_at)
        .select_from(notice_recipient.join(cell_notice).join(member, _of_member()))
        .where(member.c.account_id == account_id, _CURRENT, cell_notice.c.withdrawn_at.is_(None))
        .order_by(cell_notice.c.sent_at.desc())
    )
    return fetch_all(conn, ReceivedNotice, (query.where(~_READ) if unread else query).limit(most))


def _of_member() -> Any:
    return member.c.id == notice_recipient.c.member_id


def mark_read(conn: Connection, notice_id: str, member_id: str, now: datetime) -> None:
    """The first reading counts."""
    theirs = update(notice_recipient).filter_by(notice_id=notice_id, member_id=member_id)
    conn.execute(theirs.where(~_READ).values(read_at=now))


def unreported(conn: Connection, peer_id: str) -> Sequence[str]:
    """Ids of that committee's notices that have readers of whom it was not told."""
    readers = select(func.count()).where(notice_recipient.c.notice_id == cell_notice.c.id, _READ)
    behind = func.coalesce(cell_notice.c.reported, -1) != readers.scalar_subquery()
    return conn.scalars(select(cell_notice.c.id).filter_by(peer_id=peer_id).where(behind)).all()


def dispatched(conn: Connection, /, **having: str) -> list[NoticeDispatch]:
    """At the committee: its notices to members, one for each cell; the newest first."""
    other = dispatch.alias()

    def followed_by(kind: str) -> Any:
        return (
            select(other.c.id).where(other.c.about == dispatch.c.id, other.c.kind == kind).exists()
        )

    query = select(
        *dispatch.c["id", "about", "peer_id", "cell_id"],
        followed_by("receipt").label("received"),
        followed_by("notice_withdrawal").label("withdrawn"),
    ).where(dispatch.c.kind == "notice", dispatch.c.about != "")
    query = query.where(*(dispatch.c[name] == value for name, value in having.items()))
    return fetch_all(conn, NoticeDispatch, query.order_by(dispatch.c.kept_at.desc()))


def put_report(conn: Connection, row: NoticeReportRow) -> None:
    conn.execute(delete(notice_report).filter_by(dispatch_id=row.dispatch_id))
    conn.execute(insert(notice_report).values(**asdict(row)))


def report(conn: Connection, dispatch_id: str) -> NoticeReportRow | None:
    query = select(notice_report).filter_by(dispatch_id=dispatch_id)
    return fetch_first(conn, NoticeReportRow, query)
