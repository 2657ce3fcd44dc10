"""An honest session with mishaps drawn from a seed, up to the officer's verdict."""

import re
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass
from pathlib import Path
from random import Random
from typing import Literal

from server.documents.reports.bundle import build_signed_report, pack_report
from server.federation.committee.inbox import store_report
from server.recordings.queries import status as status_store
from server.session.log import events
from server.session.minutes.numbers import kinds_of
from server.store.database import Connection
from server.store.federation import outbox
from tests.honest import aftermath, mishaps
from tests.honest.judgement import Verdict, false_alarms
from tests.honest.mishaps import Mishap
from tests.honest.world import World
from tests.support.handover import handed_over
from tests.support.installations import SESSION, Installation, introduce, ok
from tests.support.reported import issue_cited_permit

BEFORE, MOMENTS = "before", ("after_roll_call", "in_report", "in_vote", "before_close")
Ending = Literal["followed", "off_throughout", "off_at_close", "cut_off_at_close", "busy_at_close"]
ENDINGS: dict[Ending, int] = {
    "followed": 6,
    "off_throughout": 1,
    "off_at_close": 1,
    "cut_off_at_close": 1,
    "busy_at_close": 1,
}


@dataclass(frozen=True, slots=True)
class Plan:
    seed: int
    mishaps: tuple[tuple[str, Mishap], ...] = ()  # each with its moment
    ending: Ending = "followed"
    afterwards: tuple[aftermath.Mishap, ...] = ()

    def __str__(self) -> str:
        during = [f"{mishap.__name__} {moment}" for moment, mishap in self.mishaps]
        return ", ".join([*during, self.ending, *(mishap.__name__ for mishap in self.afterwards)])


def draw(seed: int) -> Plan:
    chance = Random(seed)
    ending = chance.choices(list(ENDINGS), list(ENDINGS.values()))[0]
    possible = [*mishaps.OF_DEVICES, *mishaps.OF_PROCESSES]
    possible += mishaps.OF_THE_CONNECTION if ending != "off_throughout" else ()
    drawn = [
        (chance.choice(MOMENTS), mishap) for mishap in chance.sample(possible, chance.randint(1, 4))
    ]
    if chance.random() < 0.5:  # one: two would add up to more than peers tolerate
        drawn.append((chance.choice([BEFORE, BEFORE, *MOMENTS]), chance.choice(mishaps.OF_CLOCKS)))
    afterwards = tuple(mishap for mishap in aftermath.ALL if chance.random() < 0.2)
    return Plan(seed, tuple(drawn), ending, afterwards)


async def judge(plan: Plan, folder: Path) -> list[str]:
    """Holds the session; returns the false alarms of its verdict."""
    async with _installations(folder) as (cell, committee):
        world = World(cell, committee, Random(plan.seed))
        await issue_cited_permit(committee, world.m)
        causes = await _hold(world, plan)
        await deliver(world)
        for mishap in plan.afterwards:
            causes[mishap.__name__] = await mishap(world)
        async with await committee.officer() as officer:
            verdict = ok(await officer.post(f"/api/officer/sessions/{SESSION}/verdict"))
    names = [line.name for line in world.m.state.convened.roster]
    interrupted = plan.ending == "cut_off_at_close"
    return [*false_alarms(verdict, names, causes, interrupted), *_false_ticks(world, verdict)]


@asynccontextmanager
async def _installations(folder: Path) -> AsyncIterator[tuple[Installation, Installation]]:
    cell = Installation.prepare(folder / "cell", "cell", "Chi bộ bản Thử", "installation1")
    committee = Installation.prepare(folder / "committee", "committee", "Đảng ủy xã Thử")
    async with AsyncExitStack() as leaving:
        for site in (cell, committee):
            await site.start()
            leaving.push_async_callback(site.stop)
        await introduce(cell, committee)
        yield cell, committee


async def _hold(world: World, plan: Plan) -> dict[str, str]:
    """Runs the session and returns, by mishap, the text that the verdict must contain."""
    m, causes = world.m, {}

    async def moment(name: str) -> None:
        for when, mishap in plan.mishaps:
            if when == name:
                words = await mishap(world)
                # A committee that was off cannot have compared the clocks.
                if plan.ending != "off_throughout" or mishap not in mishaps.OF_CLOCKS:
                    causes[mishap.__name__] = words
                if name != BEFORE:
                    await world.passes(45)

    await moment(BEFORE)
    if plan.ending == "off_throughout":
        world.stop_committee()
    m.gather()
    world.start_recorder()
    m.open().roll_call().to_items()
    await world.passes(20)
    await moment("after_roll_call")
    m.item("i1").give(mishaps.MEMBER, "ask-floor").give("p01", "give-floor", person=mishaps.MEMBER)
    await world.passes(30)
    m.give("p01", "end-floor")
    await moment("in_report")
    m.give("p01", "finish-item", item="i1").item("i2").open_vote()
    for person in ("p01", "p02", "p03", "p04", "p05"):
        m.cast(
            person, "approve" if person < "p04" else world.chance.choice(["approve", "disapprove"])
        )
    await moment("in_vote")
    await world.passes(5)
    m.give("p01", "close-vote", motion="m1").give("p01", "announce", motion="m1")
    await moment("before_close")
    return causes | await _close(world, plan.ending)


async def _close(world: World, ending: Ending) -> dict[str, str]:
    if ending == "off_at_close":
        world.stop_committee()
    world.messages_pass = ending not in ("cut_off_at_close", "busy_at_close")
    busy, cut_off = (mishaps.of_delay(world, note) for note in ("quá tải", mishaps.CUT_OFF))
    world.m.to_agreement()
    await world.passes(10)
    world.m.give("p01", "close")
    world.closed_at = world.m.time
    world.m.wait(3)
    world.recorder.finish()
    match ending:
        case "followed":
            return {}
        case "busy_at_close":
            await world.passes(world.chance.uniform(50, 75))
            words = busy
        case "cut_off_at_close":
            await world.passes(world.chance.uniform(130, 600))
            words = cut_off
        case _:
            await world.passes(world.chance.uniform(60, 600))
            await world.start_committee()
            words = mishaps.OFF
    world.messages_pass = True
    return {ending: words}


async def deliver(world: World) -> None:
    """Delivers the last log entries, the report and the recording to the committee."""
    m, cell, committee = world.m, world.cell.services, world.committee.services
    numbers = tuple((kind, 1) for kind in kinds_of(m.state))
    m.append([events.DocumentsNumbered(m.now.year, numbers)], events.SYSTEM)
    await world.passes(10)
    key = cell.keys.seal
    data = pack_report(build_signed_report(SESSION, m.entries, key), key.public.spki)
    await store_report(committee, cell.keys.installation_id, data, world.committee_clock)
    await world.cell.hold(m)

    def write(conn: Connection) -> None:
        outbox.queue(conn, "m1", committee.keys.installation_id, "report", SESSION, m.now)
        outbox.acknowledge(conn, "m1")
        finished = {"head": world.recorder.disk.head, "segments": 1, "duration_ms": 1, "bytes": 1}
        status_store.finish(conn, SESSION, finished, m.now)

    await cell.database.write(write)
    await handed_over((world.cell, world.committee))


def _false_ticks(world: World, verdict: Verdict) -> list[str]:
    """Lists checks that overstate how many entries arrived during the session."""
    truly = sum(at <= world.closed_at for at in world.arrived.values())
    ticks = [
        check["sentence"]
        for check in verdict["checks"]
        if "ngay trong lúc họp" in check["sentence"]
    ]
    return [
        f"only {truly} came in time: {tick}"
        for tick in ticks
        if (count := re.search(r"\d+", tick)) and int(count[0]) > truly
    ]
