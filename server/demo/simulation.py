"""The demo's past sessions, simulated by the session state machine with the clock set back.

They are held in one room, and so have no recording. The worker seals and reports them like any
other, and the committee's verdict states truthfully that it did not countersign them.
"""

import asyncio
import os
from collections.abc import AsyncIterator, Mapping, Sequence
from contextlib import asynccontextmanager
from datetime import datetime, timedelta
from typing import Any

from server.base.keys import new_id
from server.base.times import to_text
from server.config import Config
from server.session.law.commands import LAWS, decide
from server.session.law.context import CommandContext, ExternalFacts
from server.session.law.scoring import score_sheet
from server.session.log import events as log_events
from server.session.log.chain import GENESIS, make_entry
from server.session.log.fold import apply, initial_state
from server.store.composition import build_core
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.meeting import events

CHAIR = "p01"
SECRETARY = "p03"
NOTICE = timedelta(days=3)


@asynccontextmanager
async def opened(config: Config) -> AsyncIterator[CoreServices]:
    """Opens an installation's database, keys and files for the duration of the block."""
    services = await asyncio.to_thread(build_core, config)
    try:
        yield services
    finally:
        services.database.close()


class SimulatedSession:
    """Builds a session's log in memory by running commands through its state machine."""

    def __init__(
        self, first: log_events.Convened, starts_at: datetime, session_id: str = ""
    ) -> None:
        self.id = session_id or new_id()
        self.now = starts_at - NOTICE
        self.entries = [
            make_entry(self.id, 1, GENESIS, to_text(self.now), CHAIR, first, None, os.urandom(32))
        ]
        self.state = initial_state(self.id, self.entries[0].logged())

    def run_command(self, actor: str, command: str, **fields: Any) -> None:
        self.now += timedelta(seconds=10)
        name = new_id()
        body = LAWS[command].carries.model_validate({"command_id": name, **fields})
        for event in decide(
            command,
            CommandContext(self.state, body, actor, self.now, ExternalFacts(self.now, True)),
        ):
            self.append(actor, event, name)

    def append(self, actor: str, event: log_events.Event, command: str | None = None) -> None:
        place = self.id, self.state.seq + 1, self.state.head, to_text(self.now)
        self.entries.append(make_entry(*place, actor, event, command, os.urandom(32)))
        self.state = apply(self.state, self.entries[-1].logged())

    def open(self, present: Sequence[str], excused: Sequence[str] = ()) -> None:
        """Opens the session, takes the roll call and approves the agenda."""
        self.now = self.state.starts_at
        self.append(log_events.SYSTEM, log_events.WaitingOpened())
        for person in (CHAIR, SECRETARY):
            self.append(log_events.SYSTEM, log_events.Connected(person))
        self.run_command(CHAIR, "open")
        self.run_command(CHAIR, "name-secretary", person=SECRETARY)
        self.run_command(CHAIR, "start-roll-call")
        for person in present:
            self.run_command(_entered_by(person), "mark-in-room", person=person)
        for person in excused:
            self.run_command(
                SECRETARY, "mark-absent", person=person, with_reason=True, reason="Bận công tác"
            )
        self.run_command(CHAIR, "finish-roll-call")
        self.run_command(CHAIR, "approve-agenda")

    def count_hands(self, motion: str, choices: Mapping[str, str]) -> None:
        """Enters each member's show of hands, closes the vote and announces the result."""
        for person, choice in choices.items():
            self.run_command(
                _entered_by(person), "enter-hand", motion=motion, person=person, choice=choice
            )
        self.run_command(CHAIR, "close-vote", motion=motion, despite_disconnected=True)
        self.run_command(CHAIR, "announce", motion=motion)

    def close(self) -> None:
        """Concludes, scores the session, agrees the minutes and closes."""
        self.run_command(CHAIR, "conclude", text="Thực hiện như đã biểu quyết.")
        lines = score_sheet(self.state, self.now, {})
        judged = {line.key: line.most for line in lines if not line.whole}
        self.run_command(SECRETARY, "claim-score", points=judged)
        assert self.state.work.score is not None
        self.run_command(CHAIR, "agree-score", total=self.state.work.score.total)
        self.run_command(CHAIR, "read-minutes")
        self.run_command(CHAIR, "agree-minutes", minutes_hash=self.state.minutes_hash)
        self.run_command(CHAIR, "close")

    def store_log(self, conn: Connection) -> None:
        state = self.state
        events.append(
            conn, self.id, self.entries, state.stage.value, state.opened_at, state.ended_at
        )


def _entered_by(person: str) -> str:
    """Returns who records this person's attendance and vote; nobody records their own."""
    return CHAIR if person == SECRETARY else SECRETARY
