"""Queries that list the records stored here, for comparison with another installation.

Most take the peer's id and session ids, read only those sessions' rows, and return (session id,
item) pairs, where an item is typically a hash.
"""

import json
from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import Any

from sqlalchemy import ColumnElement, Connection, Row, Table, literal, select, update

from recording.manifest import NAME as MANIFEST
from server.accounts.access.tables import access_line, held_access_head
from server.federation.queries.attachments import INTACT
from server.federation.tables import received_paper
from server.store.archive.stored_files import is_intact
from server.store.rows import fetch_all, one_of
from server.store.tables.documents import issued_document
from server.store.tables.federation import (
    SentReport,
    dispatch,
    outbox,
    peer,
    peer_destruction,
    recovered_session,
)
from server.store.tables.meeting import document
from server.store.tables.ops import disposal
from server.store.tables.oversight import InboxRow, followed, inbox, inbox_former
from server.store.tables.recordings import handed_file, kept_recording, recording

Held = Iterable[tuple[str, str]]
Ids = Collection[str]
EVERYTHING = "*"  # in place of items: this side wants nothing of the subject
PRESENT = "present"  # the item of a subject that can have only one


def _rows(
    conn: Connection,
    table: Table,
    sessions: Ids,
    *columns: str,
    where: Sequence[ColumnElement[bool]] = (),
) -> Sequence[Row[Any]]:
    """Selects the session id and the given columns from a table, for these sessions."""
    query = select(*table.c[("session_id", *columns)]).where(one_of(table.c.session_id, sessions))
    return conn.execute(query.where(*where)).all()


def for_each_session(sessions: Iterable[str], item: str) -> list[tuple[str, str]]:
    return [(session_id, item) for session_id in sessions]


def acknowledged(conn: Connection, peer_id: str, sessions: Ids) -> Sequence[SentReport]:
    """Returns all acknowledged versions of these sessions' reports, oldest first."""
    query = (
        select(outbox, peer.c.url, peer.c.spki)
        .join(peer, peer.c.id == outbox.c.peer_id)
        .where(peer.c.id == peer_id, outbox.c.kind == "report", outbox.c.state == "acknowledged")
        .where(one_of(outbox.c.session_id, sessions))
    )
    return sorted(fetch_all(conn, SentReport, query), key=lambda row: row.created_at)


def restore(conn: Connection, row: InboxRow, values: Mapping[str, Any]) -> None:
    conn.execute(
        update(inbox)
        .filter_by(peer_id=row.peer_id, session_id=row.session_id, sha256=row.sha256)
        .values(**values)
    )


def sent_reports(conn: Connection, peer_id: str, sessions: Ids) -> Held:
    return [(row.session_id or "", row.sha256) for row in acknowledged(conn, peer_id, sessions)]


def received_reports(conn: Connection, peer_id: str, sessions: Ids) -> Held:
    """Lists the received reports, omitting a damaged newest one so that it is sent again."""
    for table in (inbox_former, inbox):
        damage_filter = [is_intact(inbox.c.blob)] if table is inbox else []
        rows = _rows(
            conn, table, sessions, "sha256", where=[table.c.peer_id == peer_id, *damage_filter]
        )
        yield from ((row.session_id, row.sha256) for row in rows)


def last_schedules(conn: Connection, peer_id: str, sessions: Ids) -> dict[str, dict[str, Any]]:
    """Returns the newest schedule delivered to the peer for each session."""
    conditions = (
        outbox.c.peer_id == peer_id,
        outbox.c.kind == "schedule",
        outbox.c.state != "waiting",
    )
    bodies = [
        {"seq": 1} | json.loads(row.body)
        for row in _rows(conn, outbox, sessions, "body", where=conditions)
    ]
    return {body["session_id"]: body for body in sorted(bodies, key=lambda body: body["seq"])}


def sent_schedules(conn: Connection, peer_id: str, sessions: Ids) -> Held:
    schedules = last_schedules(conn, peer_id, sessions)
    return [(session_id, f"{body['seq']:09}") for session_id, body in schedules.items()]


def received_schedules(conn: Connection, peer_id: str, sessions: Ids) -> Held:
    for row in _rows(
        conn, followed, sessions, "seq", "status", where=[followed.c.peer_id == peer_id]
    ):
        seq = max(row.seq, row.status.get("scheduled_at_seq", 0))
        yield row.session_id, EVERYTHING if row.status.get("opened") else f"{seq:09}"


def signed_documents(conn: Connection, sessions: Ids, disposable: Collection[str]) -> Held:
    """Yields our fully signed documents, except delivered ones that the committee destroyed."""
    col = issued_document.c
    conditions = col.peer_id == "", col.send_at.is_not(None) | col.received_at.is_not(None)
    destroyed_items = destroyed_by_peer(conn, sessions)
    for row in _rows(
        conn, issued_document, sessions, "name", "sha256", "send_at", where=conditions
    ):
        is_unwanted = (
            row.name in disposable and (row.session_id, "committee-documents") in destroyed_items
        )
        if row.send_at or not is_unwanted:
            yield row.session_id, row.sha256


def received_documents(conn: Connection, peer_id: str, sessions: Ids) -> Held:
    """Lists the received documents, omitting damaged ones so that they are sent again."""
    col = issued_document.c
    blob = literal("issued/") + col.session_id + "-" + col.sha256 + ".pdf"
    conditions = [col.peer_id == peer_id, is_intact(blob)]
    return [
        (row.session_id, row.sha256)
        for row in _rows(conn, issued_document, sessions, "sha256", where=conditions)
    ]


def disposed(conn: Connection, sessions: Ids, kind: str) -> set[str]:
    """Returns the sessions whose documents or attachments (`kind`) were destroyed here."""
    conditions = disposal.c.kind == kind, disposal.c.destroyed.is_not(None)
    return {row.session_id for row in _rows(conn, disposal, sessions, where=conditions)}


def destroyed_recordings(conn: Connection, sessions: Ids) -> set[str]:
    conditions = [kept_recording.c.certificate != ""]
    return {row.session_id for row in _rows(conn, kept_recording, sessions, where=conditions)}


def destroyed_by_peer(conn: Connection, sessions: Ids) -> set[tuple[str, str]]:
    return {(row.session_id, row.item) for row in _rows(conn, peer_destruction, sessions, "item")}


def own_attachments(conn: Connection, _peer_id: str, sessions: Ids) -> Held:
    yield from for_each_session(disposed(conn, sessions, "papers"), EVERYTHING)
    yield from ((row.session_id, row.sha256) for row in _rows(conn, document, sessions, "sha256"))


def received_attachments(conn: Connection, peer_id: str, sessions: Ids) -> Held:
    """Lists the received attachments, omitting damaged ones so that they are sent again."""
    destroyed_ids = disposed(conn, sessions, "papers")
    conditions = received_paper.c.peer_id == peer_id, INTACT
    rows = _rows(conn, received_paper, set(sessions) - destroyed_ids, "sha256", where=conditions)
    return for_each_session(destroyed_ids, EVERYTHING) + [
        (row.session_id, row.sha256) for row in rows
    ]


def finished_recordings(conn: Connection, _peer_id: str, sessions: Ids) -> Held:
    """Lists the finished recordings, except those destroyed or truncated by a restore."""
    finished_rows = _rows(conn, recording, sessions, where=[recording.c.finished_at.is_not(None)])
    lost_rows = _rows(conn, recovered_session, sessions, where=[recovered_session.c.recording_lost])
    unavailable_ids = destroyed_recordings(conn, sessions) | {row.session_id for row in lost_rows}
    return for_each_session(
        (row.session_id for row in finished_rows if row.session_id not in unavailable_ids), PRESENT
    )


def received_recordings(conn: Connection, peer_id: str, sessions: Ids) -> Held:
    """Lists the recordings that a peer need not offer: manifest received, or destroyed here.

    A separate transfer fetches their media files.
    """
    destroyed_ids = destroyed_recordings(conn, sessions)
    col = handed_file.c
    conditions = col.peer_id == peer_id, col.name == MANIFEST
    # With `kept_at` in the condition, SQLite would take that index and read every file's row.
    rows = _rows(conn, handed_file, set(sessions) - destroyed_ids, "kept_at", where=conditions)
    stored_ids = (row.session_id for row in rows if row.kept_at)
    return for_each_session(destroyed_ids, EVERYTHING) + for_each_session(stored_ids, PRESENT)


def deposited_keys(conn: Connection, _peer_id: str, sessions: Ids) -> Held:
    for row in _rows(conn, kept_recording, sessions, "deposited_for", "certificate"):
        yield row.session_id, EVERYTHING if row.certificate else row.deposited_for


def held_access_heads(conn: Connection, _peer_id: str, sessions: Ids) -> Held:
    rows = _rows(conn, held_access_head, sessions, "body")
    return [(row.session_id, json.loads(row.body)["head"]) for row in rows]


def last_access_entries(conn: Connection, peer_id: str, sessions: Ids) -> Held:
    entries = select(access_line.c.hash).where(access_line.c.session_id == inbox.c.session_id)
    last_hash = entries.order_by(access_line.c.seq.desc()).limit(1).scalar_subquery()
    rows = conn.execute(
        select(inbox.c.session_id, last_hash).where(
            inbox.c.peer_id == peer_id, one_of(inbox.c.session_id, sessions)
        )
    )
    return [(session_id, digest) for session_id, digest in rows if digest]


def dispatches(conn: Connection, peer_id: str, ids: Ids) -> Held:
    query = select(dispatch.c.id).filter_by(peer_id=peer_id).where(one_of(dispatch.c.id, ids))
    return for_each_session(conn.scalars(query), PRESENT)
