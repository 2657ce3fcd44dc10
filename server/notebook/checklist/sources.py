"""Collects the checklist alerts from the notebook's features."""

from datetime import date

from server.notebook.attention import Attention, Source
from server.notebook.opinions.attention import unanswered_opinions
from server.notebook.record.reading import waiting_requests
from server.notebook.review.assessments import assessments_missing
from server.notebook.roster.reminders import roster_attention
from server.notebook.tasks.listing import tasks_in_trouble
from server.store.database import Connection

SOURCES: list[Source] = [
    unanswered_opinions,
    waiting_requests,
    tasks_in_trouble,
    roster_attention,
    assessments_missing,
]


def needs_attention(conn: Connection, cell_id: str, today: date) -> list[Attention]:
    """Returns the cell's alerts from all sources, urgent ones first."""
    alerts = [line for source in SOURCES for line in source(conn, cell_id, today)]
    return sorted(alerts, key=lambda line: not line.urgent)
