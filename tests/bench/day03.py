"""Benchmark in which every cell of a commune meets at once, as on the third of the month.

The installation, the members' devices and their media all run on this machine. Midway, other
programs take all cores for a while.
"""

import math
from collections.abc import Mapping, Sequence
from functools import reduce
from operator import getitem
from pathlib import Path
from typing import Any

from tests.bench import day03_run
from tests.bench.commune import ROLES
from tests.bench.crowd import LOAD
from tests.bench.day03_run import MEMBERS
from tests.bench.results import Row, spread
from tests.bench.versions import Version, alternating

NAME = "day03"
SIZES = (16, 25)  # sessions at once
BURST = 5.0  # seconds of foreign load
ROWS: dict[str, tuple[str | int, ...]] = {
    "completed": ("held",),
    "recordings at full size throughout": ("full_size",),
    "the speaker's video flows, % of members' time": ("speaker",),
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
            script, function = Path(day03_run.__file__), day03_run.hold.__name__
            run = version.call(script, function, cells, burst, browser, str(LOAD))
            results["runs"].append({"version": version.name, **run})
            print(as_table(results), flush=True)
    return results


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
    except LookupError, TypeError:
        return math.inf
