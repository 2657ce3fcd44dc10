"""What a listener's loudspeaker plays of a loud voice, a quiet one and a noisy microphone."""

import asyncio
import subprocess
from contextlib import AsyncExitStack
from functools import partial
from pathlib import Path

import numpy as np
import pytest

from server.demo.members import fresh_token
from signaling.client import assets
from signaling.client.member import SyntheticMember
from tests.e2e.bare_pages import chromium_page, enter_room, firefox_page
from tests.e2e.chairing import MEMBERS
from tests.e2e.meeting import CHAIR
from tests.server.recordings.films.voices import RATE, VOICE, encoded, loudness
from tests.server.recordings.films.watching import decoded
from tests.support.drive import join_headless
from tests.support.loudspeaker import silent_loudspeaker
from tests.support.stack import started
from tests.support.waiting import until

pytestmark = [pytest.mark.browser, pytest.mark.timeout(300), pytest.mark.slow(slice=1)]

SETTLING_SECONDS = 4
STEREO_LU = 3  # the same sound measures this much louder in two channels
PLAYING = "[...document.querySelectorAll('audio')].filter(audio => !audio.paused).length"


def sounds() -> dict[str, np.ndarray]:
    """One sentence at -23 and -43 dBFS over a faint hiss, and a noise as loud as the quiet one."""
    chance = np.random.default_rng(1)
    said = np.frombuffer(decoded(VOICE, "-ac", "1", "-ar", str(RATE), "-f", "f32le"), "<f4")
    hiss = chance.normal(0, 0.0002, len(said))
    return {
        "loud": said * 0.07 / said.std() + hiss,
        "quiet": said * 0.007 / said.std() + hiss,
        "noise": chance.normal(0, 0.007, len(said)),
    }


def played_loudness(file: Path, seconds: float) -> float:
    recorder = ["ffmpeg", "-nostdin", "-f", "pulse", "-i", "null.monitor", "-t", str(seconds)]
    subprocess.run([*recorder, str(file)], check=True, capture_output=True, timeout=60)
    return loudness(file, (0, seconds))


@pytest.mark.real_time
@pytest.mark.parametrize(
    "opened", [partial(chromium_page, is_audible=True), firefox_page], ids=["chromium", "firefox"]
)
async def test_voices_20_db_apart_are_heard_alike_and_noise_is_not_raised(tmp_path: Path, opened):
    *speakers, listener = MEMBERS[:4]
    async with AsyncExitStack() as leaving:
        leaving.enter_context(silent_loudspeaker(tmp_path))
        stack = leaving.enter_context(started(tmp_path, CHIBO_MEDIA_WORKERS="1"))
        chair = await join_headless(stack, CHAIR, leaving)
        microphones = {}
        for name, (kind, sound) in zip(speakers, sounds().items(), strict=True):
            assets.write(tmp_path / kind, encoded(sound))
            member = await join_headless(stack, name, leaving)
            url = (await member.account.post(f"{member.path}/media-token"))["url"]
            microphone = SyntheticMember(url, fresh_token(member), audio=tmp_path / kind)
            leaving.push_async_callback(microphone.stop)
            await microphone.start()
            microphones[kind] = microphone, len(sound) / RATE
        page = await leaving.enter_async_context(opened())
        await enter_room(page, stack, listener, chair.session_id, microphone=False, pictures=False)
        heard = {}
        for kind, (microphone, seconds) in microphones.items():
            microphone.mute(False)
            await until(lambda: page.evaluate(PLAYING), 60, "the listener got no sound")
            await asyncio.sleep(SETTLING_SECONDS)
            file = tmp_path / f"{kind}.wav"
            heard[kind] = await asyncio.to_thread(played_loudness, file, seconds)
            microphone.mute()
    print(f"LUFS: {heard}")
    assert -26 < heard["loud"] - STEREO_LU < -18
    assert abs(heard["loud"] - heard["quiet"]) <= 3
    assert heard["noise"] < heard["quiet"] - 15
