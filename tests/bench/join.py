"""How long it takes from joining a room to somebody's first picture and sound in Chromium.

From `room.connect` on a page that is loaded, over signalling and media, to the first decoded frame
and the first sound of a speaker who is there already. Our engine and LiveKit in one invocation.
"""

import asyncio
import tempfile
from collections.abc import Mapping, Sequence
from contextlib import AsyncExitStack, ExitStack
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from playwright.async_api import Browser, async_playwright

from tests.bench import speech
from tests.bench.engines import ENGINES
from tests.bench.results import Row, beside_peer, percentile
from tests.bench.watching import SPEAKER, VIEWER, joined
from tests.recording.recorder_rig import token
from tests.support.relay import relay
from tests.support.slow_tcp import slow_tcp

NAME = "join"
TIMES = 20
LONGEST = 20.0  # seconds after which a join counts as failed


@dataclass(frozen=True, slots=True)
class Way:
    """Network conditions of a joining client: one-way delay in s, bit/s and loss fraction."""

    delay: float
    rate: float | None = None
    loss: float = 0.0


WAYS: Mapping[str, Way] = {
    "loopback": Way(0.0),
    "50 ms, 10 Mbit/s": Way(0.025, rate=10e6),
    "300 ms, 5 % loss": Way(0.15, loss=0.05),
}


async def _join(
    browser: Browser, page_url: str, url: str, ports: tuple[int, int], seed: int, way: Way
) -> dict[str, float]:
    """Joins the room and returns the seconds until the first frame and the first audio."""
    http, media = ports
    async with slow_tcp(http, way.delay, way.loss, seed) as near, relay(media, seed) as line:
        for direction in (line.up, line.down):
            direction.delay, direction.loss, direction.rate = way.delay, way.loss, way.rate
        page = await (await browser.new_context()).new_page()
        await page.goto(page_url)
        await page.evaluate("port => { relayPort = port }", line.port)
        address = url.replace(f":{http}", f":{near}")
        call = f"timedJoin('{address}', '{token(VIEWER, 'lines')}', {LONGEST})"
        timings: dict[str, float] = await page.evaluate(call)
        await page.context.close()
    return timings


async def _run(engine: str, times: int) -> list[dict[str, Any]]:
    from tests.interop.engine_rig import CHROMIUM, CHROMIUM_ARGUMENTS, page_server

    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="chibo-join-")))
        speech.make(folder / "speech.wav")
        process, port = stack.enter_context(ENGINES[engine](folder))
        page_url = stack.enter_context(page_server())
        async with AsyncExitStack() as inner:
            playwright = await inner.enter_async_context(async_playwright())
            voice = f"--use-file-for-fake-audio-capture={folder / 'speech.wav'}"
            browser = await playwright.chromium.launch(
                executable_path=CHROMIUM, args=[*CHROMIUM_ARGUMENTS, voice]
            )
            inner.push_async_callback(browser.close)
            speaker = await joined(browser, page_url, process.url, SPEAKER)
            await speaker.evaluate("publish()")
            ports = int(process.url.rpartition(":")[2]), port
            await _join(browser, page_url, process.url, ports, 0, Way(0.0))  # warms up
            results = []
            for name, way in WAYS.items():
                joins = [
                    await _join(browser, page_url, process.url, ports, seed, way)
                    for seed in range(1, times + 1)
                ]
                results.append({"way": name, "engine": engine, "joins": joins})
                print(name, engine, joins, flush=True)
            return results


def measure(times: int = TIMES) -> dict[str, Any]:
    """Times `times` joins for each network condition on each engine."""
    runs = [run for engine in ENGINES for run in asyncio.run(_run(engine, times))]
    results = {"runs": sorted(runs, key=lambda run: list(WAYS).index(run["way"]))}
    print(as_table(results))
    return results


def summary(results: Mapping[str, Any]) -> list[Row]:
    def figures(runs: list[Any]) -> str:
        picture, sound = (
            percentile([join[what] for join in runs[0]["joins"]], 0.5)
            for what in ("picture", "sound")
        )
        return f"picture after {picture:.2f} s; sound after {sound:.2f} s"

    way = "50 ms, 10 Mbit/s"
    return [
        beside_peer(f"Joining at {way}", (r for r in results["runs"] if r["way"] == way), figures)
    ]


def as_table(results: Mapping[str, Any]) -> str:
    """Formats median and 95th percentile seconds, one row per network condition and engine."""
    lines = [
        "| link | engine | joins | first frame | first audio | both |",
        "|---|---|---|---|---|---|",
    ]
    for run in results["runs"]:
        joins = [{**join, "both": max(join["picture"], join["sound"])} for join in run["joins"]]
        cells = [_percentiles([join[what] for join in joins]) for what in ("picture", "sound")]
        cells.append(_percentiles([join["both"] for join in joins]))
        lines.append(f"| {run['way']} | {run['engine']} | {len(joins)} | {' | '.join(cells)} |")
    return "\n".join(lines)


def _percentiles(values: Sequence[float]) -> str:
    return f"{percentile(values, 0.5):.2f}, {percentile(values, 0.95):.2f}"
