"""Queries for the archive: own and received sessions, fixity checks, filings and numbers."""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass
from datetime import datetime

from sqlalchemy import (
    ColumnElement,
    Connection,
    delete,
    exists,
    func,
    insert,
    literal,
    select,
    true,
)

from server.archive.tables import (
    ArchiveCheckRow,
    DossierNumberRow,
    FilingRow,
    archive_check,
    dossier_number,
    filing,
)
from server.base.access_scope import AccessScope
from server.base.times import vietnam_day
from server.store.accounts.scopes import scope_filter
from server.store.rows import fetch_all, fetch_first, fetch_one, insert_if_absent
from server.store.tables.documents import report
from server.store.tables.meeting import meets_at, session
from server.store.tables.oversight import FollowedHeaderRow, followed, followed_header, inbox
from server.store.tables.people import cell

WHOLE = ""  # stands for the session id in a check of the whole store
_s = session.c
_f = followed.c
_c = archive_check.c
_RECEIVED_SESSIONS = select(
    _f.session_id, _f.peer_id, _f.cell_id, _f.cell_name, _f.title, _f.starts_at, meets_at(followed),
    inbox.c.received_at.label("since"),
).join(inbox, (inbox.c.peer_id == _f.peer_id) & (inbox.c.session_id == _f.session_id))  # fmt: skip
_OWN_SESSIONS = (
    select(_s.id, literal(""), _s.cell_id, cell.c.name, _s.title, _s.starts_at)
    .add_columns(meets_at(session), _s.closed_at)
    .join(cell, cell.c.id == _s.cell_id)
    .where(_s.closed_at.is_not(None))
)
_ARCHIVED_SESSIONS = _RECEIVED_SESSIONS.union_all(_OWN_SESSIONS).subquery()
_with_checks = _ARCHIVED_SESSIONS.outerjoin(
    archive_check, _c.session_id == _ARCHIVED_SESSIONS.c.session_id
)
_ALL = select(_ARCHIVED_SESSIONS, _c.checked_at, _c.faults).select_from(_with_checks)
_LAST_NUMBERS = select(dossier_number.c.year, func.max(dossier_number.c.number)).group_by(
    dossier_number.c.year
)


@dataclass(frozen=True, slots=True)
class ArchivedSession:
    """An ended session with its last integrity check.

    `peer_id` is the installation that reported it, or empty for a local session.
    """

    session_id: str
    peer_id: str
    cell_id: str
    cell_name: str
    title: str
    starts_at: datetime
    meets_at: datetime
    since: datetime  # when it ended, or its report arrived
    checked_at: datetime | None
    faults: list[str] | None


def sessions_of_cell(conn: Connection, cell_id: str) -> Sequence[ArchivedSession]:
    return _sessions(
        conn, _ARCHIVED_SESSIONS.c.cell_id == cell_id, _ARCHIVED_SESSIONS.c.peer_id == ""
    )


def received_sessions(conn: Connection, scope: AccessScope) -> Sequence[ArchivedSession]:
    """Returns the reported sessions that the officer may read."""
    return _sessions(
        conn, _ARCHIVED_SESSIONS.c.peer_id != "", scope_filter(scope, _ARCHIVED_SESSIONS)
    )


def _sessions_without_dossier_number(conn: Connection) -> Sequence[ArchivedSession]:
    sessions = _ARCHIVED_SESSIONS.c
    has_number = exists().where(dossier_number.c.session_id == sessions.session_id)
    query = _ALL.where(~has_number).order_by(sessions.since, sessions.session_id)
    return fetch_all(conn, ArchivedSession, query)


def _sessions(conn: Connection, *which: ColumnElement[bool]) -> Sequence[ArchivedSession]:
    query = _ALL.where(*which).order_by(
        _ARCHIVED_SESSIONS.c.cell_name, _ARCHIVED_SESSIONS.c.starts_at
    )
    return fetch_all(conn, ArchivedSession, query)


def get_session(conn: Connection, session_id: str) -> ArchivedSession | None:
    """Returns an archived session, or None if it has not ended."""
    return fetch_first(
        conn, ArchivedSession, _ALL.where(_ARCHIVED_SESSIONS.c.session_id == session_id)
    )


def due_for_fixity_check(
    conn: Connection, new: datetime, intact: datetime, bad: datetime
) -> list[str]:
    """Returns up to five sessions due for an integrity check.

    The arguments are the cutoff times for unchecked, intact and damaged sessions.
    """
    needs_first_check = _c.checked_at.is_(None) & (_ARCHIVED_SESSIONS.c.since < new)
    is_due = needs_first_check | (_c.checked_at < intact) | (_c.damaged & (_c.checked_at < bad))
    return list(conn.execute(_ALL.where(is_due).limit(5)).scalars())


def record_fixity_check(
    conn: Connection, session_id: str, files: int, faults: list[str], at: datetime
) -> None:
    conn.execute(delete(archive_check).where(_c.session_id == session_id))
    conn.execute(
        insert(archive_check).values(
            session_id=session_id, checked_at=at, files=files, faults=faults, damaged=bool(faults)
        )
    )


def last_full_fixity_check(conn: Connection) -> ArchiveCheckRow | None:
    return fetch_first(conn, ArchiveCheckRow, select(archive_check).filter_by(session_id=WHOLE))


def countersigned_headers(
    conn: Connection, peer_id: str, session_id: str
) -> Sequence[FollowedHeaderRow]:
    query = select(followed_header).filter_by(peer_id=peer_id, session_id=session_id)
    return fetch_all(conn, FollowedHeaderRow, query.order_by(followed_header.c.seq))


def damaged(conn: Connection, limit: int | None = 100) -> Sequence[ArchivedSession]:
    query = _ALL.where(_c.damaged).order_by(_ARCHIVED_SESSIONS.c.since).limit(limit)
    return fetch_all(conn, ArchivedSession, query)


def count_damaged(conn: Connection) -> int:
    return conn.execute(select(func.count(_c.session_id)).where(_c.damaged)).scalar_one()


@dataclass(frozen=True, slots=True)
class ArchiveTotals:
    sessions: int
    waiting: int
    files: int
    last_at: datetime | None


def archive_totals(conn: Connection, asked: datetime | None) -> ArchiveTotals:
    checked_count = func.count(_c.checked_at).filter(_c.checked_at >= asked if asked else true())
    query = select(
        func.count().label("sessions"),
        (func.count() - checked_count).label("waiting"),
        func.coalesce(func.sum(_c.files), 0).label("files"),
        func.max(_c.checked_at).label("last_at"),
    )
    return fetch_one(conn, ArchiveTotals, query.select_from(_with_checks))


def report_files(conn: Connection, session_id: str) -> dict[str, str]:
    """Maps the blob names of a session's report files to their hashes."""
    rows = conn.execute(select(report).where(report.c.session_id == session_id))
    return {row.blob: row.sha256 for row in rows}


def add_filing(conn: Connection, session_id: str, values: Mapping[str, object]) -> None:
    insert_if_absent(conn, filing, {"session_id": session_id, **values})


def filings(conn: Connection, session_id: str) -> Sequence[FilingRow]:
    query = select(filing).where(filing.c.session_id == session_id).order_by(filing.c.at)
    return fetch_all(conn, FilingRow, query)


def transferred(conn: Connection) -> dict[str, FilingRow]:
    """Returns, by session, the latest record of a transfer to the historical archive."""
    query = select(filing).where(filing.c.place == "archive").order_by(filing.c.at)
    return {row.session_id: row for row in fetch_all(conn, FilingRow, query)}


def number_new_dossiers(conn: Connection) -> None:
    """Gives each ended session that has no number the next one of the year in which it was held."""
    # Rows are skipped if another process took their numbers meanwhile, so this looks again.
    while sessions := _sessions_without_dossier_number(conn):
        last_numbers = Counter(dict(conn.execute(_LAST_NUMBERS).all()))
        rows = []
        for ended in sessions:
            year = vietnam_day(ended.meets_at).year
            last_numbers[year] += 1
            rows.append(asdict(DossierNumberRow(ended.session_id, year, last_numbers[year])))
        insert_if_absent(conn, dossier_number, *rows)


def restore_dossier_number(conn: Connection, number: DossierNumberRow) -> None:
    """Takes back a number that a restore lost, unless it or its session is already listed."""
    insert_if_absent(conn, dossier_number, asdict(number))


def dossier_number_of(conn: Connection, session_id: str) -> DossierNumberRow | None:
    query = select(dossier_number).filter_by(session_id=session_id)
    return fetch_first(conn, DossierNumberRow, query)


def dossier_numbers(conn: Connection) -> dict[str, DossierNumberRow]:
    rows = fetch_all(conn, DossierNumberRow, select(dossier_number))
    return {row.session_id: row for row in rows}
