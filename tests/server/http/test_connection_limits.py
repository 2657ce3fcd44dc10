"""Connections that ask for nothing, or never finish asking, are given up, and hold up nobody."""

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


async def ended(line: Opened) -> None:
    """Raises TimeoutError unless the server ends it soon."""
    async with asyncio.timeout(5):
        with suppress(ConnectionResetError):
            assert await line[0].read() == b""


async def answers(port: int) -> bool:
    async with httpx.AsyncClient(trust_env=False) as http:
        return (await http.get(f"http://127.0.0.1:{port}/healthz")).status_code == 200


@pytest.fixture
async def passing(port: int) -> Passing:
    """Moves the clock of the application's event loop on by so many seconds."""
    loop = asyncio.get_running_loop()

    async def move(seconds: float) -> None:
        assert await answers(port)  # by then it has read what was written before
        before = loop.time
        loop.time = lambda: before() + seconds
        assert await answers(port)  # and has done what was due

    return move


async def test_who_says_nothing_is_not_waited_for(port: int, passing: Passing) -> None:
    async with opened(port) as line:
        await passing(HEADER_TIMEOUT)
        await ended(line)


@pytest.mark.parametrize("answered", [False, True])
async def test_one_more_header_gives_no_more_time(
    port: int, passing: Passing, answered: bool
) -> None:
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


async def test_a_phone_that_asks_seldom_keeps_its_connection(port: int, passing: Passing) -> None:
    """Longer than uvicorn would keep it, which is five seconds."""
    async with opened(port) as (reader, writer):
        for _ in range(2):
            writer.write(ASKING + b"\r\n")
            assert b"200 OK" in await reader.readuntil(b'{"status":"ok"}')
            await passing(HEADER_TIMEOUT + 1)


async def test_a_body_may_come_slowly_but_not_without_end(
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


async def test_whoever_holds_many_connections_keeps_nobody_out(
    port: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(LimitedConnection, "max_per_address", 20)
    async with AsyncExitStack() as stack:
        held = [await stack.enter_async_context(opened(port)) for _ in range(25)]
        for line in held[:5]:
            await ended(line)
        assert await answers(port)
