"""Browser tests of sound across segment borders, using a continuous tone."""

import math
from array import array
from typing import Any

import av
import pytest

from recording.journal import SegmentHead, Unit
from recording.webm import mux
from tests.e2e.screens import chromium
from tests.e2e.taped import describe, played_at

pytestmark = [
    pytest.mark.real_time,
    pytest.mark.browser,
    pytest.mark.timeout(120),
    pytest.mark.slow(slice=12),
]

RATE, PACKET_SAMPLES, TONE_HZ = 48_000, 960, 440
SEGMENT_MS, SEGMENT_PACKETS = 2000, 100
DATING_ERRORS_MS = (0, 3, -4, 30, 0, 1)  # the recorder dates each segment separately

# Returns the tone's length, its silences in ms, its pitch, and the player's notices.
LISTEN = """async ([presses, from, until]) => {
  const context = new AudioContext({latencyHint: 'playback'});
  await context.resume();
  const tap = `registerProcessor('tap', class extends AudioWorkletProcessor {
    quiet = 0; loud = 0; waves = 0; last = 0; breaks = [];
    constructor() {
      super();
      this.port.onmessage = () => this.port.postMessage({breaks: this.breaks,
        ms: this.loud / sampleRate * 1000, hertz: this.waves * sampleRate / this.loud});
    }
    process([[sound]]) {
      for (const sample of sound ?? new Float32Array(128)) {
        this.quiet++;
        if (Math.abs(sample) < 0.1) continue;
        if (this.quiet < sampleRate / 500) this.loud += this.quiet;
        else if (this.loud > sampleRate / 5) this.breaks.push(this.quiet / sampleRate * 1000 | 0);
        if (sample > 0 && this.last < 0) this.waves++;
        this.quiet = 0;
        this.last = sample;
      }
      return true;
    }
  })`;
  await context.audioWorklet.addModule('data:text/javascript,' + encodeURIComponent(tap));
  const node = new AudioWorkletNode(context, 'tap'), notices = new Set();
  for (const audio of document.querySelectorAll('audio'))
    context.createMediaElementSource(audio).connect(node);
  const slider = document.querySelector('.player input[type=range]');
  slider.value = from;
  slider.dispatchEvent(new Event('input', {bubbles: true}));
  for (let i = 0; i < presses; i++) document.querySelector('.speed').click();
  document.querySelector('.play').click();
  while (Number(slider.value) < until) {
    await new Promise(done => setTimeout(done, 50));
    notices.add(document.querySelector('.player .notice')?.innerText);
  }
  node.port.postMessage('');
  const {data} = await new Promise(done => node.port.onmessage = done);
  return {...data, notices: [...notices].join(' ')};
}"""


def tone_recording() -> tuple[dict[str, Any], dict[str, bytes]]:
    """Encodes one continuous tone, and cuts it into segments as the recorder does."""
    encoder = av.CodecContext.create("libopus", "w")
    encoder.sample_rate, encoder.layout, encoder.format = RATE, "mono", "s16"
    second = array(
        "h", (int(16_000 * math.sin(math.tau * TONE_HZ * n / RATE)) for n in range(RATE))
    )
    samples = second * (len(DATING_ERRORS_MS) * SEGMENT_MS // 1000)
    frame = av.AudioFrame(format="s16", layout="mono", samples=len(samples))
    frame.sample_rate, frame.pts = RATE, 0
    frame.planes[0].update(samples.tobytes())
    packets = [*encoder.encode(frame), *encoder.encode(None)]
    units = [Unit(n * PACKET_SAMPLES, 0, True, bytes(packet)) for n, packet in enumerate(packets)]
    files, segments = {}, []
    for n, error in enumerate(DATING_ERRORS_MS):
        url, head = f"/taped/{n}.webm", SegmentHead("tone", n, "audio", "p01", "microphone", 0, 0)
        files[url] = mux(head, units[n * SEGMENT_PACKETS :][:SEGMENT_PACKETS], PACKET_SAMPLES)
        segments.append({"url": url, "start_ms": n * SEGMENT_MS + error, "duration_ms": SEGMENT_MS})
    track = {"id": "tone", "person": "p01", "name": "Lò Văn Chung", "segments": segments}
    tracks = [track | {"kind": "audio", "source": "microphone"}]
    return describe(tracks, len(segments) * SEGMENT_MS), files


async def listen(speed: int, damaged: str = "", setup: str = "") -> Any:
    """Plays ten seconds of the tone, from the middle of its first segment."""
    description, files = tone_recording()
    if damaged:
        files[damaged] = files[damaged][:100]
    with played_at(description, files) as url:
        async with chromium() as browser:
            page = await browser.new_page()
            await page.add_init_script(f"{setup};")
            await page.goto(url)
            await page.locator(".player .play").wait_for()
            heard = await page.evaluate(LISTEN, [{1: 0, 2: 3}[speed], 1000, 11_000])
    print(heard)
    return heard


@pytest.mark.parametrize("speed", [1, 2])
async def test_tone_has_no_break_between_segments(speed: int) -> None:
    heard = await listen(speed)
    assert heard["breaks"] == []
    assert heard["ms"] * speed == pytest.approx(10_000, abs=800)
    assert heard["hertz"] == pytest.approx(TONE_HZ, abs=5)


@pytest.mark.parametrize("setup", ["", "delete window.MediaSource"], ids=["stream", "files"])
async def test_damaged_segment_is_reported_and_the_rest_plays(setup: str) -> None:
    heard = await listen(2, "/taped/2.webm", setup)
    assert "Thử lại" in heard["notices"]
    assert heard["ms"] * 2 == pytest.approx(10_000 - SEGMENT_MS, abs=1000)
