"""Fuzzes a session of every kind on two instances that share a database.

Commands are sent twice, chair and deputy act at once, and instances restart. `make fuzz` runs over
a thousand such sessions.
"""

import asyncio
import random
from collections.abc import Callable
from datetime import timedelta
from itertools import groupby
from typing import Any, get_args

import pytest
from hypothesis import settings

from server.meeting.live.service import SessionService
from server.session.law import system
from server.session.law.commands import LAWS
from server.session.law.context import CommandContext
from server.session.law.refusal import Unlawful
from server.session.law.replay import find_breaches
from server.session.law.scoring import score_sheet
from server.session.log import events
from server.session.log.stages import Stage
from server.session.log.state import State
from server.session.view.next_step import next_step
from server.store.caller import Principal
from tests.server.meeting.convening.sessions import TALK, convened
from tests.support.convening import STARTS, Cell
from tests.support.evidence import faults
from voting.kinds import SessionKind

pytestmark = pytest.mark.slow(slice=13)

SEEDS = range(1 if settings().derandomize else 150)
VOTE = {"kind": "vote", "title": "Làm đường", "minutes": 5, "motion": "Thông qua kế hoạch"}


class Walk:
    def __init__(self, cell: Cell, state: State, chance: random.Random) -> None:
        self.services, self.state, self.chance = cell.desk.services, state, chance
        self.now = state.starts_at
        self.instances = [self.started(), self.started()]
        self.acknowledged: set[str] = set()

    def started(self) -> SessionService:
        s = self.services
        return SessionService(
            config=s.config,
            database=s.database,
            keys=s.keys,
            clock=lambda: self.now,
            new_id=s.new_id,
        )

    async def press(self, actors: list[str], command: str, body: dict[str, Any]) -> None:
        """Sends one command, with one id, from every actor to both instances concurrently."""
        command_id = f"{self.chance.getrandbits(64):016x}"
        request = LAWS[command].carries.model_validate({"command_id": command_id, **body})

        async def give(instance: SessionService, actor: str) -> None:
            who = Principal("account", member_id=self.state.members[actor].line.member_id)
            try:
                ack = await instance.execute_command(
                    self.state.session, command, request, who, self.now
                )
            except Unlawful:
                return
            self.acknowledged.add(ack.hash)

        await asyncio.gather(*(give(app, actor) for app in self.instances for actor in actors))
        self.state = await self.chance.choice(self.instances).state(self.state.session)

    async def step(self) -> None:
        state, chance = self.state, self.chance
        self.now += timedelta(seconds=chance.randrange(1, 200))
        leaders = sorted({state.convened.chair, state.deputy or state.chair})
        if chance.random() < 0.1:
            self.instances[chance.randrange(2)] = self.started()
        if chance.random() < 0.2:
            alive = frozenset(p for p in state.members if chance.random() < 0.6)
            await self.instances[0].log.append(
                state.session,
                events.SYSTEM,
                None,
                self.now,
                lambda s, at: system.presence_events(s, alive, at),
            )
        if chance.random() < 0.5:
            return await self.press(leaders, *chance.choice(self.asides()))
        step = next_step(CommandContext(state, None, state.chair, self.now))
        assert step.act is not None
        away = [p for p, member in state.members.items() if not member.present]
        if step.blocked and away:
            return await self.press(leaders, "mark-in-room", {"person": chance.choice(away)})
        command, body = step.act.command, step.act.body
        if state.opened_at and state.secretary is None:
            command, body = "name-secretary", {"person": chance.choice(list(state.members))}
        return await self.press(
            leaders, command, {"text": "Xong"} if command == "conclude" else body
        )

    def asides(self) -> list[tuple[str, dict[str, Any]]]:
        state, pick = self.state, self.chance.choice
        person, text = pick(list(state.members)), f"Việc {self.chance.randrange(9)}"
        earlier = pick([line.id for line in state.convened.tasks] or [""])
        judged = [line for line in score_sheet(state, self.now, {}) if not line.whole]
        commands: list[tuple[str, dict[str, Any]]] = [
            ("take-chair", {}),
            ("mark-in-room", {"person": person}),
            ("enter-hand", {"motion": "m1", "person": person, "choice": "approve"}),
            ("give-task", {"person": person, "text": text, "due": "2026-12-31"}),
            ("withdraw-task", {"task": "t2"}),
            ("review-task", {"task": earlier, "outcome": pick(["done", "ongoing"])}),
            ("petition", {"text": text}),
            ("begin-step", {"item": state.current or "", "step": pick(get_args(events.Step))}),
            ("note", {"item": state.current, "person": person, "text": text}),
            ("correct-note", {"note": "n1", "text": pick(["", text])}),
            ("claim-score", {"points": {row.key: pick([0, row.most]) for row in judged}}),
            ("agree-score", {"total": state.work.score.total if state.work.score else 0}),
        ]
        return [command for command in commands if state.stage in LAWS[command[0]].stages]


@pytest.mark.parametrize("seed", SEEDS)
async def test_randomly_driven_sessions_close_with_valid_log_and_no_lost_commands(
    cell: Cell, member: Callable[..., dict[str, Any]], seed: int
) -> None:
    chance, ids = random.Random(seed), [row.id for row in cell.members[2:5]]
    for day, kind in enumerate(get_args(SessionKind)):
        if kind == "group":
            for n in range(7, 50):
                await cell.desk("POST", "/api/cells/{cell_id}/members", member(n), cell_id=cell.id)
        hour = (STARTS + timedelta(days=day)).isoformat()
        first = await convened(
            cell, kind=kind, participants=ids, items=[TALK, VOTE], starts_at=hour
        )
        walk = Walk(cell, first, chance)
        for _ in range(600):
            if walk.state.stage is not Stage.CLOSED:
                await walk.step()
        assert walk.state.stage is Stage.CLOSED
        entries = await walk.started().log.entries(first.session)
        log = [entry.logged() for entry in entries]
        assert walk.acknowledged <= {line.hash for line in log}
        presses = [key for key, _ in groupby((x.actor, x.command or x.seq) for x in log)]
        assert len(presses) == len(set(presses))
        assert list(find_breaches(first.session, log)) == []
        # Both judge a line by those before it alone; only the verifier's last word could differ.
        assert faults(entries) == faults(entries[: chance.randrange(1, len(log))]) == []
