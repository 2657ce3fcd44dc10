"""Browser test of audio-video sync in playback, using recorded flashes and beeps."""

import json
import os
import shutil
import subprocess
from collections.abc import AsyncIterator, Callable, Iterator
from contextlib import AbstractAsyncContextManager, asynccontextmanager
from pathlib import Path
from typing import Any

import pytest

from tests.e2e.screens import chromium
from tests.e2e.taped import played_at, recording
from tests.interop.firefox import firefox

pytestmark = [
    pytest.mark.real_time,
    pytest.mark.browser,
    pytest.mark.timeout(120),
    pytest.mark.slow(slice=12),
]

# A pause of six seconds, new files in between, and one more pause.
MARKS = (1000, 7000, 9000, 10500, 14500)  # ms
BORDERS = {"video": (0, 8000, 16000), "audio": (0, 8500, 16000)}
AGAIN = 6000  # ms; played once more from there, at double speed
FASTER = 3  # presses
APART = 80  # ms
BEEP_HZ = 1000

PLAY = """async ([again, end, faster]) => {
  const input = () => document.querySelector('.player input[type=range]');
  while (!input()) await new Promise(done => setTimeout(done, 50));
  const context = new AudioContext();
  await context.resume();
  const tap = `registerProcessor('tap', class extends AudioWorkletProcessor {
    quiet = 0; began = Infinity; waves = []; last = 0;
    process([[sound]]) {
      for (const [i, one] of (sound ?? []).entries()) {
        const at = currentTime + i / sampleRate;
        if (Math.abs(one) > 0.05) {
          if (at - this.quiet > 0.4) Object.assign(this, {began: at, waves: []});
          this.quiet = at;
        }
        if (one > 0 && this.last <= 0) this.waves.push(at);
        this.last = one;
        if (at - this.began < 0.1) continue;
        // The middle one: counting waves would take a moment of silence for a lower tone.
        const lengths = this.waves.slice(1).map((end, n) => end - this.waves[n]);
        lengths.sort((a, b) => a - b);
        this.port.postMessage([this.began, 1 / lengths[lengths.length >> 1]]);
        this.began = Infinity;
      }
      return true;
    }
  })`;
  await context.audioWorklet.addModule('data:text/javascript,' + encodeURIComponent(tap));
  const heard = new AudioWorkletNode(context, 'tap'), beeps = [], flashes = [];
  for (const audio of document.querySelectorAll('audio'))
    context.createMediaElementSource(audio).connect(heard);
  heard.port.onmessage = ({data: [began, hertz]}) =>
    beeps.push([performance.now() + (began - context.currentTime) * 1000, hertz]);
  const small = new OffscreenCanvas(1, 1).getContext('2d', {willReadFrequently: true});
  for (const video of document.querySelectorAll('.main video')) {
    let dark = true;
    const look = (_, {expectedDisplayTime, mediaTime}) => {
      small.drawImage(video, 0, 0, 1, 1);
      const light = small.getImageData(0, 0, 1, 1).data[0] > 128;
      // A busy page may be called too late for the first light frame.
      const late = mediaTime * 1000 % 500 / video.playbackRate;
      if (light && dark && video.checkVisibility({visibilityProperty: true}))
        flashes.push(expectedDisplayTime - late);
      dark = !light;
      video.requestVideoFrameCallback(look);
    };
    video.requestVideoFrameCallback(look);
  }
  const reaches = async ms => {
    while (Number(input().value) < ms) await new Promise(done => setTimeout(done, 50));
  };
  document.querySelector('.play').click();
  await reaches(end);
  for (let i = 0; i < faster; i++) document.querySelector('.speed').click();
  input().value = again;
  input().dispatchEvent(new Event('input', {bubbles: true}));
  await reaches(end);
  return {beeps, flashes};
}"""


@pytest.fixture
def loudspeaker(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """A silent PulseAudio output device, without which Firefox plays no audio."""
    program = shutil.which("pulseaudio")
    if program is None:
        pytest.skip("needs pulseaudio")
    socket = tmp_path / "loudspeaker"
    modules = ("module-null-sink", f"module-native-protocol-unix socket={socket} auth-anonymous=1")
    process = subprocess.Popen(
        [
            *(program, "-n", "--daemonize=no", "--use-pid-file=no", "--exit-idle-time=-1"),
            *(f"--load={module}" for module in modules),
        ],
        env=os.environ | {"HOME": str(tmp_path), "XDG_RUNTIME_DIR": str(tmp_path)},
        stderr=subprocess.DEVNULL,
    )
    monkeypatch.setenv("PULSE_SERVER", f"unix:{socket}")
    yield
    process.terminate()
    process.wait(10)


@asynccontextmanager
async def chromium_page() -> AsyncIterator[Any]:
    async with chromium() as browser:
        yield await browser.new_page()


@asynccontextmanager
async def firefox_page() -> AsyncIterator[Any]:
    async with firefox() as browser:
        yield await browser.new_page()


@pytest.mark.usefixtures("loudspeaker")
@pytest.mark.parametrize("opened", [chromium_page, firefox_page])
async def test_playback_keeps_audio_and_video_in_sync(
    opened: Callable[[], AbstractAsyncContextManager[Any]], tmp_path: Path
) -> None:
    with played_at(*recording(tmp_path, MARKS, BORDERS)) as url:
        async with opened() as page:
            await page.goto(url)
            observed = await page.evaluate(PLAY, [AGAIN, BORDERS["video"][-1] - 1000, FASTER])
    apart = [
        round(beep - min(observed["flashes"], key=lambda flash: abs(flash - beep)))
        for beep, _ in observed["beeps"]
    ]
    print(f"the beep comes so many ms after its flash: {apart}")
    assert len(apart) == len(MARKS) + sum(mark > AGAIN for mark in MARKS), json.dumps(observed)
    assert max(map(abs, apart)) <= APART
    pitches = [hertz for _, hertz in observed["beeps"]]
    assert pitches == pytest.approx([BEEP_HZ] * len(pitches), abs=50), "speed changes the pitch"
