"""Queries for notices to members, their recipients, and the cells' reports of who has read."""

from collections.abc import Collection, Sequence
from dataclasses import asdict, dataclass
from datetime import datetime
from typing import Any

from sqlalchemy import ColumnElement, Connection, delete, func, insert, select, update

from server.accounts.messages.queries.notices import HAS_READ, IS_CURRENT
from server.base.access_scope import AccessScope
from server.notebook.notices.tables import NoticeReportRow, notice_report
from server.store import comparisons
from server.store.accounts.scopes import cell_filter
from server.store.rows import fetch_all, one_of
from server.store.tables.federation import dispatch
from server.store.tables.messages import CellNoticeRow, cell_notice, notice_recipient
from server.store.tables.people import member


@dataclass(frozen=True, slots=True)
class ReceivedNotice:
    id: str
    issuer: str
    title: str
    sent_at: datetime
    read_at: datetime | None


@dataclass(frozen=True, slots=True)
class NoticeDispatch:
    """One cell's copy of a notice from the upper committee. `about` is the id shared by all."""

    id: str
    about: str
    peer_id: str
    cell_id: str
    body_id: str  # the Party body that sent the notice
    received: bool
    withdrawn: bool


def of_cell(conn: Connection, cell_id: str, limit: int) -> list[CellNoticeRow]:
    """Returns a cell's notices to members, newest first."""
    query = select(cell_notice).filter_by(cell_id=cell_id).order_by(cell_notice.c.sent_at.desc())
    return fetch_all(conn, CellNoticeRow, query.limit(limit))


def received(conn: Connection, account_id: str, most: int, unread: bool) -> list[ReceivedNotice]:
    """Returns the unwithdrawn notices sent to the account as a current member, newest first."""
    query = (
        select(*cell_notice.c["id", "issuer", "title", "sent_at"], notice_recipient.c.read_at)
        .select_from(notice_recipient.join(cell_notice).join(member, _of_member()))
        .where(member.c.account_id == account_id, IS_CURRENT, cell_notice.c.withdrawn_at.is_(None))
        .order_by(cell_notice.c.sent_at.desc())
    )
    return fetch_all(
        conn, ReceivedNotice, (query.where(~HAS_READ) if unread else query).limit(most)
    )


def _of_member() -> Any:
    return member.c.id == notice_recipient.c.member_id


def mark_read(conn: Connection, notice_id: str, member_id: str, now: datetime) -> None:
    """Records when a member first read a notice."""
    query = update(notice_recipient).filter_by(notice_id=notice_id, member_id=member_id)
    conn.execute(query.where(~HAS_READ).values(read_at=now))
    if peer_id := conn.scalar(select(cell_notice.c.peer_id).filter_by(id=notice_id)):
        comparisons.mark_changed(conn, peer_id, notice_id)


def from_committee(conn: Connection, peer_id: str, ids: Collection[str]) -> Sequence[str]:
    """Returns the given ids that belong to notices sent by this committee."""
    query = select(cell_notice.c.id).filter_by(peer_id=peer_id)
    return conn.scalars(query.where(one_of(cell_notice.c.id, ids))).all()


def dispatched(
    conn: Connection, scope: AccessScope | None = None, /, **having: str
) -> list[NoticeDispatch]:
    """Returns each cell's copy of the committee's notices to members, newest first.

    With a `scope`, only the copies that this officer may see.
    """
    query = select(
        *dispatch.c["id", "about", "peer_id", "cell_id", "body_id"],
        _followed_by("receipt").label("received"),
        _followed_by("notice_withdrawal").label("withdrawn"),
    ).where(_copies(scope), *(dispatch.c[name] == value for name, value in having.items()))
    return fetch_all(conn, NoticeDispatch, query.order_by(dispatch.c.kept_at.desc()))


def latest_dispatched(conn: Connection, scope: AccessScope, most: int) -> list[NoticeDispatch]:
    """Returns the committee's recent notices, newest first, each as one cell's copy.

    A copy that has not been withdrawn is preferred.
    """
    seen = _copies(scope)
    groups = select(dispatch.c.about, func.min(dispatch.c.id)).where(seen)
    newest = groups.group_by(dispatch.c.about).order_by(func.max(dispatch.c.kept_at).desc())
    standing = select(dispatch.c.id).where(seen, ~_followed_by("notice_withdrawal")).limit(1)
    return [
        dispatched(conn, id=conn.scalar(standing.where(dispatch.c.about == about)) or any_copy)[0]
        for about, any_copy in conn.execute(newest.limit(most)).all()
    ]


def _copies(scope: AccessScope | None) -> ColumnElement[bool]:
    """Returns an SQL filter for notices sent to an officer's cells or by their Party bodies."""
    notices = (dispatch.c.kind == "notice") & (dispatch.c.about != "")
    if scope is None:
        return notices
    sent = one_of(dispatch.c.body_id, scope.own)
    followed = cell_filter(scope, dispatch, scope.assigned_to)
    return notices & (followed | (sent & cell_filter(scope, dispatch, scope.is_below)))


def _followed_by(kind: str) -> Any:
    other = dispatch.alias()
    return select(other.c.id).where(other.c.about == dispatch.c.id, other.c.kind == kind).exists()


def put_report(conn: Connection, row: NoticeReportRow) -> None:
    conn.execute(delete(notice_report).filter_by(dispatch_id=row.dispatch_id))
    conn.execute(insert(notice_report).values(**asdict(row)))


def reports_on(conn: Connection, dispatch_ids: Collection[str]) -> list[NoticeReportRow]:
    query = select(notice_report).where(one_of(notice_report.c.dispatch_id, dispatch_ids))
    return fetch_all(conn, NoticeReportRow, query)


def reports(conn: Connection, notice_id: str) -> dict[str, NoticeReportRow]:
    """Returns the cells' reports of who has read a notice, by the id of each cell's copy."""
    copies = select(dispatch.c.id).where(dispatch.c.about == notice_id)
    query = select(notice_report).where(notice_report.c.dispatch_id.in_(copies))
    return {row.dispatch_id: row for row in fetch_all(conn, NoticeReportRow, query)}
