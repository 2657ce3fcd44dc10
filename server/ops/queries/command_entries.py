"""Writes an operator's command to the security log, also under an earlier release's schema."""

from datetime import datetime

from sqlalchemy import Connection, column, insert, table

from server.store.accounts.security_log import write_audit
from server.store.columns import UtcDateTime
from server.store.installation_keys import registered_id
from server.store.schema import current, head

_IN_EVERY_SCHEMA = table("audit", column("at", UtcDateTime()), column("action"), column("subject"))


def write_command(conn: Connection, now: datetime, subject: str, *, if_older: bool = False) -> None:
    """Logs a command, unless the database is newer than this release or has no installation."""
    version = current(conn)
    if version is None or version > head() or registered_id(conn) is None:
        return
    if version == head():
        write_audit(conn, now, None, "command", subject, command=True)
    elif if_older:
        conn.execute(insert(_IN_EVERY_SCHEMA).values(at=now, action="command", subject=subject))
