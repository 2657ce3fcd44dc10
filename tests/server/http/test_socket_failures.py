"""Every socket route logs a failure and closes with 1011, and logs nothing when a client leaves."""

import asyncio
from datetime import UTC, datetime

import pytest
from websockets.asyncio.client import connect

from server.config import Config
from server.http import sockets
from server.routes import ROUTES
from server.store.tables.people import role
from tests.support.live_session import SESSION, inhabited
from tests.support.settings import settings
from tests.support.waiting import until


@pytest.mark.parametrize("path", [route.path for route in ROUTES if route.method == "WS"])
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
