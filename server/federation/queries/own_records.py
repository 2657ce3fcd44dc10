"""Queries for officers' signed decisions on reports, and detected database inconsistencies."""

from collections.abc import Collection, Sequence
from dataclasses import asdict
from datetime import datetime
from typing import Literal

from sqlalchemy import Connection, delete, insert, select

from server.documents.search.tables import PassageRow, passage
from server.federation.tables import SignedDecision, database_fault, signed_decision
from server.store.rows import fetch_all, fetch_first, insert_if_absent
from server.store.tables.oversight import InboxRow, SummaryRow, inbox, summary

# `access_restored`: entries that this installation's own restore lost, which is no fault.
Part = Literal["figures", "passages", "decision", "access", "access_restored"]


def decision(conn: Connection, session_id: str, sha256: str) -> SignedDecision | None:
    query = select(signed_decision).filter_by(session_id=session_id, sha256=sha256)
    return fetch_first(conn, SignedDecision, query)


def put_decision(conn: Connection, row: SignedDecision) -> None:
    conn.execute(delete(signed_decision).filter_by(session_id=row.session_id, sha256=row.sha256))
    conn.execute(insert(signed_decision).values(**asdict(row)))


def add_fault(conn: Connection, session_id: str, part: Part, now: datetime) -> bool:
    """Records a database inconsistency for a session. Returns False if already recorded."""
    row = {"session_id": session_id, "part": part, "found_at": now}
    return insert_if_absent(conn, database_fault, row)


def faults(conn: Connection, session_id: str) -> dict[Part, datetime]:
    query = select(database_fault).filter_by(session_id=session_id).order_by(database_fault.c.part)
    return {row.part: row.found_at for row in conn.execute(query)}


def summary_of(conn: Connection, session_id: str) -> SummaryRow | None:
    return fetch_first(conn, SummaryRow, select(summary).filter_by(session_id=session_id))


def passages_of(conn: Connection, session_id: str) -> Sequence[PassageRow]:
    return fetch_all(conn, PassageRow, select(passage).filter_by(session_id=session_id))


def reports_of(conn: Connection, peer_id: str, session_ids: Collection[str]) -> list[InboxRow]:
    query = select(inbox).filter_by(peer_id=peer_id).where(inbox.c.session_id.in_(session_ids))
    return fetch_all(conn, InboxRow, query)
