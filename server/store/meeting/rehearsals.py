"""Queries for rehearsals.

A rehearsal is a row of `session` whose stage stays `rehearsal` and which is never dated as opened
or closed. So no query for running or ended sessions finds it. Its real stage is only in its log.
"""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import datetime

from sqlalchemy import Connection, and_, delete, select

from server.session.log.stages import ENDED, Stage
from server.store.columns import whole_schema
from server.store.meeting.sessions import GOING_ON
from server.store.rows import fetch_all, insert_if_absent
from server.store.tables.meeting import event, rehearsal_device, session
from voting.kinds import REHEARSAL

ID_PREFIX = "thu-"  # no other id has a hyphen, so every address of a rehearsal shows what it is


@dataclass(frozen=True, slots=True)
class ListedRehearsal:
    id: str
    cell_id: str
    starts_at: datetime
    head_seq: int
    ended: str | None  # the time of the entry that ended it


@dataclass(frozen=True, slots=True)
class RealSession:
    cell_id: str
    mode: str


def is_rehearsal(session_id: str) -> bool:
    return session_id.startswith(ID_PREFIX)


def listed(conn: Connection) -> Sequence[ListedRehearsal]:
    """Returns all rehearsals of this installation, oldest first."""
    ending = select(event.c.time).where(
        event.c.session_id == session.c.id, event.c.type.in_([str(stage) for stage in ENDED])
    )
    query = (
        select(*session.c["id", "cell_id", "starts_at", "head_seq"])
        .add_columns(ending.scalar_subquery().label("ended"))
        .where(session.c.stage == REHEARSAL)
    )
    return fetch_all(conn, ListedRehearsal, query.order_by(session.c.starts_at, session.c.id))


def real_sessions(conn: Connection, first: datetime, last: datetime) -> Sequence[RealSession]:
    """Returns the real sessions that are running or convened for between `first` and `last`."""
    is_convened = and_(session.c.stage == Stage.CONVENED, session.c.starts_at.between(first, last))
    query = select(session.c.cell_id, session.c.mode)
    return fetch_all(conn, RealSession, query.where(session.c.stage.in_(GOING_ON) | is_convened))


def existing(conn: Connection, session_ids: Collection[str]) -> set[str]:
    """Returns the given sessions that still exist, and locks them against deletion."""
    query = select(session.c.id).where(session.c.id.in_(session_ids))
    return set(conn.scalars(query.with_for_update(read=True, key_share=True)))


def note_sending(conn: Connection, sending: Collection[tuple[str, str, str]]) -> None:
    """Records whose connection, camera or microphone was active in a practice session."""
    rows = [{"session_id": s, "person": p, "source": source} for s, p, source in sorted(sending)]
    insert_if_absent(conn, rehearsal_device, *rows)


def note_device_test(
    conn: Connection, session_id: str, person: str, outcome: str, replaces: Collection[str]
) -> None:
    """Records the outcome of a person's device test in place of an earlier one."""
    if existing(conn, [session_id]):
        statement = delete(rehearsal_device).filter_by(session_id=session_id, person=person)
        conn.execute(statement.where(rehearsal_device.c.source.in_(replaces)))
        note_sending(conn, [(session_id, person, outcome)])


def sources_sent(conn: Connection, session_id: str) -> set[tuple[str, str]]:
    """Returns the (person, source) pairs seen in a rehearsal."""
    query = select(rehearsal_device).filter_by(session_id=session_id)
    return {(row.person, row.source) for row in conn.execute(query)}


def remove(conn: Connection, session_id: str) -> None:
    """Deletes a rehearsal from every table that names a session. Does nothing to a real one."""
    row = select(session.c.id).filter_by(id=session_id, stage=REHEARSAL)
    if conn.scalar(row.with_for_update()) is None:
        return
    for table in reversed(whole_schema().sorted_tables):
        if "session_id" in table.c:
            conn.execute(delete(table).filter_by(session_id=session_id))
    conn.execute(delete(session).filter_by(id=session_id))
