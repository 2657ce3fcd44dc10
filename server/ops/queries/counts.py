"""Counting queries for the metrics."""

from datetime import datetime

from sqlalchemy import Connection, func, select

from server.store.federation.outbox import QUEUED_KINDS
from server.store.tables.accounts import sign_in
from server.store.tables.federation import outbox
from server.store.tables.meeting import event, session


def all_counts(conn: Connection, now: datetime) -> dict[str, int]:
    """Returns the current counts for the metrics, by metric name without its prefix."""
    queries = {
        "sign_ins": select(func.count()).where(
            sign_in.c.revoked_at.is_(None),
            sign_in.c.expires_at > now,
            sign_in.c.factor_at.is_not(None),
        ),
        "sessions_running": select(func.count()).where(
            session.c.opened_at.is_not(None), session.c.closed_at.is_(None)
        ),
        "events": select(func.count()).select_from(event),
        "outbox_waiting": select(func.count()).where(
            outbox.c.state == "waiting", outbox.c.kind.in_(QUEUED_KINDS)
        ),
    }
    return {name: conn.execute(query).scalar_one() for name, query in queries.items()}
