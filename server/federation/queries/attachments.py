"""Queries for the attachments of reported sessions, at a cell and at a committee."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass

from sqlalchemy import Connection, select

from server.federation.tables import received_paper
from server.session.log.events_convened import Declared
from server.store.archive.stored_files import is_intact
from server.store.rows import fetch_all, insert_if_absent, one_of
from server.store.tables.meeting import DocumentRow, agenda_item, document, session

# A received attachment that the fixity check has not found damaged.
INTACT = is_intact(received_paper.c.blob)


@dataclass(frozen=True, slots=True)
class ReportedAttachment(DocumentRow):
    """An attachment with its cell and the subject of its agenda item, if any."""

    decision: str | None
    item_contents: list[Declared] | None
    cell_id: str


def reported(conn: Connection, sessions: Collection[str]) -> Sequence[ReportedAttachment]:
    """Returns these sessions' attachments with their agenda item's subject, newest first."""
    query = (
        select(
            document,
            agenda_item.c.decision,
            agenda_item.c.contents.label("item_contents"),
            session.c.cell_id,
        )
        .outerjoin_from(document, agenda_item, agenda_item.c.id == document.c.item_id)
        .join(session, session.c.id == document.c.session_id)
        .where(one_of(document.c.session_id, sessions))
    )
    return fetch_all(conn, ReportedAttachment, query.order_by(document.c.uploaded_at.desc()))


def add(conn: Connection, peer_id: str, session_id: str, sha256: str, blob: str) -> None:
    values = {"peer_id": peer_id, "session_id": session_id, "sha256": sha256, "blob": blob}
    insert_if_absent(conn, received_paper, values)


def received(conn: Connection, peer_id: str, session_id: str) -> dict[str, str]:
    """Returns the blob names of the attachments received for a session, by SHA-256."""
    query = select(received_paper).filter_by(peer_id=peer_id, session_id=session_id)
    return {row.sha256: row.blob for row in conn.execute(query)}
