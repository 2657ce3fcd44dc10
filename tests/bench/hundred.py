"""Benchmark P2: one recorded session of a hundred members, all on this machine."""

import asyncio
import tempfile
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import AsyncExitStack, ExitStack
from functools import partial
from pathlib import Path
from typing import Any

from signaling.client.client import HeadlessClient
from tests.bench.crowd import Crowd, NotServed, crowd
from tests.bench.engines import ENGINES, own
from tests.bench.processes import memory_megabytes, processor_seconds
from tests.bench.recorded import Record, recording
from tests.bench.results import Row, beside_peer, percentile, spread
from tests.bench.scenery import Scenery, painted
from tests.bench.scribing import scribing
from tests.bench.verifier import Verifier
from tests.bench.versions import CURRENT, Version
from tests.recording.recorder_rig import Process, token
from tests.server.recordings.transcription.speaking import voice

NAME = "hundred"
WITH_SCRIBE = "hundred-scribe"  # kept apart: a short pair does not replace the long run
MEMBERS, CAMERAS, MICROPHONES = 100, 12, 3
VERIFIERS = 2  # headless clients that check every packet, of the large layer
TIMED = 16  # every so many members, one decrypts and reads the time of sending; the others count
MEDIUM = 1  # the layer of a tile in a grid of twelve
SETTLE = 10.0
FLOWING_WITHIN = 45.0  # seconds

Run = Mapping[str, Any]
FIGURES: Sequence[tuple[str, str, Callable[[Run], float | None]]] = (
    ("packets delivered/s", ".0f", lambda run: run["packets"]),
    ("lost, %", ".3f", lambda run: run["lost"]),
    ("later than 20 ms, %", ".1f", lambda run: run["late"]),
    (
        "99th percentile delay of the median second, ms",
        ".0f",
        lambda run: run["delay_median_second"],
    ),
    ("of the worst second, ms", ".0f", lambda run: run["delay_worst_second"]),
    ("stalls over 1 s", ".0f", lambda run: run["freezes"]),
    ("longest stall, s", ".2f", lambda run: run["longest"]),
    ("longest pause of the load generator, s", ".2f", lambda run: run.get("load_behind")),
    ("headless clients disconnected", ".0f", lambda run: run["cut_off"]),
    ("engine, % of a core", ".0f", lambda run: run["core"]["engine"]),
    ("recorder, % of a core", ".0f", lambda run: run["core"]["recorder"]),
    ("load generator, % of a core", ".0f", lambda run: run["core"]["load"]),
    ("engine, MB", ".0f", lambda run: run["memory"]["engine"]),
    ("recorder, MB", ".0f", lambda run: run["memory"]["recorder"]),
    ("recorded, MB", ".0f", lambda run: run["recorded"]["megabytes"]),
    ("gaps in the recording", ".0f", lambda run: run["recorded"]["gaps"]),
)


def measure(
    versions: Sequence[Version], engines: Sequence[str], runs: int, minutes: float, scribe: bool
) -> dict[str, Any]:
    """Measures the engines in turn; with `scribe`, only ours, without and with transcription."""
    sessions = {name: partial(_run_session, ENGINES[name]) for name in engines}
    if scribe:
        plain = partial(_run_session, own)
        sessions = {"chibo": plain, "with transcription": partial(plain, scribe=True)}
    elif "chibo" in engines:
        sessions |= {
            version.name: partial(_run_session, partial(own, version=version))
            for version in versions
            if version != CURRENT
        }
    results = []
    with tempfile.TemporaryDirectory(prefix="chibo-hundred-") as folder:
        scenery = painted(Path(folder))
        voice(scenery.sound)
        for name in [*sessions] * runs:
            results.append({"engine": name} | sessions[name](scenery, minutes))
            print(f"{name}: {_outcome(results[-1:])}", flush=True)
    return {"minutes": minutes, "runs": results}


def _run_session(
    start: Callable[[Path], Any], scenery: Scenery, minutes: float, scribe: bool = False
) -> dict[str, Any]:
    """Returns the figures, or under `not_served` why the engine could not hold the room."""
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="chibo-hundred-")))
        engine, _ = stack.enter_context(start(folder))
        people = stack.enter_context(crowd(engine.url, MEDIUM, scenery, thrifty=True))
        record = stack.enter_context(recording(folder, engine, captions=scribe))
        written = stack.enter_context(scribing(record.folder)) if scribe else dict
        for number in range(MEMBERS - VERIFIERS):
            shows, speaks, timed = number < CAMERAS, number < MICROPHONES, number % TIMED == 0
            people.join(f"member{number}", video=shows, audio=speaks, subscribe=True, timed=timed)
        try:
            return asyncio.run(_window(engine, people, record, minutes * 60)) | written()
        except (AssertionError, ConnectionError, TimeoutError) as error:
            return {"not_served": repr(error)}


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
        await people.flowing(streams * (MEMBERS - VERIFIERS) - streams, FLOWING_WITHIN)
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
        if not timed:
            raise NotServed("no video arrived")
        # The generator counts a stall when it ends.
        stalls = after["freezes"] - before["freezes"] + after["flowing"] - after["moving"]
        checked = sum(verifier.packets for verifier in verifiers)
        holes = sum(verifier.holes for verifier in verifiers)
        gaps = [round(report["gap"], 3) for report in reports]
        delays = [report["delay_p99_us"] / 1000 for report in reports]
        return {
            "minutes": round(took / 60, 1),
            "cut_off": sum(len(verifier.cut_off) for verifier in verifiers),
            "path": "Python" if "forwarded by Python" in engine.log.read_text() else "native",
            "packets": round((packets + checked) / took),
            "lost": round(100 * (lost + holes) / (packets + lost + checked + holes), 3),
            "late": round(100 * late / timed, 3),
            "delay_median_second": round(percentile(delays, 0.5), 1),
            "delay_worst_second": round(max(delays), 1),
            "longest": round(
                max([r["gap"] for r in reports] + [verifier.take_gap() for verifier in verifiers]),
                2,
            ),
            "load_behind": round(max(report["behind"] for report in reports), 3),
            "freezes": stalls + sum(v.freezes for v in verifiers),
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
    return [
        beside_peer(f"Room of {MEMBERS}, {results['minutes']:g} min", results["runs"], _outcome)
    ]


def _served(runs: Sequence[Run]) -> list[Run]:
    return [run for run in runs if "not_served" not in run]


def _outcome(runs: Sequence[Run]) -> str:
    served, parts = _served(runs), []
    if len(served) < len(runs):
        parts.append(f"room not served in {len(runs) - len(served)} of {len(runs)} runs")
    if served:
        parts += [
            f"{spread([run['lost'] for run in served])} % lost",
            f"{spread([run['late'] for run in served], '.1f')} % late",
            f"{spread([run['freezes'] for run in served], '.0f')} stalls over 1 s",
            f"longest stall {max(run['longest'] for run in served):.1f} s",
        ]
    return "; ".join(parts)


def as_table(results: Mapping[str, Any]) -> str:
    columns: dict[str, list[Run]] = {}
    for run in results["runs"]:
        columns.setdefault(run["engine"], []).append(run)
    rows = {
        "runs in which the room was served": [
            f"{len(_served(runs))} of {len(runs)}" for runs in columns.values()
        ]
    }
    for name, form, figure in FIGURES:
        rows[name] = [
            spread([value for value in map(figure, _served(runs)) if value is not None], form)
            for runs in columns.values()
        ]
    lines = [f"| | {' | '.join(columns)} |", "|---" * (len(columns) + 1) + "|"]
    lines += [f"| {name} | {' | '.join(cells)} |" for name, cells in rows.items() if any(cells)]
    return "\n".join([*lines, "", " ".join(_notes(results))])


def _notes(results: Mapping[str, Any]) -> Iterator[str]:
    yield f"A run lasts {results['minutes']:g} min."
    for run in _served(results["runs"]):
        if run["path"] == "Python":
            yield f"A run of {run['engine']} used the Python path."
        if fault := run["recorded"]["fault"]:
            yield f"A recording of {run['engine']} failed verification: {fault}."
        if scribe := run.get("scribe"):
            yield (
                f"The recogniser used {scribe['core']} % of a core and {scribe['memory']} MB, "
                f"and made {scribe['captions']} captions and {scribe['utterances']} utterances."
            )
