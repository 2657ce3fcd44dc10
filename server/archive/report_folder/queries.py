"""Queries for what the report folder still lacks, and for what was written there."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from sqlalchemy import Connection, exists, select

from server.archive.tables import folder_entry
from server.federation.tables import SignedDecision, signed_decision
from server.store.rows import fetch_all, fetch_first, insert_if_absent
from server.store.tables.oversight import former_decision, inbox, inbox_former

_VERSION_COLUMNS = ("peer_id", "session_id", "sha256", "blob", "receipt", "received_at")
_VERSIONS = (
    select(*inbox.c[_VERSION_COLUMNS])
    .union_all(select(*inbox_former.c[_VERSION_COLUMNS]))
    .subquery()
)
_DECISION_COLUMNS = tuple(signed_decision.c.keys())
_DECISIONS = (
    select(*former_decision.c[_DECISION_COLUMNS])
    .union_all(select(*signed_decision.c[_DECISION_COLUMNS]))
    .subquery()
)


@dataclass(frozen=True, slots=True)
class ReportVersion:
    peer_id: str
    session_id: str
    sha256: str
    blob: str
    receipt: str
    received_at: datetime


def unwritten_reports(conn: Connection) -> Sequence[ReportVersion]:
    is_written = exists().where(folder_entry.c.source == _VERSIONS.c.sha256)
    query = select(_VERSIONS).where(~is_written).order_by(_VERSIONS.c.received_at)
    return fetch_all(conn, ReportVersion, query)


def unwritten_decisions(conn: Connection) -> Sequence[SignedDecision]:
    """Leaves out decisions from before release 0.3.0, which have no signature."""
    is_written = exists().where(folder_entry.c.source == _DECISIONS.c.signature)
    query = select(_DECISIONS).where(_DECISIONS.c.signature != "", ~is_written)
    return fetch_all(conn, SignedDecision, query)


def report_version(conn: Connection, session_id: str, sha256: str) -> ReportVersion | None:
    query = select(_VERSIONS).filter_by(session_id=session_id, sha256=sha256)
    return fetch_first(conn, ReportVersion, query)


def written_names(conn: Connection) -> set[str]:
    return set(conn.scalars(select(folder_entry.c.name)))


def add_entry(conn: Connection, source: str, name: str, now: datetime) -> bool:
    """Records that an entry was written. Returns whether its name is new.

    One name can have two sources, because a decision is signed again after a restore.
    """
    is_known = conn.scalar(select(exists().where(folder_entry.c.name == name)))
    row = {"source": source, "name": name, "written_at": now}
    return insert_if_absent(conn, folder_entry, row) and not is_known
