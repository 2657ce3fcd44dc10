"""Behind each example proxy, LiveKit does not let a removed member back in."""

import asyncio
from contextlib import AsyncExitStack
from dataclasses import replace
from urllib.parse import urlsplit

import pytest
from livekit.protocol.rtc import SignalResponse
from websockets.asyncio.client import connect
from websockets.exceptions import InvalidStatus

from server.config import Config
from server.meeting.live.media import member_token
from server.ops.setup.media_check import accepts_refused_token
from server.ops.supervisor import bind_errno
from tests.recording.recorder_rig import KEY, SECRET, Process, livekit_server, running
from tests.support.cluster import caddy_command, nginx_command
from tests.support.live_session import begin_first_item, inhabited, recorder
from tests.support.ports import free_port
from tests.support.settings import settings
from tests.support.waiting import until_blocking


async def join(url: str, query: str = "", bearer: str = "") -> str | None:
    """Returns the token that LiveKit issues for reconnecting, or None if refused."""
    headers = {"Authorization": f"Bearer {bearer}"} if bearer else {}
    url += "/rtc?protocol=15" + (query and f"&access_token={query}")
    try:
        async with asyncio.timeout(30), connect(url, additional_headers=headers, proxy=None) as ws:
            while True:
                if token := SignalResponse.FromString(await ws.recv()).refresh_token:
                    return token
    except InvalidStatus as error:
        if error.response.status_code != 403:
            raise
        return None


@pytest.mark.interop
@pytest.mark.needs("nginx", "caddy")
@pytest.mark.parametrize("proxy", ["nginx", "caddy"])
async def test_removed_member_cannot_connect_with_a_renewed_token(tmp_path, monkeypatch, proxy):
    async with AsyncExitStack() as leaving:
        engine, front = leaving.enter_context(running(livekit_server(tmp_path))), free_port()
        url, inner = f"wss://localhost:{front}", engine.url.replace("ws:", "http:")
        keys = {"LIVEKIT_API_KEY": KEY, "LIVEKIT_API_SECRET": SECRET}
        config = Config.load(
            settings(tmp_path, LIVEKIT_URL=url, LIVEKIT_INTERNAL_URL=inner, **keys)
        )
        people, services = await leaving.enter_async_context(inhabited(config))
        leaving.enter_context(recorder(services))
        chair, node = people["p01"], urlsplit(inner)
        app_port = int(chair.address.rpartition(":")[2])
        ports = {"443": front, "10.0.0.11:8000": app_port, "10.0.0.21:7880": node.port}
        command = (
            nginx_command(tmp_path, ports)  # the second host and the second node are down
            if proxy == "nginx"
            else caddy_command(tmp_path, front, chair.address, node.netloc)
        )
        home = dict.fromkeys(("XDG_DATA_HOME", "XDG_CONFIG_HOME"), str(tmp_path))
        leaving.enter_context(running(Process(command, "", tmp_path / "proxy.log", home)))
        until_blocking(lambda: bind_errno("127.0.0.1", front))
        monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "root.pem"))

        await begin_first_item([chair, people["p03"]], leaving)
        first = (await people["p02"].post("media-token", {})).raise_for_status().json()["token"]
        renewed = await join(url, first)
        assert await join(url, bearer=renewed)
        await chair.give("remove", person="p02", reason="Gây rối trật tự")

        other = member_token(config, "not-a-session", "sender")
        assert await join(url, other)
        for query, bearer in (
            (first, ""),
            (renewed, ""),
            ("", renewed),
            (other, renewed),
            (f"{renewed}&access_token={other}", ""),
            ("", ""),
        ):
            assert await join(url, query, bearer) is None
        assert not await accepts_refused_token(config)
        assert await accepts_refused_token(replace(config, livekit_url=engine.url))
