"""Tests livekit-client in Chromium under limited bandwidth and packet loss."""

import contextlib
from collections.abc import AsyncIterator
from dataclasses import dataclass

import pytest
from playwright.async_api import Page, async_playwright

from tests.bench.watching import WIDE, Phase, joined, until_full, watch
from tests.interop.engine_rig import (
    CHROMIUM,
    CHROMIUM_ARGUMENTS,
    page_server,
    page_until,
    running_engine,
    sees_and_hears,
)
from tests.support.ports import free_port
from tests.support.relay import Relay, relay

pytestmark = pytest.mark.slow(slice=11)

SQUEEZED = Phase("squeezed", 10, rate=140_000)  # 200 kbit/s may carry the full size at half rate
AGAIN = Phase("open again", 10, returns=True)  # which is enough on a machine with time for it
TRIES = 4


@dataclass(frozen=True, slots=True)
class Watched:
    """The page of a viewer, "minh", and the relay that carries all of his packets."""

    minh: Page
    line: Relay


@contextlib.asynccontextmanager
async def watching() -> AsyncIterator[Watched]:
    port = free_port()
    settings = {"CHIBO_MEDIA_UDP_PORT": str(port), "CHIBO_MEDIA_WORKERS": "1"}
    with running_engine(**settings) as engine, page_server() as page_url:
        async with async_playwright() as playwright, relay(port) as line:
            browser = await playwright.chromium.launch(
                executable_path=CHROMIUM, args=CHROMIUM_ARGUMENTS
            )
            lan = await joined(browser, page_url, engine.url, "lan")
            await lan.evaluate("publish()")
            minh = await joined(browser, page_url, engine.url, "minh", line.port)
            yield Watched(minh, line)
            await browser.close()


@pytest.mark.browser
async def test_video_resolution_drops_and_recovers_with_bandwidth() -> None:
    async with watching() as room:
        await until_full(room.minh)
        (during,) = await watch(room.minh, room.line, [SQUEEZED])
        for _ in range(TRIES):
            (again,) = await watch(room.minh, room.line, [AGAIN])
            if again["returned"] is not None:
                break
    assert min(sample["width"] for sample in during["samples"]) < WIDE, during
    settled = during["samples"][8:]
    assert sum(sample["frames"] for sample in settled) / len(settled) > 2, during
    assert sum(sample["concealed"] for sample in settled) / len(settled) < 0.2, during
    assert again["returned"] is not None, again


@pytest.mark.browser
async def test_packet_loss_enables_decodable_audio_redundancy() -> None:
    async with watching() as room:
        minh = room.minh
        await page_until(minh, sees_and_hears("lan"))
        plain = await minh.evaluate("soundPacket('lan')")
        room.line.down.loss = 0.15
        await page_until(minh, f"soundPacket('lan').then(size => size > 1.2 * {plain})")
        loud = await minh.evaluate("received().then(r => r.lan.energy)")
        await page_until(minh, f"received().then(r => r.lan.energy > 1.2 * {loud})")
