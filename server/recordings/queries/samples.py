"""Queries for the results of the committee's analysis of recording samples."""

from collections.abc import Mapping
from dataclasses import asdict, dataclass
from datetime import datetime, timedelta

from sqlalchemy import Connection, Subquery, and_, delete, func, insert, or_, select, union

from server.recordings.tables import recording_sample as sample
from server.store.archive import retention
from server.store.federation import verdicts
from server.store.rows import fetch_first
from server.store.tables.federation import peer
from server.store.tables.oversight import inbox
from server.store.tables.recordings import handed_file

Results = Mapping[str, Mapping[str, str]]
RECENT = timedelta(days=3)  # files that came earlier cause no second sample


@dataclass(frozen=True, slots=True)
class HeldRecording:
    peer_id: str
    session_id: str
    files: int  # segments held here


def next_due(conn: Connection, now: datetime, settled: datetime) -> HeldRecording | None:
    """Returns the newest recording to sample: one with new files, or due for a retry.

    The first sample is taken as soon as no file is awaited; any other once none has come since
    `settled`.
    """
    file = handed_file.c
    candidates = _candidates(now)
    its_segments = and_(
        file.peer_id == candidates.c.peer_id,
        file.session_id == candidates.c.session_id,
        file.turn >= 0,  # not the manifest
    )
    held = (
        select(
            *candidates.c,
            func.count(file.kept_at).label("files"),
            func.count(func.coalesce(file.kept_at, file.refused_at)).label("answered"),
            func.count().label("wanted"),
            func.max(file.kept_at).label("last_at"),
        )
        # An outer join makes SQLite begin with the candidates.
        .outerjoin_from(candidates, handed_file, its_segments)
        .group_by(*candidates.c)
        .subquery()
    )
    same = and_(sample.c.peer_id == held.c.peer_id, sample.c.session_id == held.c.session_id)
    due = or_(
        and_(sample.c.files.is_(None), held.c.answered == held.c.wanted),
        and_(func.coalesce(sample.c.files, 0) < held.c.files, held.c.last_at <= settled),
        sample.c.retry_at <= now,
    )
    query = select(held.c.peer_id, held.c.session_id, held.c.files).outerjoin(sample, same)
    query = query.where(held.c.files > 0, due).order_by(held.c.last_at.desc()).limit(1)
    return fetch_first(conn, HeldRecording, query)


def _candidates(now: datetime) -> Subquery:
    """Selects the sessions that may be due, so that an archive's millions of files are not read."""
    file = handed_file.c
    same = and_(sample.c.peer_id == inbox.c.peer_id, sample.c.session_id == inbox.c.session_id)
    return union(
        select(inbox.c.peer_id, inbox.c.session_id)
        .outerjoin(sample, same)
        .where(or_(sample.c.files.is_(None), sample.c.retry_at <= now)),
        select(file.peer_id, file.session_id).where(
            file.peer_id.in_(select(peer.c.id)),  # the index begins with the peer
            file.kept_at > now - RECENT,
        ),
    ).subquery()


def put(conn: Connection, copy: HeldRecording, latest: Results, retry_at: datetime | None) -> None:
    """Stores a recording sample's results, unless destroyed. Empty results keep the old ones."""
    before = results(conn, copy.peer_id, copy.session_id)
    conn.execute(delete(sample).filter_by(peer_id=copy.peer_id, session_id=copy.session_id))
    if retention.destroyed(conn, copy.session_id):
        return
    latest = latest or before or {}
    conn.execute(insert(sample).values(**asdict(copy), results=latest, retry_at=retry_at))
    if latest != before:
        verdicts.mark_stale(conn, copy.peer_id, copy.session_id)


def results(conn: Connection, peer_id: str, session_id: str) -> Results | None:
    """Returns a recording's sample results: None if never tried, empty if all attempts failed."""
    query = select(sample.c.results).filter_by(peer_id=peer_id, session_id=session_id)
    return conn.execute(query).scalar()


def forget(conn: Connection, session_id: str) -> None:
    conn.execute(delete(sample).where(sample.c.session_id == session_id))
