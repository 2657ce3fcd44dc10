"""An account's own sign-ins and failed attempts, from the security log."""

from collections.abc import Iterable, Sequence

from sqlalchemy import Connection, select

from server.store.rows import fetch_all
from server.store.tables.accounts import AuditRow, audit


def newest(
    conn: Connection, column: str, account_id: str, actions: Iterable[str], most: int
) -> Sequence[AuditRow]:
    query = select(audit).where(audit.c[column] == account_id, audit.c.action.in_(list(actions)))
    return fetch_all(
        conn, AuditRow, query.order_by(audit.c.at.desc(), audit.c.n.desc()).limit(most)
    )
