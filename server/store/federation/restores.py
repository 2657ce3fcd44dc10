"""Queries for restores from a backup: this installation's own, and those that cells declared.

A restore loses what was written after the backup. A cell therefore asks its upper committees
for the sessions that they hold. The restore is "unsettled" until every committee has given a
complete answer, and document numbering is blocked until the committees have answered.
"""

from collections.abc import Sequence
from dataclasses import asdict, dataclass
from datetime import datetime, timedelta

from sqlalchemy import Connection, delete, insert, select

from server.base.times import from_text, to_text
from server.store import changes, comparisons, key_values
from server.store.federation import peers
from server.store.rows import fetch_all
from server.store.tables.documents import issued_document
from server.store.tables.federation import DeclaredRestore, recovered_session, restore_statement
from server.store.tables.meeting import session
from server.store.tables.oversight import InboxRow, followed, inbox
from server.store.tables.recordings import kept_recording, recording

# The state of a restore is stored under these keys of `key_values`, because that table exists in
# the backups of every release.
# The first three keys each hold a list of pairs [time of the backup, time of the restore].
RESTORES = "restores"
TAKEOVERS = "takeovers"  # the second time is that of the command `chibo take-over`
UNSETTLED = "restore_unsettled"  # restores after which a cell still has sessions to fetch
# This flag is set while document numbering is blocked.
NUMBERS_WAIT = "numbers_wait"
# This prefix, followed by a committee's id, is the key of that committee's `RestoreAnswer`.
ANSWER = "restore_answer/"

# A session's log and recording can still grow for this long after the session has closed.
GROWTH_AFTER_CLOSE = timedelta(minutes=10)


@dataclass(frozen=True, slots=True)
class Restore:
    """A restore from backup. Data written between the two times was lost."""

    backup_at: datetime
    restored_at: datetime

    def covers(self, time: datetime) -> bool:
        return self.backup_at <= time <= self.restored_at


@dataclass(frozen=True, slots=True)
class RestoreAnswer:
    """The outcome of recovering sessions from a committee after a restore."""

    # False only in answers stored by earlier releases. That committee is asked again.
    complete: bool
    recovered: int = 0  # the number of sessions
    failed: Sequence[str] = ()  # titles of the sessions that could not be recovered
    unreported: Sequence[str] = ()  # titles of the sessions of which the committee has no report


def append(conn: Connection, name: str, restore: Restore) -> None:
    """Adds the restore to the list under the key `name`."""
    times = [to_text(restore.backup_at), to_text(restore.restored_at)]
    key_values.put(conn, name, [*_stored_time_pairs(conn, name), times], restore.restored_at)


def _stored_time_pairs(conn: Connection, name: str) -> list[list[str]]:
    entry = key_values.get(conn, name)
    if entry is None:
        return []
    time_pairs, _stored_at = entry
    return list(time_pairs)


def record_own(conn: Connection, restore: Restore, is_cell: bool) -> None:
    """Records a restore of this installation, and discards the answers to any earlier one."""
    append(conn, RESTORES, restore)
    if is_cell:
        append(conn, UNSETTLED, restore)
    for peer_id in answers(conn):
        key_values.forget(conn, ANSWER + peer_id)
    comparisons.forget_progress(conn)
    key_values.set_flag(conn, NUMBERS_WAIT, is_cell, restore.restored_at)


def own(conn: Connection, name: str = RESTORES) -> list[Restore]:
    """Returns this installation's restores from the list under the key `name`, oldest first."""
    return [
        Restore(from_text(backup_at), from_text(restored_at))
        for backup_at, restored_at in _stored_time_pairs(conn, name)
    ]


def answers(conn: Connection) -> dict[str, RestoreAnswer]:
    """Returns the outcome of recovering sessions from each committee after a restore, by id."""
    stored_answers = key_values.with_prefix(conn, ANSWER)
    return {peer_id: RestoreAnswer(**value) for peer_id, value in stored_answers.items()}


def numbers_wait(conn: Connection, cell_id: str | None = None) -> bool:
    """Returns whether document numbering is blocked after a restore, for any cell or this one.

    A cell waits for the committees of its sessions, or for all if it has none.
    """
    if key_values.get(conn, NUMBERS_WAIT) is None:
        return False
    awaited_ids = _committee_ids(conn) - answers(conn).keys()
    query = select(session.c.committee_id).filter_by(cell_id=cell_id).distinct()
    cell_committee_ids = set(conn.scalars(query)) - {""}  # empty in a session without a committee
    if cell_committee_ids:
        awaited_ids &= cell_committee_ids
    return bool(awaited_ids)


def _committee_ids(conn: Connection) -> set[str]:
    return {peer.id for peer in peers.committees(conn)}


def session_numbers_wait(conn: Connection, session_id: str) -> bool:
    return numbers_wait(conn, conn.scalar(select(session.c.cell_id).filter_by(id=session_id)))


def record_answer(conn: Connection, peer_id: str, answer: RestoreAnswer, now: datetime) -> None:
    """Stores what was recovered from a committee after a restore, unblocking document numbers."""
    key_values.put(conn, ANSWER + peer_id, asdict(answer), now)
    changes.note(conn, session.name)  # wakes the job that prepares reports
    if not numbers_wait(conn):
        release_numbers(conn)
    if _committee_ids(conn) <= _settled_committee_ids(conn):
        key_values.forget(conn, UNSETTLED)


def _settled_committee_ids(conn: Connection) -> set[str]:
    """Returns the committees that have given a complete answer since the last restore."""
    return {peer_id for peer_id, answer in answers(conn).items() if answer.complete}


def unsettled_with(conn: Connection, peer_id: str) -> list[Restore]:
    """Returns our restores from backup that are not yet reconciled with this committee."""
    unsettled_restores = own(conn, UNSETTLED)
    if unsettled_restores and peer_id in _settled_committee_ids(conn):
        return []
    return unsettled_restores


def release_numbers(conn: Connection) -> None:
    key_values.forget(conn, NUMBERS_WAIT)
    changes.note(conn, session.name)


def mark_recovered(conn: Connection, session_id: str, now: datetime) -> None:
    """Records that a session was recovered from a committee.

    Its recording counts as lost unless it had finished before the oldest unsettled backup.
    """
    if is_recovered(conn, session_id):
        return
    query = select(recording.c.finished_at).filter_by(session_id=session_id)
    finished_at = conn.execute(query).scalar()
    is_lost = finished_at is None or finished_at > own(conn, UNSETTLED)[0].backup_at
    values = {"session_id": session_id, "recording_lost": is_lost, "recovered_at": now}
    conn.execute(insert(recovered_session).values(**values))


def is_recovered(conn: Connection, session_id: str) -> bool:
    query = select(recovered_session).filter_by(session_id=session_id)
    return conn.execute(query).first() is not None


def is_recording_lost(conn: Connection, session_id: str) -> bool:
    """Returns whether a restore left the session's recording missing or incomplete."""
    query = select(recovered_session.c.recording_lost).filter_by(session_id=session_id)
    return bool(conn.execute(query).scalar())


def mark_recording_lost(conn: Connection, session_id: str) -> None:
    statement = recovered_session.update().filter_by(session_id=session_id)
    conn.execute(statement.values(recording_lost=True))


def mark_recording_returned(
    conn: Connection, session_id: str, missing: Sequence[str], now: datetime
) -> None:
    conn.execute(delete(recovered_session).filter_by(session_id=session_id))
    values = {"recording_lost": False, "missing_files": missing, "recovered_at": now}
    conn.execute(insert(recovered_session).values(session_id=session_id, **values))


def missing_files(conn: Connection, session_id: str) -> set[str]:
    """Returns the files of a recording that a restore lost and the committee could not return."""
    query = select(recovered_session.c.missing_files).filter_by(session_id=session_id)
    return set(conn.scalar(query) or ())


def in_doubt(conn: Connection, session_ids: Sequence[str]) -> set[str]:
    """Returns those of the sessions whose log an unsettled restore may have cut short.

    Such a session may have been running between the backup and the restore, and its committee
    has not yet given a complete answer.
    """
    unsettled_restores = own(conn, UNSETTLED)
    if not unsettled_restores:
        return set()
    gap_start = unsettled_restores[0].backup_at - GROWTH_AFTER_CLOSE
    gap_end = unsettled_restores[-1].restored_at
    was_opened = session.c.opened_at < gap_end
    # The opening itself may be among the lost entries, so a session that was due counts too.
    was_due = (session.c.starts_at < gap_end) & (session.c.convened_at < gap_end)
    was_not_closed = session.c.closed_at.is_(None) | (session.c.closed_at > gap_start)
    query = select(session.c.id).where(
        session.c.id.in_(session_ids),
        was_opened | was_due,
        session.c.committee_id.not_in(_settled_committee_ids(conn)),
        was_not_closed,
    )
    return set(conn.scalars(query))


def not_to_countersign(conn: Connection, session_ids: Sequence[str]) -> set[str]:
    """Returns the sessions not to send for countersigning, as a restore may have lost entries."""
    query = select(recovered_session.c.session_id)
    recovered_rows = conn.execute(query.where(recovered_session.c.session_id.in_(session_ids)))
    return {*recovered_rows.scalars(), *in_doubt(conn, session_ids)}


# The queries below run at the upper committee, when a cell has declared a restore.


def declared(conn: Connection, peer_id: str) -> list[DeclaredRestore]:
    """Returns the restores that a peer has declared, oldest first."""
    query = select(restore_statement).filter_by(peer_id=peer_id)
    return fetch_all(conn, DeclaredRestore, query.order_by(restore_statement.c.restored))


def add_declared(conn: Connection, restore: DeclaredRestore) -> None:
    conn.execute(insert(restore_statement).values(**asdict(restore)))


def reports_changed_since(conn: Connection, peer_id: str, since: datetime) -> list[InboxRow]:
    """Returns a peer's reports that arrived, or got a document, since then; oldest first."""
    sessions_with_new_documents = select(issued_document.c.session_id).where(
        issued_document.c.peer_id == peer_id, issued_document.c.received_at >= since
    )
    has_changed = (inbox.c.received_at >= since) | inbox.c.session_id.in_(
        sessions_with_new_documents
    )
    query = select(inbox).filter_by(peer_id=peer_id).where(has_changed)
    return fetch_all(conn, InboxRow, query.order_by(inbox.c.number))


def cells_certificates(conn: Connection, peer_id: str) -> list[str]:
    """Returns the certificates under which that installation destroyed recordings, as JSON."""
    is_from_peer = kept_recording.c.session_id.in_(
        select(inbox.c.session_id).filter_by(peer_id=peer_id)
    )
    certificates = conn.execute(
        select(kept_recording.c.cells_certificate).where(is_from_peer)
    ).scalars()
    return [certificate for certificate in certificates if certificate]


def unreported_since(conn: Connection, peer_id: str, since: datetime) -> list[str]:
    """Returns the titles of a peer's sessions that ran since then and have no report."""
    reported_ids = select(inbox.c.session_id).filter_by(peer_id=peer_id)
    query = select(followed).filter_by(peer_id=peer_id)
    query = query.where(followed.c.heard_at >= since, followed.c.session_id.not_in(reported_ids))
    return [row.title for row in conn.execute(query) if row.status.get("opened")]
