"""Queries for the secret votes of which the upper committee's server is a trustee."""

from collections.abc import Collection
from dataclasses import asdict
from datetime import datetime

from sqlalchemy import Connection, exists, select, update

from server.secret_ballots.tables import CommitteeBox, box_ballot, committee_box
from server.store.rows import fetch_all, fetch_first, insert_if_absent
from server.store.tables.oversight import followed, followed_header

c = committee_box.c
WITH_PART = ("keying", "signed")


def add(conn: Connection, row: CommitteeBox) -> None:
    insert_if_absent(conn, committee_box, asdict(row))


def get(conn: Connection, box: str, lock: bool = False) -> CommitteeBox | None:
    query = select(committee_box).where(c.id == box)
    return fetch_first(conn, CommitteeBox, query.with_for_update() if lock else query)


def change(conn: Connection, box: str, **values: object) -> None:
    conn.execute(update(committee_box).where(c.id == box).values(values))


def of_session(conn: Connection, peer_id: str, session_id: str) -> list[CommitteeBox]:
    query = select(committee_box).filter_by(peer_id=peer_id, session_id=session_id)
    return fetch_all(conn, CommitteeBox, query.order_by(c.created_at))


def uncounted(conn: Connection) -> dict[tuple[str, str], bool]:
    """Maps each (peer, session) with a signed, uncounted box to whether it has any ballot."""
    has_ballot = exists().where(box_ballot.c.box == c.id).label("has_ballot")
    query = select(c.peer_id, c.session_id, has_ballot).where(c.stage == "signed")
    rows = conn.execute(query.order_by(c.created_at))
    return {(row.peer_id, row.session_id): row.has_ballot for row in rows}


def abandoned(conn: Connection, ended: Collection[str], before: datetime) -> list[str]:
    """Returns boxes whose key should be erased: made before `before`, or their session ended."""
    session = (followed.c.peer_id == c.peer_id) & (followed.c.session_id == c.session_id)
    query = select(c.id).select_from(committee_box.join(followed, session))
    over = followed.c.stage.in_(ended) | (c.created_at < before)
    return list(conn.scalars(query.where(c.stage.in_(WITH_PART), over)))


def countersigned_headers(conn: Connection, peer_id: str, session_id: str) -> list[str]:
    """Returns a session's countersigned log headers as JSON texts, in order."""
    query = select(followed_header.c.header).filter_by(peer_id=peer_id, session_id=session_id)
    return list(conn.scalars(query.order_by(followed_header.c.seq)))
