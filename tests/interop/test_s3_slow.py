"""Tests S3 storage over a slow or dead connection. One second here stands for twenty."""

import asyncio
import random
import time
from collections.abc import AsyncIterator
from contextlib import suppress

import pytest

from server.base.errors import Unavailable
from server.store.blobs import S3Blobs
from tests.interop.minio_rig import Minio, minio

pytestmark = pytest.mark.slow(slice=11)

__all__ = ["minio"]
SILENCE = 1.0
RATE = 20 * 1_000_000 // 8  # bytes a second: 1 Mbit/s
NAME = "film/part"


class Line:
    """A rate-limited TCP relay that drops everything after `budget` bytes."""

    def __init__(self, port: int) -> None:
        self.port, self.budget, self.turn = port, 10**9, asyncio.Lock()

    async def connect(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        answers, requests = await asyncio.open_connection("127.0.0.1", self.port)
        with suppress(asyncio.CancelledError):
            await asyncio.gather(self.relay(reader, requests), self.relay(answers, writer))

    async def relay(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        try:
            with suppress(ConnectionError):
                while data := await reader.read(32_768):
                    async with self.turn:
                        await asyncio.sleep(len(data) / RATE)
                    self.budget -= len(data)
                    if self.budget > 0:
                        writer.write(data)
                        await writer.drain()
        finally:
            writer.close()


@pytest.fixture
async def line(minio: Minio, monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Line]:
    made = Line(minio.port)
    server = await asyncio.start_server(made.connect, "127.0.0.1", 0)
    endpoint = f"http://127.0.0.1:{server.sockets[0].getsockname()[1]}"
    for name, value in (minio.env | {"AWS_ENDPOINT_URL": endpoint}).items():
        monkeypatch.setenv(name, value)
    yield made
    server.close()


@pytest.mark.parametrize("size", [4 * 2**20, 11 * 2**20], ids=["one part", "three parts"])
async def test_slow_steady_transfer_does_not_time_out(line: Line, size: int) -> None:
    blobs, data = S3Blobs("s3://chibo/slow", SILENCE), random.Random(1).randbytes(size)
    await blobs.put(NAME, data)
    assert await blobs.get(NAME) == data


@pytest.mark.parametrize("budget", [0, 500_000], ids=["from the start", "midway"])
@pytest.mark.parametrize("act", ["put", "put_if_absent", "get"])
async def test_unresponsive_bucket_times_out_quickly(line: Line, budget: int, act: str) -> None:
    blobs, data = S3Blobs("s3://chibo/dead", SILENCE), bytes(2**20)
    if act == "get":
        await blobs.put(NAME, data)
    line.budget, began = budget, time.monotonic()
    with pytest.raises(Unavailable) as refusal:
        await (blobs.get(NAME) if act == "get" else getattr(blobs, act)("film/new", data))
    assert refusal.value.code == "storage_away"
    assert time.monotonic() - began < 8 * SILENCE  # a download is tried three times
