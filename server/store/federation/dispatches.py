"""Queries for the append-only store of signed messages between a committee and its cells."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from itertools import groupby
from typing import Any, Literal

from sqlalchemy import Connection, delete, exists, func, insert, literal, select

from server.base.access_scope import AccessScope, Cell
from server.store import comparisons
from server.store.accounts.scopes import work_filter
from server.store.federation.dispatch_envelopes import REPLIES, parse_dispatch
from server.store.federation.dispatch_models import Envelope
from server.store.rows import fetch_all, insert_if_absent, one_of
from server.store.tables.federation import dispatch, referral, told_cell
from server.store.tables.oversight import followed, petition, summary


def put(conn: Connection, peer_id: str, envelope: Envelope, now: datetime) -> bool:
    """Stores a signed message and marks it for syncing with the peer. False if a duplicate."""
    row = _row(peer_id, envelope, now)
    comparisons.mark_changed(conn, peer_id, row["id"])
    return insert_if_absent(conn, dispatch, row)


def put_sent(
    conn: Connection, sent: Mapping[Cell, tuple[str, Envelope]], now: datetime
) -> list[Cell]:
    """Stores a signed outgoing message per cell. Returns the cells for which it is new."""
    rows = {
        cell: _row(cell[0], envelope, now) | {"body_id": body_id}
        for cell, (body_id, envelope) in sent.items()
    }
    has_same_id = one_of(dispatch.c.id, [row["id"] for row in rows.values()])
    existing_ids = set(conn.scalars(select(dispatch.c.id).where(has_same_id)))
    new_cells = [cell for cell, row in rows.items() if row["id"] not in existing_ids]
    for peer_id, cells in groupby(sorted(new_cells), key=lambda cell: cell[0]):
        comparisons.mark_changed(conn, peer_id, *(rows[cell]["id"] for cell in cells))
    return (
        new_cells if insert_if_absent(conn, dispatch, *(rows[cell] for cell in new_cells)) else []
    )


def _row(peer_id: str, envelope: Envelope, now: datetime) -> dict[str, Any]:
    message = parse_dispatch(envelope)
    values = message.model_dump(include={"id", "cell_id", "session_id", "kind", "about"})
    values["body_id"] = message.receiver if message.kind in REPLIES else message.sender
    return {**values, **envelope.model_dump(), "peer_id": peer_id, "kept_at": now}


def find(conn: Connection, /, **column_values: str) -> list[Envelope]:
    """Returns the signed messages that match these column values, oldest first."""
    query = select(*dispatch.c["body", "spki", "signature"]).filter_by(**column_values)
    return [Envelope(**row) for row in conn.execute(query.order_by(dispatch.c.kept_at)).mappings()]


def reported_cells(conn: Connection, peer_id: str) -> dict[str, str]:
    rows = conn.execute(select(told_cell).filter_by(peer_id=peer_id))
    return {row.cell_id: row.name for row in rows}


def put_cells(conn: Connection, peer_id: str, cells: Mapping[str, str]) -> None:
    conn.execute(delete(told_cell).filter_by(peer_id=peer_id))
    if rows := [{"peer_id": peer_id, "cell_id": id_, "name": cells[id_]} for id_ in cells]:
        conn.execute(insert(told_cell), rows)


def answers_to_petitions(conn: Connection, cell_id: str) -> dict[tuple[str, str], str]:
    """Returns the committee's latest answer to each petition, by (session id, petition id)."""
    answers = map(parse_dispatch, find(conn, cell_id=cell_id, kind="petition_answer"))
    return {(answer.session_id, answer.about): answer.text for answer in answers}


def petitions(conn: Connection, session_id: str) -> dict[str, str]:
    rows = conn.execute(select(petition).filter_by(session_id=session_id).order_by(petition.c.id))
    return {row.id: row.text for row in rows}


@dataclass(frozen=True, slots=True)
class Unanswered:
    """How many of a session's replies or petitions wait for an officer."""

    session_id: str
    cell_name: str
    starts_at: datetime
    meets_at: datetime
    kind: Literal["answered", "petition"]
    count: int


def awaiting_answer(conn: Connection, scope: AccessScope) -> Sequence[Unanswered]:
    """Counts, per session, the cells' replies and petitions that still await an officer."""
    related_dispatch = dispatch.alias()
    answers_finding = exists().where(
        related_dispatch.c.id == dispatch.c.about, related_dispatch.c.kind == "finding"
    )
    is_cell_reply = ((dispatch.c.kind == "answer") & answers_finding) | (
        dispatch.c.kind == "explanation"
    )
    is_concluded = exists().where(
        related_dispatch.c.session_id == dispatch.c.session_id,
        related_dispatch.c.kind == "conclusion",
        related_dispatch.c.body.contains(dispatch.c.id),
    )
    is_answered = exists().where(
        related_dispatch.c.session_id == petition.c.session_id,
        related_dispatch.c.kind == "petition_answer",
        related_dispatch.c.about == petition.c.id,
    )
    is_referred = exists().where(
        referral.c.session_id == petition.c.session_id, referral.c.about == petition.c.id
    )

    def count_by_session(kind: str, table: Any, *conditions: Any) -> Sequence[Unanswered]:
        meets_at = func.coalesce(followed.c.opened_at, summary.c.starts_at).label("meets_at")
        keys = *summary.c["session_id", "cell_name", "starts_at"], meets_at
        query = (
            select(*keys, literal(kind).label("kind"), func.count().label("count"))
            .join_from(table, summary, summary.c.session_id == table.c.session_id)
            .outerjoin(
                followed,
                (followed.c.peer_id == summary.c.peer_id)
                & (followed.c.session_id == summary.c.session_id),
            )
            .where(*conditions, summary.c.peer_id != "", work_filter(scope, summary))
        )
        return fetch_all(conn, Unanswered, query.group_by(*keys).order_by(summary.c.starts_at))

    return [
        *count_by_session("answered", dispatch, is_cell_reply, ~is_concluded),
        *count_by_session("petition", petition, ~is_answered, ~is_referred),
    ]
