"""The phases in the room: the member listens, speaks, and votes while speaking."""

import asyncio
import json
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress

from tests.bench.thin.cell import LISTENER
from tests.bench.thin.phone import Phone, chromium_phone
from tests.bench.thin.scene import AUDIBLE, Figures, Scene, change
from tests.bench.thin.sound import intelligibility
from tests.e2e.screens import VOTED
from tests.support import drive
from tests.support.thin_link import CLEAR

LISTENING_SECONDS = 30
SETTLING_SECONDS = 3
QUEUE_FILLING_SECONDS = 10
LIMIT_SECONDS = 90
HEARS = f"bench.counters().then(counters => counters.energy > {AUDIBLE})"
SIGN_IN = """fetch('/api/demo/sign-in', {method: 'POST', body: JSON.stringify({phone: '%s'}),
  headers: {'content-type': 'application/json'}}).then(answer => answer.ok)"""


async def listening(scene: Scene) -> Figures:
    return await _hear(scene, scene.phone, LISTENING_SECONDS)


async def speaking(scene: Scene) -> Figures:
    """Gives the member the floor. Another Chromium, beside the server, hears them."""
    cell = scene.cell
    async with _listener(scene) as listener:
        cell.chairs_devices.mute()
        await drive.give(cell.chair, "give-floor", person=cell.row["id"])
        await asyncio.sleep(SETTLING_SECONDS)
        await scene.phone.until("bench.switchMicrophoneOn()", LIMIT_SECONDS)
        pressed = time.monotonic()
        with suppress(TimeoutError):  # the figures then show the silence
            await listener.until(HEARS, LIMIT_SECONDS)
        first_heard = {"first_heard_seconds": round(time.monotonic() - pressed, 1)}
        await asyncio.sleep(SETTLING_SECONDS)
        scene.speaking_since = time.time()
        return first_heard | await _hear(scene, listener, scene.plan.seconds)


async def _hear(scene: Scene, ear: Phone, seconds: int) -> Figures:
    """Returns what happened on the line, and how good the sound at `ear` was."""
    before = await ear.call("counters")
    async with scene.metered() as figures:
        sound = await ear.recorded(seconds)
    received = change(before, await ear.call("counters"))
    return figures | {
        "concealed_percent": round(100 * received["concealed"] / max(1, received["samples"]), 1),
        "stoi": await asyncio.to_thread(intelligibility, scene.spoken, sound),
    }


@asynccontextmanager
async def _listener(scene: Scene) -> AsyncIterator[Phone]:
    profile, key_hash = scene.plan.folder / "listener", scene.installation.key_hash
    async with chromium_phone(scene.playwright, profile, key_hash, None) as listener:
        await listener.open(f"{scene.cell.url}/healthz")
        await listener.until(SIGN_IN % LISTENER.phone, LIMIT_SECONDS)
        options = json.dumps({"camera": False, "microphone": False, "pictures": True})
        key = f"join:{scene.cell.chair.session_id}"
        await listener.evaluate(f"sessionStorage.setItem('{key}', '{options}')")
        await listener.open(scene.cell.page("phong"))
        await listener.until(HEARS, LIMIT_SECONDS)
        await listener.call("ignoreVoices")
        yield listener


async def ballot(scene: Scene) -> Figures:
    """Times a ballot while the microphone sends speech.

    No vote opens while somebody has the floor, so the member speaks on without it.
    """
    cell, phone = scene.cell, scene.phone
    cell.chairs_devices.mute(False)  # no vote opens without sound in the recording
    if cell.chair.view["floor"]:
        await drive.give(cell.chair, "end-floor")
        await phone.until("!bench.hasMicrophoneOn()", LIMIT_SECONDS)
    await phone.until("bench.switchMicrophoneOn()", LIMIT_SECONDS)
    await asyncio.sleep(QUEUE_FILLING_SECONDS)
    asked = time.monotonic()
    await drive.press_next(cell.chair)
    opened = time.monotonic()
    await phone.until("bench.choose('Tán thành')", LIMIT_SECONDS)
    shown = time.monotonic()
    await asyncio.sleep(1)  # the page ignores a double tap
    async with scene.metered() as figures:
        await phone.until("bench.press('^Gửi: Tán thành')", LIMIT_SECONDS)
        sent = time.monotonic()
        await phone.until(f"({VOTED})()", LIMIT_SECONDS)
        acknowledged = time.monotonic()
    return figures | {
        "chair_waited_seconds": round(opened - asked, 1),
        "shown_seconds": round(shown - opened, 1),
        "acknowledged_seconds": round(acknowledged - sent, 1),
    }


async def widening(scene: Scene) -> Figures:
    """Clears the line, and returns what the member sends in each ten seconds of a minute."""
    scene.link.set(CLEAR)
    steps = []
    for _ in range(6):
        async with scene.metered() as figures:
            await asyncio.sleep(10)
        steps.append(figures)
    return {
        "microphone_kbit_s": [step["kbit_s"]["microphone"] for step in steps],
        "audio_packets_s": [step["audio_packets_s"] for step in steps],
        "camera_kbit_s": [step["kbit_s"]["camera"] for step in steps],
    }
