"""Queries for encrypted ballots, which are stored outside the log and keyed by hash."""

from collections.abc import Collection
from datetime import datetime

from sqlalchemy import ColumnElement, Connection, delete, func, select, update

from server.base.times import from_text
from server.federation.queries.holdings import Held, Ids
from server.secret_ballots.tables import box_ballot
from server.store.archive import disposals
from server.store.rows import insert_if_absent, one_of
from server.store.tables.accounts import audit
from server.store.tables.meeting import cell_box
from server.verify.files.box_proofs import EXPIRING_FORM as EXPIRING_FORM
from server.verify.files.box_proofs import BallotDestruction

c = box_ballot.c
EXPIRY_ACTION = "disposal.ballots"  # in the security log
_LAST_RECEIVED = func.max(c.received_at).label("last_at")
_EXPIRING = c.counted & (c.form == EXPIRING_FORM)
_NEEDS_APPROVAL = c.counted & (c.form != EXPIRING_FORM)


def add(conn: Connection, session_id: str, box: str, digest: str, text: str, now: datetime) -> None:
    """Stores an encrypted ballot, unless its ballot box already has it."""
    row = {"session_id": session_id, "box": box, "hash": digest, "text": text}
    insert_if_absent(conn, box_ballot, {**row, "received_at": now, "counted": False})


def _texts(conn: Connection, *where: ColumnElement[bool]) -> dict[str, str]:
    rows = conn.execute(select(c.hash, c.text).where(*where).order_by(c.hash))
    return {row.hash: row.text for row in rows}


def of_box(conn: Connection, box: str, only: Collection[str] | None = None) -> dict[str, str]:
    """Returns a box's ballots by hash, optionally limited to the hashes in `only`."""
    return _texts(conn, c.box == box, *([] if only is None else [c.hash.in_(only)]))


def of_session(conn: Connection, session_id: str) -> dict[str, str]:
    """Returns a session's counted ballots by hash; empty after their destruction."""
    return _texts(conn, c.session_id == session_id, c.counted)


def hashes(conn: Connection, box: str) -> set[str]:
    return set(conn.scalars(select(c.hash).where(c.box == box)))


def keep_counted(conn: Connection, box: str, counted: Collection[str], form: str = "") -> None:
    """Marks these ballots as counted, with their slip's form, and deletes the box's other ones."""
    marking = update(box_ballot).where(c.box == box, c.hash.in_(counted))
    conn.execute(marking.values(counted=True, form=form))
    drop_box(conn, box)


def drop_box(conn: Connection, box: str) -> None:
    """Deletes a box's uncounted ballots."""
    conn.execute(delete(box_ballot).where(c.box == box, ~c.counted))


def drop_uncounted(conn: Connection, before: datetime) -> None:
    """Deletes old ballots of boxes that were never counted, and on which no work is left."""
    is_finished = c.box.not_in(select(cell_box.c.id))
    conn.execute(delete(box_ballot).where(~c.counted, c.received_at < before, is_finished))


def expiring_sessions(conn: Connection) -> dict[str, datetime]:
    """Returns the sessions that have ballots of a classification, with the time of the last."""
    query = select(c.session_id, _LAST_RECEIVED).where(_EXPIRING).group_by(c.session_id)
    return {row.session_id: row.last_at for row in conn.execute(query)}


def drop_expiring(conn: Connection, session_id: str) -> int:
    """Deletes a session's ballots, except those whose destruction needs an approval."""
    return conn.execute(
        delete(box_ballot).where(c.session_id == session_id, ~_NEEDS_APPROVAL)
    ).rowcount


def kept_forms(conn: Connection, session_id: str) -> set[str]:
    """Returns the forms of the session's ballots whose destruction needs an approval."""
    return set(
        conn.scalars(select(c.form).where(c.session_id == session_id, _NEEDS_APPROVAL).distinct())
    )


def drop_session(conn: Connection, session_id: str) -> int:
    return conn.execute(delete(box_ballot).where(c.session_id == session_id)).rowcount


def destructions(conn: Connection, session_id: str) -> list[BallotDestruction]:
    """Returns this installation's records of having destroyed ballots of a session."""
    expiries = select(audit.c.at).filter_by(action=EXPIRY_ACTION, subject=session_id)
    records = [BallotDestruction(at, automatic=True) for at in conn.scalars(expiries)]
    if approved := disposals.destroyed(conn, session_id, "ballots"):
        records.append(BallotDestruction(from_text(approved["time"]), automatic=False))
    return records


def counted_ballots(conn: Connection, _peer_id: str, sessions: Ids) -> Held:
    c = box_ballot.c
    query = select(c.session_id, func.count()).where(one_of(c.session_id, sessions), c.counted)
    rows = conn.execute(query.group_by(c.session_id))
    return [(session_id, f"{count:09}") for session_id, count in rows]
