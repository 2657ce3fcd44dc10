"""Records flashes and tones from real browsers whose microphone runs slow and loses sound."""

import asyncio
import fcntl
import os
import threading
import time
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any

import numpy as np
import pytest
from playwright.async_api import async_playwright

from recording.playback import timeline
from tests.interop.engine_rig import CHROMIUM, CHROMIUM_ARGUMENTS
from tests.interop.firefox import firefox
from tests.recording import recorder_rig as rig
from tests.support.waiting import until_blocking

pytestmark = [
    pytest.mark.browser,
    pytest.mark.needs("pulseaudio"),
    pytest.mark.timeout(240),
    pytest.mark.slow(slice=5),
]

SECONDS = 38
SLOW = 1.002  # twenty times the drift of a poor clock
DROPOUT, DROPOUT_EVERY = 0.17, 13  # seconds

PUBLISH = """async ([url, token]) => {
  const sound = {echoCancellation: false, noiseSuppression: false, autoGainControl: false};
  await join(url, token, {simulcast: false, sound});
  const canvas = Object.assign(document.createElement('canvas'), {width: 160, height: 90});
  const paper = document.body.appendChild(canvas).getContext('2d');
  (function draw() {
    paper.fillStyle = Date.now() % 1000 < 200 ? 'white' : 'black';
    paper.fillRect(0, 0, 160, 90);
    setTimeout(draw, 101 - Date.now() % 100);
  })();
  await room.localParticipant.setMicrophoneEnabled(true);
  const [track] = canvas.captureStream().getVideoTracks();
  await room.localParticipant.publishTrack(track, {source: 'camera'});
}"""


def speak(pipe: Path, done: threading.Event) -> None:
    """Writes 10 ms at a time, with a tone at the start of each second of the system clock."""
    tone = (12_000 * np.sin(np.arange(480) * 2 * np.pi / 48)).astype("<i2").tobytes()
    with pipe.open("wb", buffering=0) as device:
        # Like a sound card, it drops what is not read in time.
        fcntl.fcntl(device, fcntl.F_SETPIPE_SZ, 4096)
        os.set_blocking(device.fileno(), False)
        at = time.time()
        while not done.wait(at + 0.01 - time.time()):
            if (at - 0.4) % DROPOUT_EVERY > DROPOUT:
                device.write(tone if at % 1 < 0.2 else bytes(len(tone)))
            at += 0.01 * SLOW


@pytest.fixture
def microphone(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    pipe, socket, done = tmp_path / "pipe", tmp_path / "socket", threading.Event()
    modules = (
        f"pipe-source file={pipe} format=s16le rate=48000 channels=1",
        "null-sink rate=48000",
        f"native-protocol-unix socket={socket} auth-anonymous=1",
    )
    command = ["pulseaudio", "-n", "--daemonize=no", "--use-pid-file=no", "--exit-idle-time=-1"]
    command += [f"--load=module-{module}" for module in modules]
    home = {"HOME": str(tmp_path), "XDG_RUNTIME_DIR": str(tmp_path)}
    with rig.running(rig.Process(command, "", tmp_path / "pulse.log", home)):
        until_blocking(socket.exists, rig.PATIENCE, "PulseAudio did not start")
        monkeypatch.setenv("PULSE_SERVER", f"unix:{socket}")
        speaker = threading.Thread(target=speak, args=(pipe, done), daemon=True)
        speaker.start()
        yield
        done.set()
        speaker.join(5)


@asynccontextmanager
async def page_of(name: str) -> AsyncIterator[Any]:
    """Opens a page that uses the system's microphone."""
    if name == "firefox":
        async with firefox(**{"media.navigator.streams.fake": False}) as fox:
            yield await fox.new_page()
        return
    arguments = [argument for argument in CHROMIUM_ARGUMENTS if "fake-device" not in argument]
    async with async_playwright() as playwright:
        browser = await playwright.chromium.launch(executable_path=CHROMIUM, args=arguments)
        yield await browser.new_page()
        await browser.close()


@pytest.mark.usefixtures("microphone")
@pytest.mark.parametrize("name", ["chromium", "firefox"])
async def test_recorded_tones_stay_with_their_flashes(
    name: str, page_url: str, tmp_path: Path
) -> None:
    with rig.application() as app, rig.running(rig.own_engine(tmp_path)) as engine:
        app.add("s1", engine)
        with rig.running(rig.recorder(tmp_path, app.url)) as recorder:
            async with page_of(name) as page:
                await page.goto(page_url)
                await page.evaluate(PUBLISH, [engine.url, rig.token("an")])
                await asyncio.sleep(SECONDS)
                await asyncio.to_thread(recorder.terminate)
    folder = tmp_path / "recordings" / "s1"
    line = timeline(folder)
    onset_finders = {"video": rig.flashes, "audio": rig.beeps}
    found = {
        track.kind: [
            segment.start_ms + round(1000 * at)
            for segment in track.segments
            for at in onset_finders[track.kind](folder / segment.file)
        ]
        for track in line.tracks
    }
    # Firefox's input buffer settles at first, and no report confirms a dropout at the very end.
    flashes = [at for at in found["video"] if line.start_ms + 10_000 < at < line.end_ms - 6000]
    apart = [min((tone - flash for tone in found["audio"]), key=abs) for flash in flashes]
    apart = [ms for ms in apart if abs(ms) < 500]  # a tone that begins a file has no onset
    print(f"the tone comes so many ms after its flash: {apart}")
    assert len(apart) >= 15
    # Firefox delays the tone after a dropout before it stamps it, which no receiver can see.
    assert sum(abs(ms) > 80 for ms in apart) <= (4 if name == "firefox" else 1), apart
