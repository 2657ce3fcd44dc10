"""Benchmark of video and audio quality in Chromium on bad networks, against LiveKit.

One Chromium publishes simulcast video and speech; another watches. The packets of one of them pass
through a relay that degrades both directions.
"""

import asyncio
import statistics
import tempfile
from collections import defaultdict
from collections.abc import Mapping, Sequence
from contextlib import AsyncExitStack, ExitStack
from dataclasses import dataclass
from itertools import groupby
from pathlib import Path
from typing import Any

from playwright.async_api import async_playwright

from tests.bench import speech
from tests.bench.engines import ENGINES
from tests.bench.results import Row, beside_peer, spread
from tests.bench.watching import SPEAKER, VIEWER, Phase, joined, until_full, watch
from tests.support.relay import relay

NAME = "lines"


@dataclass(frozen=True, slots=True)
class Schedule:
    """Network phases applied to the participant `whose`; `blocked` blocks the viewer's UDP."""

    phases: Sequence[Phase]
    whose: str = VIEWER
    blocked: bool = False


OPEN = Phase("good", 3)
SCHEDULES: Mapping[str, Schedule] = {
    "loss 3 %": Schedule((OPEN, Phase("loss", 8, loss=0.03))),
    "loss 10 %": Schedule((OPEN, Phase("loss", 8, loss=0.1))),
    "loss 30 %": Schedule((OPEN, Phase("loss", 20, loss=0.3))),
    "round trip 300 ms": Schedule((OPEN, Phase("far", 8, delay=0.15))),
    "round trip 1 s": Schedule((OPEN, Phase("far", 12, delay=0.5))),
    "jitter 100 ms": Schedule((OPEN, Phase("jitter", 8, jitter=0.1))),
    "squeeze to 200 kbit/s": Schedule(
        (OPEN, Phase("squeezed", 12, rate=200_000), Phase("open again", 12, returns=True))
    ),
    # The relay of the speaker, which stays good, is where these six seconds are looked at from.
    "UDP blocked": Schedule((Phase("over TCP", 6),), SPEAKER, blocked=True),
    "address change": Schedule((OPEN, Phase("elsewhere", 8, moves=True, returns=True))),
    "outage 30 s": Schedule(
        (OPEN, Phase("outage", 30, down=True), Phase("back", 10, returns=True))
    ),
    "loss 30 % at the speaker": Schedule((OPEN, Phase("loss", 20, loss=0.3)), SPEAKER),
}
USUAL = tuple(SCHEDULES)


async def _run(engine: str, names: Sequence[str], seed: int) -> list[dict[str, Any]]:
    """Runs the schedules in one room, with a new viewer for each."""
    from tests.interop.engine_rig import CHROMIUM, CHROMIUM_ARGUMENTS, page_server

    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="chibo-lines-")))
        spoken = speech.make(folder / "speech.wav")
        process, port = stack.enter_context(ENGINES[engine](folder))
        page_url = stack.enter_context(page_server())
        async with AsyncExitStack() as inner:
            playwright = await inner.enter_async_context(async_playwright())
            lines = {SPEAKER: await inner.enter_async_context(relay(port, seed))}
            voice = f"--use-file-for-fake-audio-capture={folder / 'speech.wav'}"
            browser = await playwright.chromium.launch(
                executable_path=CHROMIUM, args=[*CHROMIUM_ARGUMENTS, voice]
            )
            inner.push_async_callback(browser.close)
            speaker = await joined(browser, page_url, process.url, SPEAKER, lines[SPEAKER].port)
            await speaker.evaluate("publish()")
            first = await joined(browser, page_url, process.url, VIEWER)  # warms up
            await until_full(first)
            await first.context.close()
            results = []
            for name in names:
                schedule = SCHEDULES[name]
                async with relay(port, seed) as lines[VIEWER]:
                    line, blocked = lines[VIEWER], schedule.blocked
                    line.up.down = line.down.down = blocked
                    viewer = await joined(
                        browser, page_url, process.url, VIEWER, line.port, blocked
                    )
                    full = await until_full(viewer)
                    phases = await watch(viewer, lines[schedule.whose], schedule.phases, spoken)
                    await OPEN.apply(lines[SPEAKER])
                    await viewer.context.close()
                results.append({"line": name, "engine": engine, "full": full, "phases": phases})
                print(_describe(results[-1]), flush=True)
            return results


def _describe(run: Mapping[str, Any]) -> str:
    """Formats a run's samples as progress output."""
    lines = [f"{run['line']}, {run['engine']}: full picture after {run['full']} s"]
    for phase in run["phases"]:
        samples = phase["samples"]
        frames = " ".join(f"{s['frames']:.0f}@{s['width']}" for s in samples)
        sound = " ".join(f"{s['concealed']:.0%}/{s['waited']}" for s in samples)
        lines.append(f"  {phase['phase']}, STOI {phase['stoi']}: {frames}\n    {sound}")
    return "\n".join(lines)


def measure(
    names: Sequence[str] = USUAL,
    engines: Sequence[str] = tuple(ENGINES),
    seed: int = 1,
    times: int = 1,
) -> dict[str, Any]:
    """Runs each schedule on each engine `times` times, with consecutive seeds."""
    runs = [
        run
        for turn in range(times)
        for engine in engines
        for run in asyncio.run(_run(engine, names, seed + turn))
    ]
    results = {"seed": seed, "runs": sorted(runs, key=lambda run: names.index(run["line"]))}
    print(as_table(results))
    return results


def summary(results: Mapping[str, Any]) -> list[Row]:
    def figures(runs: Sequence[Mapping[str, Any]]) -> str:
        phases = [run["phases"][-1] for run in runs]
        samples = [sample for phase in phases for sample in phase["samples"]]
        return (
            f"{statistics.median(s['frames'] for s in samples):.0f} frames/s; "
            f"intelligibility {statistics.median(p['stoi'] or 0 for p in phases):.2f}; "
            f"{100 * statistics.mean(s['concealed'] for s in samples):.1f} % of audio concealed"
        )

    return [
        beside_peer(f"A link with {line}", runs, figures)
        for line in ("loss 10 %", "loss 30 %")
        if (runs := [run for run in results["runs"] if run["line"] == line])
    ]


def as_table(results: Mapping[str, Any]) -> str:
    """Formats one row per phase and engine; widths are from the run with the median STOI."""
    lines = [
        "| link | phase | engine | frames per second, median | minimum | video width | "
        "concealed audio | STOI | full video again after, s |",
        "|---|---|---|---|---|---|---|---|---|",
    ]
    grouped = defaultdict(list)
    for run in results["runs"]:
        for phase in run["phases"]:
            if phase["phase"] != OPEN.name:
                grouped[run["line"], run["engine"], phase["phase"]].append((run, phase))
    for runs in grouped.values():
        run, phase = sorted(runs, key=lambda pair: pair[1]["stoi"] or 0)[len(runs) // 2]
        samples = phase["samples"]
        frames = [sample["frames"] for _, other in runs for sample in other["samples"]]
        lines.append(
            f"| {run['line']} | {phase['phase']} | {run['engine']} | "
            f"{statistics.median(frames):.0f} | {min(frames):.0f} | {widths(samples)} | "
            f"{statistics.mean(s['concealed'] for s in samples):.1%} | "
            f"{spread([other['stoi'] for _, other in runs if other['stoi'] is not None])} | "
            f"{_back(run, phase)} |"
        )
    return "\n".join(lines)


def widths(samples: Sequence[Mapping[str, Any]]) -> str:
    """Lists successive video widths with their durations; 0 means that the video froze."""
    shown = [(s["width"] if s["frames"] else 0, s["seconds"]) for s in samples]
    runs = [(width, sum(s for _, s in run)) for width, run in groupby(shown, lambda pair: pair[0])]
    return ", ".join(f"{width} ({seconds:.0f} s)" for width, seconds in runs)


def _back(run: Mapping[str, Any], phase: Mapping[str, Any]) -> str:
    if SCHEDULES[run["line"]].blocked:
        return f"{run['full']:.1f} from joining"
    if "returned" not in phase:
        return ""
    return "never" if phase["returned"] is None else f"{phase['returned']:.1f}"
