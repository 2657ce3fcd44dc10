"""Reads the security log in a test's database."""

from collections.abc import Sequence

from server.ops.security_log import queries
from server.store.database import Connection
from server.store.tables.accounts import AuditRow


def audit_lines(conn: Connection, limit: int) -> Sequence[AuditRow]:
    """Returns the newest entries first, as the administrator's search does."""
    return queries.newest(conn, queries.Selection([], None, None), None, limit)
