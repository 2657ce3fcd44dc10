"""The size of a recording with and without the rule `recording.listeners_small`.

A real engine and recorder go through a discussion, a vote and a discussion again. During the vote
all cameras are large, as they always are without the rule."""

import tempfile
import time
from collections import defaultdict
from collections.abc import Mapping, Sequence
from contextlib import ExitStack
from itertools import pairwise
from pathlib import Path
from typing import Any

from recording import manifest
from tests.bench.crowd import crowd
from tests.bench.engines import ENGINES
from tests.bench.recorded import recording
from tests.bench.results import spread
from tests.bench.scenery import LAYERS, painted

NAME = "storage"
CAMERAS = 15
PHASE = 12.0  # seconds; longer than a segment
VOTING = 5 / 60  # the share of a typical session during which a vote is open
CHAIR, SPEAKER = "p0", "p1"  # only the voice tells the recorder who speaks
SMALL, LARGE = LAYERS[0][0], LAYERS[-1][0]  # pixels across

Segments = Sequence[Mapping[str, Any]]


def measure(engines: Sequence[str], runs: int) -> dict[str, Any]:
    results = {
        "runs": [{"engine": name, **record(name, CAMERAS, PHASE)} for name in [*engines] * runs]
    }
    print(as_table(results), flush=True)
    return results


def record(engine: str, cameras: int, phase: float) -> dict[str, Any]:
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="chibo-storage-")))
        process, _ = stack.enter_context(ENGINES[engine](folder))
        people = stack.enter_context(crowd(process.url, 0, painted(folder)))
        recorder = stack.enter_context(recording(folder, process))
        for person in (CHAIR, *(f"p{n}" for n in range(2, cameras))):
            people.join(f"{person}.phone", video=True, dynacast=True, audio=person == CHAIR)
        # LiveKit announces only changes of loudness, and this voice is even: it must come last.
        recorder.wait_for(cameras)
        people.join(f"{SPEAKER}.phone", video=True, dynacast=True, audio=True, speaks=True)
        recorder.wait_for(cameras + 2)
        starts = []
        for large in ([CHAIR], None, [CHAIR]):
            starts.append(time.time_ns() // 1_000_000)
            recorder.keep_large(large)
            time.sleep(phase)
        ended = recorder.end()
        segments = [line for line in manifest.read(recorder.folder)[0] if line["type"] == "segment"]
    vote, discussion = (_at(segments, start + 750 * phase) for start in starts[1:])
    return {
        "vote": _summary(vote),
        "discussion": _summary(discussion),
        **_switches(segments, starts[1]),
        "gaps": ended["gaps"],
        "fault": ended["fault"],
    }


def _end(segment: Mapping[str, Any]) -> int:
    return int(segment["start_utc_ms"] + segment["duration_ms"])


def _at(segments: Segments, ms: float) -> Segments:
    """Returns each track's latest segment that starts by `ms`."""
    return list(
        {
            segment["track"]: segment for segment in segments if segment["start_utc_ms"] <= ms
        }.values()
    )


def _summary(segments: Segments) -> dict[str, Any]:
    return {
        "gigabytes": round(
            sum(segment["bytes"] / segment["duration_ms"] for segment in segments) * 3.6e-3, 3
        ),
        "large": sorted(
            segment["participant"] for segment in segments if segment.get("width") == LARGE
        ),
        "small": sum(segment.get("width") == SMALL for segment in segments),
    }


def _switches(segments: Segments, vote_ms: int) -> dict[str, float]:
    """Returns the seconds until all cameras were large, and the longest gap at a switch."""
    tracks = defaultdict[str, list[Mapping[str, Any]]](list)
    for segment in segments:
        tracks[segment["track"]].append(segment)
    switches = [
        (old, new)
        for track in tracks.values()
        for old, new in pairwise(track)
        if old.get("width") != new.get("width") and new["start_utc_ms"] > vote_ms
    ]
    enlarged = max(new["start_utc_ms"] for _, new in switches if new["width"] == LARGE)
    hole = max(new["start_utc_ms"] - _end(old) for old, new in switches)
    return {"large_after": (enlarged - vote_ms) / 1000, "hole": max(0, hole) / 1000}


def as_table(results: Mapping[str, Any]) -> str:
    lines = [
        "| engine | all large, GB/h | discussion, GB/h | typical session, GB/h | of all large, % "
        "| all large again after, s | gaps | longest hole at a switch, s |",
        "|---" * 8 + "|",
    ]
    for engine in dict.fromkeys(run["engine"] for run in results["runs"]):
        runs = [_figures(run) for run in results["runs"] if run["engine"] == engine]
        cells = [spread(column, "g") for column in zip(*runs, strict=True)]
        lines.append(f"| {engine} | {' | '.join(cells)} |")
    return "\n".join(lines)


def _figures(run: Mapping[str, Any]) -> list[float]:
    large, small = run["vote"]["gigabytes"], run["discussion"]["gigabytes"]
    typical = VOTING * large + (1 - VOTING) * small
    share = round(100 * typical / large)
    figures = large, small, typical, share, run["large_after"], run["gaps"], run["hole"]
    return [round(figure, 2) for figure in figures]
