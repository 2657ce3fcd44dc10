"""Benchmark in which every cell of a commune meets at once, as on the third of the month.

The installation, the members' devices and their media all run on this machine. Midway, other
programs take all cores for a while.
"""

import asyncio
import math
import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Mapping, Sequence
from contextlib import AsyncExitStack, ExitStack
from functools import reduce
from operator import getitem
from pathlib import Path
from typing import Any

from signaling.load_shedding import ShedLevel
from tests.bench import eye
from tests.bench.commune import ROLES, Commune, dropped, socket_owners
from tests.bench.crowd import Crowd, crowd
from tests.bench.processes import machine_seconds, memory_megabytes, processor_seconds
from tests.bench.results import Row, percentile, spread
from tests.bench.scenery import LAYERS, painted
from tests.bench.seats import Gate, Sitting
from tests.bench.versions import Version, alternating

NAME = "day03"
SIZES = (16, 25)  # sessions at once
MEMBERS, CAMERAS, MICROPHONES = 15, 4, 2
LAYER = 1  # what a phone takes with one large picture and three small ones, on average
AS_BROWSERS = {"subscribe": True, "repeats": True, "dynacast": True}
TILE = 320  # pixels across, for which a browser asks the same layer
TALK, BURST = 15.0, 5.0  # seconds: undisturbed, and with foreign load
RECOVERY = 10.0  # seconds allowed for recovery after the burst
AFTER = RECOVERY + 5.0
FLOWING_WITHIN = 20.0  # seconds, for one session
ENTERING = 2.0  # seconds more that a session is given where its streams cannot be counted
LOST = 0.01  # of a second's packets, from which people hear it
SLOW = 2.0  # seconds until a ballot is acknowledged, from which people press again
BUSY = "import time; end = time.monotonic() + {}\nwhile time.monotonic() < end: pass"
FRAMES = CAMERAS * sum(rate for _, _, rate, _ in LAYERS) + MICROPHONES * 50  # a second and session
ROWS: dict[str, tuple[str | int, ...]] = {
    "completed": ("held",),
    "frames sent by the load, % of those due": ("sent",),
    "media to members, Mbit/s": ("megabits",),
    "lost on the way to members, %": ("lost",),
    "load shedding level": ("yielding",),
    "cameras recorded at 640×360, % of the time": ("recorded", "sizes", 0),
    "audio packets missing from the recordings": ("recorded", "lost_audio"),
    "gaps in recorded audio, s": ("recorded", "audio_gaps"),
    "gaps in recorded video, s": ("recorded", "video_gaps"),
    "ballots acknowledged after, median, s": ("ballots", 0),
    "the same, 99th percentile, s": ("ballots", 1),
    "longest wait of a chair, s": ("longest_wait",),
    "cameras switched off by chairs": ("switched_off",),
    "recovery after the burst, s": ("back_after",),
    **{f"`{name}`, % of a core": ("core", name) for name in (*ROLES, "load", "others")},
    **{f"`{name}`, MB": ("memory", name) for name in ROLES},
}


def measure(
    versions: Sequence[Version], sizes: Sequence[int], burst: float, browser: bool, runs: int
) -> dict[str, Any]:
    """Runs the benchmark for each number of simultaneous sessions in `sizes`.

    With `browser`, one member of the first session uses Chromium, which adds load.
    """
    results: dict[str, Any] = {"runs": []}
    for cells in sizes:
        for version in alternating(versions, runs):
            script = version.root / "tests/bench/day03.py"
            run = version.call(script, _hold.__name__, cells, burst, browser)
            results["runs"].append({"version": version.name, **run})
            print(as_table(results), flush=True)
    return results


def _hold(cells: int, burst: float, browser: bool) -> dict[str, Any]:
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="chibo-day03-")))
        commune = Commune(folder, cells, MEMBERS)
        stack.callback(commune.stop)
        commune.start()
        url = f"ws://127.0.0.1:{commune.media_port}"
        people = stack.enter_context(crowd(url, LAYER, painted(folder), thrifty=True))
        return asyncio.run(_Day(commune, people, burst, browser).hold())


class _Day:
    def __init__(self, commune: Commune, people: Crowd, burst: float, browser: bool) -> None:
        self._commune, self._people, self._burst = commune, people, burst
        self._browser = browser
        self._eye: eye.Eye | None = None
        self._seen: list[tuple[float, Mapping[str, Any]]] = []  # by the browser, each second
        names = [f"session{n}" for n in range(1, len(commune.cells) + 1)]
        self._gate = Gate(names)
        self._sittings = [Sitting(commune, n, self._gate) for n in range(1, len(names) + 1)]
        self._begun = time.monotonic()
        self._gave: dict[str, float] = {}  # what went wrong, when first
        self._disturbed = False  # by the burst, or not yet expected to be well again
        self._reports: list[tuple[float, Mapping[str, Any]]] = []
        self._yielding: list[int] = []  # each second

    async def hold(self) -> dict[str, Any]:
        async with AsyncExitStack() as stack:
            return await self._hold(stack)

    async def _hold(self, stack: AsyncExitStack) -> dict[str, Any]:
        sittings, watching = self._sittings, None
        try:
            await asyncio.gather(*(sitting.enter() for sitting in sittings))
            entered = time.monotonic() - self._begun
            self._say("everybody has entered")
            await self._join_media(stack)
            watching = asyncio.create_task(self._watch())
            talking = asyncio.create_task(self._talk())
            talk = TALK + (self._burst and self._burst + AFTER)
            await asyncio.gather(*(sitting.hold(talk) for sitting in sittings))
            for sitting in sittings:
                if sitting.failed:
                    self._say(f"{sitting.id} could not go on: {sitting.failed}")
            return {"entered": round(entered, 1), **self._found(), **await talking}
        finally:
            if watching is not None:
                watching.cancel()
            await asyncio.gather(*(sitting.leave() for sitting in sittings))

    async def _join_media(self, stack: AsyncExitStack) -> None:
        """Connects media one session at a time, since real members arrive over several minutes."""
        flowing = 0
        for sitting in self._sittings:
            tokens = await sitting.media_tokens()
            if self._browser and sitting is self._sittings[0]:
                url = f"ws://127.0.0.1:{self._commune.media_port}"
                self._eye = await stack.enter_async_context(eye.opened(url, tokens.pop(), TILE))
            for n, token in enumerate(tokens):
                flags = {"video": n < CAMERAS, "audio": n < MICROPHONES, "speaks": n == 0}
                self._people.join(f"{sitting.id}.{n}", token, **AS_BROWSERS, **flags)
            flowing += (CAMERAS + MICROPHONES) * (len(tokens) - 1)
            deadline = time.monotonic() + FLOWING_WITHIN
            while (report := await self._people.told())["flowing"] < flowing:
                if await asyncio.to_thread(self._commune.yielding) >= ShedLevel.SPEAKERS_ONLY:
                    await asyncio.sleep(ENTERING)
                    break  # under load shedding, some streams never start
                if time.monotonic() > deadline:
                    self._note(f"only {report['flowing']} of {flowing} streams began")
                    break
        self._say("everybody sees and hears")

    def _say(self, what: str) -> None:
        print(f"{time.monotonic() - self._begun:.0f} s: {what}", flush=True)

    def _note(self, problem: str, lasting: bool = False) -> None:
        """Records a problem's first occurrence; during the burst, only if it is `lasting`."""
        if problem not in self._gave and (lasting or not self._disturbed):
            self._gave[problem] = round(time.monotonic() - self._begun)
            self._say(problem)

    async def _watch(self) -> None:
        """Checks for problems every second and records them."""
        before = await self._people.told()
        owners = socket_owners(self._commune.pids)
        thrown = dropped(owners)
        while True:
            now = await self._people.told()
            self._reports.append((time.monotonic(), now))
            self._yielding.append(await asyncio.to_thread(self._commune.yielding))
            if self._eye is not None:
                self._seen.append((time.monotonic(), await self._eye.take_gap()))
            if _lost(before, now) > LOST:
                self._note("media were lost")
            if now["errors"] > before["errors"]:
                self._note("members were cut off from media", lasting=True)
            before = now
            lately = thrown if len(self._reports) % 5 else dropped(owners)  # it takes a while
            for name, count in lately.items():
                if count > thrown.get(name, 0):
                    self._note(f"datagrams to {name} were dropped")
            thrown = lately
            for sitting in self._sittings:
                if sitting.failed:
                    self._note("a session could not go on")
                elif sitting.silent:
                    self._note("a chair had to wait for the recorder")
                if max(sitting.ballots, default=0.0) > SLOW:
                    self._note(f"a ballot took over {SLOW:g} s")

    async def _talk(self) -> dict[str, Any]:
        """Measures resource use during the discussion, and recovery time after a load burst."""
        await self._gate.opened("talk")
        self._say("people talk")
        pids = self._commune.pids | {"load": self._people.pid}
        spent = {name: processor_seconds(pid) for name, pid in pids.items()}
        own_cpu, total_cpu, begun = time.process_time(), machine_seconds(), time.monotonic()
        self._yielding.clear()
        await asyncio.sleep(TALK)
        took = time.monotonic() - begun
        used = {name: processor_seconds(pid) - spent[name] for name, pid in pids.items()}
        used["load"] += time.process_time() - own_cpu
        used["others"] = machine_seconds() - total_cpu - sum(used.values())
        reports = [report for at, report in self._reports if at > begun]
        frames, seconds = (reports[-1][name] - reports[0][name] for name in ("frames", "at"))
        results = {
            "sent": round(100 * frames / (seconds * FRAMES * len(self._sittings)), 1),
            "lost": round(100 * _lost(reports[0], reports[-1]), 2),
            "megabits": round(8e-6 * (reports[-1]["octets"] - reports[0]["octets"]) / seconds),
            "core": {name: round(100 * seconds / took) for name, seconds in used.items()},
            "memory": {name: round(memory_megabytes(pid)) for name, pid in pids.items()},
            "yielding": round(sum(self._yielding) / len(self._yielding), 1),
        }
        if self._burst:
            results["back_after"] = await self._disturb()
        return results

    async def _disturb(self) -> int | None:
        """Loads all cores, then returns the seconds until the streams recover, or None if never.

        Recovered means as many streams flow as before, and no fewer than there are audio streams.
        """
        begun = time.monotonic() - TALK
        before = min(report["moving"] for at, report in self._reports if at > begun)
        before = max(before, len(self._sittings) * MICROPHONES * (MEMBERS - 1 - self._browser))
        self._disturbed = True
        self._say("other programs take all cores")
        await asyncio.to_thread(_take_all_cores, self._burst)
        ended = time.monotonic()
        self._say("they have ended")
        await asyncio.sleep(RECOVERY)
        self._disturbed = False
        await asyncio.sleep(AFTER - RECOVERY - 1)
        after = [(at - ended, report) for at, report in self._reports if at > ended]
        self._say(f"pictures gave way, by the second: {''.join(map(str, self._yielding))}")
        if self._eye is not None:
            self._tell_seen(ended)
        still = " ".join(str(max(0, before - report["moving"])) for _, report in after)
        self._say(f"of {before} streams stood still, by the second after the burst: {still}")
        bad = [at for at, report in after if report["moving"] < before]
        last = bad[-1] if bad else 0.0
        return None if not after or last == after[-1][0] else round(last)

    def _tell_seen(self, ended: float) -> None:
        """Prints the browser's video statistics, starting shortly before the burst."""
        self._say("in the browser: pictures, width of the smallest, longest that one stood still")
        for at, seen in self._seen:
            if at > ended - self._burst - 3:
                shown = f"{seen['streams']}, {seen['width']}, {seen['gap']:.1f} s"
                print(f"  {at - ended:+.0f} s: {shown}", flush=True)

    def _found(self) -> dict[str, Any]:
        ballots = [seconds for sitting in self._sittings for seconds in sitting.ballots]
        return {
            "cells": len(self._sittings),
            "held": sum(not sitting.failed for sitting in self._sittings),
            "ballots": [round(percentile(ballots, part), 2) for part in (0.5, 0.99) if ballots],
            "longest_wait": round(max(max(s.locked, default=0.0) for s in self._sittings), 1),
            "switched_off": sum(len(sitting.switched_off) for sitting in self._sittings),
            "recorded": self._commune.recorded(),
            "gave": self._gave,
        }


def _lost(before: Mapping[str, Any], after: Mapping[str, Any]) -> float:
    """Returns the fraction of packets lost between two reports."""
    arrived, lost = (after[name] - before[name] for name in ("packets", "lost"))
    return float(lost / max(1, arrived + lost))


def _take_all_cores(seconds: float) -> None:
    command = [sys.executable, "-c", BUSY.format(seconds)]
    for other in [subprocess.Popen(command) for _ in range(os.cpu_count() or 1)]:
        other.wait()


def summary(results: Mapping[str, Any]) -> list[Row]:
    rows = []
    for cells in dict.fromkeys(run["cells"] for run in results["runs"]):
        runs = [run for run in results["runs"] if run["cells"] == cells]
        held, large, ballots = (
            spread([_figure(run, path) for run in runs], "g")
            for path in (("held",), ("recorded", "sizes", 0), ("ballots", 1))
        )
        figures = (
            f"{held} completed; recorded at full size {large} % of the time; "
            f"99 % of ballots within {ballots} s"
        )
        rows.append(Row(f"{cells} sessions of {MEMBERS} at once", figures))
    return rows


def as_table(results: Mapping[str, Any]) -> str:
    sizes: dict[str, list[Mapping[str, Any]]] = {}
    for run in results["runs"]:
        sizes.setdefault(f"{run['cells']}, {run['version']}", []).append(run)
    lines = [f"| sessions, version | {' | '.join(sizes)} |", "|---" * (len(sizes) + 1) + "|"]
    lines.append(f"| runs | {' | '.join(str(len(runs)) for runs in sizes.values())} |")
    for name, path in ROWS.items():
        if all(path[0] not in run for run in results["runs"]):
            continue  # not measured
        cells = (spread([_figure(run, path) for run in runs], "g") for runs in sizes.values())
        lines.append(f"| {name} | {' | '.join(cells).replace('inf', 'never')} |")
    return "\n".join(lines)


def _figure(run: Any, path: Sequence[str | int]) -> float:
    """Returns the number at `path` in a run's results, or infinity if there is none."""
    try:
        return float(reduce(getitem, path, run))
    except (LookupError, TypeError):
        return math.inf
