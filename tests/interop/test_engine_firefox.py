"""Unmodified livekit-client pages in Firefox, against an engine with nothing configured."""

from collections.abc import AsyncIterator
from pathlib import Path

import pytest
import pytest_asyncio

from recording import synthetic
from signaling.client.member import SyntheticMember
from signaling.sfu import addresses
from tests.interop.engine_rig import (
    EngineProcess,
    free_port,
    page_until,
    running_engine,
    sees_and_hears,
    token,
)
from tests.interop.firefox import Firefox, FirefoxPage, firefox
from tests.support.relay import relay

pytestmark = [pytest.mark.browser, pytest.mark.asyncio(loop_scope="module")]


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def browser() -> AsyncIterator[Firefox]:
    async with firefox() as running:
        yield running


async def joined(
    browser: Firefox, page_url: str, engine: EngineProcess, room: str, identity: str, single: bool
) -> FirefoxPage:
    page = await browser.new_page()
    await page.goto(page_url)
    await page.evaluate("a => join(...a)", [engine.url, token(identity, room), {"single": single}])
    await page.evaluate("publish()")
    return page


@pytest.mark.parametrize("single", [True, False], ids=["single", "dual"])
async def test_firefox_sends_and_receives_audio_and_video(
    engine: EngineProcess, page_url: str, browser: Firefox, single: bool
) -> None:
    room = f"fox-{single}"
    lan = await joined(browser, page_url, engine, room, "lan", single)
    minh = await joined(browser, page_url, engine, room, "minh", single)
    await page_until(lan, sees_and_hears("minh"))
    await page_until(minh, sees_and_hears("lan"))
    await minh.evaluate("room.simulateScenario('signal-reconnect')")
    await page_until(minh, "events.some(e => e.name.match(/[rR]econnected/))")
    frames = await minh.evaluate("received().then(r => r.lan.frames)")
    await page_until(minh, f"received().then(r => r.lan.frames > {frames} + 5)")
    for page in (lan, minh):
        await page.evaluate("room.disconnect()")


async def test_media_prefers_udp_even_when_tcp_responds_sooner(
    page_url: str, browser: Firefox, tmp_path: Path
) -> None:
    """Firefox nominates both ways; TCP's check is the later one if UDP's answers take 50 ms."""
    (own,) = addresses.plan("127.0.0.1", ()).udp_only  # Firefox sends no media to loopback
    synthetic.portrait(tmp_path / "card", "Lan", 120, seconds=2)
    port = free_port()
    settings = {"CHIBO_MEDIA_HOST": own, "CHIBO_MEDIA_UDP_PORT": str(port)}
    with running_engine(own, **settings) as engine:
        async with relay(port, host=own) as line:
            line.down.delay = 0.05
            lan = SyntheticMember(engine.url, token("lan", "far"), video=tmp_path / "card")
            await lan.start()
            page = await browser.new_page()
            await page.goto(page_url)
            way = "([host, port]) => { relayHost = host; relayPort = port; keepTcp = true }"
            await page.evaluate(way, [own, line.port])
            await page.evaluate("a => join(...a)", [engine.url, token("minh", "far"), {}])
            await page_until(page, "received().then(r => r.lan?.frames > 10)")
            by_udp = line.down.octets
            before = await page.evaluate("received().then(r => r.lan.bytes)")
            enough = before + 20_000
            after = await page_until(
                page, f"received().then(r => r.lan.bytes > {enough} && r.lan.bytes)"
            )
            assert line.down.octets - by_udp > (after - before) / 2
            await page.evaluate("room.disconnect()")
            await lan.stop()
