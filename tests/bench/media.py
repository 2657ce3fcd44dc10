"""Benchmark of the cost of forwarding media, on our engine and on LiveKit.

The engine runs on one core and the load on another: the Go load generator, and a few subscribers
that check every packet.
"""

import asyncio
import os
import statistics
import tempfile
import time
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from signaling.client.client import HeadlessClient
from tests.bench.crowd import Crowd, NotServed, crowd
from tests.bench.processes import memory_megabytes, pin, processor_seconds
from tests.bench.results import Row, beside_peer, spread
from tests.bench.verifier import Verifier
from tests.recording.recorder_rig import Process, livekit_server, own_engine, running, token

NAME = "media"
SECONDS, ROUNDS, SETTLE = 8.0, 3, 3
CAMERA_FRAMES, MICROPHONE_FRAMES = 20 + 24 + 25, 50  # a second, as the load makes them up
CHECKING = 2  # subscribers that look at every packet
WHOLE = 1  # compiled subscribers that decrypt, and so can read the time of sending


@dataclass(frozen=True, slots=True)
class Shape:
    """A room's numbers of cameras, microphones and subscribers, and the subscribed layer."""

    cameras: int
    microphones: int
    subscribers: int
    quality: int = 1

    def __str__(self) -> str:
        layer = ("low", "medium", "high")[self.quality]
        return f"{self.cameras} video + {self.microphones} audio → {self.subscribers} ({layer})"


COST = (Shape(8, 8, 8), Shape(8, 8, 24), Shape(8, 8, 40), Shape(16, 4, 64, 0))
UNSATURATED = COST[:2]  # both engines carry these on one core, so their work is equal
GROWTH = tuple(Shape(min(n, 12), min(n, 3), n, 0) for n in (5, 10, 25, 50, 75, 100))


def _own(native: str) -> Callable[[Path], Process]:
    def make(folder: Path) -> Process:
        engine = own_engine(folder)
        engine.environment |= {"CHIBO_MEDIA_NATIVE": native, "CHIBO_MEDIA_WORKERS": "1"}
        return engine

    return make


PYTHON, PEER = "chibo, Python only", "LiveKit 1.14.0"
ENGINES: Mapping[str, Callable[[Path], Process]] = {
    "chibo": _own("1"),
    PYTHON: _own("0"),
    PEER: livekit_server,
}


def measure(
    seconds: float = SECONDS, rounds: int = ROUNDS, takers: Collection[int] = ()
) -> dict[str, Any]:
    """Measures each room shape, alternating engines so that machine noise affects all.

    `takers` selects rooms by subscriber count and skips the growth series.
    """
    results: dict[str, Any] = {"seconds": seconds, "cost": [], "growth": []}
    wanted = [shape for shape in COST if not takers or shape.subscribers in takers]
    growth_shapes = () if takers else GROWTH
    for kind, shapes in (("cost", wanted), ("growth", growth_shapes)):
        for shape in shapes:
            # Python alone does not carry the larger ones on one core.
            small = kind == "cost" and shape.subscribers <= 24
            engines = [engine for engine in ENGINES if small or engine != PYTHON]
            round_count = rounds if kind == "cost" else 1
            for number in range(round_count):
                for engine in engines:
                    run = _run(engine, shape, seconds)
                    print(f"{shape}, {engine}, round {number + 1}: {run}", flush=True)
                    results[kind].append({"shape": str(shape), "engine": engine, **run})
    return results


def _run(engine: str, shape: Shape, seconds: float) -> dict[str, Any]:
    with ExitStack() as stack:
        folder = stack.enter_context(tempfile.TemporaryDirectory(prefix="chibo-bench-"))
        process = stack.enter_context(running(ENGINES[engine](Path(folder))))
        assert process.child is not None
        pin(process.child.pid, 0)
        load = stack.enter_context(_load(process.url, shape))
        stack.callback(os.sched_setaffinity, 0, os.sched_getaffinity(0))
        os.sched_setaffinity(0, {1})
        try:
            return asyncio.run(_window(process, shape, load, seconds))
        except NotServed as error:  # a room too large for one core is a result too
            return {"cut_off": 1, "error": str(error)}


@contextmanager
def _load(url: str, shape: Shape) -> Iterator[Crowd]:
    with crowd(url, shape.quality) as people:
        pin(people.pid, 1)
        for n in range(max(shape.cameras, shape.microphones)):
            speaks = {"video": n < shape.cameras, "audio": n < shape.microphones}
            people.join(f"publisher{n}", **speaks)
        for n in range(shape.subscribers - CHECKING):
            people.join(f"subscriber{n}", subscribe=True, whole=n < WHOLE)
        yield people


async def _window(process: Process, shape: Shape, load: Crowd, seconds: float) -> dict[str, Any]:
    assert process.child is not None
    pid = process.child.pid
    checking = [Verifier() for _ in range(CHECKING)]
    clients = [
        HeadlessClient(process.url, token(f"checking{n}"), verifier)
        for n, verifier in enumerate(checking)
    ]
    for client in clients:
        await client.start()
    await load.flowing((shape.cameras + shape.microphones) * (shape.subscribers - CHECKING))
    for _ in range(SETTLE):  # a report that has waited counts from before the window
        before = await load.report()
    for verifier in checking:
        verifier.begin()
    begun, used, spent = time.monotonic(), processor_seconds(pid), processor_seconds(load.pid)
    delays: list[int] = []
    after = before
    while time.monotonic() - begun < seconds:
        after = await load.report()
        delays.append(after["delay_p99_us"])
    took, used = time.monotonic() - begun, processor_seconds(pid) - used
    packets = after["packets"] - before["packets"] + sum(v.packets for v in checking)
    lost = after["lost"] - before["lost"] + sum(v.holes for v in checking)
    frames, span, octets, counted = (
        after[name] - before[name] for name in ("frames", "at", "octets", "packets")
    )
    due = span * (shape.cameras * CAMERA_FRAMES + shape.microphones * MICROPHONE_FRAMES)
    results = {
        "sent": round(100 * frames / due, 1),
        "size": round(octets / counted),
        "load": round(100 * (processor_seconds(load.pid) - spent) / took, 1),
        "core": round(100 * used / took, 1),
        "packets": round(packets / took),
        "cost": round(1e6 * used / packets, 2),
        "lost": round(100 * lost / (packets + lost), 3),
        "twice": sum(v.twice for v in checking),
        "torn": sum(v.torn for v in checking),
        "longest_gap": round(max(v.longest_gap for v in checking), 3),
        "delay": round(sorted(delays)[len(delays) // 2] / 1000, 1),
        "memory": round(memory_megabytes(pid)),
        "cut_off": sum(bool(verifier.cut_off) for verifier in checking),
    }
    for client in clients:
        await client.stop()
    return results


def summary(results: Mapping[str, Any]) -> list[Row]:
    def figures(runs: Sequence[Mapping[str, Any]]) -> str:
        if any(run["cut_off"] for run in runs):
            return "clients cut off"
        cost, delay, memory = (
            statistics.median(run[key] for run in runs) for key in ("cost", "delay", "memory")
        )
        return f"{cost:.1f} µs of CPU a packet; delay {delay:.0f} ms; {memory:.0f} MB"

    native = [run for run in results["cost"] if run["engine"] != PYTHON]
    return [
        beside_peer(f"Forwarding to {shape.subscribers} members", runs, figures)
        for shape in UNSATURATED
        if (runs := [run for run in native if run["shape"] == str(shape)])
    ]


def ratio(results: Mapping[str, Any]) -> Row:
    """Returns the CPU time per packet as a share of LiveKit's, in the rooms of the summary."""
    shares = []
    for shape in UNSATURATED:
        runs = [run for run in results["cost"] if run["shape"] == str(shape) and "cost" in run]
        own = [run["cost"] for run in runs if run["engine"] == "chibo"]
        peer = [run["cost"] for run in runs if run["engine"].startswith("LiveKit")]
        if own and peer:
            share = statistics.median(own) / statistics.median(peer)
            shares.append(f"{share:.2f} with {shape.subscribers} members")
    return Row("CPU time per forwarded packet, as a share of LiveKit's", "; ".join(shares))


def growth(results: Mapping[str, Any], figure: str) -> dict[str, list[tuple[float, float]]]:
    """Returns each engine's points of `figure` against the number of subscribers."""
    sizes = {str(shape): shape.subscribers for shape in GROWTH}
    points: dict[str, list[tuple[float, float]]] = {}
    for run in results["growth"]:
        if figure in run:
            points.setdefault(run["engine"], []).append((sizes[run["shape"]], run[figure]))
    return points


def as_table(results: Mapping[str, Any]) -> str:
    """Formats the results as Markdown: the medians of the rounds, with their spread."""
    text = [
        "| room | engine | core, % | packets delivered/s | CPU per packet, µs | lost, % "
        "| 99th percentile delay, ms | memory, MB | frames sent, % | bytes per packet |",
        "|---" * 10 + "|",
    ]
    for kind in ("cost", "growth"):
        keys = dict.fromkeys((run["shape"], run["engine"]) for run in results[kind])
        for shape, engine in keys:
            runs = [r for r in results[kind] if (r["shape"], r["engine"]) == (shape, engine)]
            text.append(_row(shape, engine, runs))
        if kind == "cost" and results["growth"]:
            text += ["", "Growth of one room, three microphones open:", "", *text[:2]]
    return "\n".join(text)


def _row(shape: str, engine: str, runs: Sequence[Mapping[str, Any]]) -> str:
    def of(name: str) -> str:
        return spread([run[name] for run in runs if name in run], "g")

    cut_off = "clients cut off" if any(run["cut_off"] for run in runs) else ""
    lost = ", ".join(filter(None, (of("lost"), cut_off)))
    return (
        f"| {shape} | {engine} | {of('core')} | {of('packets')} | {of('cost')} | {lost} "
        f"| {of('delay')} | {of('memory')} | {of('sent')} | {of('size')} |"
    )
