"""Tests recording a browser that sends redundant audio (RFC 2198) under packet loss."""

import asyncio
import subprocess
import time
from pathlib import Path

import pytest
from playwright.async_api import async_playwright

from recording.playback import Timeline, segment_path, timeline
from recording.verify import verify
from tests.bench import speech
from tests.bench.engines import ENGINES
from tests.bench.watching import PLAIN_SOUND
from tests.interop.engine_rig import CHROMIUM, CHROMIUM_ARGUMENTS, page_server
from tests.recording.recorder_rig import application, assert_decodes_fully, recorder, running, token
from tests.support.relay import relay
from tests.support.waiting import until_blocking

LOST = 0.2  # of the packets on the way to the engine and back


def sound(directory: Path, line: Timeline) -> speech.Signal:
    """Returns all recorded audio decoded, asserting that every segment decodes fully."""
    decoded = b""
    for track in line.tracks:
        for segment in track.segments:
            path = segment_path(directory, track.track, segment.index)
            assert path is not None
            assert_decodes_fully(path)
            # The reference decoder: ffmpeg's own garbles speech as browsers encode it.
            command = ["ffmpeg", "-v", "error", "-c:a", "libopus", "-i", str(path)]
            command += ["-ac", "1", "-ar", str(speech.RATE), "-f", "s16le", "-"]
            decoded += subprocess.run(command, check=True, capture_output=True).stdout
    return speech.from_pcm(decoded)


@pytest.mark.browser
@pytest.mark.parametrize("name", list(ENGINES))
async def test_redundant_audio_is_recorded_intelligibly_under_packet_loss(
    name: str, tmp_path: Path
) -> None:
    spoken = speech.make(tmp_path / "speech.wav")
    voice = f"--use-file-for-fake-audio-capture={tmp_path / 'speech.wav'}"
    with application() as app, ENGINES[name](tmp_path) as (engine, port), page_server() as page_url:
        app.add("s1", engine)
        process = recorder(tmp_path, app.url)
        with running(process):
            async with async_playwright() as playwright, relay(port) as line:
                browser = await playwright.chromium.launch(
                    executable_path=CHROMIUM, args=[*CHROMIUM_ARGUMENTS, voice]
                )
                page = await browser.new_page()
                await page.goto(page_url)
                await page.evaluate("port => { relayPort = port }", line.port)
                await page.evaluate(
                    "a => join(...a)", [engine.url, token("an"), {"sound": PLAIN_SOUND}]
                )
                await page.evaluate("publish(false, true)")
                await asyncio.to_thread(app.wait_for_fresh, 1)
                repeats = await page.evaluate("repeatsSound()")
                loses_from_ms = time.time() * 1000
                line.up.loss = line.down.loss = LOST
                await asyncio.sleep(8)
                line.up.loss = line.down.loss = 0.0
                await browser.close()
            app.jobs.clear()
            await asyncio.to_thread(
                until_blocking, lambda: bool(app.finished), otherwise="no end was reported"
            )
    assert repeats, "the browser was to send its sound redundantly"
    directory = tmp_path / "recordings" / "s1"
    assert verify(directory) is None
    line_of_time = timeline(directory)
    # It began by trying the line with padding, which is no sound that could be lost.
    assert [gap for gap in line_of_time.gaps if gap.from_ms < loses_from_ms] == []
    heard = sound(directory, line_of_time)
    assert len(heard) > 7 * speech.RATE
    understood = speech.understood(spoken, heard)
    assert understood is not None
    assert understood > 0.9
