"""Queries for monthly summaries."""

from collections.abc import Collection, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from sqlalchemy import (
    ColumnElement,
    Connection,
    Select,
    Table,
    case,
    delete,
    exists,
    func,
    insert,
    select,
    update,
)

from server.base.months import month_of
from server.federation.tables import registered_cell
from server.meeting.rounds.month import RoundPart, stored_part
from server.oversight.confirmations.tables import confirmation, confirmation_answer
from server.oversight.desk.tables import session_figures
from server.oversight.monthly_summaries.tables import monthly_draft, monthly_summary, petition_topic
from server.session.log.stages import BROKEN_OFF
from server.store.federation.subjects import Subjects
from server.store.rows import Values, fetch_all, fetch_first, insert_if_absent
from server.store.tables.bodies import CellPeriod, body, cell_body
from server.store.tables.federation import dispatch, told_cell
from server.store.tables.meeting import meets_at
from server.store.tables.oversight import followed, inbox, petition, verdict_summary

_table = monthly_summary
_HEADS = select(*(column for column in _table.c if column.name != "cells")).order_by(
    _table.c.signed_at, _table.c.version
)
MAX_FILTERED_CELLS = 500  # with more, it is cheaper to read the sessions of all


@dataclass(frozen=True, slots=True)
class StoredSummary:
    """A row of `monthly_summary` without its cells."""

    id: str
    body_id: str
    month: str
    version: int
    peer_id: str
    number: str
    signer: str
    position: str
    signed_at: datetime
    digest: str
    counts: dict[str, Any]
    findings: list[dict[str, Any]]
    received_at: datetime | None
    received_by: str
    receipt: str


def lock(conn: Connection, body_id: str) -> None:
    """Makes other writers of this body's summaries wait for the transaction."""
    conn.execute(select(body.c.id).filter_by(id=body_id).with_for_update())


def written(conn: Connection, body_id: str, month: str) -> dict[str, str]:
    query = select(monthly_draft.c.written).filter_by(body_id=body_id, month=month)
    return conn.scalar(query) or {}


def write(conn: Connection, body_id: str, month: str, fields: Values) -> None:
    conn.execute(delete(monthly_draft).filter_by(body_id=body_id, month=month))
    conn.execute(insert(monthly_draft).values(body_id=body_id, month=month, written=fields))


def add(conn: Connection, values: Values) -> bool:
    """Stores a monthly summary. Returns False if it already exists."""
    return insert_if_absent(conn, _table, values)


def get(conn: Connection, summary_id: str) -> StoredSummary | None:
    return fetch_first(conn, StoredSummary, _HEADS.filter_by(id=summary_id))


def find(conn: Connection, /, **having: str) -> list[StoredSummary]:
    """Returns the monthly summaries with these column values, in order of signing."""
    return fetch_all(conn, StoredSummary, _HEADS.filter_by(**having))


def of_months(conn: Connection, months: Collection[str]) -> list[StoredSummary]:
    """Returns the monthly summaries for these months, in order of signing."""
    return fetch_all(conn, StoredSummary, _HEADS.where(_table.c.month.in_(months)))


def cells_of(conn: Connection, summary_id: str) -> list[dict[str, Any]]:
    cells: list[dict[str, Any]] = conn.execute(
        select(_table.c.cells).filter_by(id=summary_id)
    ).scalar_one()
    return cells


def put_receipt(
    conn: Connection, summary_id: str, by: str, received_at: datetime, receipt: str
) -> None:
    conn.execute(
        update(_table)
        .filter_by(id=summary_id)
        .values(received_by=by, received_at=received_at, receipt=receipt)
    )


SUBJECTS = Subjects(
    below=lambda peer_id: select(_table.c.id).filter_by(received_by=peer_id),
    above=lambda peer_id: select(_table.c.id).filter_by(peer_id=peer_id),
)


@dataclass(frozen=True, slots=True)
class Span:
    """A filter for the sessions of the month [begin, end). It may match more than `cell_ids`."""

    begin: datetime
    end: datetime
    cell_ids: Collection[str]

    def condition(self) -> ColumnElement[bool]:
        starts = (followed.c.starts_at >= self.begin) & (followed.c.starts_at < self.end)
        named = followed.c.for_month
        during = (named == month_of(self.begin)) | (named.is_(None) & starts)
        if len(self.cell_ids) > MAX_FILTERED_CELLS:
            return during
        return during & followed.c.cell_id.in_(self.cell_ids)


@dataclass(frozen=True, slots=True)
class AnnouncedSession:
    """A session known to the committee, with its figures and verdict marks once available."""

    peer_id: str
    cell_id: str
    session_id: str
    meets_at: datetime
    stage: str
    reported: bool
    status: dict[str, Any] | None  # only if it is not reported
    kind: str | None
    expected: int | None
    attended: int | None
    score: int | None
    tasks_due: int | None
    tasks_done: int | None
    tasks: list[Any] | None
    marks: list[dict[str, str]] | None
    earlier_sittings: list[str] | None
    round: list[Any] | None

    @property
    def part(self) -> RoundPart | None:
        return stored_part(self.round)


@dataclass(frozen=True, slots=True)
class MeasuredMeeting:
    """A reported session that was held to its end, and whose figures are known."""

    peer_id: str
    cell_id: str
    session_id: str
    stage: str
    earlier_sittings: list[str] | None
    meets_at: datetime
    kind: str
    expected: int
    attended: int
    score: int | None
    round: list[Any] | None

    @property
    def part(self) -> RoundPart | None:
        return stored_part(self.round)


@dataclass(frozen=True, slots=True)
class ReportedPetition:
    session_id: str
    id: str
    text: str
    topic: str | None  # if an officer chose one
    answered: bool


@dataclass(frozen=True, slots=True)
class Dispute:
    session_id: str
    confirmation_id: str
    outcome: str


@dataclass(frozen=True, slots=True)
class MeetingCell:
    """A cell under one of its names, with its first and last session under that name."""

    peer_id: str
    cell_id: str
    name: str
    first: datetime
    last: datetime


@contextmanager
def joining_by_key(conn: Connection) -> Iterator[None]:
    """Makes PostgreSQL join by key lookup, which is much faster for one month than a scan."""
    methods = () if conn.dialect.name == "sqlite" else ("enable_hashjoin", "enable_mergejoin")
    for method in methods:
        conn.execute(select(func.set_config(method, "off", True)))
    yield
    for method in methods:
        conn.execute(select(func.set_config(method, "on", True)))


def _same(table: Table) -> ColumnElement[bool]:
    return (table.c.session_id == followed.c.session_id) & (table.c.peer_id == followed.c.peer_id)


def sessions(conn: Connection, span: Span) -> list[AnnouncedSession]:
    """Returns the sessions in the span with their figures and verdicts, oldest first."""
    reported = inbox.c.number.is_not(None)
    newest = verdict_summary.c.version == inbox.c.number
    query = (
        select(
            *followed.c["peer_id", "cell_id", "session_id", "stage", "earlier_sittings"],
            meets_at(followed),
            reported.label("reported"),
            case((~reported, followed.c.status)).label("status"),
            *session_figures.c["kind", "expected", "attended", "score", "tasks_due", "tasks_done"],
            *session_figures.c["tasks", "round"],
            verdict_summary.c.marks,
        )
        .outerjoin_from(followed, inbox, _same(inbox))
        .outerjoin(session_figures, _same(session_figures))
        .outerjoin(verdict_summary, _same(verdict_summary) & newest)
        .where(span.condition())
        .order_by(followed.c.starts_at, followed.c.session_id)
    )
    return fetch_all(conn, AnnouncedSession, query)


def meetings(conn: Connection, span: Span) -> list[MeasuredMeeting]:
    """Returns the completed sessions in the span that have figures, oldest first."""
    query = select(
        *followed.c["peer_id", "cell_id", "session_id", "stage", "earlier_sittings"],
        meets_at(followed),
        *session_figures.c["kind", "expected", "attended", "score", "round"],
    ).join_from(followed, session_figures, _same(session_figures))
    completed = followed.c.stage.not_in(list(map(str, BROKEN_OFF)))
    ordered = query.where(span.condition(), completed).order_by(followed.c.starts_at)
    return fetch_all(conn, MeasuredMeeting, ordered)


def petitions(conn: Connection, span: Span) -> list[ReportedPetition]:
    during = select(followed.c.session_id).where(span.condition())
    return fetch_all(conn, ReportedPetition, _petitions().where(petition.c.session_id.in_(during)))


def petitions_of(conn: Connection, session_id: str) -> list[ReportedPetition]:
    query = _petitions().where(petition.c.session_id == session_id)
    return fetch_all(conn, ReportedPetition, query)


def _petitions() -> Select[Any]:
    answered = exists().where(
        dispatch.c.session_id == petition.c.session_id,
        dispatch.c.kind == "petition_answer",
        dispatch.c.about == petition.c.id,
    )
    chosen = (petition_topic.c.session_id == petition.c.session_id) & (
        petition_topic.c.petition_id == petition.c.id
    )
    query = select(petition, petition_topic.c.topic, answered.label("answered"))
    return query.outerjoin_from(petition, petition_topic, chosen).order_by(petition.c.id)


def choose_topic(conn: Connection, session_id: str, petition_id: str, topic: str) -> None:
    key = {"session_id": session_id, "petition_id": petition_id}
    if not insert_if_absent(conn, petition_topic, key | {"topic": topic}):
        conn.execute(petition_topic.update().filter_by(**key).values(topic=topic))


def disputes(conn: Connection, span: Span) -> list[Dispute]:
    answer = confirmation_answer
    during = select(followed.c.session_id).where(span.condition())
    query = (
        select(confirmation.c.session_id, answer.c.confirmation_id, answer.c.outcome)
        .join_from(answer, confirmation)
        .where(answer.c.answer == "disputed", confirmation.c.session_id.in_(during))
    )
    return fetch_all(conn, Dispute, query)


def meeting_cells(conn: Connection) -> list[MeetingCell]:
    """Returns each cell under every name it has held sessions with, the latest name last."""
    named = followed.c["peer_id", "cell_id", "cell_name"]
    last = func.max(followed.c.starts_at)
    query = select(
        *followed.c["peer_id", "cell_id"],
        followed.c.cell_name.label("name"),
        func.min(followed.c.starts_at).label("first"),
        last.label("last"),
    )
    return fetch_all(conn, MeetingCell, query.group_by(*named).order_by(last))


def served_cells(conn: Connection) -> Mapping[tuple[str, str], str]:
    """Returns the names of the cells that each installation says it serves now."""
    query = select(*told_cell.c["peer_id", "cell_id", "name"])
    return {(peer_id, cell_id): name for peer_id, cell_id, name in conn.execute(query)}


def registration_times(conn: Connection) -> Mapping[tuple[str, str], datetime]:
    query = select(*registered_cell.c["peer_id", "cell_id", "registered_at"])
    return {(peer_id, cell_id): since for peer_id, cell_id, since in conn.execute(query)}


def cell_periods(conn: Connection) -> list[CellPeriod]:
    return fetch_all(conn, CellPeriod, select(cell_body).where(cell_body.c.peer_id != ""))
