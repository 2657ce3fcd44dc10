"""The revision of a session: of what its draft form and its rescheduling form can change."""

from collections.abc import Sequence
from dataclasses import astuple

from server.base.errors import NotFound
from server.base.revisions import require_revision, revision_of
from server.store.database import Connection
from server.store.meeting import convening as store
from server.store.tables.meeting import AgendaItemRow, SessionRow


def session_revision(session: SessionRow, agenda: Sequence[AgendaItemRow]) -> str:
    """Returns a hash of the session's editable fields, to detect concurrent edits."""
    heading = (session.title, session.starts_at.timestamp(), session.place, session.mode)
    return revision_of(heading, session.kind, session.participants, list(map(astuple, agenda)))


def require_session_revision(conn: Connection, session_id: str, read: str | None) -> None:
    """Locks the session. Raises Conflict if it has changed since revision `read`."""
    store.lock_session(conn, session_id)
    session = store.session_by_id(conn, session_id)
    if session is None:
        raise NotFound()
    require_revision(read, session_revision(session, store.agenda(conn, session_id)))
