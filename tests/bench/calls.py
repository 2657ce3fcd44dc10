"""The processor time, memory and delay of one SIP call's media process."""

import asyncio
import statistics
import tempfile
import time
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from server.base.gateway_protocol import Screen
from tests.bench.processes import memory_megabytes, running_seconds
from tests.bench.results import spread
from tests.recording.recorder_rig import own_engine, running
from tests.support.call_rig import calling, listeners

NAME = "calls"
SETTLE, SECONDS = 5.0, 16.0
CASES = {  # codec, camera, whether the line is bad, further members
    "telephone, G.711": ("pcma", None, False, 0),
    "telephone, bad line": ("pcma", None, True, 0),
    "telephone, cell of 30": ("pcma", None, False, 28),
    "room system, 720p, G.722": ("g722", (1280, 720), False, 0),
    "room system, bad line": ("g722", (1280, 720), True, 0),
    "room system, cell of 30": ("g722", (1280, 720), False, 28),
}
COLUMNS = {
    "core": "core, %",
    "megabytes": "MB",
    "sound_in": "sound in, ms",
    "sound_out": "sound out, ms",
    "picture_in": "picture in, ms",
    "picture_out": "picture out, ms",
    "rate_in": "frames/s in",
    "rate_out": "frames/s out",
}


def measure(runs: int) -> dict[str, Any]:
    cases: dict[str, list[dict[str, float]]] = {name: [] for name in CASES}
    with tempfile.TemporaryDirectory() as folder, running(own_engine(Path(folder))) as engine:
        for name in [*CASES] * runs:
            cases[name].append(asyncio.run(_one_call(Path(folder), engine.url, *CASES[name])))
            print(name, cases[name][-1], flush=True)
    return {"seconds": SECONDS, "cases": cases}


async def _one_call(
    folder: Path, url: str, codec: str, size: tuple[int, int] | None, bad_line: bool, others: int
) -> dict[str, float]:
    async with listeners(url, folder.name, others), calling(folder, url, codec, size) as rig:
        if bad_line:
            for line in rig.caller.lines:
                line.loss, line.jitter = 0.03, 0.04
        await rig.admit()
        await rig.order(Screen(shows="speaker"))
        await asyncio.sleep(SETTLE)
        began, before = time.monotonic(), running_seconds(rig.pid)
        await asyncio.sleep(SECONDS)
        core = 100 * (running_seconds(rig.pid) - before) / SECONDS
        result = {"core": core, "megabytes": memory_megabytes(rig.pid)}
    for way, received in (("in", rig.member.received), ("out", rig.caller.received)):
        result[f"sound_{way}"] = 1000 * statistics.median(received.sound_delays(began))
        if size:
            result[f"picture_{way}"] = 1000 * statistics.median(received.picture_delays(began))
            result[f"rate_{way}"] = sum(at > began for at, _ in received.frames) / SECONDS
    return {key: round(value, 1) for key, value in result.items()}


def as_table(results: Mapping[str, Any]) -> str:
    cases = results["cases"]
    lines = [f"| | {' | '.join(cases)} |", "|---" * (len(cases) + 1) + "|"]
    for key, title in COLUMNS.items():
        form = ".1f" if key == "core" else ".0f"
        cells = [spread([run[key] for run in runs if key in run], form) for runs in cases.values()]
        lines.append(f"| {title} | {' | '.join(cells)} |")
    return "\n".join(lines)
