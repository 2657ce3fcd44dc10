"""Submits, answers and erases members' opinions, both at the cell and at the committee."""

from collections.abc import Sequence
from datetime import timedelta

from server.accounts.messages.timing import LINK_LIFETIME
from server.base.errors import BadInput, Conflict
from server.http.call import Call
from server.notebook.opinions.models import OpinionAnswerBody
from server.store.accounts import audit_log
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.notebook import opinions as store
from server.store.tables.people import CellOpinionRow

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
    store.create(conn, row)
    return True


def record_answer(conn: Connection, call: Call[OpinionAnswerBody], row: CellOpinionRow) -> bool:
    """Stores the answer to an opinion. False if repeated; raises Conflict if another exists."""
    if not call.body.text:
        raise BadInput("opinion_empty")
    if row.answer == call.body.text:
        return False
    by = audit_log.name_of(conn, call.principal.account_id or "")
    if not store.put_answer(conn, row, call.body.text, by, call.now):
        raise Conflict("opinion_answered")
    return True


async def erase_old_opinions(services: CoreServices) -> None:
    now = services.clock()
    await services.database.write(store.erase, now - RETENTION, now - LINK_LIFETIME)
