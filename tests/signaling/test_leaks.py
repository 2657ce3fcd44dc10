"""Tests that the engine frees its objects for participants who have left."""

import asyncio
import contextlib
import gc
from collections import Counter
from collections.abc import AsyncIterator

import pytest
from livekit import api

from signaling import engine as engine_module
from signaling.client.assets import Asset, Frame
from signaling.client.client import HeadlessClient
from signaling.client.interface import QuietHandler, RemoteTrack
from signaling.config import MediaConfig
from signaling.connection import Connection
from signaling.sfu.downlink import Downlink
from signaling.sfu.downtrack import DownTrack
from signaling.sfu.fanout import PythonFanout, PythonOutlet
from signaling.sfu.ice import IceLite
from signaling.sfu.mux import UdpPath
from signaling.sfu.native import NativeTransport
from signaling.sfu.native_fanout import NativeFanout, NativeOutlet
from signaling.sfu.peer import Peer
from signaling.sfu.send_history import SendHistory
from signaling.sfu.tracks import UpTrack
from signaling.sfu.uplink import Uplink
from signaling.single_process import Server, server
from tests.support.waiting import until

pytestmark = [pytest.mark.real_time, pytest.mark.usefixtures("media_path"), pytest.mark.slow]

KEY, SECRET = "key", "a-secret-for-tests-of-32-bytes-or-more"
KINDS = (
    *(Connection, Peer, IceLite, UdpPath, Uplink, UpTrack, Downlink, DownTrack, SendHistory),
    *(PythonFanout, PythonOutlet, NativeTransport, NativeFanout, NativeOutlet),
)
TURNS = 6


@pytest.fixture(autouse=True)
def earlier_objects_frozen() -> None:
    """Keeps what earlier tests left out of each count, which would otherwise scan all of it."""
    gc.collect()
    gc.freeze()


class Hearer(QuietHandler):
    """A client handler that records which participants' packets arrived."""

    def __init__(self) -> None:
        self.heard: set[str] = set()

    def on_rtp(self, track: RemoteTrack, packet: bytes, arrival_ns: int) -> None:
        self.heard.add(track.participant_identity)


def picture() -> Asset:
    """Returns a dummy 10 fps video whose frames look like keyframes but do not decode."""
    frames = tuple(Frame(n * 9000, True, 0, bytes(900)) for n in range(10))
    return Asset("video", 90_000, 90_000, 320, 180, frames)


def sound() -> Asset:
    frames = tuple(Frame(n * 960, True, 30, b"\xf8" + bytes(60)) for n in range(50))
    return Asset("audio", 48_000, 48_000, 0, 0, frames)


@contextlib.asynccontextmanager
async def engine() -> AsyncIterator[Server]:
    running = server(MediaConfig(KEY, SECRET, port=0, udp_port=0, tcp_port=0))
    serving = asyncio.create_task(running.serve())
    await until(lambda: running.started, 30)
    try:
        yield running
    finally:
        running.should_exit = True
        await serving


def client(running: Server, identity: str, handler: Hearer) -> HeadlessClient:
    port = running.servers[0].sockets[0].getsockname()[1]
    grants = api.VideoGrants(room_join=True, room="r")
    token = api.AccessToken(KEY, SECRET).with_identity(identity).with_grants(grants).to_jwt()
    headless = HeadlessClient(f"ws://127.0.0.1:{port}", token, handler)
    headless.publish_video(picture())
    headless.publish_audio(sound())
    return headless


def held(collect: bool = True) -> Counter[str]:
    if collect:
        gc.collect()
    return Counter(type(thing).__name__ for thing in gc.get_objects() if type(thing) in KINDS)


async def come_and_go(running: Server, steady: Hearer) -> None:
    hearer = Hearer()
    guest = client(running, "guest", hearer)
    await guest.start()
    await until(lambda: "steady" in hearer.heard and "guest" in steady.heard, 30)
    await guest.stop()
    steady.heard.clear()


async def test_departed_participants_leak_no_objects(media_path: str) -> None:
    async with engine() as running:
        hearer = Hearer()
        steady = client(running, "steady", hearer)
        await steady.start()
        await come_and_go(running, hearer)  # what is made once and kept is made now
        await until(lambda: held()["Connection"] == 1, 30)
        before = held()
        assert before["UpTrack"] == 2, before
        for _ in range(TURNS):
            await come_and_go(running, hearer)
        with contextlib.suppress(TimeoutError):
            await until(lambda: held() == before, 30)
        assert held() == before
        await steady.stop()


async def test_engine_collects_garbage_soon_after_departure(
    media_path: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Python's automatic garbage collection is disabled here."""
    monkeypatch.setattr(engine_module, "GC_DELAY", 1.0)
    async with engine() as running:
        hearer = Hearer()
        steady = client(running, "steady", hearer)
        await steady.start()
        gc.disable()
        try:
            await come_and_go(running, hearer)
            await until(lambda: held(collect=False)["Connection"] == 1, 30)
        finally:
            gc.enable()
        await steady.stop()
