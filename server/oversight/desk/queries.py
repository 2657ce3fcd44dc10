"""Queries for the summary figures of ended sessions, and sessions that lack them."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import Connection, delete, exists, func, insert, literal, select

from server.base.access_scope import AccessScope, Cell
from server.meeting.rounds.month import RoundPart, sessions_meeting_month, stored_part
from server.oversight.desk.tables import session_figures
from server.session.log.stages import BROKEN_OFF, ENDED
from server.store.accounts.scopes import cell_filter, figures_filter, work_filter
from server.store.federation.verdicts import CONTINUED_BY, IDS_PER_QUERY
from server.store.rows import fetch_all, insert_if_absent, one_of
from server.store.tables.meeting import session
from server.store.tables.messages import notice
from server.store.tables.oversight import (
    FollowedRow,
    InboxRow,
    ReviewState,
    SummaryRow,
    followed,
    inbox,
    petition,
    summary,
)
from server.store.tables.people import cell

NAMED = ("session_id", "peer_id", "cell_id", "cell_name", "title", "starts_at")
ROUND_SPAN = timedelta(days=93)  # a group may meet in the month before or after that of its round
MAX_FIGURE = 10_000  # no session has more members, points or tasks


def _lacks_summary(session_id: Any, version: Any, reckoning: int) -> Any:
    return ~exists().where(
        summary.c.session_id == session_id,
        summary.c.version == version,
        summary.c.reckoning == reckoning,
    )


@dataclass(frozen=True, slots=True)
class UnsummarisedSession:
    session_id: str
    peer_id: str
    cell_id: str
    cell_name: str
    title: str
    starts_at: datetime
    version: int


@dataclass(frozen=True, slots=True)
class UnsummarisedReport(UnsummarisedSession):
    blob: str


def reports_without_summary(
    conn: Connection, reckoning: int, after: int, most: int
) -> Sequence[UnsummarisedReport]:
    """Returns the received reports that lack a current summary, in order of receipt number."""
    same = (followed.c.peer_id == inbox.c.peer_id) & (followed.c.session_id == inbox.c.session_id)
    query = (
        select(*followed.c[NAMED], inbox.c.number.label("version"), inbox.c.blob)
        .join_from(inbox, followed, same)
        .where(
            inbox.c.number > after, _lacks_summary(inbox.c.session_id, inbox.c.number, reckoning)
        )
    )
    return fetch_all(conn, UnsummarisedReport, query.order_by(inbox.c.number).limit(most))


def has_unreviewed_report(
    conn: Connection, scope: AccessScope, since: datetime | None, until: datetime
) -> bool:
    """Whether a report that arrived in this period awaits the officer's review."""
    same = (followed.c.peer_id == inbox.c.peer_id) & (followed.c.session_id == inbox.c.session_id)
    query = (
        select(inbox.c.number)
        .join_from(inbox, followed, same)
        .where(inbox.c.state == "received", inbox.c.received_at < until)
        .where(work_filter(scope, followed))
    )
    if since is not None:
        query = query.where(inbox.c.received_at >= since)
    return conn.scalar(query.limit(1)) is not None


def last_notice_at(conn: Connection, account_id: str, code: str) -> datetime | None:
    query = select(func.max(notice.c.created_at)).filter_by(account_id=account_id, code=code)
    notified_at: datetime | None = conn.scalar(query)
    return notified_at


def own_sessions_without_summary(
    conn: Connection, reckoning: int, most: int
) -> Sequence[UnsummarisedSession]:
    query = (
        select(
            session.c.id.label("session_id"),
            literal("").label("peer_id"),
            *session.c["cell_id", "title", "starts_at"],
            cell.c.name.label("cell_name"),
            session.c.corrections.label("version"),
        )
        .join_from(session, cell)
        .where(
            session.c.stage.in_([stage.value for stage in ENDED]),
            session.c.opened_at.is_not(None),
            _lacks_summary(session.c.id, session.c.corrections, reckoning),
        )
    )
    return fetch_all(
        conn, UnsummarisedSession, query.order_by(session.c.starts_at.desc()).limit(most)
    )


def put(conn: Connection, row: UnsummarisedSession, reckoning: int, figures: Any) -> None:
    conn.execute(delete(summary).where(summary.c.session_id == row.session_id))
    values = {name: getattr(row, name) for name in (*NAMED, "version")}
    conn.execute(insert(summary).values(**values, reckoning=reckoning, figures=figures))
    put_figures(conn, row.peer_id, row.session_id, figures)
    if row.peer_id and figures:
        opened_at = datetime.fromisoformat(figures["opened_at"])
        change = followed.update().filter_by(peer_id=row.peer_id, session_id=row.session_id)
        from_log = {"for_month": figures.get("month"), "earlier_sittings": figures.get("sittings")}
        conn.execute(change.values(opened_at=opened_at, **from_log))


def sittings_near(conn: Connection, peer_id: str, session_id: str) -> list[FollowedRow]:
    """Returns this session and those of its cell that may be other sittings of it, oldest first."""
    own = conn.execute(select(followed).filter_by(peer_id=peer_id, session_id=session_id)).one()
    span = followed.c.starts_at.between(own.starts_at - CONTINUED_BY, own.starts_at + CONTINUED_BY)
    query = select(followed).filter_by(peer_id=peer_id, cell_id=own.cell_id).where(span)
    return fetch_all(conn, FollowedRow, query.order_by(followed.c.starts_at))


def put_petitions(conn: Connection, session_id: str, texts: Mapping[str, str]) -> None:
    conn.execute(delete(petition).where(petition.c.session_id == session_id))
    for petition_id, text in texts.items():
        conn.execute(insert(petition).values(session_id=session_id, id=petition_id, text=text))


def cell_summaries(conn: Connection, scope: AccessScope, key: Cell) -> Sequence[SummaryRow]:
    query = _visible_sessions(scope).filter_by(peer_id=key[0], cell_id=key[1])
    return fetch_all(conn, SummaryRow, query)


def summaries_before(
    conn: Connection, key: Cell, begin: datetime, end: datetime
) -> list[SummaryRow]:
    """Returns the summaries of a cell's sessions from `begin` to `end`, oldest first."""
    query = (
        select(summary)
        .filter_by(peer_id=key[0], cell_id=key[1])
        .where(summary.c.starts_at >= begin, summary.c.starts_at < end)
        .order_by(summary.c.starts_at, summary.c.session_id)
    )
    return fetch_all(conn, SummaryRow, query)


def summaries_between(
    conn: Connection,
    scope: AccessScope,
    begin: datetime,
    end: datetime,
    most: int,
    bodies: Collection[str] | None = None,
) -> Sequence[SummaryRow]:
    """Returns a period's visible session summaries, optionally of cells ever in `bodies`."""
    query = _visible_sessions(scope).where(summary.c.starts_at >= begin, summary.c.starts_at < end)
    if bodies is not None:
        query = query.where(
            cell_filter(scope, summary, lambda key: any(b in bodies for b in scope.bodies_of(key)))
        )
    return fetch_all(conn, SummaryRow, query.limit(most))


def review_states(
    conn: Connection, session_ids: Sequence[str]
) -> dict[tuple[str, str], ReviewState]:
    """Returns the review state of each of these sessions' reports, by peer and session."""
    query = select(*inbox.c["peer_id", "session_id", "state"])
    return {
        (row.peer_id, row.session_id): row.state
        for first in range(0, len(session_ids), IDS_PER_QUERY)
        for row in conn.execute(
            query.where(inbox.c.session_id.in_(session_ids[first : first + IDS_PER_QUERY]))
        )
    }


def round_parts(conn: Connection, month: str) -> dict[str, RoundPart | None]:
    """Returns the month's reported sessions of party groups, each with its place in a round."""
    query = select(*session_figures.c["session_id", "round"]).where(
        session_figures.c.session_id.in_(select(followed.c.session_id).filter_by(for_month=month)),
        session_figures.c.kind == "group",
    )
    return {row.session_id: stored_part(row.round) for row in conn.execute(query)}


@dataclass(frozen=True, slots=True)
class _GroupReport:
    session_id: str
    peer_id: str
    cell_id: str
    for_month: str | None
    stage: str
    kind: str
    round: list[Any] | None

    @property
    def part(self) -> RoundPart | None:
        return stored_part(self.round)


def group_reports(conn: Connection, cell_ids: Collection[str]) -> tuple[set[str], dict[str, int]]:
    """Returns these cells' reported sessions of party groups whose month has no complete round.

    Also returns those that make up a complete round, each with the round's number of groups.
    """
    query = (
        select(*followed.c["session_id", "peer_id", "cell_id", "for_month", "stage"])
        .add_columns(*session_figures.c["kind", "round"])
        .join_from(followed, session_figures, session_figures.c.session_id == followed.c.session_id)
        .where(session_figures.c.peer_id == followed.c.peer_id, session_figures.c.kind == "group")
        .where(one_of(followed.c.cell_id, cell_ids))
    )
    months = defaultdict[tuple[str, str, str | None], list[_GroupReport]](list)
    for report in fetch_all(conn, _GroupReport, query):
        months[report.peer_id, report.cell_id, report.for_month].append(report)
    awaited: set[str] = set()
    counted: dict[str, int] = {}
    for reports in months.values():
        whole = sessions_meeting_month(row for row in reports if row.stage not in BROKEN_OFF)
        counted |= {row.session_id: row.part.groups for row in whole if row.part}
        if not whole:
            awaited |= {row.session_id for row in reports}
    return awaited, counted


def group_reports_near(conn: Connection, peer_id: str, session_id: str) -> list[InboxRow]:
    """Returns the cell's other reports that may belong to the same round as this session."""
    own = conn.execute(select(followed).filter_by(peer_id=peer_id, session_id=session_id)).one()
    near = select(followed.c.session_id).filter_by(peer_id=peer_id, cell_id=own.cell_id)
    span = followed.c.starts_at.between(own.starts_at - ROUND_SPAN, own.starts_at + ROUND_SPAN)
    other_kind = exists().where(
        session_figures.c.session_id == inbox.c.session_id, session_figures.c.kind != "group"
    )
    query = (
        select(inbox)
        .filter_by(peer_id=peer_id)
        .where(
            inbox.c.session_id.in_(near.where(span)), inbox.c.session_id != session_id, ~other_kind
        )
    )
    return fetch_all(conn, InboxRow, query.order_by(inbox.c.number))


def _visible_sessions(scope: AccessScope) -> Any:
    """Returns a query for the reported sessions whose figures the officer may see."""
    query = select(summary).where(summary.c.peer_id != "", figures_filter(scope, summary))
    return query.order_by(summary.c.starts_at, summary.c.session_id)


def figures_row(peer_id: str, session_id: str, stored: Any) -> dict[str, Any] | None:
    """Converts a reported session's `summary.figures` to a `session_figures` row, or None."""
    if not peer_id or stored is None:
        return None
    names = ("expected", "attended", "tasks_due", "tasks_done")
    numbers = {name: stored["figures"].get(name) for name in names}
    numbers["score"] = stored["figures"].get("score_reckoned")
    if not all(0 <= (number or 0) <= MAX_FIGURE for number in numbers.values()):
        return None
    roll = stored.get("roll") or {}
    kind = {"kind": roll.get("kind", ""), "round": roll.get("round")}
    tasks = stored.get("tasks", [])[:MAX_FIGURE]
    return {"session_id": session_id, "peer_id": peer_id, **kind, "tasks": tasks, **numbers}


def put_figures(conn: Connection, peer_id: str, session_id: str, stored: Any) -> None:
    conn.execute(delete(session_figures).filter_by(session_id=session_id))
    if row := figures_row(peer_id, session_id, stored):
        insert_if_absent(conn, session_figures, row)
