"""Finds the reported sittings of one session, by their stored figures."""

from collections.abc import Sequence
from datetime import date

from server.federation.protocol.models import SittingLink
from server.oversight.desk import queries
from server.store.accounts import assignments
from server.store.database import Connection
from server.store.tables.oversight import SummaryRow


def _earlier_ids(row: SummaryRow) -> list[str]:
    ids: list[str] = (row.figures or {}).get("sittings", [])
    return ids


def without_continued(rows: Sequence[SummaryRow]) -> list[SummaryRow]:
    """Leaves out each sitting that another row continues, because its figures include it."""
    continued = {(row.peer_id, row.cell_id, key) for row in rows for key in _earlier_ids(row)}
    return [row for row in rows if (row.peer_id, row.cell_id, row.session_id) not in continued]


def sitting_links(
    conn: Connection, account_id: str, session_id: str, today: date
) -> list[SittingLink]:
    """Returns the session's sittings that the officer may see; none if it has only one."""
    if (cell := assignments.cell_of(conn, session_id)) is None:
        return []
    scope = assignments.access_scope(conn, account_id, today, cell)
    rows = {row.session_id: row for row in queries.cell_summaries(conn, scope, cell)}
    chains = ([*_earlier_ids(row), row.session_id] for row in rows.values())
    chain = max((ids for ids in chains if session_id in ids), key=len, default=[])
    links = [
        SittingLink(session_id=key, number=number, meets_at=figures["opened_at"])
        for number, key in enumerate(chain, 1)
        if key in rows and (figures := rows[key].figures)
    ]
    return links if len(links) > 1 else []
