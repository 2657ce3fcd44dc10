"""Tests that the headless client recovers dropped packets from a real engine."""

import asyncio
import random
from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from recording.reorder import Lost, ReorderBuffer
from signaling.client.client import HeadlessClient
from signaling.client.interface import RemoteTrack
from signaling.client.member import SyntheticMember
from signaling.client.transport import MediaTransport
from signaling.wire import rtp
from tests.recording.recorder_rig import ENGINES, running, token

pytestmark = pytest.mark.interop

DROPPED = 0.07
ENOUGH = 40  # dropped packets


class BadLink:
    """A client handler that picks packets to drop and counts those never recovered."""

    def __init__(self) -> None:
        self.dropped = 0
        self.lost = 0
        self.enough = asyncio.Event()
        self._buffers: dict[int, ReorderBuffer] = {}
        self._chance = random.Random(7)

    def drops(self) -> bool:
        dropped = self._chance.random() < DROPPED
        self.dropped += dropped
        if self.dropped >= ENOUGH:
            self.enough.set()
        return dropped

    def on_rtp(self, track: RemoteTrack, packet: bytes, arrival_ns: int) -> None:
        parsed = rtp.parse(packet)
        assert parsed is not None
        buffer = self._buffers.setdefault(track.ssrc, ReorderBuffer())
        for item in buffer.push(parsed, arrival_ns):
            if isinstance(item, Lost):
                self.lost += item.packets

    def __getattr__(self, name: str) -> object:
        assert name.startswith("on_"), name
        return lambda *_: None


@pytest.fixture(params=["livekit", "own"])
async def line(
    request: pytest.FixtureRequest,
    flash_and_beep: tuple[Path, Path],
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
) -> AsyncIterator[BadLink]:
    link = BadLink()
    secured = MediaTransport._on_srtp

    def lossy(self: MediaTransport, size: int, arrival: int) -> None:
        # On the wire, not later: SRTP takes what it has once seen for a replay.
        if not link.drops():
            secured(self, size, arrival)

    monkeypatch.setattr(MediaTransport, "_on_srtp", lossy)
    with running(ENGINES[request.param](tmp_path)) as engine:
        video, audio = flash_and_beep
        member = SyntheticMember(engine.url, token("an"), video=video, audio=audio, muted=False)
        client = HeadlessClient(engine.url, token("rec", recorder=True), link)  # type: ignore[arg-type]
        await member.start()
        await client.start()
        yield link
        await client.stop()
        await member.stop()


async def test_dropped_packets_are_recovered_by_retransmission(line: BadLink) -> None:
    async with asyncio.timeout(90):
        await line.enough.wait()
    # LiveKit answers a request three times at most, so one packet may be lost for good.
    assert line.lost <= 1
