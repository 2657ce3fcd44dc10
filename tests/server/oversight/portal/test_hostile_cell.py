"""The committee's defences against hostile responses from a paired cell's server."""

import asyncio
import contextlib
import gzip
import socket
import tracemalloc
from collections.abc import AsyncIterator, Callable
from datetime import UTC, datetime

import pytest
import uvicorn
from starlette.requests import Request
from starlette.responses import Response, StreamingResponse

from server.federation.protocol import client
from server.store.federation import peers as store
from tests.support.installations import SESSION, Pair
from tests.support.reported import delivered
from tests.support.snapshots import from_snapshot
from tests.support.waiting import until

PATH = f"/api/officer/sessions/{SESSION}/recording"
Answer = Callable[[Request], Response]


@contextlib.asynccontextmanager
async def answering(pair: Pair, answer: Answer) -> AsyncIterator[None]:
    """Reports a session, then replaces the cell's server with one that runs `answer`."""
    cell_side, committee = pair
    await from_snapshot(pair, delivered)

    async def app(scope, receive, send):
        await answer(Request(scope, receive))(scope, receive, send)

    with socket.create_server(("127.0.0.1", 0)) as listening:
        config = uvicorn.Config(app, log_config=None, lifespan="off")
        server = uvicorn.Server(config)
        server.install_signal_handlers = lambda: None  # type: ignore[attr-defined]
        task = asyncio.create_task(server.serve(sockets=[listening]))
        url = f"http://127.0.0.1:{listening.getsockname()[1]}"
        peer_id = cell_side.services.keys.installation_id
        now = datetime.now(UTC)
        await committee.services.database.write(store.set_peer_url, peer_id, url, now)

        async def started() -> bool:
            return server.started

        await until(started)
        try:
            yield
        finally:
            server.should_exit = True
            await task


@pytest.mark.parametrize("kind", ["image/svg+xml", "image/svg+xml; charset=utf-8", "video/x\tsvg"])
async def test_svg_from_cell_is_not_proxied_to_officer(pair: Pair, kind: str):
    """An SVG opened from the committee's origin would run its scripts as the officer."""
    page = '<svg xmlns="http://www.w3.org/2000/svg"><script>fetch("/api/me")</script></svg>'
    async with (
        answering(pair, lambda _: Response(page, media_type=kind)),
        await pair[1].officer() as officer,
    ):
        got = await officer.get(f"{PATH}/a.webm")
        assert (got.status_code, "script" in got.text) == (404, False), got.headers


async def test_endless_response_from_cell_is_aborted(pair: Pair, monkeypatch: pytest.MonkeyPatch):
    taken = 0

    async def endless(request: Request) -> AsyncIterator[bytes]:
        nonlocal taken
        while taken < 200 << 20 and not await request.is_disconnected():
            taken += 1 << 20
            yield b" " * (1 << 20)

    def answer(request: Request) -> Response:
        return StreamingResponse(endless(request), media_type="application/json")

    monkeypatch.setattr(client, "MAX_RESPONSE_BYTES", 8 << 20)
    async with answering(pair, answer), await pair[1].officer() as officer:
        refused = await officer.get(PATH)
        assert (refused.status_code, refused.json()["code"]) == (503, "cell_away")
    assert taken < 100 << 20, "read to the end, into memory"


async def test_gzip_bomb_response_from_cell_is_aborted(pair: Pair, monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setattr(client, "MAX_RESPONSE_BYTES", 8 << 20)
    bomb = gzip.compress(b" " * (256 << 20), 1)
    assert len(bomb) < 2 << 20
    packed = {"content-encoding": "gzip", "content-type": "application/json"}
    async with (
        answering(pair, lambda _: Response(bomb, headers=packed)),
        await pair[1].officer() as officer,
    ):
        tracemalloc.start()
        refused = await officer.get(PATH)
        assert (refused.status_code, refused.json()["code"]) == (503, "cell_away")
        _, peak = tracemalloc.get_traced_memory()
        tracemalloc.stop()
    assert peak < 100 << 20, f"{peak >> 20} MB for an answer of {len(bomb) >> 10} kB"
