"""Chromium plays speech while load shedding changes the length of its packets."""

import asyncio
from pathlib import Path

import pytest
from playwright.async_api import async_playwright

from tests.bench import speech
from tests.bench.watching import PLAIN_SOUND
from tests.interop import engine_rig
from tests.interop.engine_rig import CHROMIUM, CHROMIUM_ARGUMENTS, page_until, running_engine, token
from tests.support.media_engine import COMMAND

pytestmark = [pytest.mark.browser, pytest.mark.real_time, pytest.mark.slow(slice=10)]

# The engine's level is the size of a file, whatever the machine's load.
FIXED_LEVEL = """
import os
from signaling.load_shedding import LoadShedder, LoadState, ShedLevel
LoadShedder.for_room = lambda *_, **__: LoadState(ShedLevel(os.path.getsize({path!r})))
"""
STATISTICS = """async () => {
  const { track } = room.remoteParticipants.get('an').getTrackPublication('microphone');
  return [...(await track.receiver.getStats()).values()].find((s) => s.type === 'inbound-rtp');
}"""


async def test_speech_stays_intelligible_across_shedding_levels(
    page_url: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    spoken, level_file = speech.make(tmp_path / "speech.wav"), tmp_path / "level"
    level_file.touch()
    program = FIXED_LEVEL.format(path=str(level_file)) + COMMAND[-1]
    monkeypatch.setattr(engine_rig, "COMMAND", (*COMMAND[:-1], program))
    voice = f"--use-file-for-fake-audio-capture={tmp_path / 'speech.wav'}"
    with running_engine(CHIBO_MEDIA_WORKERS="1") as engine:
        async with async_playwright() as playwright:
            browser = await playwright.chromium.launch(
                executable_path=CHROMIUM, args=[*CHROMIUM_ARGUMENTS, voice]
            )
            speaker, listener = await browser.new_page(), await browser.new_page()
            for page, name in ((speaker, "an"), (listener, "binh")):
                await page.goto(page_url)
                joining = [engine.url, token(name, "joined"), {"sound": PLAIN_SOUND}]
                await page.evaluate("a => join(...a)", joining)
            await speaker.evaluate("publish(false, true)")
            await page_until(listener, "received().then(r => r.an?.energy > 0)")
            await listener.evaluate("rate => listen('an', rate)", speech.RATE)
            for level, fewest, most in ((0, 30, 70), (1, 10, 30), (3, 5, 16), (0, 30, 70)):
                before = await listener.evaluate(STATISTICS)
                level_file.write_bytes(bytes(level))
                await asyncio.sleep(5)
                after = await listener.evaluate(STATISTICS)
                heard = speech.from_pcm(bytes.fromhex(await listener.evaluate("takeHeard()")))
                grown = {
                    k: v - before.get(k, 0) for k, v in after.items() if isinstance(v, int | float)
                }
                rate = 1000 * grown["packetsReceived"] / grown["timestamp"]
                score = speech.understood(spoken, heard) or 0.0
                print(
                    f"level {level}: {rate:.0f} packets/s, STOI {score:.2f}, "
                    f"{grown['concealedSamples'] / 48:.0f} ms concealed, "
                    f"{grown['packetsDiscarded']} packets discarded"
                )
                assert fewest < rate < most
                assert score > 0.6
            assert after["packetsLost"] == 0
            await browser.close()
