"""Database changes that only the demo makes."""

from datetime import datetime

from sqlalchemy import update

from server.store.database import Connection
from server.store.tables.meeting import document


def backdate_papers(conn: Connection, session_id: str, uploaded_at: datetime) -> None:
    """Makes a draft session's attachments look as if they were uploaded in time."""
    papers = update(document).where(document.c.session_id == session_id)
    conn.execute(papers.values(uploaded_at=uploaded_at, late_reason=None))
