"""When a rehearsal may run, and the job that ends and removes rehearsals."""

from collections.abc import Sequence
from datetime import datetime, timedelta

from server.base.texts import say
from server.base.times import from_text
from server.meeting.live.writer import SessionLog
from server.session.law.agenda import end_turn
from server.session.law.closing import void_pending_vote
from server.session.law.context import Events
from server.session.law.leaderless import rehearsal_end_at
from server.session.log import events
from server.session.log.chain import Entry
from server.session.log.stages import ENDED
from server.session.log.state import State
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.meeting import rehearsals as store
from voting.kinds import ONE_ROOM

KEPT = timedelta(hours=1)  # after the end, for the leaders to see what worked
MARGIN = timedelta(minutes=30)  # before the hour of a real session
LATE_START = timedelta(hours=2)  # so long after its hour a summoned session may still begin
CHECK_EVERY = timedelta(seconds=30)


def obstacle(conn: Connection, cell_id: str, earlier: int, now: datetime, at_once: int) -> str:
    """Returns the error code that prevents the cell from rehearsing now, or an empty string.

    `earlier` counts other cells' running rehearsals. `at_once` is the session limit (0: none).
    """
    real = store.real_sessions(conn, now - LATE_START, now + MARGIN)
    if any(session.cell_id == cell_id for session in real):
        return "rehearsal_real_session"
    load = earlier + sum(session.mode != ONE_ROOM for session in real)
    return "rehearsal_server_full" if at_once and load >= at_once else ""


def running(rehearsals: Sequence[store.ListedRehearsal]) -> list[store.ListedRehearsal]:
    return [rehearsal for rehearsal in rehearsals if rehearsal.ended is None]


async def end(log: SessionLog, session_id: str, code: str, now: datetime) -> tuple[Entry, ...]:
    """Ends a rehearsal at any stage, unless already ended, and returns the new log entries."""
    reason = say(f"rehearsal.ended.{code}")

    def ending_events(state: State, _now: datetime) -> Events:
        if state.stage in ENDED:
            return []
        if code == "time" and now < rehearsal_end_at(state):  # a member has just answered
            return []
        return [*void_pending_vote(state, reason), *end_turn(state), events.Abandoned(reason)]

    result = await log.append(session_id, events.SYSTEM, None, now, ending_events)
    return result.entries


async def end_and_remove_rehearsals(services: CoreServices) -> datetime | None:
    """Ends rehearsals that are unused or block a real session, and deletes old ended ones."""
    database = services.database
    now = services.clock()
    rehearsals = await database.read(store.listed)
    log = SessionLog(database, lambda _session_id: None)
    continuing_count = 0
    for row in rehearsals:
        if row.ended or not row.head_seq:  # without a log its start was interrupted
            ended_at = from_text(row.ended) if row.ended else row.starts_at
            if now >= ended_at + KEPT:
                await database.write(store.remove, row.id)
            continue
        code: str | None
        if now >= rehearsal_end_at(await log.state(row.id)):
            code = "time"
        else:
            max_sessions = services.config.sessions_at_once
            code = await database.read(obstacle, row.cell_id, continuing_count, now, max_sessions)
        if code:
            await end(log, row.id, code, now)
        else:
            continuing_count += 1
    return now + CHECK_EVERY if rehearsals else None
