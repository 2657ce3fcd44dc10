"""The checklist alert for members' opinions that await an answer."""

from datetime import date

from server.base.texts import say
from server.base.times import VIETNAM, date_vi
from server.notebook.attention import Attention
from server.notebook.opinions import queries
from server.store.database import Connection

URGENT_AFTER_DAYS = 7


def unanswered_opinions(conn: Connection, cell_id: str, today: date) -> list[Attention]:
    if not (waiting := queries.at_cell(conn, cell_id, answered_at=None)):
        return []
    since = waiting[-1].sent_at
    urgent = (today - since.astimezone(VIETNAM).date()).days >= URGENT_AFTER_DAYS
    title, detail = say("opinion.waiting", n=len(waiting)), say("opinion.since", day=date_vi(since))
    return [Attention(title, detail, "/y-kien", urgent)]
