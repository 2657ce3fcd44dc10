"""Queries for legal holds on, and destruction of, attachments, lesser documents and ballots."""

from collections.abc import Mapping, Sequence
from typing import Any

from sqlalchemy import Connection, select, update

from server.store import comparisons
from server.store.archive import gate, holds
from server.store.rows import fetch_all, fetch_first, insert_if_absent
from server.store.tables.federation import peer_destruction
from server.store.tables.ops import DisposalKind, DisposalRow, disposal
from server.store.tables.oversight import inbox
from server.store.tables.recordings import kept_recording


def get_disposal(conn: Connection, session_id: str, kind: DisposalKind) -> DisposalRow:
    """Returns the hold and destruction state of a session's files of this kind; blank if none."""
    query = select(disposal).filter_by(session_id=session_id, kind=kind)
    blank = DisposalRow(
        session_id=session_id,
        kind=kind,
        hold=None,
        asked=None,
        approved=None,
        destroyed=None,
        waits="",
        wiped_at=None,
    )
    return fetch_first(conn, DisposalRow, query) or blank


def change(
    conn: Connection, session_id: str, kind: DisposalKind, values: Mapping[str, Any]
) -> None:
    key = {"session_id": session_id, "kind": kind}
    insert_if_absent(conn, disposal, key)
    conn.execute(update(disposal).filter_by(**key).values(**values))
    if "destroyed" in values:
        comparisons.mark_session(conn, session_id)


def destroyed(conn: Connection, session_id: str, kind: DisposalKind) -> dict[str, Any] | None:
    return get_disposal(conn, session_id, kind).destroyed


def pending(conn: Connection) -> Sequence[DisposalRow]:
    query = select(disposal).where(disposal.c.asked.is_not(None), disposal.c.wiped_at.is_(None))
    return fetch_all(conn, DisposalRow, query.order_by(*disposal.primary_key))


def wiped(conn: Connection) -> Sequence[DisposalRow]:
    return fetch_all(conn, DisposalRow, select(disposal).where(disposal.c.wiped_at.is_not(None)))


def on_hold(conn: Connection, peer_id: str) -> list[str]:
    """Returns the ids of the peer's sessions that have a legal hold here, or may have lost one."""
    sent = select(inbox.c.session_id).filter_by(peer_id=peer_id)
    if gate.reasons(conn):
        return list(conn.scalars(sent.distinct()))
    files, recordings = (
        select(table.c.session_id).where(table.c.hold.is_not(None), table.c.session_id.in_(sent))
        for table in (disposal, kept_recording)
    )
    return [*conn.scalars(files.union(recordings)), *holds.without_report(conn, peer_id)]


def is_held(conn: Connection, session_id: str) -> bool:
    holds = (
        select(table.c.session_id).filter_by(session_id=session_id).where(table.c.hold.is_not(None))
        for table in (disposal, kept_recording)
    )
    return any(conn.scalar(query) for query in holds)


def put_peers_record(conn: Connection, session_id: str, item: str, sealed: str) -> None:
    row = {"session_id": session_id, "item": item, "sealed": sealed}
    insert_if_absent(conn, peer_destruction, row)


def peers_record(conn: Connection, session_id: str, item: str) -> str | None:
    query = select(peer_destruction.c.sealed).filter_by(session_id=session_id, item=item)
    sealed: str | None = conn.scalar(query)
    return sealed
