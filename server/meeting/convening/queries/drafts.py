"""Queries for draft resolutions before the convening, and for members' comments on them."""

import hashlib
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from pydantic import TypeAdapter
from sqlalchemy import Connection, delete, func, insert, select

from server.session.law.draft_tasks import joined
from server.session.log.resolution import ResolutionText, text_data
from server.session.log.resolution_nesting import nested
from server.session.log.stages import Stage
from server.store.rows import fetch_all
from server.store.tables.meeting import (
    AgendaItemRow,
    CellSession,
    DraftCommentRow,
    SessionRow,
    agenda_item,
    draft_comment,
    resolution_draft,
    session,
)
from server.store.tables.people import member
from voting.kinds import REGULAR

_TEXT = TypeAdapter(ResolutionText)


def texts(conn: Connection, session_id: str) -> dict[str, ResolutionText]:
    """Returns a session's draft resolutions by agenda item. Tasks refer to member ids."""
    rows = conn.execute(select(resolution_draft).filter_by(session_id=session_id))
    return {row.item_id: joined(nested(_TEXT.validate_python(row.text))) for row in rows}


def put_texts(conn: Connection, session_id: str, by_item: Mapping[str, ResolutionText]) -> None:
    conn.execute(delete(resolution_draft).filter_by(session_id=session_id))
    for item_id, text in by_item.items():
        row = {"session_id": session_id, "item_id": item_id, "text": text_data(text)}
        conn.execute(insert(resolution_draft).values(row))


@dataclass(frozen=True, slots=True)
class NamedComment(DraftCommentRow):
    name: str

    @property
    def id(self) -> str:
        """Names the comment in the log without revealing its author."""
        fields = (self.item_id, self.part_id, self.member_id, str(self.at.timestamp()), self.text)
        return hashlib.sha256("\n".join(fields).encode()).hexdigest()[:16]


def comments(conn: Connection, session_id: str) -> Sequence[NamedComment]:
    """Returns the members' comments on a session's draft resolutions, oldest first."""
    query = (
        select(draft_comment, member.c.name)
        .join(member, member.c.id == draft_comment.c.member_id)
        .where(draft_comment.c.session_id == session_id)
    )
    return fetch_all(conn, NamedComment, query.order_by(draft_comment.c.at, member.c.id))


def put_comment(conn: Connection, row: DraftCommentRow) -> None:
    """Stores a member's comment on a part of a draft, replacing their earlier one."""
    values = {column.name: getattr(row, column.name) for column in draft_comment.c}
    delete_comments(conn, **{key.name: values[key.name] for key in draft_comment.primary_key})
    conn.execute(insert(draft_comment).values(values))


def count_comments(conn: Connection, session_id: str, member_id: str) -> int:
    query = select(func.count()).select_from(draft_comment)
    return conn.execute(query.filter_by(session_id=session_id, member_id=member_id)).scalar_one()


def delete_comments(conn: Connection, session_id: str, **key: str) -> None:
    """Deletes a session's comments on drafts, optionally filtered by item, part and member."""
    conn.execute(delete(draft_comment).filter_by(session_id=session_id, **key))


def ended_sessions(conn: Connection, later: CellSession, limit: int) -> Sequence[SessionRow]:
    """Returns the ended sessions of the same cell as `later`, newest first."""
    query = select(session).where(
        session.c.cell_id == later.cell_id,
        session.c.stage.in_(("closed", "adjourned", "abandoned")),
    )
    return fetch_all(conn, SessionRow, query.order_by(session.c.starts_at.desc()).limit(limit))


def earlier_items(conn: Connection, draft: CellSession, limit: int) -> Sequence[AgendaItemRow]:
    """Returns the agendas of the cell's last `limit` convened regular sessions, newest first."""
    latest = (
        select(session.c.id, session.c.starts_at)
        .filter_by(cell_id=draft.cell_id)
        .where(session.c.kind.in_(REGULAR), session.c.stage.in_(list(map(str, Stage))))
        .order_by(session.c.starts_at.desc())
        .limit(limit)
        .subquery()
    )
    query = select(agenda_item).join(latest, latest.c.id == agenda_item.c.session_id)
    order = (latest.c.starts_at.desc(), agenda_item.c.number)
    return fetch_all(conn, AgendaItemRow, query.order_by(*order))
