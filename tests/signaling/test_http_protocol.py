"""Our limits refuse malformed and unbounded requests, and change no others."""

import asyncio
import re
from contextlib import asynccontextmanager, suppress

import pytest
import uvicorn
from starlette.requests import Request
from starlette.responses import Response
from uvicorn.protocols.http.h11_impl import H11Protocol
from uvicorn.server import ServerState

from signaling.shared.connection_limits import MAX_HEAD, LimitedConnection

GET = b"GET /a%20b?c HTTP/1.1\r\nHost: here\r\n"
POST = b"POST / HTTP/1.1\r\nHost: here\r\n"
CHUNKED = POST + b"Transfer-Encoding: chunked\r\n\r\n2\r\nab\r\n0\r\n"
OFFER = b"Connection: Upgrade, HTTP2-Settings\r\nUpgrade: h2c\r\n"
LAST = GET + b"Connection: close\r\n\r\n"
LONG = b"a" * 2 * MAX_HEAD
ACCEPTED = {
    "pipelined": (POST + b"Content-Length: 2\r\n\r\nab") * 3 + LAST,
    "long body": POST + b"Content-Length: %d\r\n\r\n" % len(LONG) + LONG + LAST,
    "padded value": GET + b"X-CSRF:  token \t\r\n\r\n" + LAST,
    "trailer": CHUNKED + b"X-Forwarded-For: 127.0.0.2\r\n\r\n" + LAST,
    "offer of HTTP/2": POST + OFFER + b"Content-Length: %d\r\n\r\n" % len(LAST) + LAST * 2,
    "bytes after an offer and a close": GET + OFFER + b"\r\n" + LAST + b"x",
    "HTTP/1.0": b"GET / HTTP/1.0\r\n\r\n",
}
REFUSED = {
    "no host": b"GET / HTTP/1.1\r\n\r\n",
    "two hosts": GET + b"Host: there\r\n\r\n",
    "endless address": b"GET /" + LONG,
    "endless header": GET + b"X-Long: " + LONG,
    "endless headers": GET + b"A: b\r\n" * (MAX_HEAD // 3),
    "endless trailer": CHUNKED + b"X-Long: " + LONG,
    "two lengths": POST + b"Content-Length: 5\r\nTransfer-Encoding: chunked\r\n\r\n",
    "compressed transfer": CHUNKED.replace(b"chunked", b"gzip, chunked"),
    "tunnel": b"CONNECT here:443 HTTP/1.1\r\nHost: here\r\n\r\n",
    "bad chunk after HEAD": CHUNKED.replace(b"POST", b"HEAD").replace(b"\n2", b"\nx"),
}


@asynccontextmanager
async def connected(protocol, app):
    config, state = uvicorn.Config(app, log_config=None, proxy_headers=False), ServerState()
    loop = asyncio.get_running_loop()
    server = await loop.create_server(lambda: protocol(config, state, {}), "127.0.0.1", 0)
    async with server, asyncio.timeout(10):
        reader, writer = await asyncio.open_connection(*server.sockets[0].getsockname())
        yield reader, writer
        writer.close()
        await asyncio.gather(*state.tasks)  # every handler learns that the client has gone


async def send_in_pieces(writer, data: bytes, size: int) -> None:
    for start in range(0, len(data), size):
        writer.write(data[start : start + size])
        await asyncio.sleep(0)


async def requests_seen(protocol, data: bytes, size: int) -> list:
    seen = []

    async def app(scope, receive, send):
        request = Request(scope, receive)
        body = await request.body()
        headers = [header for header in scope["headers"] if header[0] != b"upgrade"]
        seen.append((request.method, scope["path"], scope["query_string"], headers, body))
        await Response()(scope, receive, send)

    async with connected(protocol, app) as (reader, writer):
        await send_in_pieces(writer, data, size)
        assert (await reader.read()).count(b"200 OK") == len(seen) > 0
    return seen


@pytest.mark.parametrize("size", [37, 1 << 20])
@pytest.mark.parametrize("data", ACCEPTED.values(), ids=ACCEPTED)
async def test_requests_are_read_as_h11_reads_them(data: bytes, size: int) -> None:
    expected = await requests_seen(H11Protocol, data, size)
    assert await requests_seen(LimitedConnection, data, size) == expected


@pytest.mark.parametrize("data", REFUSED.values(), ids=REFUSED)
async def test_malformed_and_unbounded_requests_are_refused(data: bytes, caplog) -> None:
    async def long_poll(_scope, receive, _send):
        while (await receive())["type"] != "http.disconnect":
            pass

    async with connected(LimitedConnection, long_poll) as (reader, writer):
        await send_in_pieces(writer, data, 1000)
        with suppress(ConnectionError):  # the server closed while the rest was being sent
            assert (await reader.read()).startswith(b"HTTP/1.1 400")
    assert "Traceback" not in caplog.text


async def test_long_pipeline_ends_the_connection() -> None:
    async with connected(LimitedConnection, Response()) as (reader, writer):
        writer.write((GET + b"\r\n") * 1000 + LAST)
        with suppress(ConnectionError):
            assert (await reader.read()).count(b"200 OK") < 1000


async def test_pipelined_socket_begins_after_the_response_before_it() -> None:
    async def app(scope, receive, send):
        if scope["type"] == "http":
            await Response()(scope, receive, send)
        else:
            await send({"type": "websocket.close"})

    key = b"Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n"
    async with connected(LimitedConnection, app) as (reader, writer):
        writer.write(GET + b"\r\n" + GET + OFFER.replace(b"h2c", b"websocket") + key)
        assert re.findall(rb"HTTP/1.1 (\d+)", await reader.read()) == [b"200", b"403"]
