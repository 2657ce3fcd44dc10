"""A stub HTTP server that stands in for the media server."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from aiohttp import web
from aiohttp.test_utils import RawTestServer


@asynccontextmanager
async def answering(status: int = 404, headers: dict[str, str] | None = None) -> AsyncIterator[str]:
    """Yields the URL of a server that always answers `status`. LiveKit's /healthz gives 404."""

    async def answer(request: web.BaseRequest) -> web.Response:
        return web.Response(status=status, headers=headers)

    async with RawTestServer(answer) as server:
        yield f"http://127.0.0.1:{server.port}"
