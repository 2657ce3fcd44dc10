"""Idle and slow connections time out and do not block other clients."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import AsyncExitStack, asynccontextmanager, suppress
from pathlib import Path

import httpx
import pytest

from server.http import dispatch
from signaling.shared.connection_limits import HEADER_TIMEOUT, LimitedConnection
from tests.support.live_session import application
from tests.support.site import Site

ASKING = b"GET /healthz HTTP/1.1\r\nHost: here\r\n"
SIGNING_IN = (
    b"POST /api/sign-in/password HTTP/1.1\r\nHost: here\r\n"
    b"Origin: http://localhost:8000\r\nContent-Length: 100\r\n\r\n"
)
Passing = Callable[[float], Awaitable[None]]
Opened = tuple[asyncio.StreamReader, asyncio.StreamWriter]


@pytest.fixture
async def port(tmp_path: Path) -> AsyncIterator[int]:
    async with application(Site(tmp_path).config) as address:
        yield int(address.rpartition(":")[2])


@asynccontextmanager
async def opened(port: int) -> AsyncIterator[Opened]:
    reader, writer = await asyncio.open_connection("127.0.0.1", port)
    yield reader, writer
    writer.close()


async def ended(connection: Opened) -> None:
    """Waits for the server to close the connection; raises TimeoutError after 5 seconds."""
    async with asyncio.timeout(5):
        with suppress(ConnectionResetError):
            assert await connection[0].read() == b""


async def answers(port: int) -> bool:
    async with httpx.AsyncClient(trust_env=False) as http:
        return (await http.get(f"http://127.0.0.1:{port}/healthz")).status_code == 200


@pytest.fixture
async def passing(port: int) -> Passing:
    """A function that advances the event loop's clock by a number of seconds."""
    loop = asyncio.get_running_loop()

    async def move(seconds: float) -> None:
        assert await answers(port)  # by then it has read what was written before
        before = loop.time
        loop.time = lambda: before() + seconds
        assert await answers(port)  # and has done what was due

    return move


async def test_silent_connection_is_closed_after_timeout(port: int, passing: Passing) -> None:
    async with opened(port) as connection:
        await passing(HEADER_TIMEOUT)
        await ended(connection)


@pytest.mark.parametrize("answered", [False, True])
async def test_trickled_headers_do_not_extend_timeout(port: int, passing: Passing, answered: bool):
    async with opened(port) as (reader, writer):
        if answered:
            writer.write(ASKING + b"\r\n")
            await reader.readuntil(b'{"status":"ok"}')
        writer.write(ASKING)
        for _ in range(2):
            assert not reader.at_eof()
            writer.write(b"X-More: 1\r\n")
            await passing(HEADER_TIMEOUT / 2)
        await ended((reader, writer))


async def test_idle_keep_alive_connection_outlasts_header_timeout(port: int, passing: Passing):
    """By default uvicorn would close the connection after five seconds."""
    async with opened(port) as (reader, writer):
        for _ in range(2):
            writer.write(ASKING + b"\r\n")
            assert b"200 OK" in await reader.readuntil(b'{"status":"ok"}')
            await passing(HEADER_TIMEOUT + 1)


async def test_slow_request_body_times_out_only_after_grace_period(
    port: int, passing: Passing, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(dispatch, "BODY_GRACE_SECONDS", 2 * HEADER_TIMEOUT)
    async with opened(port) as (reader, writer):
        writer.write(SIGNING_IN + b"{")
        await passing(HEADER_TIMEOUT + 1)
        writer.write(b"}" + b" " * 98)
        assert (await reader.readline()).startswith(b"HTTP/1.1 400")
    async with opened(port) as (reader, writer):
        writer.write(SIGNING_IN + b"{")
        await passing(dispatch.BODY_GRACE_SECONDS + 1)
        async with asyncio.timeout(5):
            assert (await reader.readline()).startswith(b"HTTP/1.1 408")
            assert "sóng khá hơn" in (await reader.readuntil(b"}")).decode()


async def test_per_address_connection_limit_evicts_oldest_connections(
    port: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(LimitedConnection, "max_per_address", 20)
    async with AsyncExitStack() as stack:
        connections = [await stack.enter_async_context(opened(port)) for _ in range(25)]
        for connection in connections[:5]:
            await ended(connection)
        assert await answers(port)
