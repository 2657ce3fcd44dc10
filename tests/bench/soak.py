"""Soak test: video freezes and memory growth in a recorded room of 25 while people rejoin."""

import asyncio
import tempfile
import time
from collections.abc import Awaitable, Callable, Mapping, Sequence
from contextlib import AsyncExitStack, ExitStack
from dataclasses import asdict, dataclass
from pathlib import Path
from random import Random
from typing import Any

from signaling.client.client import HeadlessClient
from signaling.native import library
from tests.bench import eye
from tests.bench.crowd import Crowd, crowd
from tests.bench.processes import own_megabytes, processor_seconds
from tests.bench.recorded import Record, recording
from tests.bench.results import slope
from tests.bench.scenery import painted
from tests.bench.verifier import Verifier
from tests.recording.recorder_rig import Process, own_engine, running, token

NAME = "soak"
MINUTES = 30.0
CAMERAS, WANDERING_CAMERAS, MICROPHONES = 12, 3, 3  # on camera, those who come and go, speakers
WATCHERS, WANDERING_WATCHERS = 8, 3
VERIFIERS = 3
SETTLE, WARM_UP = 5.0, 60.0  # seconds before anything counts; before memory does
SAMPLE_EVERY = 10.0
STAYS, AWAY = (3.0, 12.0), (0.5, 3.0)  # seconds between departures; until the same one is back
LOW = 0
SEEN_BY = {
    "compiled": "load generator, packets",
    "verifying": "headless clients, packets and order",
    "chromium": "Chromium, decoded frames",
}


@dataclass(frozen=True, slots=True)
class Sample:
    """Measurements over ten seconds: the longest stalls in seconds and memory in megabytes."""

    at: float
    engine_memory: float
    recorder_memory: float
    compiled: float
    verifying: float
    chromium: float


@dataclass(slots=True)
class Room:
    """The processes, participants and counters of a soak run."""

    engine: Process
    people: Crowd
    record: Record
    verifiers: list[Verifier]
    guest: Callable[[], HeadlessClient]
    eye: eye.Eye | None
    chance: Random
    joins: int = 0
    last: Mapping[str, Any] | None = None  # the compiled members' latest report
    gap: float = 0.0  # the longest that they saw since the last sample


def measure(minutes: float = MINUTES, seed: int = 1, browser: bool = True) -> dict[str, Any]:
    """Runs the soak test; raises AssertionError if anybody is cut off or cannot join."""
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="chibo-soak-")))
        process = own_engine(folder)
        process.environment["CHIBO_MEDIA_WORKERS"] = "1"
        engine = stack.enter_context(running(process))
        people = stack.enter_context(crowd(engine.url, LOW, painted(folder)))
        for name, flags in _cast():
            people.join(name, **flags)
        record = stack.enter_context(recording(folder, engine))
        results = asyncio.run(_hold(engine, people, record, minutes * 60, seed, browser))
        print(as_table(results), flush=True)
        return results


def _cast() -> list[tuple[str, dict[str, bool]]]:
    """Lists the generated participants with their flags; the last of each kind will rejoin."""
    cameras = [
        (f"camera{n}", {"video": True, "audio": n < MICROPHONES, "subscribe": True, "whole": True})
        for n in range(CAMERAS)
    ]
    watchers = [(f"watcher{n}", {"subscribe": True, "whole": True}) for n in range(WATCHERS)]
    return cameras + watchers


async def _hold(
    engine: Process, people: Crowd, record: Record, seconds: float, seed: int, browser: bool
) -> dict[str, Any]:
    async with AsyncExitStack() as stack:
        verifiers = [Verifier() for _ in range(VERIFIERS)]
        for number, verifier in enumerate(verifiers):
            client = HeadlessClient(engine.url, token(f"verifier{number}"), verifier)
            await client.start()
            stack.push_async_callback(client.stop)
        watching = None
        if browser:
            watching = await stack.enter_async_context(eye.opened(engine.url, token("chromium")))
        await people.flowing((CAMERAS + MICROPHONES) * (CAMERAS + WATCHERS) - CAMERAS - MICROPHONES)
        await asyncio.to_thread(record.wait_for, CAMERAS + MICROPHONES)

        def guest() -> HeadlessClient:
            return HeadlessClient(engine.url, token("guest"), Verifier())

        room = Room(engine, people, record, verifiers, guest, watching, Random(seed))
        return await _watch(room, seconds, seed)


async def _watch(room: Room, seconds: float, seed: int) -> dict[str, Any]:
    busy = [asyncio.create_task(work(room)) for work in (_listen, _wander)]
    await asyncio.sleep(SETTLE)
    for verifier in room.verifiers:
        verifier.begin()
    if room.eye is not None:
        await room.eye.take_gap()
    assert room.last is not None, "the load says nothing"
    before, room.gap = room.last, 0.0
    frozen = (await room.eye.take_gap())["freezes"] if room.eye else 0
    assert room.engine.child is not None
    pids = {"engine": room.engine.child.pid, "recorder": room.record.pid}
    spent = {name: processor_seconds(pid) for name, pid in pids.items()}
    begun, samples = time.monotonic(), list[Sample]()
    while (at := time.monotonic() - begun) < seconds:
        await asyncio.sleep(min(SAMPLE_EVERY, seconds - at))
        samples.append(await _sample(room, time.monotonic() - begun, pids))
        print(samples[-1], flush=True)
        for task in busy:
            if task.done():
                task.result()
    took = time.monotonic() - begun
    core = {n: round(100 * (processor_seconds(p) - spent[n]) / took, 1) for n, p in pids.items()}
    seen = await room.eye.take_gap() if room.eye else None
    for task in busy:
        task.cancel()
    await asyncio.gather(*busy, return_exceptions=True)
    return {
        "minutes": round(took / 60, 1),
        "seed": seed,
        "cut_off": sum(len(verifier.cut_off) for verifier in room.verifiers),
        "path": "native" if library().exists() else "Python",
        "members": len(_cast()) + VERIFIERS + 1 + (room.eye is not None),
        "joins": room.joins,
        "core": core,
        "seen": _seen(room, before, samples, seen, frozen),
        "recorded": await asyncio.to_thread(room.record.end),
        "memory": _memory(samples),
        "samples": [{k: round(v, 3) for k, v in asdict(sample).items()} for sample in samples],
    }


async def _sample(room: Room, at: float, pids: Mapping[str, int]) -> Sample:
    memory = [own_megabytes(pids[name]) for name in ("engine", "recorder")]
    verified = max(verifier.take_gap() for verifier in room.verifiers)
    watched = (await room.eye.take_gap())["gap"] if room.eye else 0.0
    compiled, room.gap = room.gap, 0.0
    return Sample(at, memory[0], memory[1], compiled, verified, watched)


def _seen(
    room: Room,
    before: Mapping[str, Any],
    samples: Sequence[Sample],
    watched: Mapping[str, Any] | None,
    frozen: int,
) -> dict[str, Any]:
    assert room.last is not None
    packets, lost = (room.last[name] - before[name] for name in ("packets", "lost"))
    checked = sum(verifier.packets for verifier in room.verifiers)
    holes = sum(verifier.holes for verifier in room.verifiers)
    by_observer: dict[str, Any] = {
        "compiled": {
            "streams": room.last["flowing"],
            "freezes": room.last["freezes"] - before["freezes"],
            "lost": round(100 * lost / max(1, packets + lost), 3),
        },
        "verifying": {
            "streams": sum(verifier.streams for verifier in room.verifiers),
            "freezes": sum(verifier.freezes for verifier in room.verifiers),
            "lost": round(100 * holes / max(1, checked + holes), 3),
            "torn": sum(verifier.torn for verifier in room.verifiers),
            "twice": sum(verifier.twice for verifier in room.verifiers),
        },
    }
    if watched is not None:
        freezes = watched["freezes"] - frozen
        by_observer["chromium"] = {"streams": watched["streams"], "freezes": freezes}
    for name, figures in by_observer.items():
        figures["longest"] = round(max(getattr(sample, name) for sample in samples), 2)
    return by_observer


def _memory(samples: Sequence[Sample]) -> dict[str, dict[str, float]]:
    """Returns first, last and peak memory after the warm-up, and growth in MB per hour.

    In a short run, the warm-up is the first third.
    """
    after = min(WARM_UP, samples[-1].at / 3)
    settled = [sample for sample in samples if sample.at > after]
    by_process = {}
    for name in ("engine", "recorder"):
        values = [getattr(sample, f"{name}_memory") for sample in settled]
        grown = slope([sample.at for sample in settled], values)
        by_process[name] = {
            "first": round(values[0], 1),
            "last": round(values[-1], 1),
            "most": round(max(values), 1),
            "slope": round(grown * 3600, 2),
        }
    return by_process


async def _listen(room: Room) -> None:
    while True:
        room.last = await room.people.report()
        room.gap = max(room.gap, room.last["gap"])


async def _wander(room: Room) -> None:
    """Makes randomly chosen participants leave and rejoin, until cancelled."""
    guest = room.guest()
    await guest.start()
    cast = dict(_cast())
    names = [f"camera{CAMERAS - 1 - n}" for n in range(WANDERING_CAMERAS)]
    names += [f"watcher{WATCHERS - 1 - n}" for n in range(WANDERING_WATCHERS)]
    turns: list[Callable[[float], Awaitable[None]]] = [
        *(_compiled(room.people, name, cast[name]) for name in names),
        _headless(guest),
    ]
    try:
        while True:
            await asyncio.sleep(room.chance.uniform(*STAYS))
            await room.chance.choice(turns)(room.chance.uniform(*AWAY))
            room.joins += 1
    finally:
        await guest.stop()


def _compiled(
    people: Crowd, name: str, does: Mapping[str, bool]
) -> Callable[[float], Awaitable[None]]:
    async def turn(away: float) -> None:
        people.leave(name)
        await asyncio.sleep(away)
        people.join(name, **does)

    return turn


def _headless(guest: HeadlessClient) -> Callable[[float], Awaitable[None]]:
    async def turn(away: float) -> None:
        await guest.stop()
        await asyncio.sleep(away)
        await guest.start()

    return turn


def as_table(results: Mapping[str, Any]) -> str:
    lines = [
        "| seen by | streams | longest stall, s | stalls over 1 s | lost, % |",
        "|---|---|---|---|---|",
    ]
    for name, label in SEEN_BY.items():
        if figures := results["seen"].get(name):
            lines.append(
                f"| {label} | {figures['streams']} | {figures['longest']:.2f} "
                f"| {figures['freezes']} | {figures.get('lost', '')} |"
            )
    lines += [
        "",
        "| process | memory at the start, MB | at the end | peak | slope, MB per hour | core, % |",
        "|---|---|---|---|---|---|",
    ]
    for name, memory in results["memory"].items():
        lines.append(
            f"| {name} | {memory['first']} | {memory['last']} | {memory['most']} "
            f"| {memory['slope']} | {results['core'][name]} |"
        )
    recorded = results["recorded"]
    lines += [
        "",
        f"{results['minutes']:g} minutes on the engine's {results['path']} path, "
        f"{results['members']} members, "
        f"{results['joins']} rejoins (seed {results['seed']}). Recorded: {recorded['segments']} "
        f"segments, {recorded['megabytes']:g} MB, {recorded['gaps']} gaps, the longest "
        f"{recorded['longest_gap']:g} s; verification found "
        f"{recorded['fault'] or 'no fault'}. Headless clients disconnected: "
        f"{results.get('cut_off', 0)}.",
    ]
    return "\n".join(lines)
