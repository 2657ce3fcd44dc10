"""Session statistics and anomalies of one cell, or of all in a month or year.

The handlers serve JSON for the screen and spreadsheets for download.
"""

import re
from collections import defaultdict
from collections.abc import Sequence
from datetime import datetime, timedelta
from functools import partial

from starlette.responses import Response

from server.accounts.access import audit_log
from server.base.access_scope import AccessScope, Cell
from server.base.errors import BadInput, NotFound
from server.base.months import month_of, month_of_year
from server.base.texts import say
from server.base.threads import in_thread_pool
from server.base.times import VIETNAM
from server.documents.search import api as search_api
from server.documents.search.models import SearchBody, SearchHits
from server.federation.committee import dossiers
from server.http.call import Call
from server.http.files import file_stem
from server.oversight.desk import queries, sheets
from server.oversight.desk.anomalies import BASELINE_PERIOD, AnomalyThresholds, find_anomalies
from server.oversight.desk.figures import StoredFigures
from server.oversight.desk.index_check import check_index
from server.oversight.desk.models import Anomaly, History, SessionSummary, verdict_summary
from server.oversight.desk.sittings import without_continued
from server.store.accounts import assignments
from server.store.accounts.rulings import RuleBook
from server.store.bodies.tree import tree_on
from server.store.database import Connection
from server.store.federation import verdicts
from server.store.tables.oversight import SummaryRow
from server.verify.catalogue import phrase

MAX_SESSIONS = 50_000  # per request, including the baseline sessions
_PERIOD = re.compile(r"(?P<year>2[0-9]{3})(?:-(?P<month>0[1-9]|1[0-2]))?")
HELD_LATE = timedelta(days=31)  # a session may be for the month before its day


async def show_cell(call: Call) -> History:
    cell = call.path["peer_id"], call.path["cell_id"]
    return await call.services.database.read(_cell_history, call, cell)


async def show_period(call: Call) -> History:
    return await call.services.database.read(_period_history, call)


async def show_session(call: Call) -> History:
    """Returns one session's statistics; empty until the worker has processed its log."""
    session_id = (await dossiers.access_dossier(call)).session_id
    read = call.services.database.read
    await check_index(call.services, session_id)
    cell = await read(assignments.cell_of, session_id)
    assert cell is not None
    history = await read(_cell_history, call, cell)
    return History(
        name=history.name,
        sessions=[row for row in history.sessions if row.session_id == session_id],
    )


async def search(call: Call[SearchBody]) -> SearchHits:
    """Searches sessions, checking each hit in a reported session against its source."""
    return await search_api.search(call, partial(check_index, call.services))


async def export_cell(call: Call) -> Response:
    history = await show_cell(call)
    return await _sheet(call, history, file_stem(history.name))


async def export_period(call: Call) -> Response:
    return await _sheet(call, await show_period(call), call.path["period"])


async def _sheet(call: Call, history: History, name: str) -> Response:
    if (form := call.path["form"]) not in sheets.SHEET_FORMATS:
        raise NotFound
    await audit_log.log_cross_session_access(call, "tabled", history.name)
    kind, write = sheets.SHEET_FORMATS[form]
    headers = {
        "Content-Disposition": f'attachment; filename="so-lieu-{name}.{form}"',
        "Cache-Control": "no-store",
    }
    ids = [session.session_id for session in history.sessions]
    marks = await call.services.database.read(verdicts.marks_of, ids)
    data = await in_thread_pool(lambda: write(sheets.rows_of(history.sessions, marks)))
    return Response(data, headers=headers, media_type=kind)


def _cell_history(conn: Connection, call: Call, cell: Cell) -> History:
    if (name := assignments.cell_name(conn, cell)) is None:
        raise NotFound
    scope = assignments.access_scope(conn, call.account_id, call.actor.today, cell)
    rows = queries.cell_summaries(conn, scope, cell)
    rules = RuleBook(conn).of_cell(cell, call.actor.today)
    return History(
        name=name,
        sessions=_with_reviews(conn, _summarise(conn, call, scope, rows)),
        attendance_percent=AnomalyThresholds.from_rules(rules).attendance,
    )


def _period_history(conn: Connection, call: Call) -> History:
    if not (match := _PERIOD.fullmatch(call.path["period"])):
        raise BadInput("period_unknown")
    year = int(match["year"])
    first_month = int(match["month"] or 1)
    last_month = int(match["month"] or 12)
    begin = datetime(year, first_month, 1, tzinfo=VIETNAM)
    end = datetime(year + last_month // 12, last_month % 12 + 1, 1, tzinfo=VIETNAM)
    scope = assignments.access_scope(conn, call.account_id, call.actor.today)
    bodies = _chosen_bodies(conn, call, scope)
    rows = queries.summaries_between(
        conn, scope, begin - BASELINE_PERIOD, end + HELD_LATE, MAX_SESSIONS + 1, bodies
    )
    if len(rows) > MAX_SESSIONS:
        raise BadInput("period_too_large")

    def is_wanted(session: SessionSummary) -> bool:
        body_id = scope.body_at((session.peer_id, session.cell_id), session.starts_at)
        is_in_period = month_of(begin) <= (session.month or "") < month_of(end)
        return is_in_period and (bodies is None or body_id in bodies)

    sessions = list(filter(is_wanted, _summarise(conn, call, scope, rows)))
    name_code = "desk.month" if match["month"] else "desk.year"
    return History(
        name=say(name_code, month=month_of_year(first_month), year=year),
        sessions=_with_reviews(conn, sessions),
    )


def _with_reviews(conn: Connection, sessions: list[SessionSummary]) -> list[SessionSummary]:
    """Adds the review state and the stored verdict to the sessions that the officer may read."""
    ids = [session.session_id for session in sessions if session.readable]
    states = queries.review_states(conn, ids)
    verdict_summaries = {
        (marks.peer_id, marks.session_id): verdict_summary(marks)
        for marks in verdicts.marks_of(conn, ids)
    }

    def with_review(session: SessionSummary) -> SessionSummary:
        key = session.peer_id, session.session_id
        return session.model_copy(
            update={"review": states.get(key), "verdict": verdict_summaries.get(key)}
        )

    return list(map(with_review, sessions))


def _chosen_bodies(conn: Connection, call: Call, scope: AccessScope) -> frozenset[str] | None:
    """Returns the Party bodies that `?body=` selects: a subtree, or `own` for the officer's."""
    if not (choice := call.request.query_params.get("body")):
        return None
    if choice == "own":
        return scope.own
    if not scope.oversees_body(choice):
        raise NotFound
    tree = tree_on(conn, call.actor.today)
    return tree.subtree([tree.heir(choice)])


def _summarise(
    conn: Connection, call: Call, scope: AccessScope, rows: Sequence[SummaryRow]
) -> list[SessionSummary]:
    """Builds each session's summary, comparing it with the same cell's earlier rows.

    A sitting that a later row continues has no summary, because that row's figures include it.
    """
    rows = without_continued(rows)
    book = RuleBook(conn)
    bodies = tree_on(conn, call.actor.today).bodies
    baselines = defaultdict[Cell, list[StoredFigures]](list)
    summaries = []
    unreadable_anomalies = [
        Anomaly(kind="unreadable", sentence=phrase("figures.unreadable"), at=None)
    ]
    cells_with_groups = {row.cell_id for row in rows if _is_of_group(row)}
    awaiting_session_ids, group_counts = (
        queries.group_reports(conn, cells_with_groups)
        if cells_with_groups
        else (set[str](), dict[str, int]())
    )
    for row in rows:
        cell = (row.peer_id, row.cell_id)
        figures = None
        anomalies = unreadable_anomalies
        opened_at = None
        month = month_of(row.starts_at)
        if row.figures is not None:
            statistics = StoredFigures.model_validate(row.figures)
            opened_at = statistics.opened_at
            month = statistics.month or month_of(statistics.opened_at)
            if row.peer_id:
                day = row.starts_at.astimezone(VIETNAM).date()
                statistics = statistics.measured_by(book.of_cell(cell, day))
            rules = book.of_records(cell, row.starts_at, call.actor.today)
            limits = AnomalyThresholds.from_rules(rules)
            figures = statistics.figures
            anomalies = find_anomalies(statistics, baselines[cell], limits)
            baselines[cell].append(statistics)
        is_readable = scope.covers_session(cell, row.session_id, row.starts_at)
        body_id = scope.body_at(cell, row.starts_at)
        fields = {
            "opened_at": opened_at,
            "month": month,
            "groups_awaited": row.session_id in awaiting_session_ids or None,
            "round_groups": group_counts.get(row.session_id),
            "readable": is_readable,
            "title": row.title if is_readable else "",
            "body_name": bodies[body_id].name if body_id in scope.below else "",
        }
        summaries.append(
            SessionSummary.from_row(row, figures=figures, anomalies=anomalies, **fields)
        )
    return summaries


def _is_of_group(row: SummaryRow) -> bool:
    roll = (row.figures or {}).get("roll")
    return bool(roll and roll["kind"] == "group")
