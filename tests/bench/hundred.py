"""Benchmark P2: one recorded session of a hundred members, all on this machine."""

import asyncio
import tempfile
import time
from collections.abc import Mapping
from contextlib import AsyncExitStack, ExitStack
from pathlib import Path
from typing import Any

from signaling.client.client import HeadlessClient
from signaling.native import library
from tests.bench.crowd import Crowd, crowd
from tests.bench.processes import memory_megabytes, processor_seconds
from tests.bench.recorded import Record, recording
from tests.bench.results import Row, percentile
from tests.bench.scenery import painted
from tests.bench.scribing import scribing
from tests.bench.verifier import Verifier
from tests.recording.recorder_rig import Process, own_engine, running, token
from tests.server.recordings.transcription.speaking import voice

NAME = "hundred"
WITH_SCRIBE = "hundred-scribe"  # kept apart: a short pair does not replace the long run
MINUTES = 2.0
MEMBERS, CAMERAS, MICROPHONES = 100, 12, 3
VERIFIERS = 2  # headless clients that check every packet, of the large layer
WHOLE = 6  # compiled members that decrypt, and so can read the time of sending; the others count
MEDIUM = 1  # the layer of a tile in a grid of twelve
SETTLE = 5.0


def measure(minutes: float = MINUTES, scribe: bool = False) -> dict[str, Any]:
    """Measures one session; with `scribe`, a second one with captions and a transcript.

    Raises AssertionError if anybody cannot join or is cut off.
    """
    results = _run_session(minutes, scribe=False)
    if scribe:
        results["with_scribe"] = _run_session(minutes, scribe=True)
    print(as_table(results), flush=True)
    return results


def _run_session(minutes: float, scribe: bool) -> dict[str, Any]:
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="chibo-hundred-")))
        process = own_engine(folder)
        process.environment["CHIBO_MEDIA_WORKERS"] = "1"
        engine = stack.enter_context(running(process))
        scenery = painted(folder)
        voice(scenery.sound)
        people = stack.enter_context(crowd(engine.url, MEDIUM, scenery))
        record = stack.enter_context(recording(folder, engine, captions=scribe))
        written = stack.enter_context(scribing(record.folder)) if scribe else dict
        for number in range(MEMBERS - VERIFIERS):
            shows, speaks = number < CAMERAS, number < MICROPHONES
            whole = CAMERAS <= number < CAMERAS + WHOLE
            people.join(f"member{number}", video=shows, audio=speaks, subscribe=True, whole=whole)
        return asyncio.run(_window(engine, people, record, minutes * 60)) | written()


async def _window(engine: Process, people: Crowd, record: Record, seconds: float) -> dict[str, Any]:
    assert engine.child is not None
    pids = {"engine": engine.child.pid, "recorder": record.pid, "load": people.pid}
    verifiers = [Verifier() for _ in range(VERIFIERS)]
    async with AsyncExitStack() as stack:
        for number, verifier in enumerate(verifiers):
            client = HeadlessClient(engine.url, token(f"verifier{number}"), verifier)
            await client.start()
            stack.push_async_callback(client.stop)
        streams = CAMERAS + MICROPHONES
        await people.flowing(streams * (MEMBERS - VERIFIERS) - streams)
        await asyncio.to_thread(record.wait_for, streams)
        before = await _latest(people, SETTLE)
        for verifier in verifiers:
            verifier.begin()
        spent = {name: processor_seconds(pid) for name, pid in pids.items()}
        begun, after, reports = time.monotonic(), before, list[Mapping[str, Any]]()
        while time.monotonic() - begun < seconds:
            after = await people.report()
            reports.append(after)
        took = time.monotonic() - begun
        cost = {n: 100 * (processor_seconds(p) - spent[n]) / took for n, p in pids.items()}
        packets, lost, timed, late = (
            after[name] - before[name] for name in ("packets", "lost", "timed", "late")
        )
        checked = sum(verifier.packets for verifier in verifiers)
        holes = sum(verifier.holes for verifier in verifiers)
        gaps = [round(report["gap"], 3) for report in reports]
        delays = [report["delay_p99_us"] / 1000 for report in reports]
        return {
            "minutes": round(took / 60, 1),
            "cut_off": sum(len(verifier.cut_off) for verifier in verifiers),
            "path": "native" if library().exists() else "Python",
            "packets": round((packets + checked) / took),
            "lost": round(100 * (lost + holes) / (packets + lost + checked + holes), 3),
            "late": round(100 * late / max(1, timed), 3),
            "delay_median_second": round(percentile(delays, 0.5), 1),
            "delay_worst_second": round(max(delays), 1),
            "longest": round(
                max([r["gap"] for r in reports] + [verifier.take_gap() for verifier in verifiers]),
                2,
            ),
            "freezes": after["freezes"] - before["freezes"] + sum(v.freezes for v in verifiers),
            "torn": sum(verifier.torn for verifier in verifiers),
            "core": {name: round(share, 1) for name, share in cost.items()},
            "memory": {name: round(memory_megabytes(pid)) for name, pid in pids.items()},
            "recorded": await asyncio.to_thread(record.end),
            "delays": delays,
            "gaps": gaps,
        }


async def _latest(people: Crowd, seconds: float) -> dict[str, Any]:
    """Discards reports for `seconds` and returns the next one."""
    due = time.monotonic() + seconds
    while True:
        report = await people.report()
        if time.monotonic() > due:
            return report


def summary(results: Mapping[str, Any]) -> list[Row]:
    figures = (
        f"{results['lost']:g} % lost; {results['late']:.1f} % late; "
        f"{results['freezes']} stalls over 1 s, the longest {results['longest']:.1f} s"
    )
    return [Row(f"Room of {MEMBERS}, {results['minutes']:g} minutes", figures)]


def as_table(results: Mapping[str, Any]) -> str:
    if "with_scribe" not in results:
        return _table(results)
    scribe = results["with_scribe"]["scribe"]
    return (
        f"{_table(results)}\n\nThe second run, with captions and a transcript of every microphone "
        f"(`--scribe`). The recogniser used {scribe['core']} % of a core and "
        f"{scribe['memory']} MB, and made {scribe['captions']} captions and "
        f"{scribe['utterances']} utterances.\n\n{_table(results['with_scribe'])}"
    )


def _table(run: Mapping[str, Any]) -> str:
    core, memory, recorded = run["core"], run["memory"], run["recorded"]
    return "\n".join(
        [
            "| packets delivered/s | lost, % | later than 20 ms, % | 99th percentile delay of the "
            "median second, ms | of the worst second | longest stall, s "
            "| stalls over 1 s |",
            "|---|---|---|---|---|---|---|",
            f"| {run['packets']} | {run['lost']} | {run['late']} "
            f"| {run['delay_median_second']} | {run['delay_worst_second']} "
            f"| {run['longest']:.2f} | {run['freezes']} |",
            "",
            "| | engine | recorder | load |",
            "|---|---|---|---|",
            f"| core, % | {core['engine']} | {core['recorder']} | {core['load']} |",
            f"| memory, MB | {memory['engine']} | {memory['recorder']} | {memory['load']} |",
            "",
            f"{run['minutes']:g} minutes on the engine's {run['path']} path. Recorded: "
            f"{recorded['segments']} segments, {recorded['megabytes']:g} MB, {recorded['gaps']} "
            f"gaps, the longest {recorded['longest_gap']:g} s; verification found "
            f"{recorded['fault'] or 'no fault'}. Headless clients disconnected: "
            f"{run.get('cut_off', 0)}.",
        ]
    )
