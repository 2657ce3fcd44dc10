"""Unmodified livekit-client pages in Chromium against our engine."""

import asyncio
import os
import signal
from collections.abc import AsyncIterator, Iterator
from pathlib import Path

import pytest
import pytest_asyncio
from playwright.async_api import Browser, BrowserContext, Page, async_playwright

from recording import synthetic
from signaling.client.member import SyntheticMember
from tests.interop.engine_rig import (
    CHROMIUM,
    CHROMIUM_ARGUMENTS,
    EngineProcess,
    page_until,
    rooms_by_worker,
    running_engine,
    running_workers,
    sees_and_hears,
    token,
    worker_pids,
)

# One browser and one event loop for all tests of this file; each has its own pages.
pytestmark = [
    pytest.mark.browser,
    pytest.mark.asyncio(loop_scope="module"),
    pytest.mark.slow(slice=11),
]


@pytest.fixture(scope="module")
def open_engine() -> Iterator[EngineProcess]:
    with running_engine(CHIBO_MEDIA_CODECS="vp8,h264,vp9,av1") as process:
        yield process


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def chromium() -> AsyncIterator[Browser]:
    async with async_playwright() as playwright:
        launched = await playwright.chromium.launch(
            executable_path=CHROMIUM, args=CHROMIUM_ARGUMENTS
        )
        yield launched
        await launched.close()


@pytest_asyncio.fixture(loop_scope="module")
async def browser(chromium: Browser) -> AsyncIterator[BrowserContext]:
    context = await chromium.new_context()
    yield context
    await context.close()


async def open_page(browser: BrowserContext, page_url: str) -> Page:
    page = await browser.new_page()
    await page.goto(page_url)
    return page


async def joined(
    browser: BrowserContext,
    page_url: str,
    engine: EngineProcess,
    room: str,
    identity: str,
    publish: bool = True,
    drawn: bool = False,
    **options: object,
) -> Page:
    page = await open_page(browser, page_url)
    if options.pop("tcp_only", False):
        await page.evaluate("window.tcpOnly = true")
    await page.evaluate("a => join(...a)", [engine.url, token(identity, room), options])
    if publish:
        await page.evaluate("publishDrawn()" if drawn else "publish()")
    return page


@pytest.mark.slow
@pytest.mark.parametrize("single", [True, False], ids=["single", "dual"])
async def test_two_pages_see_and_hear_each_other(
    engine: EngineProcess, page_url: str, browser: BrowserContext, single: bool
) -> None:
    room = f"two-{single}"
    lan = await joined(browser, page_url, engine, room, "lan", single=single)
    minh = await joined(browser, page_url, engine, room, "minh", single=single)
    await page_until(lan, sees_and_hears("minh"))
    await page_until(minh, sees_and_hears("lan"))
    begun = await page_until(minh, "events.find(e => e.name === 'begin').at")
    first = await page_until(minh, "events.find(e => e.name === 'firstFrame')?.at")
    print(f"first frame {first - begun:.0f} ms after join")
    if single:  # the engine begins, and is not talked down to the costlier cipher browsers prefer
        assert await minh.evaluate("secured()") == ["server", "SRTP_AEAD_AES_256_GCM"]


async def test_late_joiner_gets_more_tracks_than_initial_sdp_sections(
    engine: EngineProcess, page_url: str, browser: BrowserContext, tmp_path: Path
) -> None:
    synthetic.portrait(tmp_path / "card", "Lan", 120, seconds=2)
    synthetic.hum(tmp_path / "hum", seconds=2)
    names = ["lan", "minh", "hoa", "tu", "an"]
    members = {
        name: SyntheticMember(
            engine.url,
            token(name, "late"),
            video=tmp_path / "card",
            audio=tmp_path / "hum",
            muted=False,
        )
        for name in names
    }
    for name in names:
        await members[name].start()
    late = await joined(browser, page_url, engine, "late", "tuan", publish=False)
    for name in names:
        await page_until(late, sees_and_hears(name, 5))
    await members["lan"].stop()
    await page_until(late, "room.remoteParticipants.size === 4")
    await page_until(late, "document.querySelectorAll('video').length === 4")
    again = SyntheticMember(
        engine.url,
        token("lan", "late"),
        video=tmp_path / "card",
        audio=tmp_path / "hum",
        muted=False,
    )
    await again.start()
    await page_until(late, sees_and_hears("lan", 5))
    for member in [again, *(members[name] for name in names[1:])]:
        await member.stop()


@pytest.mark.slow
async def test_media_uses_tcp_when_udp_is_blocked(
    engine: EngineProcess, page_url: str, browser: BrowserContext
) -> None:
    lan = await joined(browser, page_url, engine, "tcp", "lan", tcp_only=True)
    minh = await joined(browser, page_url, engine, "tcp", "minh", tcp_only=True)
    await page_until(lan, sees_and_hears("minh"))
    await page_until(minh, sees_and_hears("lan"))


async def test_mute_unsubscribe_and_unpublish_take_effect_and_can_be_undone(
    engine: EngineProcess, page_url: str, browser: BrowserContext
) -> None:
    lan = await joined(browser, page_url, engine, "control", "lan")
    minh = await joined(browser, page_url, engine, "control", "minh", publish=False)
    await page_until(minh, sees_and_hears("lan", 3))
    await lan.evaluate("room.localParticipant.setMicrophoneEnabled(false)")
    await page_until(minh, "events.some(e => e.name === 'trackMuted')")
    before = await minh.evaluate("received().then(r => r.lan.energy)")
    await lan.evaluate("room.localParticipant.setMicrophoneEnabled(true)")
    await page_until(minh, f"received().then(r => r.lan.energy > {before})")
    await lan.evaluate("room.localParticipant.setCameraEnabled(false)")
    await lan.evaluate("room.localParticipant.setCameraEnabled(true)")
    frames = await minh.evaluate("received().then(r => r.lan.frames)")
    await page_until(minh, f"received().then(r => r.lan.frames > {frames} + 3)")
    await minh.evaluate("subscribed('lan', false)")
    await page_until(minh, "document.querySelectorAll('video').length === 0")
    await minh.evaluate("subscribed('lan', true)")
    await page_until(minh, sees_and_hears("lan", 3))
    await lan.evaluate(
        "room.localParticipant.unpublishTrack("
        "room.localParticipant.getTrackPublication('camera').track)"
    )
    await page_until(minh, "document.querySelectorAll('video').length === 0")
    await lan.evaluate("publish(true, false)")
    await page_until(minh, sees_and_hears("lan", 3))


@pytest.mark.parametrize("codec", ["vp8", "h264"])
async def test_viewer_gets_requested_simulcast_layer(
    open_engine: EngineProcess, page_url: str, browser: BrowserContext, codec: str
) -> None:
    room = f"layers-{codec}"
    await joined(browser, page_url, open_engine, room, "lan", codec=codec, width=640, height=360)
    minh = await joined(browser, page_url, open_engine, room, "minh", publish=False)
    await page_until(minh, "received().then(r => r.lan?.width === 640)")
    assert await minh.evaluate("codecs('lan')") == f"video/{codec.upper()}"
    for quality, width in ((0, 320), (2, 640), (0, 320)):
        await minh.evaluate(f"quality('lan', {quality})")
        await page_until(minh, f"received().then(r => r.lan.width === {width})")
        frames = await minh.evaluate("received().then(r => r.lan.frames)")
        await page_until(minh, f"received().then(r => r.lan.frames > {frames} + 10)")
    assert await minh.evaluate("received().then(r => r.lan.lost)") == 0


async def test_publisher_pauses_layers_without_subscribers(
    engine: EngineProcess, page_url: str, browser: BrowserContext
) -> None:
    lan = await joined(
        browser, page_url, engine, "dynacast", "lan", width=640, height=360, dynacast=True
    )
    minh = await joined(browser, page_url, engine, "dynacast", "minh", publish=False)
    await page_until(minh, "received().then(r => r.lan?.width === 640)")
    await minh.evaluate("quality('lan', 0)")
    await page_until(lan, "layersOn() === 'true,false'")
    await page_until(minh, "received().then(r => r.lan.width === 320)")
    await minh.evaluate("subscribed('lan', false)")
    await page_until(lan, "layersOn() === 'false,false'")
    await minh.evaluate("subscribed('lan', true)")
    await page_until(lan, "layersOn().startsWith('true')")
    await page_until(minh, sees_and_hears("lan", 3))
    await minh.evaluate("quality('lan', 2)")
    await page_until(lan, "layersOn() === 'true,true'")
    await page_until(minh, "received().then(r => r.lan.width === 640)")


@pytest.mark.parametrize("single", [True, False], ids=["single", "dual"])
async def test_media_continues_after_signalling_reconnect(
    engine: EngineProcess, page_url: str, browser: BrowserContext, single: bool
) -> None:
    room = f"resume-{single}"
    lan = await joined(browser, page_url, engine, room, "lan", single=single)
    minh = await joined(browser, page_url, engine, room, "minh", single=single)
    await page_until(lan, sees_and_hears("minh", 3))
    await page_until(minh, sees_and_hears("lan", 3))
    for page in (lan, minh):
        await page.evaluate("room.simulateScenario('signal-reconnect')")
        await page_until(page, "events.some(e => e.name.match(/[rR]econnected/))")
    for page, other in ((lan, "minh"), (minh, "lan")):
        frames = await page.evaluate(f"received().then(r => r.{other}.frames)")
        await page_until(page, f"received().then(r => r.{other}.frames > {frames} + 5)")
        assert not await page.evaluate("events.some(e => e.name === 'participantDisconnected')")


async def test_browsers_reconnect_after_engine_is_killed(page_url: str, browser: BrowserContext):
    with running_engine() as engine:
        lan = await joined(browser, page_url, engine, "crash", "lan", drawn=True)
        minh = await joined(browser, page_url, engine, "crash", "minh", drawn=True)
        await page_until(minh, sees_and_hears("lan", 3))
        await page_until(lan, sees_and_hears("minh", 3))
        engine.kill()
        await page_until(minh, "events.some(e => e.name.match(/econnecting/))")
        engine.start()
        began = asyncio.get_running_loop().time()
        await page_until(minh, "events.some(e => e.name === 'reconnected')")
        await page_until(minh, sees_and_hears("lan", 3))
        await page_until(lan, sees_and_hears("minh", 3))
        print(f"media back {asyncio.get_running_loop().time() - began:.1f} s after the restart")
        assert engine.stop() < 10


async def test_killed_workers_clients_reconnect_without_disturbing_other_rooms(
    page_url: str, browser: BrowserContext
) -> None:
    with running_workers() as engine:
        lan = await joined(browser, page_url, engine, "north", "lan", drawn=True)
        hit = rooms_by_worker(engine).index(1)
        minh = await joined(browser, page_url, engine, "north", "minh", publish=False)
        await page_until(minh, sees_and_hears("lan", 3))
        hoa = await joined(browser, page_url, engine, "south", "hoa")
        tu = await joined(browser, page_url, engine, "south", "tu", publish=False)
        await page_until(tu, sees_and_hears("hoa", 3))
        assert rooms_by_worker(engine) == [1, 1]
        began = asyncio.get_running_loop().time()
        os.kill(worker_pids(engine)[hit], signal.SIGKILL)
        await page_until(minh, "events.some(e => e.name === 'reconnected')")
        await page_until(minh, sees_and_hears("lan", 3))
        print(f"pictures back {asyncio.get_running_loop().time() - began:.1f} s after the kill")
        frames = await tu.evaluate("received().then(r => r.hoa.frames)")
        await page_until(tu, f"received().then(r => r.hoa.frames > {frames} + 5)")
        for page in (hoa, tu):
            assert not await page.evaluate("events.some(e => e.name.match(/econnecting/))")
        assert await lan.evaluate("events.some(e => e.name.match(/econnecting/))")


@pytest.mark.parametrize("single", [True, False], ids=["single", "dual"])
async def test_audio_redundancy_is_stripped_for_lossless_receiver(
    engine: EngineProcess, page_url: str, browser: BrowserContext, single: bool
) -> None:
    room = f"red-{single}"
    lan = await joined(browser, page_url, engine, room, "lan", single=single)
    minh = await joined(browser, page_url, engine, room, "minh", single=single, red=False)
    await page_until(lan, sees_and_hears("minh"))
    await page_until(minh, sees_and_hears("lan"))
    assert await minh.evaluate("takenSound('lan')") == 63
    assert await lan.evaluate("takenSound('minh')") == 111
    # Nobody needs repetitions on a good line; what was lost while joining may have asked for some.
    plain = await lan.evaluate("soundPacket('minh')")
    await page_until(minh, f"soundPacket('lan').then(size => size < 1.3 * {plain})")
    # As loud as the plain one: what was taken from redundant packets was understood.
    lan_heard, minh_heard = [
        await page.evaluate(f"received().then(r => r.{who}.energy)")
        for page, who in ((minh, "lan"), (lan, "minh"))
    ]
    assert lan_heard > 0.2 * minh_heard


@pytest.mark.parametrize("codec", ["h264", "vp9", "av1"])
async def test_h264_vp9_and_av1_are_forwarded_when_enabled(
    open_engine: EngineProcess, page_url: str, browser: BrowserContext, codec: str
) -> None:
    await joined(browser, page_url, open_engine, codec, "lan", codec=codec)
    minh = await joined(browser, page_url, open_engine, codec, "minh", publish=False)
    await page_until(minh, "received().then(r => r.lan?.frames > 3)")
    assert await minh.evaluate("codecs('lan')") == f"video/{codec.upper()}"
    described = await minh.evaluate("connections[0].remoteDescription.sdp")
    # Without it the receiver of a layered codec cannot tell what it may do without.
    assert ("dependency-descriptor" in described) == (codec != "h264")
