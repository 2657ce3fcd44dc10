"""Queries for convening: drafts, agenda, documents, read marks and summonses."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import Connection, Table, and_, delete, func, insert, or_, select, update

from server.base.errors import Conflict
from server.session.log.stages import RUNNING, Stage
from server.store import revocations
from server.store.meeting.sessions import NOT_ENDED
from server.store.rows import Values, fetch_all, fetch_first, insert_if_absent
from server.store.tables.federation import outbox
from server.store.tables.meeting import (
    AgendaItemRow,
    CellSession,
    DocumentRow,
    SessionRow,
    SummonsRow,
    agenda_item,
    document,
    draft_comment,
    item_text,
    meets_at,
    prepared_score,
    read_mark,
    resolution_draft,
    session,
    summons,
)
from server.store.tables.papers import paper_passage
from server.store.tables.people import cell, member
from voting.kinds import ONE_ROOM, REHEARSAL

MAX_DRAFTS = 50  # of one cell


def create_session(conn: Connection, values: Values) -> None:
    """Raises Conflict if it is one draft too many for its cell."""
    of_cell = select(func.count()).where(session.c.cell_id == values["cell_id"])
    drafts = of_cell.where(session.c.stage == "draft")
    if values["stage"] == "draft" and conn.execute(drafts).scalar_one() >= MAX_DRAFTS:
        raise Conflict("too_many_drafts", most=MAX_DRAFTS)
    conn.execute(insert(session).values(**values))


def session_by_id(conn: Connection, session_id: str) -> CellSession | None:
    return fetch_first(conn, CellSession, _sessions().where(session.c.id == session_id))


def lock_schedule(conn: Connection) -> None:
    """Serialises scheduling until this transaction ends. SQLite has only one writer."""
    if conn.dialect.name == "postgresql":
        conn.execute(select(func.pg_advisory_xact_lock(func.hashtext("hours"))))


def sessions_near(
    conn: Connection, at: datetime, reach: timedelta, but: str
) -> list[tuple[datetime, int]]:
    """Returns (start, planned minutes) of other unfinished online sessions near that time."""
    planned_minutes = (
        select(func.coalesce(func.sum(agenda_item.c.minutes), 0))
        .where(agenda_item.c.session_id == session.c.id)
        .scalar_subquery()
    )
    query = select(session.c.starts_at, planned_minutes).where(
        session.c.stage.in_(NOT_ENDED),
        session.c.starts_at.between(at - reach, at + reach),
        session.c.id != but,
        session.c.mode != ONE_ROOM,
    )
    return [(starts_at, minutes) for starts_at, minutes in conn.execute(query)]


def other_sessions(
    conn: Connection,
    of: CellSession,
    kinds: Iterable[str],
    stages: Sequence[str] = (*NOT_ENDED, "closed"),
) -> list[CellSession]:
    """Returns the cell's other sessions of these kinds and stages, oldest first."""
    query = _sessions().where(
        session.c.cell_id == of.cell_id,
        session.c.kind.in_(list(kinds)),
        session.c.stage.in_(stages),
        session.c.id != of.id,
    )
    return fetch_all(conn, CellSession, query.order_by(session.c.starts_at))


def sittings(conn: Connection, first_id: str) -> Sequence[CellSession]:
    """Returns a session's first sitting and all copies that continue it, in the order convened."""
    query = _sessions().where((session.c.id == first_id) | (session.c.first_sitting_id == first_id))
    return fetch_all(conn, CellSession, query.order_by(session.c.convened_at, session.c.created_at))


def cell_sessions(conn: Connection, cell_id: str) -> Sequence[SessionRow]:
    """Returns a cell's sessions by start time, including drafts but not rehearsals."""
    stages = ("draft", *map(str, Stage))
    query = select(session).where(session.c.cell_id == cell_id, session.c.stage.in_(stages))
    return fetch_all(conn, SessionRow, query.order_by(session.c.starts_at, session.c.created_at))


def upcoming_sessions(conn: Connection, cell_id: str) -> Sequence[CellSession]:
    """Returns a cell's sessions that are summoned and not opened yet, the next one first."""
    conditions = (session.c.cell_id == cell_id, session.c.stage.in_(("convened", "waiting")))
    return fetch_all(
        conn, CellSession, _sessions().where(*conditions).order_by(session.c.starts_at)
    )


def running_session_of(conn: Connection, member_id: str) -> str | None:
    """Returns the title of a running session that the member is summoned to, or None."""
    query = (
        select(session.c.title)
        .join(summons, summons.c.session_id == session.c.id)
        .where(summons.c.member_id == member_id, session.c.stage.in_(sorted(map(str, RUNNING))))
    )
    return conn.execute(query).scalar()


def lock_session(conn: Connection, session_id: str) -> str | None:
    """Locks a session's row until the transaction ends, and returns its stage."""
    query = select(session.c.stage).where(session.c.id == session_id).with_for_update()
    return conn.execute(query).scalar()


def change_session(conn: Connection, session_id: str, values: Values) -> None:
    conn.execute(update(session).where(session.c.id == session_id).values(**values))


def delete_draft(conn: Connection, session_id: str) -> None:
    """Deletes a draft session and its rows, including summonses of an interrupted convening."""
    attachment_ids = select(document.c.id).where(document.c.session_id == session_id)
    for document_id in conn.scalars(attachment_ids).all():
        delete_document(conn, document_id)
    for table in (draft_comment, resolution_draft, item_text, prepared_score, agenda_item, summons):
        conn.execute(delete(table).where(table.c.session_id == session_id))
    conn.execute(delete(session).where(session.c.id == session_id))


def remove_from_drafts(conn: Connection, cell_id: str, member_id: str) -> None:
    """Removes a member from the participants of the cell's not yet convened sessions."""
    drafts = select(session.c.id, session.c.participants).filter_by(cell_id=cell_id, stage="draft")
    for session_id, participants in conn.execute(drafts.with_for_update()).all():
        if member_id in participants:
            remaining_ids = [other for other in participants if other != member_id]
            change_session(conn, session_id, {"participants": remaining_ids})


@dataclass(frozen=True, slots=True)
class ListedSession(CellSession):
    """A session with its number of attachments, and how many one account has fully read."""

    documents: int
    documents_read: int
    chair_account_id: str | None


def sessions_for(
    conn: Connection, account_id: str, led_cells: Iterable[str]
) -> Sequence[ListedSession]:
    """Lists the sessions that a current member was summoned to, and all those of `led_cells`.

    With `documents` and `documents_read` (to the last page, by this account), newest first.
    """
    summoned_session_ids = (
        select(summons.c.session_id)
        .join(member, member.c.id == summons.c.member_id)
        .where(member.c.account_id == account_id, member.c.left_at.is_(None))
    )
    read_count = (
        select(func.count())
        .select_from(read_mark.join(member, member.c.id == read_mark.c.member_id))
        .where(
            read_mark.c.document_id == document.c.id,
            read_mark.c.last_page >= document.c.pages,
            member.c.account_id == account_id,
        )
        .correlate(document)
        .scalar_subquery()
    )
    counts = (
        select(
            document.c.session_id,
            func.count().label("documents"),
            func.sum(read_count).label("documents_read"),
        )
        .group_by(document.c.session_id)
        .subquery()
    )
    chair = select(member.c.account_id).where(member.c.id == session.c.chair_id)
    query = (
        _sessions()
        .add_columns(
            chair.scalar_subquery().label("chair_account_id"),
            func.coalesce(counts.c.documents, 0).label("documents"),
            func.coalesce(counts.c.documents_read, 0).label("documents_read"),
        )
        .outerjoin(counts, counts.c.session_id == session.c.id)
        .where(
            or_(
                and_(session.c.id.in_(summoned_session_ids), session.c.stage != "draft"),
                session.c.cell_id.in_(list(led_cells)),
            ),
            session.c.stage != REHEARSAL,
        )
        .order_by(meets_at(session).desc(), session.c.id)
    )
    return fetch_all(conn, ListedSession, query)


def _sessions() -> Any:
    return select(session, cell.c.name.label("cell_name"), cell.c.committee).join(
        cell, cell.c.id == session.c.cell_id
    )


def receipts(conn: Connection, session_ids: Iterable[str]) -> dict[str, tuple[str, str | None]]:
    """Returns the committee's receipt and review of each session's latest report, as JSON."""
    query = select(outbox.c.session_id, outbox.c.receipt, outbox.c.body).where(
        outbox.c.session_id.in_(list(session_ids)),
        outbox.c.kind == "report",
        outbox.c.state == "acknowledged",
        outbox.c.receipt.is_not(None),
    )
    rows = conn.execute(query.order_by(outbox.c.created_at))
    return {session_id: (receipt or "", body) for session_id, receipt, body in rows}


def agenda(conn: Connection, session_id: str) -> Sequence[AgendaItemRow]:
    query = select(agenda_item).where(agenda_item.c.session_id == session_id)
    return fetch_all(conn, AgendaItemRow, query.order_by(agenda_item.c.number))


def put_agenda(conn: Connection, session_id: str, items: Sequence[Mapping[str, Any]]) -> None:
    """Replaces a session's agenda. A removed item's attachments stay, and its text does not."""
    conn.execute(delete(agenda_item).where(agenda_item.c.session_id == session_id))
    if items:
        conn.execute(insert(agenda_item), [{**item, "session_id": session_id} for item in items])
    item_ids = [item["id"] for item in items]
    conn.execute(
        update(document)
        .where(document.c.session_id == session_id, document.c.item_id.not_in(item_ids))
        .values(item_id=None)
    )
    of_removed_items = item_text.c.item_id.not_in(item_ids)
    conn.execute(delete(item_text).where(item_text.c.session_id == session_id, of_removed_items))


@dataclass(frozen=True, slots=True)
class ReadDocument(DocumentRow):
    my_last_page: int  # 0: this member has not opened it
    readers: int  # members who have opened it


def documents(conn: Connection, session_id: str, member_id: str | None) -> Sequence[ReadDocument]:
    """Returns the session's attachments, each with how far that member has read it."""
    readers = (
        select(read_mark.c.document_id, func.count().label("readers"))
        .group_by(read_mark.c.document_id)
        .subquery()
    )
    mine = read_mark.alias()
    query = (
        select(
            document,
            func.coalesce(mine.c.last_page, 0).label("my_last_page"),
            func.coalesce(readers.c.readers, 0).label("readers"),
        )
        .outerjoin(readers, readers.c.document_id == document.c.id)
        .outerjoin(mine, and_(mine.c.document_id == document.c.id, mine.c.member_id == member_id))
        .where(document.c.session_id == session_id)
        .order_by(document.c.uploaded_at, document.c.id)
    )
    return fetch_all(conn, ReadDocument, query)


def document_by_id(conn: Connection, session_id: str, document_id: str) -> DocumentRow | None:
    query = select(document).where(
        document.c.session_id == session_id, document.c.id == document_id
    )
    return fetch_first(conn, DocumentRow, query)


def create_document(conn: Connection, row: DocumentRow) -> None:
    conn.execute(insert(document).values({c.name: getattr(row, c.name) for c in document.c}))


def delete_document(conn: Connection, document_id: str) -> None:
    conn.execute(delete(read_mark).where(read_mark.c.document_id == document_id))
    conn.execute(delete(document).where(document.c.id == document_id))
    conn.execute(delete(paper_passage).filter_by(paper_id=document_id))


def withdraw_document(conn: Connection, row: DocumentRow, now: datetime) -> None:
    """Deletes an attachment so that a restore does not bring it back."""
    delete_document(conn, row.id)
    revocations.record(conn, "paper", row.id, now, session=row.session_id)


def withdrawn_documents(conn: Connection, session_id: str, ids: Iterable[str]) -> list[str]:
    """Returns those of a session's attachments that were withdrawn and are gone."""
    missing_ids = (id_ for id_ in ids if not document_by_id(conn, session_id, id_))
    return [id_ for id_ in missing_ids if revocations.history(conn, "paper", id_)]


def mark_read(
    conn: Connection,
    document_id: str,
    member_id: str,
    page: int,
    now: datetime,
    marks: Table = read_mark,
) -> None:
    """Records the furthest page of a paper that a member has read."""
    key = {"document_id": document_id, "member_id": member_id}
    mark = {"last_page": page, "at": now}
    if not insert_if_absent(conn, marks, key | mark):
        conn.execute(update(marks).filter_by(**key).where(marks.c.last_page < page).values(mark))


@dataclass(frozen=True, slots=True)
class NamedSummons(SummonsRow):
    name: str
    phone: str


def summonses(conn: Connection, session_id: str) -> Sequence[NamedSummons]:
    """Returns a session's summonses with the members' names and phones, in roster order."""
    query = (
        select(summons, member.c.name, member.c.phone)
        .join(member, member.c.id == summons.c.member_id)
        .where(summons.c.session_id == session_id)
        .order_by(summons.c.person)
    )
    return fetch_all(conn, NamedSummons, query)


def summonses_of(conn: Connection, account_id: str, session_ids: Iterable[str]) -> list[SummonsRow]:
    """Returns the account's own summonses to these sessions."""
    query = (
        select(summons)
        .join(member, member.c.id == summons.c.member_id)
        .where(member.c.account_id == account_id, summons.c.session_id.in_(list(session_ids)))
    )
    return fetch_all(conn, SummonsRow, query)


def put_summonses(conn: Connection, session_id: str, rows: Sequence[Mapping[str, Any]]) -> None:
    """Stores a session's summonses, replacing any left by an interrupted convening."""
    conn.execute(delete(summons).where(summons.c.session_id == session_id))
    conn.execute(insert(summons), [{**row, "session_id": session_id} for row in rows])


def delete_summonses(conn: Connection, session_id: str) -> None:
    """Deletes the summonses of a failed convening, provided the session is still a draft."""
    if lock_session(conn, session_id) == "draft":
        conn.execute(delete(summons).where(summons.c.session_id == session_id))


def summoned_accounts(conn: Connection, session_id: str) -> Sequence[str]:
    """Returns the accounts of a session's summoned members who have not left the cell."""
    query = (
        select(member.c.account_id)
        .join(summons, summons.c.member_id == member.c.id)
        .where(
            summons.c.session_id == session_id,
            member.c.account_id.is_not(None),
            member.c.left_at.is_(None),
        )
        .order_by(summons.c.person)
    )
    return [str(account_id) for account_id in conn.execute(query).scalars()]


def mark_caught_up(conn: Connection, session_id: str, member_id: str, now: datetime) -> None:
    """Records when an absent member first said that they had read a session's results."""
    unread = update(summons).filter_by(
        session_id=session_id, member_id=member_id, caught_up_at=None
    )
    conn.execute(unread.values(caught_up_at=now))


def mark_summons_seen(conn: Connection, session_id: str, member_id: str, now: datetime) -> None:
    """Records when a member first saw their summons."""
    conn.execute(
        update(summons)
        .where(
            summons.c.session_id == session_id,
            summons.c.member_id == member_id,
            summons.c.seen_at.is_(None),
        )
        .values(seen_at=now)
    )
