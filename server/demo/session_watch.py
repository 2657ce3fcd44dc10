"""Follows a session's log to tell whether it is still open, and whether a visitor attends it."""

import asyncio
from collections.abc import Collection
from datetime import UTC, datetime, timedelta

from server.demo.people import FictionalPerson
from server.session.log import events as e
from server.session.log.chain import Entry
from server.session.log.fold import apply, initial_state
from server.session.log.stages import ENDED, Stage
from server.session.log.state import State
from server.store.database import Database
from server.store.meeting import events

POLL_SECONDS = 0.5
IDLE_LIMIT = timedelta(minutes=10)  # connected, but pressing nothing
AWAY_LIMIT = timedelta(minutes=1)  # disconnected, as during a reload


class SessionWatch:
    """Tracks a session's stage, and whether anybody outside the simulated `cast` attends."""

    def __init__(self, database: Database, id: str, cast: Collection[FictionalPerson]) -> None:
        self.id, self._database = id, database
        self.stage = Stage.CONVENED
        self.first_vote_at = ""
        self.attended_until: datetime | None = None  # unless a visitor acts again
        self._simulated = {person.name for person in cast}
        self._state: State | None = None

    async def is_open(self) -> bool:
        """Reads the new log entries. False once the session has ended."""
        seq = self._state.seq if self._state else 0
        for entry in await self._database.read(events.entries_after, self.id, seq):
            self.add(entry)
        return self.stage not in ENDED

    def is_attended(self) -> bool:
        return self.attended_until is not None and datetime.now(UTC) < self.attended_until

    def add(self, entry: Entry) -> None:
        logged = entry.logged()
        state = apply(self._state, logged) if self._state else initial_state(self.id, logged)
        self._state, self.stage = state, state.stage
        event = logged.event
        if isinstance(event, e.VoteOpened):
            self.first_vote_at = self.first_vote_at or entry.time
        visitors = {id for id in state.members if state.name(id) not in self._simulated}
        connected = {id for id in visitors if state.members[id].connected}
        came_or_left = isinstance(event, e.Connected | e.Disconnected) and event.person in visitors
        if came_or_left or logged.actor in connected:
            limit = IDLE_LIMIT if connected else AWAY_LIMIT
            self.attended_until = datetime.fromisoformat(entry.time) + limit

    async def wait_for_end(self, *, or_unattended: bool) -> None:
        while await self.is_open():
            if or_unattended and not self.is_attended():
                return
            await asyncio.sleep(POLL_SECONDS)
