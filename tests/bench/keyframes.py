"""How long a viewer waits for a simulcast camera that ignores keyframe requests.

Its three layers send a keyframe every 6, 7 and 8 s. Headless viewers join one after another, at the
same times on our engine and on LiveKit, and ask for the largest layer.
"""

import asyncio
import statistics
import tempfile
import time
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from signaling.client.client import HeadlessClient
from signaling.client.interface import QuietHandler, RemoteTrack, rtp
from signaling.sfu.codecs import is_keyframe, parse_vp8
from tests.bench.crowd import crowd
from tests.bench.engines import ENGINES
from tests.bench.results import spread
from tests.recording.recorder_rig import token

NAME = "keyframes"
# Seconds after a keyframe: halfway between two, which come at whole seconds.
ARRIVALS = tuple(0.5 + 2 * number for number in range(11))
HIGH, WIDTH = 2, 1280
LONGEST = 30.0  # seconds; a guard against waiting forever


class _Viewer(QuietHandler):
    def __init__(self) -> None:
        self.began = time.monotonic()
        self.waited: dict[str, float] = {}
        self.served = asyncio.Event()

    def on_rtp(self, track: RemoteTrack, packet: bytes, arrival_ns: int) -> None:
        parsed = rtp.parse(packet)
        payload = parsed.payload if parsed else b""
        if not is_keyframe("vp8", payload) or (vp8 := parse_vp8(payload)) is None:
            return
        width = int.from_bytes(payload[vp8.size + 6 : vp8.size + 8], "little")
        seconds = round(time.monotonic() - self.began, 2)
        if width >= WIDTH // 4:  # LiveKit also sends blank frames of 8 pixels
            self.waited.setdefault("first", seconds)
        if width == WIDTH:
            self.waited.setdefault("requested", seconds)
            self.served.set()


async def _view(url: str, after: float) -> dict[str, float]:
    await asyncio.sleep(after)
    viewer = _Viewer()
    client = HeadlessClient(url, token(f"viewer-{after}"), viewer)
    await client.start()
    try:
        await asyncio.wait_for(viewer.served.wait(), LONGEST)
    finally:
        await client.stop()
    return viewer.waited


async def _run(engine: str) -> list[dict[str, float]]:
    with (
        tempfile.TemporaryDirectory(prefix="chibo-keyframes-") as folder,
        ENGINES[engine](Path(folder)) as (process, _),
        crowd(process.url, HIGH) as people,
    ):
        people.join("camera", video=True, ignores_requests=True)
        await _view(process.url, 4.0)  # until the largest layer's second keyframe
        return await asyncio.gather(*(_view(process.url, after) for after in ARRIVALS))


def measure(runs: int = 1) -> dict[str, Any]:
    results = {
        "engines": {name: [asyncio.run(_run(name)) for _ in range(runs)] for name in ENGINES}
    }
    print(as_table(results))
    return results


def as_table(results: Mapping[str, Any]) -> str:
    lines = [
        "| engine | first picture, mean, s | longest | requested layer, mean, s | longest |",
        "|---|---|---|---|---|",
    ]
    for engine, runs in results["engines"].items():
        cells = []
        for what in ("first", "requested"):
            waits = [[viewer[what] for viewer in run] for run in runs]
            cells += [spread(list(map(statistics.mean, waits))), spread(list(map(max, waits)))]
        lines.append(f"| {engine} | {' | '.join(cells)} |")
    return "\n".join(lines)
