"""Writes into a session's log each recovery of a member's account since the summons.

A recovery is approved in another transaction, or by a command on the host. So the log is also
compared with the approved resets at the opening, at the close and before a device may sign.
"""

from datetime import datetime

from server.base.times import to_text
from server.meeting.live.writer import SessionLog
from server.session.law.context import Events
from server.session.law.devices import unstated_recoveries
from server.session.log import events
from server.session.log.state import State
from server.store.database import Database
from server.store.meeting import recoveries


async def log_recoveries(
    log: SessionLog, database: Database, session_id: str, now: datetime
) -> None:
    """Appends an entry for each recovery that the log does not state yet."""
    known_state = await log.state(session_id)
    recovery_events = [
        events.AccountRecovered(
            person=row.person,
            at=to_text(row.approved_at),
            how=row.verified_by,
            verifier=row.verifier_name or "",
            approver=row.approver_name or "",
        )
        for row in await database.read(recoveries.since, session_id, known_state.convened_at)
    ]

    def decided(state: State, _now: datetime) -> Events:
        return unstated_recoveries(state, recovery_events)

    if unstated_recoveries(known_state, recovery_events):
        await log.append(session_id, events.SYSTEM, None, now, decided)
