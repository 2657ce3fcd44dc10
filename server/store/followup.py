"""Lines of some types from all the logs of one cell: what follows from sessions is kept nowhere
else."""

from collections.abc import Iterable, Sequence
from datetime import datetime

from sqlalchemy import Connection, and_, select

from server.store.people import Line
from server.store.tables import event, event_payload, member, session, summons


def lines(
    conn: Connection, cell_id: str, types: Iterable[str], since: datetime | None = None
) -> Sequence[Line]:
    """Of sessions that were opened and have ended, in order; none whose content was destroyed."""
    beside = and_(
        event_payload.c.session_id == event.c.session_id, event_payload.c.seq == event.c.seq
    )
    query = (
        select(event.c.session_id, event.c.type, event_payload.c.body)
        .add_columns(session.c.kind, session.c.opened_at, session.c.stage)
        .select_from(session)
        .join(event, event.c.session_id == session.c.id)
        .join(event_payload, beside)
        .where(
            session.c.cell_id == cell_id,
            session.c.opened_at >= since if since else session.c.opened_at.is_not(None),
            session.c.closed_at.is_not(None),
            event.c.type.in_(list(types)),
            event_payload.c.body != "",
        )
    )
    return conn.execute(query.order_by(session.c.closed_at, event.c.seq)).mappings().all()


def summoned(conn: Connection, cell_id: str) -> dict[tuple[str, str], tuple[str, str]]:
    """Member id and name, by session and pseudonym."""
    query = (
        select(summons.c.session_id, summons.c.person, member.c.id, member.c.name)
        .join(member, member.c.id == summons.c.member_id)
        .where(member.c.cell_id == cell_id)
    )
    return {(row.session_id, row.person): (row.id, row.name) for row in conn.execute(query)}
