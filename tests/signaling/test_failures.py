"""Tests that failures of background tasks and signalling sockets are logged."""

import asyncio

import pytest
from starlette.routing import WebSocketRoute

from signaling.app import create_app
from signaling.config import MediaConfig
from signaling.shared.tasks import spawn
from tests.support.media_engine import KEY, SECRET, token

JOIN = "EgIKAA=="  # a wrapped JoinRequest with an empty ClientInfo


async def test_only_unhandled_task_failure_is_logged(caplog):
    async def fail(error: BaseException) -> None:
        raise error

    errors = KeyError("a fault"), OSError("foreseen"), asyncio.CancelledError()
    tasks = [spawn(fail(error), handled=(OSError,)) for error in errors]
    await asyncio.gather(*tasks, return_exceptions=True)
    assert [record.exc_info[1] for record in caplog.records] == [errors[0]]


@pytest.mark.parametrize("method", ["connect", "receive"])
async def test_every_signalling_route_logs_a_failure_and_closes_with_1011(method, caplog):
    def fail(*_: object) -> None:
        raise RuntimeError("injected fault")

    app = create_app(MediaConfig(KEY, SECRET, udp_port=0, tcp_port=0))
    setattr(app.state.engine, method, fail)
    paths = [route.path for route in app.routes if isinstance(route, WebSocketRoute)]
    assert paths
    async with app.router.lifespan_context(app):
        for path in paths:
            incoming, outgoing = asyncio.Queue(), asyncio.LifoQueue()
            incoming.put_nowait({"type": "websocket.connect"})
            incoming.put_nowait({"type": "websocket.receive", "bytes": b"request"})
            query = f"access_token={token('lan', 'room')}&join_request={JOIN}".encode()
            scope = {"type": "websocket", "path": path, "query_string": query, "headers": []}
            await app(scope, incoming.get, outgoing.put)
            assert outgoing.get_nowait()["code"] == 1011
            assert f"the socket {path} failed" in caplog.text
