"""The newest resolution that a member can read, for the home page."""

from collections.abc import Sequence

from server.documents.issuing.queries import issuing
from server.documents.issuing.record import Record
from server.meeting.convening.models import SessionListed
from server.store.database import Connection

SESSIONS_BACK = 6


def latest_signed_resolution(conn: Connection, ended: Sequence[SessionListed]) -> str | None:
    """The id of the first of these sessions whose resolution everybody has signed."""
    for session in [listed for listed in ended if not listed.cancelled][:SESSIONS_BACK]:
        for row in issuing.versions(conn, issuing.OURS, session.id):
            if row.name == "resolution" and Record.from_signed_json(row.sealed).next_signer is None:
                return session.id
    return None
