"""Decides which papers an account may read: to open them, to list them and to search them.

A session's attachment is read by those who may read the session. A notice's file is read by the
notice's recipients and by the cell's leaders. Both need a current membership of the cell. A
withdrawn or destroyed paper has no row that leads to it.
"""

from dataclasses import dataclass
from datetime import datetime
from typing import Any

from sqlalchemy import Connection, Table, exists, func, literal, select

from server.store.accounts import permissions
from server.store.rows import fetch_all
from server.store.tables.meeting import document, meets_at, read_mark, session
from server.store.tables.messages import cell_notice, notice_recipient
from server.store.tables.papers import notice_enclosure, notice_file, notice_read_mark
from server.store.tables.people import cell, member
from voting.kinds import REHEARSAL


@dataclass(frozen=True, slots=True)
class ReadablePaper:
    id: str
    name: str
    pages: int
    size: int
    session_id: str  # empty for a notice's file
    notice_id: str  # empty for a session's attachment
    title: str  # of the session or the notice
    at: datetime  # likewise
    cell_id: str
    cell_name: str
    member_id: str  # the reader's, in that cell
    my_last_page: int


def readable(conn: Connection, account_id: str, only: str | None = None) -> list[ReadablePaper]:
    """Returns the papers that the account may read, newest first, or `only` that with this id.

    A file that several notices carry is listed for each.
    """
    papers = _of_sessions(conn, account_id, only) + _of_notices(conn, account_id, only)
    return sorted(papers, key=lambda paper: paper.at, reverse=True)


def _of_sessions(conn: Connection, account_id: str, only: str | None) -> list[ReadablePaper]:
    query = (
        select(*document.c["id", "name", "pages", "size", "session_id"], session.c.title)
        .add_columns(literal("").label("notice_id"), meets_at(session).element.label("at"))
        .join_from(document, session)
        .where(session.c.stage != REHEARSAL, *([] if only is None else [document.c.id == only]))
        .order_by(document.c.session_id, document.c.uploaded_at, document.c.id)
    )
    query = _in_own_cells(query, account_id, session, document, read_mark)
    papers = fetch_all(conn, ReadablePaper, query)
    ids = list({paper.session_id for paper in papers})
    relations = permissions.session_relations(conn, [(id_, account_id) for id_ in ids])
    allowed = {id_ for id_, to in zip(ids, relations, strict=True) if to and to.may_read}
    return [paper for paper in papers if paper.session_id in allowed]


def _of_notices(conn: Connection, account_id: str, only: str | None) -> list[ReadablePaper]:
    led = [
        of for role, of in permissions.roles_held(conn, account_id) if role in permissions.LEADERS
    ]
    received = exists().where(
        notice_recipient.c.notice_id == cell_notice.c.id,
        notice_recipient.c.member_id == member.c.id,
    )
    query = (
        select(*notice_file.c["id", "pages", "size"], *notice_enclosure.c["name", "notice_id"])
        .add_columns(literal("").label("session_id"), cell_notice.c.title)
        .add_columns(cell_notice.c.sent_at.label("at"))
        .select_from(notice_file.join(notice_enclosure).join(cell_notice))
        .where(received | cell_notice.c.cell_id.in_(led))
        .where(notice_file.c.pages > 0, *([] if only is None else [notice_file.c.id == only]))
        .order_by(cell_notice.c.id, notice_enclosure.c.number)
    )
    query = _in_own_cells(query, account_id, cell_notice, notice_file, notice_read_mark)
    return fetch_all(conn, ReadablePaper, query)


def _in_own_cells(query: Any, account_id: str, owner: Table, paper: Table, marks: Table) -> Any:
    """Limits a query to the account's cells, and adds the cell and the account's read mark."""
    return (
        query.join(cell, cell.c.id == owner.c.cell_id)
        .join(member, member.c.cell_id == cell.c.id)
        .outerjoin(marks, (marks.c.document_id == paper.c.id) & (marks.c.member_id == member.c.id))
        .where(member.c.account_id == account_id, member.c.left_at.is_(None))
        .add_columns(owner.c.cell_id, cell.c.name.label("cell_name"))
        .add_columns(member.c.id.label("member_id"))
        .add_columns(func.coalesce(marks.c.last_page, 0).label("my_last_page"))
    )
