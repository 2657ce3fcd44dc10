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


def _first_id(row: SummaryRow) -> str:
    return next(iter(_earlier_ids(row)), row.session_id)


def without_continued(rows: Sequence[SummaryRow]) -> list[SummaryRow]:
    """Keeps each session's last sitting, whose figures include the others. Rows are oldest first.

    Of two that continue the same sitting it keeps one, so that this sitting counts once.
    """
    last_ids = {
        (row.peer_id, row.cell_id, _first_id(row)): row.session_id
        for row in sorted(rows, key=lambda row: len(_earlier_ids(row)))
    }
    return [
        row for row in rows if last_ids[row.peer_id, row.cell_id, _first_id(row)] == row.session_id
    ]


def sitting_links(
    conn: Connection, account_id: str, session_id: str, today: date
) -> list[SittingLink]:
    """Returns the session's sittings that the officer may see; none if it has only one."""
    if (cell := assignments.cell_of(conn, session_id)) is None:
        return []
    scope = assignments.access_scope(conn, account_id, today, cell)
    rows = queries.cell_summaries(conn, scope, cell)
    first_id = next((_first_id(row) for row in rows if row.session_id == session_id), None)
    links = [
        SittingLink(
            session_id=row.session_id,
            number=len(_earlier_ids(row)) + 1,
            meets_at=row.figures["opened_at"],
        )
        for row in rows
        if row.figures and _first_id(row) == first_id
    ]
    return links if len(links) > 1 else []
