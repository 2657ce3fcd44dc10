"""Decides which papers and notices an account may read: to open, list and search them.

A session's attachment is read by those who may read the session. A notice's file is read by the
notice's recipients and by the cell's leaders. Both need a current membership of the cell. A
withdrawn or destroyed paper has no row that leads to it.
"""

from dataclasses import dataclass
from datetime import datetime
from itertools import count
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


@dataclass(frozen=True, slots=True)
class ReadableNotice:
    id: str
    title: str
    text: str
    at: datetime
    cell_name: str
    received: bool  # otherwise the reader leads the cell


_RECEIVED = exists().where(
    notice_recipient.c.notice_id == cell_notice.c.id,
    notice_recipient.c.member_id == member.c.id,
)


def readable(conn: Connection, account_id: str, only: str | None = None) -> list[ReadablePaper]:
    """Returns the papers that the account may read, newest first, or `only` that with this id.

    A file that several notices carry is listed for each.
    """
    session_papers = fetch_all(conn, ReadablePaper, _select_session_papers(account_id, only))
    notice_papers = fetch_all(conn, ReadablePaper, _select_notice_papers(conn, account_id, only))
    return _newest_first(_filter_readable(conn, account_id, session_papers) + notice_papers)


def newest(conn: Connection, account_id: str, cell_id: str, most: int) -> list[ReadablePaper]:
    """Returns the first `most` of a cell's readable papers, without loading the others."""
    in_cell = cell.c.id == cell_id
    attached: list[ReadablePaper] = []
    query = _select_session_papers(account_id, None).where(in_cell).limit(most)
    for skip in count(0, most):
        batch = fetch_all(conn, ReadablePaper, query.offset(skip))
        attached += _filter_readable(conn, account_id, batch)
        if len(batch) < most or len(attached) >= most:
            break
    query = _select_notice_papers(conn, account_id, None).where(in_cell).limit(most)
    return _newest_first(attached + fetch_all(conn, ReadablePaper, query))[:most]


def readable_notices(conn: Connection, account_id: str) -> list[ReadableNotice]:
    """Returns the notices that the account may read, newest first."""
    query = (
        select(*cell_notice.c["id", "title", "text"], cell_notice.c.sent_at.label("at"))
        .add_columns(_RECEIVED.label("received"))
        .select_from(cell_notice)
        .where(_may_read_notice(conn, account_id))
        .order_by(cell_notice.c.sent_at.desc(), cell_notice.c.id)
    )
    return fetch_all(conn, ReadableNotice, _in_own_cells(query, account_id, cell_notice))


def _newest_first(papers: list[ReadablePaper]) -> list[ReadablePaper]:
    return sorted(papers, key=lambda paper: paper.at, reverse=True)


def _select_session_papers(account_id: str, only: str | None) -> Any:
    """Selects the attachments in the account's cells, which `_filter_readable` must then filter."""
    query = (
        select(*document.c["id", "name", "pages", "size", "session_id"], session.c.title)
        .add_columns(literal("").label("notice_id"), meets_at(session).element.label("at"))
        .join_from(document, session)
        .where(session.c.stage != REHEARSAL, *([] if only is None else [document.c.id == only]))
        .order_by(meets_at(session).element.desc())
        .order_by(document.c.session_id, document.c.uploaded_at, document.c.id)
    )
    return _with_mark(_in_own_cells(query, account_id, session), document, read_mark)


def _filter_readable(
    conn: Connection, account_id: str, papers: list[ReadablePaper]
) -> list[ReadablePaper]:
    ids = list({paper.session_id for paper in papers})
    roles = permissions.roles_held(conn, account_id)
    relations = permissions.session_relations(conn, [(id_, account_id, roles) for id_ in ids])
    readable_ids = {
        id_ for id_, relation in zip(ids, relations, strict=True) if relation and relation.may_read
    }
    return [paper for paper in papers if paper.session_id in readable_ids]


def _may_read_notice(conn: Connection, account_id: str) -> Any:
    led = [
        of for role, of in permissions.roles_held(conn, account_id) if role in permissions.LEADERS
    ]
    return cell_notice.c.withdrawn_at.is_(None) & (_RECEIVED | cell_notice.c.cell_id.in_(led))


def _select_notice_papers(conn: Connection, account_id: str, only: str | None) -> Any:
    query = (
        select(*notice_file.c["id", "pages", "size"], *notice_enclosure.c["name", "notice_id"])
        .add_columns(literal("").label("session_id"), cell_notice.c.title)
        .add_columns(cell_notice.c.sent_at.label("at"))
        .select_from(notice_file.join(notice_enclosure).join(cell_notice))
        .where(_may_read_notice(conn, account_id))
        .where(notice_file.c.pages > 0, *([] if only is None else [notice_file.c.id == only]))
        .order_by(cell_notice.c.sent_at.desc(), cell_notice.c.id, notice_enclosure.c.number)
    )
    return _with_mark(_in_own_cells(query, account_id, cell_notice), notice_file, notice_read_mark)


def _in_own_cells(query: Any, account_id: str, owner: Table) -> Any:
    """Limits a query to the account's cells, and adds the cell's name."""
    return (
        query.join(cell, cell.c.id == owner.c.cell_id)
        .join(member, member.c.cell_id == cell.c.id)
        .where(member.c.account_id == account_id, member.c.left_at.is_(None))
        .add_columns(cell.c.name.label("cell_name"))
    )


def _with_mark(query: Any, paper: Table, marks: Table) -> Any:
    """Adds the reader's membership and read mark."""
    is_readers_mark = (marks.c.document_id == paper.c.id) & (marks.c.member_id == member.c.id)
    return (
        query.outerjoin(marks, is_readers_mark)
        .add_columns(member.c.cell_id, member.c.id.label("member_id"))
        .add_columns(func.coalesce(marks.c.last_page, 0).label("my_last_page"))
    )
