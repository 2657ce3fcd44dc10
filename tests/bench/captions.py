"""Benchmark of caption delay, from speech in one Chromium to text in another."""

import asyncio
import tempfile
from base64 import b64encode
from collections.abc import Sequence
from contextlib import AsyncExitStack
from pathlib import Path
from typing import Any

import numpy as np

from recording.audio import RATE, wav
from server.recordings.recogniser.interface import Samples, normalise_gain, rms_level
from tests.e2e.meeting import CALM, CHAIR, SEN
from tests.e2e.screens import DESKTOP, PHONE, Screen, chromium
from tests.support.stack import Stack

PAUSE = 2.5  # seconds between two clips
SETTLE = 4.0  # recorder and scribe learn that somebody reads, and the model is loaded
# A fake microphone: `say` plays a clip and returns its start time.
MICROPHONE = """{
  const sound = new AudioContext(), into = sound.createMediaStreamDestination();
  const hush = new ConstantSourceNode(sound, { offset: 0 });
  hush.connect(into);
  hush.start();
  const devices = navigator.mediaDevices, real = devices.getUserMedia.bind(devices);
  devices.getUserMedia = async asked => new MediaStream([
    ...(asked.video ? (await real({ video: asked.video })).getTracks() : []),
    ...(asked.audio ? into.stream.clone().getTracks() : []),
  ]);
  window.say = async file => {
    const bytes = Uint8Array.from(atob(file), letter => letter.charCodeAt(0));
    const buffer = await sound.decodeAudioData(bytes.buffer);
    const voice = new AudioBufferSourceNode(sound, { buffer });
    voice.connect(into);
    voice.start();
    return Date.now() / 1000;
  };
}"""
WATCH = """box => {
  window.drawn = [];
  new MutationObserver(() => requestAnimationFrame(() => drawn.push(Date.now() / 1000)))
    .observe(box, { subtree: true, childList: true, characterData: true });
}"""


async def measure(clips: Sequence[Samples]) -> dict[str, Any]:
    """Returns the delay in seconds of the first and the last caption update of each clip.

    They count from the start and the end of speech. A clip without a caption fails.
    """
    async with AsyncExitStack() as leaving:
        stack = Stack(Path(leaving.enter_context(tempfile.TemporaryDirectory())), CHIBO_SCRIBE="on")
        leaving.callback(stack.stop)
        await asyncio.to_thread(stack.start)
        browser = await leaving.enter_async_context(chromium(CALM))
        chair = await Screen.open(stack, browser, CHAIR, DESKTOP)
        await chair.page.add_init_script(MICROPHONE)
        await chair.page.reload()
        await chair.sign_in()
        await chair.enter_as_chair()
        await chair.press_step()
        reader = await Screen.open(stack, browser, SEN, PHONE)
        await reader.sign_in()
        await reader.enter_as_member()
        await reader.press_control("Phụ đề")
        await asyncio.sleep(SETTLE)
        await reader.page.get_by_role("region", name="Phụ đề").evaluate(WATCH)
        first, last = zip(*[await _delays(chair, reader, clip) for clip in clips], strict=True)
    return {"first": first, "last": last}


async def _delays(chair: Screen, reader: Screen, sound: Samples) -> tuple[float, float]:
    file = wav(normalise_gain(sound, rms_level(sound)).astype(np.int16).tobytes())
    begun = await chair.page.evaluate("file => say(file)", b64encode(file).decode())
    await asyncio.sleep(len(sound) / RATE + PAUSE)
    drawn = await reader.page.evaluate("drawn.splice(0)")
    spoken = begun + np.flatnonzero(abs(sound) > 2 * rms_level(sound)) / RATE
    assert drawn, "no caption came"
    assert drawn[0] > spoken[0], "the clip before is still being captioned"
    return round(float(drawn[0] - spoken[0]), 2), round(float(drawn[-1] - spoken[-1]), 2)
