"""One run of the benchmark `day03`. Every compared version runs this file, with its own modules."""

import asyncio
import json
import math
import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Mapping
from contextlib import AsyncExitStack, ExitStack, suppress
from pathlib import Path
from typing import Any
from unittest.mock import patch

from signaling.load_shedding import ShedLevel
from tests.bench import eye
from tests.bench.commune import Commune, dropped, socket_owners
from tests.bench.crowd import Crowd, crowd
from tests.bench.processes import machine_seconds, memory_megabytes, processor_seconds
from tests.bench.results import percentile
from tests.bench.scenery import LAYERS, painted
from tests.bench.seats import Gate, Sitting

MEMBERS, CAMERAS, MICROPHONES = 15, 4, 2
LAYER = 1  # what a phone takes with one large picture and three small ones, on average
AS_BROWSERS = {"subscribe": True, "repeats": True, "dynacast": True}
TILE = 320  # pixels across, for which a browser asks the same layer
TALK = 15.0  # seconds without foreign load
RECOVERY = 10.0  # seconds allowed for recovery after the burst
AFTER = RECOVERY + 5.0
FLOWING_WITHIN = 20.0  # seconds, for one session
ENTERING = 2.0  # seconds more that a session is given where its streams cannot be counted
LOST = 0.01  # of a second's packets, from which people hear it
SLOW = 2.0  # seconds until a ballot is acknowledged, from which people press again
AUTOGROUP = Path("/proc/self/autogroup")
BUSY = "import time; end = time.monotonic() + {}\nwhile time.monotonic() < end: pass"
FRAMES = CAMERAS * sum(rate for _, _, rate, _ in LAYERS) + MICROPHONES * 50  # a second and session


def hold(cells: int, burst: float, browser: bool, load: str) -> dict[str, Any]:
    """Holds so many sessions. `load` is the path of the load generator."""
    with patch("tests.bench.crowd.LOAD", Path(load)), ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="chibo-day03-")))
        commune = Commune(folder, cells, MEMBERS)
        stack.callback(commune.stop)
        commune.start()
        url = f"ws://127.0.0.1:{commune.media_port}"
        people = stack.enter_context(crowd(url, LAYER, painted(folder), thrifty=True))
        # This process casts and times the ballots. It gets the load generator's priority.
        with suppress(OSError):
            AUTOGROUP.write_text("-6")
            stack.callback(AUTOGROUP.write_text, "0")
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
        self._talked = math.inf  # when the discussion ended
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
        self._talked = time.monotonic()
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
        viewers = len(self._sittings) * (MEMBERS - 1) - self._browser
        seen = [report["speakers"] for at, report in self._reports if at <= self._talked]
        return {
            "speaker": math.floor(1000 * sum(seen) / (viewers * len(seen))) / 10,
            "full_size": _full_size(self._commune.log.parent),
            "cells": len(self._sittings),
            "held": sum(not sitting.failed for sitting in self._sittings),
            "ballots": [round(percentile(ballots, part), 2) for part in (0.5, 0.99) if ballots],
            "longest_wait": round(max(max(s.locked, default=0.0) for s in self._sittings), 1),
            "switched_off": sum(len(sitting.switched_off) for sitting in self._sittings),
            "recorded": self._commune.recorded(),
            "gave": self._gave,
        }


def _full_size(folder: Path) -> int:
    """Counts the recordings under `folder` in which all video has the largest size."""
    count = 0
    for path in folder.rglob("manifest.jsonl"):
        records = map(json.loads, path.read_text().splitlines())
        widths = {r["width"] for r in records if r["type"] == "segment" and r["kind"] == "video"}
        count += widths == {LAYERS[-1][0]}
    return count


def _lost(before: Mapping[str, Any], after: Mapping[str, Any]) -> float:
    """Returns the fraction of packets lost between two reports."""
    arrived, lost = (after[name] - before[name] for name in ("packets", "lost"))
    return float(lost / max(1, arrived + lost))


def _take_all_cores(seconds: float) -> None:
    command = [sys.executable, "-c", BUSY.format(seconds)]
    for other in [subprocess.Popen(command) for _ in range(os.cpu_count() or 1)]:
        other.wait()
