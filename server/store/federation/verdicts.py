"""Queries for stored verdicts (results of verifying a cell's report) and their recheck times."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from typing import Any

from pydantic import TypeAdapter
from sqlalchemy import ColumnElement, Connection, Text, and_, cast, or_, select, tuple_, update

from server.base.access_scope import AccessScope, Cell
from server.store import changes
from server.store.accounts.scopes import among_cells, cell_filter
from server.store.rows import fetch_all, fetch_first, insert_if_absent
from server.store.tables.oversight import (
    InboxRow,
    VerdictSummaryRow,
    followed,
    inbox,
    verdict_summary,
)
from server.verify.answers import Answer, Answers
from voting.translatable import translate

STALE = "verdict_stale"  # the topic that wakes the job
# Three times in the past serve as priorities in the column `due_at`. See `next_to_check`.
AT_ONCE = datetime(2000, 1, 1, tzinfo=UTC)
OPENED = AT_ONCE - timedelta(days=1)  # an officer is reading it
WHEN_IDLE = AT_ONCE + timedelta(days=1)  # due, but after every other report
FILES_DELAY = timedelta(seconds=45)  # a recording arrives as thousands of files
SAME_DAY = timedelta(hours=12)  # a verdict names the cell's other sessions within this time
CONTINUED_BY = timedelta(days=93)  # all sittings lie in their session's month, or next to it
IDS_PER_QUERY = 5000
# The summaries stay until the check that follows. A missing `for_cell` would tell the cell when a
# member answers, and missing marks would change a monthly summary while it is being signed.
_DISCARDED = {"revision": verdict_summary.c.revision + 1, "verdict": "", "mac": ""}
_ANSWER = TypeAdapter(Answer)
# A corrected report has a new receipt, and the summary of the one before it no longer counts.
_OF_REPORT = and_(
    verdict_summary.c.peer_id == inbox.c.peer_id,
    verdict_summary.c.session_id == inbox.c.session_id,
    verdict_summary.c.version == inbox.c.number,
)


@dataclass(frozen=True, slots=True)
class CellAnswers:
    """The report checks that a cell may see: lawfulness and integrity, not members' testimony."""

    lawful: Answer
    intact: Answer
    checked_at: datetime


def _is_row_of(peer_id: str, session_id: str) -> ColumnElement[bool]:
    return and_(verdict_summary.c.peer_id == peer_id, verdict_summary.c.session_id == session_id)


def mark_stale(conn: Connection, peer_id: str, session_id: str, /, **kept: object) -> None:
    """Invalidates a report's verdict. Call it in the transaction that changes its evidence."""
    invalid = {"due_at": AT_ONCE, **_DISCARDED, **kept}
    if conn.execute(
        update(verdict_summary).where(_is_row_of(peer_id, session_id)).values(invalid)
    ).rowcount:
        changes.note(conn, STALE)


def mark_answers_changed(conn: Connection, peer_id: str, session_id: str) -> None:
    """Like `mark_stale`, for a member's answer. The text stays, without its MAC, to say so."""
    mark_stale(conn, peer_id, session_id, verdict=verdict_summary.c.verdict)


def only_answers_changed(row: VerdictSummaryRow | None) -> bool:
    return bool(row and row.verdict and not row.mac)


def mark_session_stale(conn: Connection, session_id: str) -> None:
    """Like `mark_stale`, for evidence that does not name the installation."""
    for peer_id in conn.scalars(select(inbox.c.peer_id).filter_by(session_id=session_id)).all():
        mark_stale(conn, peer_id, session_id)


def mark_related_stale(conn: Connection, peer_id: str, cell_id: str, starts_at: datetime) -> None:
    """Invalidates the verdicts that compare their report with the cell's session of that time."""
    query = select(followed.c.session_id).filter_by(peer_id=peer_id, cell_id=cell_id)
    query = query.where(followed.c.starts_at >= starts_at - SAME_DAY)
    for session_id in conn.scalars(query).all():
        mark_stale(conn, peer_id, session_id)


def mark_later_stale(conn: Connection, peer_id: str, session_id: str) -> None:
    """Invalidates the verdicts on the cell's other sessions that may continue this one."""
    own = conn.execute(select(followed).filter_by(peer_id=peer_id, session_id=session_id)).one()
    query = select(followed.c.session_id).filter_by(peer_id=peer_id, cell_id=own.cell_id)
    is_later = followed.c.starts_at.between(own.starts_at - SAME_DAY, own.starts_at + CONTINUED_BY)
    for later_id in conn.scalars(query.where(is_later, followed.c.session_id != session_id)).all():
        mark_stale(conn, peer_id, later_id)


def recheck_by(conn: Connection, peer_id: str, session_id: str, by: datetime) -> None:
    """Schedules a check for `by` at the latest. The stored verdict is served until then."""
    is_due_later = or_(verdict_summary.c.due_at.is_(None), verdict_summary.c.due_at > by)
    if conn.execute(
        update(verdict_summary)
        .where(_is_row_of(peer_id, session_id), is_due_later)
        .values(due_at=by)
    ).rowcount:
        changes.note(conn, STALE)


def move_to_front(conn: Connection, report: InboxRow, now: datetime) -> None:
    """If the report is due, has it checked before the reports that no officer has opened."""
    is_waiting = and_(verdict_summary.c.due_at > OPENED, verdict_summary.c.due_at <= now)
    row = _is_row_of(report.peer_id, report.session_id)
    conn.execute(update(verdict_summary).where(row, is_waiting).values(due_at=OPENED))


def mark_undecided_stale(conn: Connection, /, **of_cell: str) -> None:
    """Invalidates all verdicts, or one cell's. Reports under review are verified again first."""
    _mark_undecided(conn, *(followed.c[name] == value for name, value in of_cell.items()))


def mark_undecided_stale_in(conn: Connection, cells: Collection[Cell]) -> None:
    _mark_undecided(conn, among_cells(followed, cells))


def mark_permit_doubts_stale(conn: Connection, cells: Collection[Cell]) -> None:
    """Schedules re-verification of reports, even accepted, that a new online permit may affect."""
    has_permit_doubt = cast(verdict_summary.c.for_cell, Text).contains('"permit_unchecked"')
    for row in conn.execute(
        _select_marks().where(among_cells(followed, cells), has_permit_doubt)
    ).all():
        mark_stale(conn, row.peer_id, row.session_id)
    mark_undecided_stale_in(conn, cells)


def _mark_undecided(conn: Connection, *conditions: ColumnElement[bool]) -> None:
    """Invalidates the verdicts of the matching sessions.

    Undecided reports are verified again at once. Decided reports are many, so they come last.
    """
    is_same_session = and_(
        followed.c.peer_id == inbox.c.peer_id, followed.c.session_id == inbox.c.session_id
    )
    query = (
        select(inbox.c.peer_id, inbox.c.session_id)
        .join(followed, is_same_session)
        .where(*conditions)
    )
    for peer_id, session_id in conn.execute(query.where(inbox.c.state == "received")).all():
        mark_stale(conn, peer_id, session_id)
    is_affected = tuple_(verdict_summary.c.peer_id, verdict_summary.c.session_id).in_(query)
    decided_update = update(verdict_summary).where(
        is_affected, verdict_summary.c.due_at.is_distinct_from(AT_ONCE)
    )
    if conn.execute(decided_update.values(due_at=WHEN_IDLE, marks=None, **_DISCARDED)).rowcount:
        changes.note(conn, STALE)


def cell_answers(conn: Connection, peer_id: str, session_id: str) -> CellAnswers | None:
    """Returns the lawfulness and integrity results of a cell's latest report; None if unchecked."""
    query = select(verdict_summary.c.for_cell, verdict_summary.c.checked_at).join_from(
        verdict_summary, inbox, _OF_REPORT
    )
    row = conn.execute(query.where(_is_row_of(peer_id, session_id))).first()
    if row is None or row.for_cell is None:
        return None
    lawful, intact = map(_ANSWER.validate_python, row.for_cell)
    return CellAnswers(lawful, intact, row.checked_at)


def next_to_check(conn: Connection, now: datetime) -> InboxRow | None:
    """Returns the next report to verify: opened, changed, new, due, then discarded decided."""
    scheduled_reports = (
        select(inbox).join(verdict_summary, _OF_REPORT).order_by(verdict_summary.c.due_at)
    )
    new_reports = (
        select(inbox)
        .outerjoin(verdict_summary, _OF_REPORT)
        .where(verdict_summary.c.version.is_(None))
    )
    for query in (
        scheduled_reports.where(verdict_summary.c.due_at <= AT_ONCE),
        # Recent reports go oldest first, as in the other jobs that process a new report.
        # A result of those jobs would invalidate a verdict that was made before it.
        new_reports.where(inbox.c.received_at > now - timedelta(days=1)).order_by(inbox.c.number),
        new_reports.order_by(inbox.c.number.desc()),
        scheduled_reports.where(
            verdict_summary.c.due_at > WHEN_IDLE, verdict_summary.c.due_at <= now
        ),
        scheduled_reports.where(verdict_summary.c.due_at <= WHEN_IDLE).order_by(
            inbox.c.number.desc()
        ),
    ):
        if rows := fetch_all(conn, InboxRow, query.limit(1)):
            return rows[0]
    return None


def next_due(conn: Connection) -> datetime | None:
    query = (
        select(verdict_summary.c.due_at)
        .join(inbox, _OF_REPORT)
        .where(verdict_summary.c.due_at.is_not(None))
    )
    due_at: datetime | None = conn.execute(
        query.order_by(verdict_summary.c.due_at).limit(1)
    ).scalar()
    return due_at


def get(conn: Connection, report: InboxRow) -> VerdictSummaryRow | None:
    query = select(verdict_summary).where(_is_row_of(report.peer_id, report.session_id))
    return fetch_first(conn, VerdictSummaryRow, query.filter_by(version=report.number))


def _ensure_row(conn: Connection, report: InboxRow) -> ColumnElement[bool]:
    """Gives a new or corrected report an empty row that is due. Returns the row's condition."""
    row = _is_row_of(report.peer_id, report.session_id)
    empty = {"version": report.number, "checked_at": None, "marks": None, "for_cell": None}
    values = {**empty, "verdict": "", "mac": "", "due_at": AT_ONCE}
    conn.execute(
        update(verdict_summary).where(row, verdict_summary.c.version < report.number).values(values)
    )
    insert_if_absent(
        conn,
        verdict_summary,
        {"peer_id": report.peer_id, "session_id": report.session_id, **values},
    )
    return row


def claim(conn: Connection, report: InboxRow, now: datetime, retry: datetime) -> bool:
    """Takes a due report for one worker until `retry`. False if another worker has it."""
    statement = update(verdict_summary).where(
        _ensure_row(conn, report), verdict_summary.c.due_at <= now
    )
    return conn.execute(statement.values(due_at=retry)).rowcount == 1


def schedule(conn: Connection, report: InboxRow, due: datetime | None) -> int:
    """Sets when a report is next verified, and returns the revision of its evidence.

    Call it before reading the evidence, so that no change is lost.
    """
    row = _ensure_row(conn, report)
    conn.execute(update(verdict_summary).where(row).values(due_at=due))
    return int(conn.execute(select(verdict_summary.c.revision).where(row)).scalar_one())


def reschedule(conn: Connection, report: InboxRow, was: datetime, due: datetime) -> None:
    """Moves a report's next verification from `was` to `due`, unless new evidence moved it."""
    row = _is_row_of(report.peer_id, report.session_id)
    conn.execute(
        update(verdict_summary).where(row, verdict_summary.c.due_at == was).values(due_at=due)
    )
    changes.note(conn, STALE)


def put_cell_response(conn: Connection, report: InboxRow, response: str, now: datetime) -> None:
    values = {"cell_response": response, "cell_asked_at": now}
    conn.execute(update(verdict_summary).where(_ensure_row(conn, report)).values(values))


def forget_cell_responses(conn: Connection, peer_id: str) -> None:
    """Makes the next check of each of that installation's reports ask it for the manifest."""
    conn.execute(update(verdict_summary).filter_by(peer_id=peer_id).values(cell_asked_at=None))


def put_verdict(conn: Connection, report: InboxRow, revision: int, verdict: str, mac: str) -> None:
    """Stores a whole verdict, unless its evidence has changed since that revision."""
    statement = update(verdict_summary).filter_by(version=report.number, revision=revision)
    row = _is_row_of(report.peer_id, report.session_id)
    conn.execute(statement.where(row).values(verdict=verdict, mac=mac))


def summary_of(answers: Answers) -> dict[str, Any]:
    """Returns the columns `marks` and `for_cell` of a verdict."""
    all_answers = (answers.lawful, answers.intact, answers.witnesses)
    fields = {"tone", "headline", "sentence", "pending"}
    return {
        "marks": [
            _ANSWER.dump_python(answer, mode="json", include=fields)
            | {"english": translate(answer.headline, "en")}
            for answer in all_answers
        ],
        "for_cell": [
            _ANSWER.dump_python(answer, mode="json") for answer in (answers.lawful, answers.intact)
        ],
    }


def put(conn: Connection, report: InboxRow, answers: Answers, checked_at: datetime) -> None:
    """Stores a report's verification summary, unless a more recent one is already stored."""
    conn.execute(
        update(verdict_summary)
        .where(
            _is_row_of(report.peer_id, report.session_id),
            verdict_summary.c.version == report.number,
            or_(verdict_summary.c.checked_at.is_(None), verdict_summary.c.checked_at <= checked_at),
        )
        .values(checked_at=checked_at, **summary_of(answers))
    )


@dataclass(frozen=True, slots=True)
class StoredMarks:
    """A report's cached headline results: lawful, intact, and confirmed by members."""

    peer_id: str
    session_id: str
    checked_at: datetime
    marks: list[dict[str, Any]]


def marks_on_board(conn: Connection, since: datetime, scope: AccessScope) -> list[StoredMarks]:
    """Returns verification results of recent or unaccepted reports for an officer's dashboard."""
    is_current = or_(followed.c.starts_at >= since, inbox.c.state != "accepted")
    is_own_cell = cell_filter(scope, followed, scope.in_own_body)
    return fetch_all(conn, StoredMarks, _select_marks().where(is_current, is_own_cell))


def marks_of(conn: Connection, session_ids: Sequence[str]) -> list[StoredMarks]:
    parts = (session_ids[i : i + IDS_PER_QUERY] for i in range(0, len(session_ids), IDS_PER_QUERY))
    queries = (_select_marks().where(inbox.c.session_id.in_(part)) for part in parts)
    return [row for query in queries for row in fetch_all(conn, StoredMarks, query)]


def _select_marks() -> Any:
    is_same_session = and_(
        followed.c.peer_id == inbox.c.peer_id, followed.c.session_id == inbox.c.session_id
    )
    return (
        select(*verdict_summary.c["peer_id", "session_id", "checked_at", "marks"])
        .join_from(verdict_summary, inbox, _OF_REPORT)
        .join(followed, is_same_session)
        .where(verdict_summary.c.marks.is_not(None))
    )


def was_unreachable(conn: Connection, peer_id: str, since: datetime) -> bool:
    """Whether a request for a manifest has failed to reach that installation since then."""
    query = select(verdict_summary.c.session_id).filter_by(peer_id=peer_id, cell_response="away")
    return (
        conn.execute(query.where(verdict_summary.c.cell_asked_at > since).limit(1)).first()
        is not None
    )
