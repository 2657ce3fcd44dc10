"""What one officer is shown of a body's month, and which summaries they owe."""

from collections.abc import Sequence
from datetime import date

from server.base.access_scope import AccessScope
from server.base.names import title_order
from server.base.tree import Tree
from server.oversight.monthly.calendar import midnight, month_of, shifted
from server.oversight.monthly.drafting import upper_name
from server.oversight.monthly.figures import MonthCell, behind, urgency
from server.oversight.monthly.loading import LoadedMonth, carried_cells, load_months, trends
from server.oversight.monthly.models import (
    BodyLink,
    BodyMonth,
    BodyRow,
    DueSummary,
    EarlierMonths,
    ShownCell,
    SignedSummary,
    SummaryFinding,
)
from server.oversight.monthly.sending import OUTBOX_KIND
from server.store.accounts.scopes import access_scope
from server.store.bodies.tree import bodies_of_role, tree_on
from server.store.database import Connection
from server.store.federation import outbox
from server.store.oversight import monthly_summaries as store
from server.store.oversight.monthly_summaries import StoredSummary


def body_month(
    conn: Connection, account_id: str, body_id: str, month: str, today: date
) -> BodyMonth:
    scope, tree = access_scope(conn, account_id, today), tree_on(conn, today)
    loaded = load_months(conn, body_id, month, today, earlier=1)
    now = loaded[0]
    ended = loaded[1] if month == month_of(today) else now
    rows = [_body_row(loaded, ended, scope, one) for one in now.children(body_id)]
    above = [one for one in now.tree.chain(body_id)[:0:-1] if scope.oversees_body(one)]
    merged = [one for one in now.tree.parents if one != body_id == tree.heir(one)]
    cells = _shown_cells(conn, now, scope, [body_id], "cells")
    signed = [one for one in reversed(now.summaries) if one.body_id == body_id]
    return BodyMonth(
        id=body_id,
        name=tree.bodies[body_id].name,
        month=month,
        exists=now.exists(body_id),
        own=body_id in scope.own and body_id not in now.remote,
        remote=body_id in now.remote,
        above=[BodyLink.from_row(tree.bodies[one]) for one in above],
        merged=[BodyLink.from_row(tree.bodies[one]) for one in merged],
        counts=now.counts(body_id),
        earlier=trends(loaded[1:], body_id),
        bodies=sorted(rows, key=lambda one: urgency(one.counts, bool(one.owed_month))),
        cells=sorted(cells, key=_needs_nothing),
        summaries=[_signed(conn, tree, one) for one in signed],
        changed_since_signed=now.differs_from_summary(body_id),
    )


def earlier_months(conn: Connection, body_id: str, month: str, today: date) -> EarlierMonths:
    """Not part of `body_month`: in a province each month costs a tenth of a second."""
    return EarlierMonths(months=trends(load_months(conn, body_id, month, today)[1:], body_id))


def cells_behind(
    conn: Connection, account_id: str, body_id: str, month: str, today: date, figure: str
) -> list[ShownCell]:
    """Of the body and all below it."""
    (loaded,) = load_months(conn, body_id, month, today, earlier=0)
    bodies = [body_id, *loaded.below(body_id)]
    return _shown_cells(conn, loaded, access_scope(conn, account_id, today), bodies, figure)


def _body_row(
    loaded: Sequence[LoadedMonth], ended: LoadedMonth, scope: AccessScope, body_id: str
) -> BodyRow:
    signed = loaded[0].newest_summary(body_id)
    findings = signed.findings if signed else []
    return BodyRow.from_row(
        loaded[0].tree.bodies[body_id],
        open=scope.oversees_body(body_id),
        counts=loaded[0].counts(body_id),
        before=loaded[1].trend(body_id),
        summary_number=signed.number if signed else "",
        summary_unchecked=any(one["level"] == "unchecked" for one in findings),
        summary_outdated=loaded[0].needs_correction(body_id),
        owed_month=ended.month if ended.lacks_summary(body_id) else "",
    )


def _shown_cells(
    conn: Connection, loaded: LoadedMonth, scope: AccessScope, bodies: Sequence[str], figure: str
) -> list[ShownCell]:
    found: list[ShownCell] = []
    for body_id in bodies:
        found += behind(figure, [_within_scope(one, scope) for one in loaded.own_cells(body_id)])
        for one in behind(figure, carried_cells(conn, loaded, body_id)):
            found.append(ShownCell.from_row(one, remote=True, withheld=0, readable=[]))
    return found


def _within_scope(row: MonthCell, scope: AccessScope) -> ShownCell:
    cell = row.peer_id, row.cell_id
    seen = [
        one for one in row.sessions if scope.sees_figures(cell, one.session_id, midnight(one.day))
    ]
    readable = [
        one.session_id
        for one in seen
        if scope.covers_session(cell, one.session_id, midnight(one.day))
    ]
    withheld = len(row.sessions) - len(seen)
    return ShownCell.from_row(
        row, sessions=seen, remote=False, withheld=withheld, readable=readable
    )


def _needs_nothing(cell: ShownCell) -> tuple[bool, ...]:
    return (
        not any(one.verdict == "bad" or one.disputes_open for one in cell.sessions),
        not any(one.verdict == "doubtful" for one in cell.sessions),
        cell.progress in ("met", "moved"),
    )


def _signed(conn: Connection, tree: Tree, row: StoredSummary) -> SignedSummary:
    delivery, why = "arrived", ""
    if row.body_id == tree.root and not row.received_by:
        delivery = "waiting" if upper_name(conn, tree, tree.root) else "kept"
        why = outbox.errors(conn, OUTBOX_KIND).get(row.id, "")
    findings = [
        SummaryFinding(level=one["level"], sentence=one["sentence"]) for one in row.findings
    ]
    return SignedSummary.from_row(row, delivery=delivery, waits_because=why, findings=findings)


def own_bodies(conn: Connection, account_id: str, today: date) -> list[BodyLink]:
    tree = tree_on(conn, today)
    held = {tree.heir(one) for one in bodies_of_role(conn, account_id, "officer")}
    found = [BodyLink.from_row(tree.bodies[one]) for one in held if one in tree.bodies]
    return sorted(found, key=lambda one: (len(tree.chain(one.id)), title_order(one.name)))


def due_summaries(conn: Connection, account_id: str, today: date) -> list[DueSummary]:
    """Last month's. A body with nobody above owes one only once it has signed any."""
    tree, month, due = tree_on(conn, today), shifted(month_of(today), -1), []
    for body in own_bodies(conn, account_id, today):
        if not upper_name(conn, tree, body.id) and not store.find(conn, body_id=body.id):
            continue
        (loaded,) = load_months(conn, body.id, month, today, earlier=0)
        if body.id not in loaded.remote:
            outdated = loaded.needs_correction(body.id)
            if outdated or loaded.lacks_summary(body.id):
                due.append(DueSummary.from_row(body, month=month, correction=outdated))
    return due
