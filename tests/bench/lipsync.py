"""Benchmark of live lip sync in Chromium and Firefox on lossy links, against LiveKit.

Chromium sends a flash with a tone each second. Each browser in turn watches it over all links.
"""

import asyncio
import statistics
import tempfile
import time
from collections import defaultdict
from collections.abc import AsyncIterator, Mapping, Sequence
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import replace
from itertools import pairwise, product
from pathlib import Path
from typing import Any

from playwright.async_api import Page, async_playwright

from tests.bench.engines import ENGINES
from tests.bench.results import Row, beside_peer, percentile, spread
from tests.bench.watching import SPEAKER, VOICE, Phase
from tests.interop.engine_rig import CHROMIUM, CHROMIUM_ARGUMENTS, page_server, page_until
from tests.interop.firefox import FirefoxPage, firefox
from tests.recording.recorder_rig import token
from tests.support.loudspeaker import silent_loudspeaker
from tests.support.relay import relay

NAME = "lipsync"
SECONDS = 26  # of loss
SETTLED = 10  # the last seconds of those
LINKS = (
    Phase("no loss", SECONDS),
    Phase("loss 3 %", SECONDS, loss=0.03),
    Phase("loss 10 %", SECONDS, loss=0.1),
)
PUBLISHED = {**VOICE, "stream": "camera"}  # as our web client
PERIOD = 1000  # ms between flashes
FREEZE = 200  # ms without a frame: WebRTC's definition at 20 frames a second
SCRIPT = Path(__file__).with_suffix(".js")
# Without a lasting permission for the devices, Firefox uses only the default route's addresses.
LOOPBACK = {
    "media.peerconnection.ice.loopback": True,
    "permissions.default.camera": 1,
    "permissions.default.microphone": 1,
}
STEADY_SOUND = {"media.cubeb_latency_mtg_frames": 1024}  # less runs dry on a busy machine

Pages = Mapping[str, Page | FirefoxPage]


@asynccontextmanager
async def browsers(folder: Path) -> AsyncIterator[Pages]:
    async with async_playwright() as playwright:
        chromium = await playwright.chromium.launch(
            executable_path=CHROMIUM, args=CHROMIUM_ARGUMENTS
        )
        with silent_loudspeaker(folder):
            async with firefox(**LOOPBACK, **STEADY_SOUND) as fox:
                page = await chromium.new_page(viewport={"width": 400, "height": 100})
                yield {"Chromium": page, "Firefox": await fox.new_page()}
        await chromium.close()


async def run(
    pages: Pages,
    engine: str,
    sender: str,
    viewers: Sequence[str],
    links: Sequence[Phase],
    seed: int,
) -> list[dict[str, Any]]:
    """Returns what each of `viewers` presented on each link, from the beginning of the loss."""
    async with AsyncExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="chibo-lipsync-")))
        process, port = stack.enter_context(ENGINES[engine](folder))
        page_url = stack.enter_context(page_server())
        for page in pages.values():
            await page.goto(page_url)
            await page.evaluate(SCRIPT.read_text())
            stack.push_async_callback(page.goto, "about:blank")
        uplink = await stack.enter_async_context(relay(port))
        await pages[sender].evaluate(
            "a => speak(...a)", [process.url, token(SPEAKER), uplink.port, PUBLISHED]
        )
        results = []
        for browser in viewers:
            began, presented = await _watch(pages[browser], process.url, port, links, seed)
            last = began + links[0].seconds * 1000 - PERIOD
            sent = [at for at in await pages[sender].evaluate("sent") if began <= at < last]
            results += [
                {"link": name, "browser": browser, "engine": engine} | _compared(sent, times)
                for name, times in presented.items()
            ]
        return results


async def _watch(
    page: Page | FirefoxPage, url: str, port: int, links: Sequence[Phase], seed: int
) -> tuple[float, Any]:
    """Returns when the loss began, and the times of tones, flashes and frames on each link."""
    async with AsyncExitStack() as stack:
        lines = {link: await stack.enter_async_context(relay(port, seed)) for link in links}
        viewers = []
        for link, line in lines.items():
            await replace(link, loss=0).apply(line)
            viewers.append([url, token(f"viewer{line.port}"), line.port, link.name, SPEAKER])
        await page.evaluate("all => Promise.all(all.map(a => attend(...a)))", viewers)
        await page_until(page, "Object.values(presented).every(p => p.tones[0] && p.flashes[0])")
        for link, line in lines.items():
            await link.apply(line)
        began = time.time() * 1000
        await asyncio.sleep(links[0].seconds)
        return began, await page.evaluate("leave().then(() => presented)")


def _compared(sent: Sequence[int], presented: Mapping[str, Sequence[int]]) -> dict[str, Any]:
    """Returns the ms that each tone and flash took, or None, and how fluent the video was."""

    def delays(times: Sequence[int]) -> list[int | None]:
        return [next((t - at for t in times if 0 <= t - at < PERIOD), None) for at in sent]

    first, last = sent[0], sent[-1]
    frames = [at for at in presented["frames"] if first < at < last]
    gaps = [after - before for before, after in pairwise([first, *frames, last])]
    return {
        "tones": delays(presented["tones"]),
        "flashes": delays(presented["flashes"]),
        "frozen": round(sum(gap for gap in gaps if gap > FREEZE) / (last - first), 3),
    }


def offsets(viewed: Mapping[str, Any], part: slice = slice(-SETTLED, None)) -> list[int]:
    """Returns the ms by which each flash followed its tone, where both were presented."""
    pairs = zip(viewed["tones"][part], viewed["flashes"][part], strict=True)
    return [flash - tone for tone, flash in pairs if tone is not None and flash is not None]


async def _alternate(engines: Sequence[str], seed: int, times: int) -> list[dict[str, Any]]:
    runs = []
    with tempfile.TemporaryDirectory(prefix="chibo-lipsync-") as folder:
        async with browsers(Path(folder)) as pages:
            for turn, engine in product(range(times), engines):
                runs += await run(pages, engine, "Chromium", list(pages), LINKS, seed + turn)
    return runs


def measure(engines: Sequence[str], seed: int, times: int) -> dict[str, Any]:
    """Runs each engine `times` times, with consecutive seeds."""
    results = {"seed": seed, "runs": asyncio.run(_alternate(engines, seed, times))}
    print(as_table(results))
    return results


def _medians(runs: Sequence[Sequence[int]]) -> str:
    return spread([statistics.median(values) for values in runs if values], ".0f")


def summary(results: Mapping[str, Any]) -> list[Row]:
    def figures(runs: Sequence[Mapping[str, Any]]) -> str:
        settled = defaultdict(list)
        for viewed in runs:
            settled[viewed["browser"]].append(offsets(viewed))
        return "; ".join(f"{_medians(each)} ms in {browser}" for browser, each in settled.items())

    worst = LINKS[-1].name
    runs = [viewed for viewed in results["runs"] if viewed["link"] == worst]
    return [beside_peer(f"Picture behind sound after 15 s of {worst}", runs, figures)]


def as_table(results: Mapping[str, Any]) -> str:
    lines = [
        "| link | viewer | engine | picture behind sound, first 15 s, ms | last 10 s | "
        "90th percentile, either way | delay of sound, ms | marks missed | video frozen, % |",
        "|---" * 9 + "|",
    ]
    grouped = defaultdict(list)
    for viewed in results["runs"]:
        grouped[viewed["link"], viewed["browser"], viewed["engine"]].append(viewed)
    links = [link.name for link in LINKS]
    for key in sorted(grouped, key=lambda key: (links.index(key[0]), key[1])):
        runs = grouped[key]
        apart = [abs(offset) for one in runs for offset in offsets(one)]
        cells = (
            _medians([offsets(one, slice(-SETTLED)) for one in runs]),
            _medians([offsets(one) for one in runs]),
            f"{percentile(apart, 0.9):.0f}" if apart else "",
            _medians([[ms for ms in one["tones"][-SETTLED:] if ms is not None] for one in runs]),
            str(sum((one["tones"] + one["flashes"]).count(None) for one in runs)),
            spread([100 * one["frozen"] for one in runs], ".1f"),
        )
        lines.append(f"| {' | '.join((*key, *cells))} |")
    return "\n".join(lines)
