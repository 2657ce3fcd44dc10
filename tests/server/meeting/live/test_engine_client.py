import aiohttp
import pytest
from aiohttp import test_utils, web

from server.meeting.live.media import engine_client


async def test_engine_client_follows_no_redirect() -> None:
    asked = []

    async def redirect(request: web.BaseRequest) -> web.Response:
        asked.append(request.path)
        return web.Response(status=307, headers={"Location": "/elsewhere"})

    async with test_utils.RawTestServer(redirect) as engine:
        url = str(engine.make_url("/rtc"))
        async with engine_client(url) as http:
            with pytest.raises(aiohttp.ClientError):
                await http.post(url)
            with pytest.raises(aiohttp.ClientError):
                await http.ws_connect(url)
    assert asked == ["/rtc", "/rtc"]
