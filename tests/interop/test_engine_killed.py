"""Tests that media recovers after the supervised engine is killed, with 1 or 2 workers."""

import contextlib
import time
from collections.abc import AsyncIterator
from pathlib import Path

import httpx
import pytest

from recording import synthetic
from server.ops.supervisor import STEADY_SECONDS, Child, Program, Supervisor
from signaling.client.client import HeadlessClient
from signaling.client.interface import QuietHandler, RemoteTrack
from signaling.client.member import SyntheticMember
from tests.support.media_engine import settings, token
from tests.support.ports import free_port
from tests.support.waiting import until

pytestmark = pytest.mark.slow(slice=11)

BOUND = 60.0  # seconds; a guard: the aim is one and a half on a machine that does nothing else
VIEWERS = 3


class Viewer(QuietHandler):
    """A client handler that records when the last audio and video packets arrived."""

    def __init__(self) -> None:
        self.last: dict[str, float] = {}

    def on_rtp(self, track: RemoteTrack, packet: bytes, arrival_ns: int) -> None:
        self.last[track.kind] = time.monotonic()

    def since(self, moment: float) -> bool:
        return len(self.last) == 2 and min(self.last.values()) > moment


@contextlib.asynccontextmanager
async def supervised(port: int, workers: str) -> AsyncIterator[Child]:
    env = settings(port, CHIBO_MEDIA_WORKERS=workers)

    async def ready() -> bool:
        with contextlib.suppress(httpx.HTTPError):
            async with httpx.AsyncClient(timeout=1) as client:
                return (await client.get(f"http://127.0.0.1:{port}/healthz")).status_code == 200
        return False

    program = Program("cell/media", ("media",), env, ready, ("127.0.0.1", port))
    supervisor = Supervisor([program])
    await supervisor.start()
    try:
        await supervisor.wait_until_ready(BOUND)
        yield supervisor.children[0]
    finally:
        await supervisor.stop()


@pytest.mark.parametrize("workers", ["1", "2"])
async def test_media_resumes_after_engine_is_killed(tmp_path: Path, workers: str) -> None:
    card, hum = tmp_path / "card", tmp_path / "hum"
    synthetic.portrait(card, "An", 120, seconds=2)
    synthetic.hum(hum, seconds=2)
    port = free_port()
    url = f"ws://127.0.0.1:{port}"
    async with supervised(port, workers) as engine, contextlib.AsyncExitStack() as stack:
        member = SyntheticMember(url, token("an", "r"), video=card, audio=hum, muted=False)
        await member.start()
        stack.push_async_callback(member.stop)
        viewers = [Viewer() for _ in range(VIEWERS)]
        for number, viewer in enumerate(viewers):
            client = HeadlessClient(url, token(f"viewer{number}", "r"), viewer)
            await client.start()
            stack.push_async_callback(client.stop)
        await until(lambda: all(viewer.since(0) for viewer in viewers), BOUND)
        # One that had run for less would be restarted with a pause.
        await until(lambda: time.monotonic() - engine.started_at > STEADY_SECONDS, BOUND)
        assert engine.process is not None
        engine.process.kill()
        killed = time.monotonic()
        await until(lambda: engine.restarts == 1, BOUND)
        await until(lambda: all(viewer.since(killed + 0.2) for viewer in viewers), BOUND)
        back = time.monotonic()
        print(f"{workers} worker(s): picture and sound back {back - killed:.2f} s after kill -9")
