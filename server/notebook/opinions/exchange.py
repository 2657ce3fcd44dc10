"""Submits, answers and erases members' opinions, both at the cell and at the committee."""

from collections.abc import Sequence
from datetime import timedelta

from server.accounts.access import queries as access_queries
from server.accounts.messages.timing import LINK_LIFETIME
from server.base.errors import BadInput, Conflict
from server.http.call import Call
from server.notebook.opinions import queries
from server.notebook.opinions.models import OpinionAnswerBody
from server.notebook.opinions.tables import CellOpinionRow
from server.store.core import CoreServices
from server.store.database import Connection

MAX_UNANSWERED = 5
RETENTION = timedelta(days=365)  # after the answer


def submit(conn: Connection, row: CellOpinionRow, earlier: Sequence[CellOpinionRow]) -> bool:
    """Stores an opinion. Returns False if the same text already awaits an answer."""
    if not row.text:
        raise BadInput("opinion_empty")
    waiting = [opinion.text for opinion in earlier if opinion.answered_at is None]
    if row.text in waiting:
        return False
    if len(waiting) >= MAX_UNANSWERED:
        raise Conflict("opinions_too_many", most=MAX_UNANSWERED)
    queries.create(conn, row)
    return True


def record_answer(conn: Connection, call: Call[OpinionAnswerBody], row: CellOpinionRow) -> bool:
    """Stores the answer to an opinion. False if repeated; raises Conflict if another exists."""
    if not call.body.text:
        raise BadInput("opinion_empty")
    if row.answer == call.body.text:
        return False
    by = access_queries.name_of(conn, call.principal.account_id or "")
    if not queries.put_answer(conn, row, call.body.text, by, call.now):
        raise Conflict("opinion_answered")
    return True


async def erase_old_opinions(services: CoreServices) -> None:
    now = services.clock()
    await services.database.write(queries.erase, now - RETENTION, now - LINK_LIFETIME)
