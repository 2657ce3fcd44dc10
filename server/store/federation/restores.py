"""Queries for restores from a backup: this installation's own, and those that cells declared."""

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

# Keys of `key_values`, which a backup of every release has.
RESTORES = "restores"  # each as [the backup's time, the restore's time]
TAKEOVERS = "takeovers"  # each as [the backup's time, the time of `chibo take-over`]
UNSETTLED = "restore_unsettled"  # a cell has not yet fetched what the committee holds
NUMBERS_WAIT = "numbers_wait"  # document numbering is blocked meanwhile
ANSWER = "restore_answer/"  # key prefix; a committee's id follows
UNRECORDED_DEPARTURES = "restore_unrecorded_departures"  # the backup's release recorded none
FIRST_SCHEMA_WITH_REVOCATIONS = "0062"
SETTLING = timedelta(minutes=10)  # after its close, a session's log and recording still grow


@dataclass(frozen=True, slots=True)
class Restore:
    """A restore from backup. Data written between the two times was lost."""

    backup_at: datetime
    restored_at: datetime

    def covers(self, time: datetime) -> bool:
        return self.backup_at <= time <= self.restored_at


@dataclass(frozen=True, slots=True)
class RestoreAnswer:
    """The outcome of recovering sessions from a committee after a restore; lists hold titles."""

    complete: bool  # False: an older committee, which only showed that it has nothing newer
    recovered: int = 0
    failed: Sequence[str] = ()
    unreported: Sequence[str] = ()


def append(conn: Connection, name: str, restore: Restore) -> None:
    times = [to_text(restore.backup_at), to_text(restore.restored_at)]
    before = key_values.get(conn, name)
    key_values.put(conn, name, [*(before[0] if before else ()), times], restore.restored_at)


def record_own(conn: Connection, restore: Restore, is_cell: bool) -> None:
    for name in (RESTORES, UNSETTLED) if is_cell else (RESTORES,):
        append(conn, name, restore)
    for peer_id in answers(conn):
        key_values.forget(conn, ANSWER + peer_id)
    comparisons.forget_progress(conn)
    key_values.set_flag(conn, NUMBERS_WAIT, is_cell, restore.restored_at)


def record_backup_schema(conn: Connection, schema: str, now: datetime) -> None:
    is_too_old = schema < FIRST_SCHEMA_WITH_REVOCATIONS
    key_values.set_flag(conn, UNRECORDED_DEPARTURES, is_too_old, now)


def backup_records_departures(conn: Connection) -> bool:
    """Returns whether the release that made the restored backup sent departures to its peers."""
    return key_values.get(conn, UNRECORDED_DEPARTURES) is None


def own(conn: Connection, name: str = RESTORES) -> list[Restore]:
    """Returns our restores from backup, oldest first; `UNSETTLED` selects unreconciled ones."""
    stored = key_values.get(conn, name)
    return [Restore(*map(from_text, times)) for times in stored[0]] if stored else []


def answers(conn: Connection) -> dict[str, RestoreAnswer]:
    """Returns the outcome of recovering sessions from each committee after a restore, by id."""
    stored = key_values.with_prefix(conn, ANSWER)
    return {peer_id: RestoreAnswer(**value) for peer_id, value in stored.items()}


def numbers_wait(conn: Connection, cell_id: str | None = None) -> bool:
    """Returns whether document numbering is blocked after a restore, for any cell or this one.

    A cell waits for the committees of its sessions, or for all if it has none.
    """
    if key_values.get(conn, NUMBERS_WAIT) is None:
        return False
    silent = {peer.id for peer in peers.committees(conn)} - answers(conn).keys()
    bound = select(session.c.committee_id).filter_by(cell_id=cell_id).distinct()
    own_committees = set(conn.scalars(bound)) - {""}
    return bool(silent & own_committees if own_committees else silent)


def session_numbers_wait(conn: Connection, session_id: str) -> bool:
    return numbers_wait(conn, conn.scalar(select(session.c.cell_id).filter_by(id=session_id)))


def record_answer(conn: Connection, peer_id: str, answer: RestoreAnswer, now: datetime) -> None:
    """Stores what was recovered from a committee after a restore, unblocking document numbers."""
    key_values.put(conn, ANSWER + peer_id, asdict(answer), now)
    changes.note(conn, session.name)  # wakes the job that prepares reports
    if not numbers_wait(conn):
        release_numbers(conn)
    if {peer.id for peer in peers.committees(conn)} <= _settled(conn):
        key_values.forget(conn, UNSETTLED)


def _settled(conn: Connection) -> set[str]:
    return {peer_id for peer_id, answer in answers(conn).items() if answer.complete}


def unsettled_with(conn: Connection, peer_id: str) -> list[Restore]:
    """Returns our restores from backup that are not yet reconciled with this committee."""
    unsettled = own(conn, UNSETTLED)
    return [] if unsettled and peer_id in _settled(conn) else unsettled


def release_numbers(conn: Connection) -> None:
    key_values.forget(conn, NUMBERS_WAIT)
    changes.note(conn, session.name)


def mark_recovered(conn: Connection, session_id: str, now: datetime) -> None:
    if is_recovered(conn, session_id):
        return
    ended = conn.execute(select(recording.c.finished_at).filter_by(session_id=session_id)).scalar()
    lost = ended is None or ended > own(conn, UNSETTLED)[0].backup_at
    values = {"session_id": session_id, "recording_lost": lost, "recovered_at": now}
    conn.execute(insert(recovered_session).values(**values))


def is_recovered(conn: Connection, session_id: str) -> bool:
    query = select(recovered_session).filter_by(session_id=session_id)
    return conn.execute(query).first() is not None


def is_recording_lost(conn: Connection, session_id: str) -> bool:
    """Returns whether a restore left the session's recording missing or incomplete."""
    query = select(recovered_session.c.recording_lost).filter_by(session_id=session_id)
    return bool(conn.execute(query).scalar())


def mark_recording_lost(conn: Connection, session_id: str) -> None:
    recovered = recovered_session.update().filter_by(session_id=session_id)
    conn.execute(recovered.values(recording_lost=True))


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
    """Returns sessions whose log a restore may have cut short, until the committee is heard."""
    if not (unsettled := own(conn, UNSETTLED)):
        return set()
    first = unsettled[0].backup_at - SETTLING
    last = unsettled[-1].restored_at
    of = session.c
    due = (of.opened_at < last) | ((of.starts_at < last) & (of.convened_at < last))
    query = select(of.id).where(of.id.in_(session_ids), due, of.committee_id.not_in(_settled(conn)))
    return set(conn.execute(query.where(of.closed_at.is_(None) | (of.closed_at > first))).scalars())


def not_to_countersign(conn: Connection, session_ids: Sequence[str]) -> set[str]:
    """Returns the sessions not to send for countersigning, as a restore may have lost entries."""
    query = select(recovered_session.c.session_id)
    recovered = conn.execute(query.where(recovered_session.c.session_id.in_(session_ids)))
    return {*recovered.scalars(), *in_doubt(conn, session_ids)}


# At the upper committee.


def declared(conn: Connection, peer_id: str) -> list[DeclaredRestore]:
    query = select(restore_statement).filter_by(peer_id=peer_id)
    return fetch_all(conn, DeclaredRestore, query.order_by(restore_statement.c.restored))


def add_declared(conn: Connection, restore: DeclaredRestore) -> None:
    conn.execute(insert(restore_statement).values(**asdict(restore)))


def reports_changed_since(conn: Connection, peer_id: str, since: datetime) -> list[InboxRow]:
    """Returns a peer's reports that arrived, or got a document, since then; oldest first."""
    documents = select(issued_document.c.session_id).where(
        issued_document.c.peer_id == peer_id, issued_document.c.received_at >= since
    )
    changed = (inbox.c.received_at >= since) | inbox.c.session_id.in_(documents)
    query = select(inbox).filter_by(peer_id=peer_id).where(changed)
    return fetch_all(conn, InboxRow, query.order_by(inbox.c.number))


def cells_certificates(conn: Connection, peer_id: str) -> list[str]:
    """Returns the certificates under which that installation destroyed recordings, as JSON."""
    sent = kept_recording.c.session_id.in_(select(inbox.c.session_id).filter_by(peer_id=peer_id))
    rows = conn.execute(select(kept_recording.c.cells_certificate).where(sent)).scalars()
    return [certificate for certificate in rows if certificate]


def unreported_since(conn: Connection, peer_id: str, since: datetime) -> list[str]:
    """Returns the titles of a peer's sessions that ran since then and have no report."""
    reported = select(inbox.c.session_id).filter_by(peer_id=peer_id)
    query = select(followed).filter_by(peer_id=peer_id)
    query = query.where(followed.c.heard_at >= since, followed.c.session_id.not_in(reported))
    return [row.title for row in conn.execute(query) if row.status.get("opened")]
