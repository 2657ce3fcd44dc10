"""Every socket route logs a failure and closes with 1011, and logs nothing when a client leaves."""

import asyncio
from datetime import UTC, datetime

import pytest
from websockets.asyncio.client import connect

from server.config import Config
from server.http import sockets
from server.http.routing import Who
from server.meeting.calls.gateway_socket import GatewaySocket
from server.routes import ROUTES
from server.store.tables.people import role
from tests.support.live_session import SESSION, inhabited
from tests.support.settings import GATEWAY_KEY, GATEWAY_ON, settings
from tests.support.waiting import until

# A guest's sockets need a media engine: see tests/server/meeting/live/test_guest_media.py.
SOCKETS = [route for route in ROUTES if route.method == "WS" and route.who is not Who.ANYONE]


@pytest.mark.parametrize("path", [route.path for route in SOCKETS if route.who is not Who.GATEWAY])
async def test_websocket_handler_error_is_logged_and_closes_with_1011(
    path, tmp_path, monkeypatch, caplog
):
    async def fail(*_: object) -> None:
        raise RuntimeError("injected fault")

    async with inhabited(Config.load(settings(tmp_path))) as (people, services):
        chair, now = people["p01"], datetime.now(UTC)
        grant = role.insert().values(id="r", account_id="account1", role="officer", granted_at=now)
        await services.database.write(lambda conn: conn.execute(grant))

        def open_socket() -> connect:
            return connect(
                f"ws://{chair.address}{path.format(session_id=SESSION)}",
                additional_headers={"Cookie": f"chibo={chair.token}"},
                origin=f"http://{chair.address}",
                proxy=None,
            )

        async with open_socket():
            pass
        await until(lambda: not services.revocations.open_sockets())
        assert "failed" not in caplog.text

        monkeypatch.setattr(sockets, "RECHECK_INTERVAL", 0)
        monkeypatch.setattr(sockets, "authenticate", fail)
        async with open_socket() as socket, asyncio.timeout(10):
            await socket.wait_closed()
    assert socket.close_code == 1011
    assert f"the socket {path} failed" in caplog.text
    assert "injected fault" in caplog.text


@pytest.mark.parametrize("path", [route.path for route in SOCKETS if route.who is Who.GATEWAY])
async def test_gateway_socket_error_is_logged_and_closes_with_1011(
    path, tmp_path, monkeypatch, caplog
):
    async def fail(*_: object) -> None:
        raise RuntimeError("injected fault")

    async with inhabited(Config.load(settings(tmp_path, **GATEWAY_ON))) as (people, _):
        url = f"ws://{people['p01'].address}{path.format(system_id='1', call_id='1')}"
        key = {"Authorization": f"Bearer {GATEWAY_KEY}"}
        async with connect(url, additional_headers=key, proxy=None) as socket:
            await socket.recv()
        assert "failed" not in caplog.text

        monkeypatch.setattr(GatewaySocket, "send", fail)
        async with connect(url, additional_headers=key, proxy=None) as socket, asyncio.timeout(10):
            await socket.wait_closed()
    assert socket.close_code == 1011
    assert f"the socket {path} failed" in caplog.text


async def test_message_over_64_kb_closes_a_members_socket(tmp_path, caplog):
    async with inhabited(Config.load(settings(tmp_path))) as (people, _):
        for too_large in ("đ" * 32769, bytes(65537)):
            async with people["p01"].live() as socket, asyncio.timeout(30):
                await socket.send(too_large)
                await socket.wait_closed()
            assert socket.close_code == 1009
    assert "failed" not in caplog.text
