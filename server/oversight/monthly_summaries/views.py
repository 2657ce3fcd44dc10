"""Builds an officer's views of a Party body's month, and lists the summaries they owe."""

from collections.abc import Sequence
from datetime import date

from server.base.access_scope import AccessScope
from server.base.months import month_of
from server.base.names import title_order
from server.base.tree import Tree
from server.documents.issuing.stored_findings import stored_finding
from server.oversight.monthly_summaries import queries
from server.oversight.monthly_summaries.drafting import upper_name
from server.oversight.monthly_summaries.figures import MonthCell, behind, midnight, shifted, urgency
from server.oversight.monthly_summaries.loading import (
    LoadedMonth,
    carried_cells,
    load_months,
    trends,
)
from server.oversight.monthly_summaries.models import (
    BodyLink,
    BodyMonth,
    BodyRow,
    DueSummary,
    EarlierMonths,
    ShownCell,
    SignedSummary,
    SummaryFinding,
)
from server.oversight.monthly_summaries.queries import StoredSummary
from server.oversight.monthly_summaries.replicas import OUTBOX_KIND
from server.store.accounts.scopes import access_scope
from server.store.bodies.tree import bodies_of_role, tree_on
from server.store.database import Connection
from server.store.federation import outbox


def body_month(
    conn: Connection, account_id: str, body_id: str, month: str, today: date
) -> BodyMonth:
    scope = access_scope(conn, account_id, today)
    tree = tree_on(conn, today)
    months = load_months(conn, body_id, month, today, earlier=1)
    shown_month, previous_month = months
    # A summary is owed only for a month that has ended.
    ended_month = previous_month if month == month_of(today) else shown_month
    rows = [_body_row(months, ended_month, scope, child) for child in shown_month.children(body_id)]
    ancestor_ids = shown_month.tree.chain(body_id)[1:]
    upper_ids = [id_ for id_ in reversed(ancestor_ids) if scope.oversees_body(id_)]
    merged_ids = [
        other
        for other in shown_month.tree.parents
        if other != body_id and tree.heir(other) == body_id
    ]
    cells = _shown_cells(conn, shown_month, scope, [body_id], "cells")
    summaries = [
        summary for summary in reversed(shown_month.summaries) if summary.body_id == body_id
    ]
    return BodyMonth(
        id=body_id,
        name=tree.bodies[body_id].name,
        month=month,
        exists=shown_month.exists(body_id),
        own=body_id in scope.own and body_id not in shown_month.remote,
        remote=body_id in shown_month.remote,
        above=[BodyLink.from_row(tree.bodies[upper]) for upper in upper_ids],
        merged=[BodyLink.from_row(tree.bodies[other]) for other in merged_ids],
        counts=shown_month.counts(body_id),
        earlier=trends([previous_month], body_id),
        bodies=sorted(rows, key=lambda row: urgency(row.counts, bool(row.owed_month))),
        cells=sorted(cells, key=_problems_first),
        summaries=[_signed_summary(conn, tree, summary) for summary in summaries],
        changed_since_signed=shown_month.differs_from_summary(body_id),
    )


def earlier_months(conn: Connection, body_id: str, month: str, today: date) -> EarlierMonths:
    """Returns the trends of earlier months. Separate because each takes 0.1 s in a province."""
    return EarlierMonths(months=trends(load_months(conn, body_id, month, today)[1:], body_id))


def cells_behind(
    conn: Connection, account_id: str, body_id: str, month: str, today: date, figure: str
) -> list[ShownCell]:
    """Lists the cells in and below a Party body that contribute to one monthly statistic."""
    (loaded_month,) = load_months(conn, body_id, month, today, earlier=0)
    bodies = [body_id, *loaded_month.below(body_id)]
    return _shown_cells(conn, loaded_month, access_scope(conn, account_id, today), bodies, figure)


def _body_row(
    months: Sequence[LoadedMonth], ended_month: LoadedMonth, scope: AccessScope, body_id: str
) -> BodyRow:
    shown_month, previous_month = months
    summary = shown_month.newest_summary(body_id)
    findings = summary.findings if summary else []
    return BodyRow.from_row(
        shown_month.tree.bodies[body_id],
        open=scope.oversees_body(body_id),
        counts=shown_month.counts(body_id),
        before=previous_month.trend(body_id),
        summary_number=summary.number if summary else "",
        summary_unchecked=any(finding["level"] == "unchecked" for finding in findings),
        summary_outdated=shown_month.needs_correction(body_id),
        owed_month=ended_month.month if ended_month.lacks_summary(body_id) else "",
    )


def _shown_cells(
    conn: Connection,
    loaded_month: LoadedMonth,
    scope: AccessScope,
    bodies: Sequence[str],
    figure: str,
) -> list[ShownCell]:
    cells: list[ShownCell] = []
    for body_id in bodies:
        cells += behind(
            figure, [_within_scope(row, scope) for row in loaded_month.own_cells(body_id)]
        )
        for cell in behind(figure, carried_cells(conn, loaded_month, body_id)):
            cells.append(ShownCell.from_row(cell, remote=True, withheld=0, readable=[]))
    return cells


def _within_scope(row: MonthCell, scope: AccessScope) -> ShownCell:
    cell = row.peer_id, row.cell_id
    visible_sessions = [
        session
        for session in row.sessions
        if scope.sees_figures(cell, session.session_id, midnight(session.day))
    ]
    readable_ids = [
        session.session_id
        for session in visible_sessions
        if scope.covers_session(cell, session.session_id, midnight(session.day))
    ]
    withheld_count = len(row.sessions) - len(visible_sessions)
    return ShownCell.from_row(
        row, sessions=visible_sessions, remote=False, withheld=withheld_count, readable=readable_ids
    )


def _problems_first(cell: ShownCell) -> tuple[bool, ...]:
    return (
        not any(session.verdict == "bad" or session.disputes_open for session in cell.sessions),
        not any(session.verdict == "doubtful" for session in cell.sessions),
        cell.progress in ("met", "moved"),
    )


def _signed_summary(conn: Connection, tree: Tree, row: StoredSummary) -> SignedSummary:
    delivery = "arrived"
    error = ""
    if row.body_id == tree.root and not row.received_by:
        delivery = "waiting" if upper_name(conn, tree, tree.root) else "kept"
        error = outbox.errors(conn, OUTBOX_KIND).get(row.id, "")
    findings = [
        SummaryFinding(level=raw["level"], sentence=stored_finding(raw["sentence"]))
        for raw in row.findings
    ]
    return SignedSummary.from_row(row, delivery=delivery, waits_because=error, findings=findings)


def own_bodies(conn: Connection, account_id: str, today: date) -> list[BodyLink]:
    tree = tree_on(conn, today)
    ids = {tree.heir(body_id) for body_id in bodies_of_role(conn, account_id, "officer")}
    links = [BodyLink.from_row(tree.bodies[id_]) for id_ in ids if id_ in tree.bodies]
    return sorted(links, key=lambda link: (len(tree.chain(link.id)), title_order(link.name)))


def due_summaries(conn: Connection, account_id: str, today: date) -> list[DueSummary]:
    """Lists last month's summaries that the officer must still sign or correct.

    A Party body with nobody above it owes one only if it has signed one before.
    """
    tree = tree_on(conn, today)
    month = shifted(month_of(today), -1)
    summaries = []
    for body in own_bodies(conn, account_id, today):
        if not upper_name(conn, tree, body.id) and not queries.find(conn, body_id=body.id):
            continue
        (loaded_month,) = load_months(conn, body.id, month, today, earlier=0)
        if body.id not in loaded_month.remote:
            needs_correction = loaded_month.needs_correction(body.id)
            if needs_correction or loaded_month.lacks_summary(body.id):
                summaries.append(
                    DueSummary.from_row(body, month=month, correction=needs_correction)
                )
    return summaries
