"""Queries for notices to members, their recipients, and the cells' reports of who has read."""

from collections.abc import Collection, Sequence
from dataclasses import asdict, dataclass
from datetime import datetime
from typing import Any

from sqlalchemy import ColumnElement, Connection, delete, exists, func, insert, select, update

from server.accounts.messages.queries.notices import HAS_READ, IS_CURRENT
from server.base.access_scope import AccessScope
from server.notebook.notices.tables import NoticeReportRow, notice_report
from server.store import comparisons
from server.store.accounts.scopes import cell_filter
from server.store.rows import Values, fetch_all, one_of
from server.store.tables.federation import dispatch
from server.store.tables.messages import CellNoticeRow, cell_notice, notice_recipient
from server.store.tables.papers import (
    NoticeFileRow,
    notice_enclosure,
    notice_file,
    notice_read_mark,
    paper_passage,
)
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
    if not conn.execute(query.where(~HAS_READ).values(read_at=now)).rowcount:
        return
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
    is_visible = _copies(scope)
    groups = select(dispatch.c.about, func.min(dispatch.c.id)).where(is_visible)
    newest_groups = groups.group_by(dispatch.c.about).order_by(func.max(dispatch.c.kept_at).desc())
    unwithdrawn_copy = (
        select(dispatch.c.id).where(is_visible, ~_followed_by("notice_withdrawal")).limit(1)
    )
    return [
        dispatched(
            conn, id=conn.scalar(unwithdrawn_copy.where(dispatch.c.about == about)) or any_copy
        )[0]
        for about, any_copy in conn.execute(newest_groups.limit(most)).all()
    ]


def _copies(scope: AccessScope | None) -> ColumnElement[bool]:
    """Returns an SQL filter for notices sent to an officer's cells or by their Party bodies."""
    notices = (dispatch.c.kind == "notice") & (dispatch.c.about != "")
    if scope is None:
        return notices
    is_from_own_body = one_of(dispatch.c.body_id, scope.own)
    is_to_assigned_cell = cell_filter(scope, dispatch, scope.assigned_to)
    return notices & (
        is_to_assigned_cell | (is_from_own_body & cell_filter(scope, dispatch, scope.is_below))
    )


def _followed_by(kind: str) -> Any:
    follow_up = dispatch.alias()
    return (
        select(follow_up.c.id)
        .where(follow_up.c.about == dispatch.c.id, follow_up.c.kind == kind)
        .exists()
    )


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


@dataclass(frozen=True, slots=True)
class EnclosedFile:
    id: str
    notice_id: str
    name: str
    pages: int
    size: int
    unreadable: bool


def files_of(conn: Connection, notice_ids: Collection[str]) -> list[EnclosedFile]:
    query = (
        select(*notice_file.c["id", "pages", "size", "unreadable"])
        .add_columns(*notice_enclosure.c["notice_id", "name"])
        .join_from(notice_enclosure, notice_file)
        .where(one_of(notice_enclosure.c.notice_id, notice_ids))
    )
    return fetch_all(conn, EnclosedFile, query.order_by(notice_enclosure.c.number))


def last_pages(
    conn: Connection, files: Sequence[EnclosedFile], member_ids: Collection[str]
) -> dict[tuple[str, str], int]:
    """Returns how far these members have read, by file id and member id."""
    query = select(notice_read_mark).where(
        one_of(notice_read_mark.c.document_id, {file.id for file in files}),
        one_of(notice_read_mark.c.member_id, member_ids),
    )
    return {(row.document_id, row.member_id): row.last_page for row in conn.execute(query)}


def unsent_files(conn: Connection, member_id: str, since: datetime) -> dict[str, NoticeFileRow]:
    """Returns a member's uploads that can still be sent, by id."""
    query = select(notice_file).filter_by(unsent_by=member_id)
    query = query.where(notice_file.c.uploaded_at > since)
    return {row.id: row for row in fetch_all(conn, NoticeFileRow, query)}


def unrendered_files(conn: Connection) -> list[NoticeFileRow]:
    query = select(notice_file).filter_by(pages=0, unreadable=False).where(_is_carried())
    return fetch_all(conn, NoticeFileRow, query)


def change_file(conn: Connection, file_id: str, values: Values) -> None:
    conn.execute(update(notice_file).filter_by(id=file_id).values(**values))


def unused_files(conn: Connection, before: datetime) -> Sequence[str]:
    """Returns the files of withdrawn notices, and the unsent uploads from `before` that time."""
    is_sent_or_stale = notice_file.c.unsent_by.is_(None) | (notice_file.c.uploaded_at < before)
    return conn.scalars(select(notice_file.c.id).where(is_sent_or_stale, ~_is_carried())).all()


def unlist_file(conn: Connection, file_id: str) -> None:
    """Deletes a file's passages. Its row stays until its blobs are gone."""
    change_file(conn, file_id, {"pages": 0})
    conn.execute(delete(paper_passage).filter_by(paper_id=file_id))


def delete_file(conn: Connection, file_id: str) -> None:
    """Deletes a file's row, unless a committee has sent the same file again meanwhile."""
    conn.execute(delete(notice_read_mark).filter_by(document_id=file_id))
    conn.execute(delete(notice_file).filter_by(id=file_id).where(~_is_carried()))


def _is_carried() -> ColumnElement[bool]:
    return exists().where(notice_enclosure.c.file_id == notice_file.c.id)
