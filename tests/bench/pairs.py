"""Benchmark P3: the recorder's cost per camera and microphone, and byte-exact recording."""

import asyncio
import tempfile
from collections.abc import Mapping
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import av

from signaling.client import assets
from tests.bench.crowd import Crowd, crowd
from tests.bench.processes import own_megabytes, processor_seconds
from tests.bench.recorded import Record, recording
from tests.bench.results import slope, spread
from tests.bench.scenery import Scenery, painted
from tests.recording.recorder_rig import own_engine, running

NAME = "recording"
PAIRS = (1, 4, 8, 12)
SECONDS, ROUNDS = 15.0, 2
SETTLE = 12.0  # a segment's length, so that each track has closed one
HIGH = 2
TIME = 12  # bytes that the load puts after each picture: its time of sending


def measure(seconds: float = SECONDS, rounds: int = ROUNDS) -> dict[str, Any]:
    """Measures a new recorder in each round while camera and microphone pairs are added."""
    results: dict[str, Any] = {"seconds": seconds, "rounds": [], "pictures": 0, "sounds": 0}
    for _ in range(rounds):
        with ExitStack() as stack:
            folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="chibo-pairs-")))
            engine = stack.enter_context(running(own_engine(folder)))
            scenery = painted(folder)
            people = stack.enter_context(crowd(engine.url, HIGH, scenery))
            record = stack.enter_context(recording(folder, engine))
            steps = asyncio.run(_steps(people, record, seconds))
            ended = record.end()
            assert not ended["fault"], ended
            same = _compared(record.folder, scenery)
            results["rounds"].append({"steps": steps, "recorded": ended})
            results["pictures"] += same["video"]
            results["sounds"] += same["audio"]
            print(steps, same, flush=True)
    print(as_table(results), flush=True)
    return results


async def _steps(people: Crowd, record: Record, seconds: float) -> list[dict[str, float]]:
    steps, here = [], 0
    for pairs in PAIRS:
        for number in range(here, pairs):
            people.join(f"member{number}", video=True, audio=True)
        here = pairs
        await asyncio.to_thread(record.wait_for, 2 * pairs)
        await asyncio.sleep(SETTLE)
        spent = processor_seconds(record.pid)
        await asyncio.sleep(seconds)
        share = 100 * (processor_seconds(record.pid) - spent) / seconds
        memory = round(own_megabytes(record.pid), 1)
        steps.append({"pairs": pairs, "core": round(share, 2), "memory": memory})
        await people.report()
    return steps


def _compared(folder: Path, scenery: Scenery) -> dict[str, int]:
    """Asserts that every recorded frame equals a sent one; returns frame counts by kind."""
    sent = {
        "video": {frame.data for frame in assets.read(scenery.pictures[HIGH]).frames},
        "audio": {frame.data for frame in assets.read(scenery.sound).frames},
    }
    counts = {"video": 0, "audio": 0}
    for path in sorted((folder / "segments").glob("*.webm")):
        with av.open(str(path)) as segment:
            (stream,) = segment.streams
            for packet in segment.demux(stream):
                if packet.size:
                    data = bytes(packet)
                    same = data[:-TIME] if stream.type == "video" else data
                    assert same in sent[stream.type], f"{path.name}: a frame that nobody sent"
                    counts[stream.type] += 1
    return counts


def as_table(results: Mapping[str, Any]) -> str:
    lines = ["| cameras and microphones | core, % | memory, MB |", "|---|---|---|"]
    for index, pairs in enumerate(PAIRS):
        steps = [run["steps"][index] for run in results["rounds"]]
        core, memory = ([step[name] for step in steps] for name in ("core", "memory"))
        lines.append(f"| {pairs} | {spread(core)} | {spread(memory)} |")
    further = {
        name: spread(
            [slope(PAIRS, [step[name] for step in run["steps"]]) for run in results["rounds"]]
        )
        for name in ("core", "memory")
    }
    lines += [
        f"| each further one | {further['core']} | {further['memory']} |",
        "",
        f"All {results['pictures']} recorded frames and {results['sounds']} recorded audio "
        "packets are identical to what was sent.",
    ]
    return "\n".join(lines)
