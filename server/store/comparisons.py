"""Tracks which records ("subjects") must be synchronised with a peer, and the progress made."""

import time
from collections.abc import Collection, Mapping, Sequence
from dataclasses import asdict, dataclass, replace
from datetime import datetime
from typing import Any

from sqlalchemy import Connection, Insert, Select, bindparam, delete, literal, select, true

from server.store import changes, key_values
from server.store.rows import dialect_insert
from server.store.tables.federation import changed_subject, outbox, peer
from server.store.tables.oversight import inbox

PREFIX = "comparison/"  # followed by a peer's id, this is the key of that peer's `Progress`
RESTARTED = "comparison_restarted"  # a topic that wakes jobs


@dataclass(frozen=True, slots=True)
class Progress:
    """Progress of data synchronisation with a peer. A `sequence` mismatch reveals a restore."""

    sequence: int = 0
    cursor: str = ""  # the last subject of the archive that was compared
    restarted: str = ""  # when the last comparison of everything began

    def after(self, page: Sequence[str], size: int) -> Progress:
        """Advances the cursor past this page, wrapping to the start after a short last page."""
        return replace(self, cursor=page[-1] if len(page) == size else "")


def mark_changed(conn: Connection, peer_id: str, *subjects: str) -> None:
    """Marks record ids as needing a sync with a peer. Call it in the changing transaction."""
    row = {"peer_id": peer_id, "stamp": _new_stamp()}
    if subjects:
        conn.execute(_upsert(conn), [row | {"subject": subject} for subject in subjects])


def mark_for_all_peers(conn: Connection, subject: str) -> None:
    """Marks a record as needing a sync with every confirmed peer, in a single statement."""
    rows = select(peer.c.id, literal(subject), literal(_new_stamp()))
    confirmed_peer_rows = rows.where(peer.c.confirmed_at.is_not(None))
    conn.execute(_upsert(conn).from_select(["peer_id", "subject", "stamp"], confirmed_peer_rows))


def _new_stamp() -> int:
    return time.time_ns() // 1000


def _upsert(conn: Connection) -> Insert:
    insert = dialect_insert(conn.dialect.name, changed_subject)
    return insert.on_conflict_do_update(
        index_elements=["peer_id", "subject"], set_={"stamp": insert.excluded.stamp}
    )


def mark_session(conn: Connection, session_id: str) -> None:
    """Marks a session as needing a sync with its peer. Does nothing before it has a report."""
    receiving_peers = select(outbox.c.peer_id).filter_by(session_id=session_id, kind="report")
    sending_peers = select(inbox.c.peer_id).filter_by(session_id=session_id)
    for peer_id in conn.scalars(receiving_peers.union(sending_peers)).all():
        mark_changed(conn, peer_id, session_id)


def mark_all(conn: Connection, peer_id: str, ids: Select[Any]) -> None:
    """Marks all these record ids as needing a sync, at a lower priority than new changes."""
    # SQLite needs the WHERE to parse ON CONFLICT after a SELECT.
    rows = select(literal(peer_id), ids.subquery(), literal(0)).where(true())
    insert = dialect_insert(conn.dialect.name, changed_subject)
    conn.execute(insert.from_select(["peer_id", "subject", "stamp"], rows).on_conflict_do_nothing())


def changed(conn: Connection, peer_id: str, limit: int) -> dict[str, int]:
    """Returns the `limit` latest record ids to sync with a peer, with stamps, oldest first."""
    query = select(changed_subject).filter_by(peer_id=peer_id)
    rows = conn.execute(query.order_by(changed_subject.c.stamp.desc()).limit(limit)).all()
    return {row.subject: row.stamp for row in reversed(rows)}


def forget_changes(conn: Connection, peer_id: str, compared_stamps: Mapping[str, int]) -> None:
    """Clears the needs-sync marks of these records, unless they have changed again."""
    row_filter = {"peer_id": peer_id, "subject": bindparam("id"), "stamp": bindparam("compared")}
    if rows := [{"id": subject, "compared": stamp} for subject, stamp in compared_stamps.items()]:
        conn.execute(delete(changed_subject).filter_by(**row_filter), rows)


def is_unsettled(conn: Connection, peer_id: str, session_id: str, kinds: Collection[str]) -> bool:
    """Whether a session awaits a sync with the peer, or has untried messages of these kinds."""
    change_marks = select(changed_subject).filter_by(peer_id=peer_id, subject=session_id)
    untried_messages = select(outbox).filter_by(session_id=session_id, attempts=0)
    has_pending_work = (
        change_marks.exists() | untried_messages.where(outbox.c.kind.in_(kinds)).exists()
    )
    return bool(conn.scalar(select(has_pending_work)))


def progress(conn: Connection, peer_id: str) -> Progress | None:
    entry = key_values.get(conn, PREFIX + peer_id)
    if entry is None:
        return None
    fields, _stored_at = entry
    return Progress(**fields)


def last_restart(conn: Connection, peer_id: str) -> str:
    return (progress(conn, peer_id) or Progress()).restarted


def put_progress(conn: Connection, peer_id: str, value: Progress, now: datetime) -> None:
    key_values.put(conn, PREFIX + peer_id, asdict(value), now)


def restart(conn: Connection, peer_id: str, now: datetime) -> Progress:
    changes.note(conn, RESTARTED)
    new_progress = Progress(restarted=now.isoformat())
    put_progress(conn, peer_id, new_progress, now)
    return new_progress


def forget_progress(conn: Connection) -> None:
    """Resets sync progress with all peers and drops queued sync messages, after a restore."""
    for peer_id in key_values.with_prefix(conn, PREFIX):
        key_values.forget(conn, PREFIX + peer_id)
    conn.execute(delete(outbox).where(outbox.c.subject.is_not(None)))
