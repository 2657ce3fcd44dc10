"""Queries for the follow-up of sessions.

It is read from their logs and summaries and has no table of its own.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from sqlalchemy import Connection, and_, exists, literal, null, select

from server.base.access_scope import AccessScope
from server.base.months import month_number
from server.meeting.rounds.groups import stored_line
from server.meeting.rounds.month import RoundPart, part_of
from server.store.accounts.scopes import scope_filter
from server.store.rows import fetch_all
from server.store.tables.meeting import event, event_payload, meets_at, session, summons
from server.store.tables.oversight import followed, inbox, summary
from server.store.tables.people import member
from voting.kinds import REHEARSAL


@dataclass(frozen=True, slots=True)
class EndedSessionEntry:
    """A log entry, with the kind and stage of its session."""

    session_id: str
    type: str
    body: str
    kind: str
    opened_at: datetime
    stage: str


def log_entries(
    conn: Connection, cell_id: str, types: Iterable[str], session_ids: Iterable[str] | None = None
) -> Sequence[EndedSessionEntry]:
    """Returns the undestroyed log entries of these types from a cell's past sessions, in order."""
    beside = and_(
        event_payload.c.session_id == event.c.session_id, event_payload.c.seq == event.c.seq
    )
    query = (
        select(event.c.session_id, event.c.type, event_payload.c.body)
        .add_columns(session.c.kind, session.c.opened_at, session.c.stage)
        .select_from(session)
        .join(event, event.c.session_id == session.c.id)
        .join(event_payload, beside)
        .where(
            session.c.cell_id == cell_id,
            session.c.opened_at.is_not(None),
            session.c.closed_at.is_not(None),
            event.c.type.in_(list(types)),
            event_payload.c.body != "",
        )
    )
    if session_ids is not None:
        query = query.where(session.c.id.in_(list(session_ids)))
    return fetch_all(conn, EndedSessionEntry, query.order_by(session.c.closed_at, event.c.seq))


def summoned_members(conn: Connection, cell_id: str) -> dict[tuple[str, str], tuple[str, str]]:
    """Maps (session id, pseudonym) to the id and name of each summoned member of a cell."""
    query = (
        select(summons.c.session_id, summons.c.person, member.c.id, member.c.name)
        .join(member, member.c.id == summons.c.member_id)
        .where(member.c.cell_id == cell_id)
    )
    return {(row.session_id, row.person): (row.id, row.name) for row in conn.execute(query)}


def memberships(conn: Connection, account_id: str) -> dict[str, str]:
    """Maps the account's current member ids to their cell ids."""
    query = select(member.c.id, member.c.cell_id).filter_by(account_id=account_id, left_at=None)
    return {row.id: row.cell_id for row in conn.execute(query)}


@dataclass(frozen=True, slots=True)
class CalendarEntry:
    """A session listed in the calendar.

    `peer_id` is empty for a local session, `kind` for one announced by another installation.
    """

    session_id: str
    peer_id: str
    cell_id: str
    title: str
    kind: str
    starts_at: datetime
    meets_at: datetime
    for_month: str | None
    stage: str
    figures: dict[str, Any] | None
    received: bool  # the upper committee has its report
    round: dict[str, Any] | None  # of a local session
    first_sitting_id: str | None  # of a local copy of a session that was broken off

    @property
    def part(self) -> RoundPart | None:
        return part_of(stored_line(self.round))

    @property
    def month(self) -> int:
        return month_number(self.for_month or self.meets_at)


def own_sessions(conn: Connection, cell_id: str, since: datetime) -> Sequence[CalendarEntry]:
    is_received = exists().where(
        event.c.session_id == session.c.id, event.c.type == "report-received"
    )
    query = (
        select(*session.c["cell_id", "title", "kind", "starts_at", "stage"], summary.c.figures)
        .add_columns(literal("").label("peer_id"), is_received.label("received"))
        .add_columns(session.c.id.label("session_id"), session.c.for_month, meets_at(session))
        .add_columns(session.c.round, session.c.first_sitting_id)
        .outerjoin(summary, summary.c.session_id == session.c.id)
        .where(
            session.c.cell_id == cell_id,
            session.c.stage.not_in(("draft", REHEARSAL)),
            (session.c.starts_at >= since) | (session.c.kind == "congress"),
        )
    )
    return fetch_all(conn, CalendarEntry, query)


def stored_figures(conn: Connection, session_id: str) -> dict[str, Any]:
    """Returns a local session's figures; empty until the worker has summarised it."""
    query = select(summary.c.figures).filter_by(session_id=session_id, peer_id="")
    return conn.scalar(query) or {}


def followed_sessions(
    conn: Connection, scope: AccessScope, since: datetime
) -> Sequence[CalendarEntry]:
    report_condition, summary_condition = (
        and_(table.c.peer_id == followed.c.peer_id, table.c.session_id == followed.c.session_id)
        for table in (inbox, summary)
    )
    query = (
        select(*followed.c["peer_id", "cell_id", "title", "starts_at", "stage"], summary.c.figures)
        .add_columns(literal("").label("kind"), exists().where(report_condition).label("received"))
        .add_columns(followed.c.session_id, followed.c.for_month, meets_at(followed))
        .add_columns(null().label("round"), null().label("first_sitting_id"))
        .outerjoin(summary, summary_condition)
        .where(followed.c.starts_at >= since, scope_filter(scope, followed))
    )
    return fetch_all(conn, CalendarEntry, query)
