"""A fake microphone that encodes each second's number as tones (a sentence), and a decoder."""

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from io import BytesIO

import av
import numpy as np

from server.demo.headless import Account

LENGTH = 0.7  # seconds of a sentence; the rest of its second is silent
BASE = 8  # each tone is one digit
LOWEST, STEP = [300, 750, 1200], 50  # Hz; at 24 kbit/s, Opus smears tones above 2 kHz
RATE = 48_000
WINDOW = 0.04  # seconds
SAMPLES = round(RATE * WINDOW)


def microphone(zero: float) -> str:
    """Returns the fake microphone's page script. Sentence n begins n seconds after `zero`."""
    return f"""(() => {{
      const real = navigator.mediaDevices.getUserMedia.bind(navigator.mediaDevices);
      let context, voice, said = 0;
      function speak() {{
        const time = Date.now() / 1000 - {zero}, n = Math.ceil(time);
        if (n === said || context.state !== 'running') return;
        said = n;
        const tones = {LOWEST}.map((lowest, place) => new OscillatorNode(context, {{
          frequency: lowest + {STEP} * (Math.floor(n / {BASE} ** place) % {BASE})}}));
        // Without some noise, as every voice has, Opus's speech coder can become unstable.
        const buffer = context.createBuffer(1, context.sampleRate, context.sampleRate);
        const noise = buffer.getChannelData(0);
        for (let at = 0, seed = 1; at < noise.length; at++)
          noise[at] = 0.2 * ((seed = seed * 16807 % 2147483647) / 2147483647 - 0.5);
        for (const tone of [...tones, new AudioBufferSourceNode(context, {{buffer}})]) {{
          tone.connect(voice);
          tone.start(context.currentTime + n - time);
          tone.stop(context.currentTime + n - time + {LENGTH});
        }}
      }}
      navigator.mediaDevices.getUserMedia = async (wanted) => {{
        if (!wanted.audio) return real(wanted);
        if (!context) {{
          context = new AudioContext({{latencyHint: 'playback'}});
          voice = new GainNode(context, {{gain: 0.2}});
          setInterval(speak, 100);
        }}
        const end = new MediaStreamAudioDestinationNode(context, {{channelCount: 1}});
        voice.connect(end);
        const camera = wanted.video ? (await real({{video: wanted.video}})).getTracks() : [];
        return new MediaStream([...end.stream.getTracks(), ...camera]);
      }};
    }})()"""


def number_in(samples: np.ndarray) -> int | None:
    """Decodes the number from the tones in an audio window, or returns None if unclear."""
    levels = np.abs(np.fft.rfft(samples * np.hanning(SAMPLES))) * 4 / SAMPLES
    digits = []
    for lowest in LOWEST:
        band = levels[[round((lowest + STEP * digit) * WINDOW) for digit in range(BASE)]]
        if band.max() < max(0.04, 2 * np.sort(band)[-2]):
            return None
        digits.append(int(band.argmax()))
    return sum(digit * BASE**place for place, digit in enumerate(digits))


def numbers_in(file: bytes) -> Iterator[tuple[float, int]]:
    """Yields the time in seconds and the value of each number decoded from an Opus file."""
    with av.open(BytesIO(file)) as container:
        frames = [
            (max(0.0, frame.time), frame.to_ndarray()[0]) for frame in container.decode(audio=0)
        ]
    for first in range(len(frames) - 1):
        at, samples = frames[first]
        following = np.concatenate([chunk for _, chunk in frames[first : first + 6]])
        for start in range(0, min(len(samples), len(following) - SAMPLES + 1), SAMPLES // 2):
            if (number := number_in(following[start : start + SAMPLES])) is not None:
                yield at + start / RATE + WINDOW / 2, number


@dataclass(frozen=True, slots=True)
class Heard:
    """One detection of a test tone in the recording, covering half an analysis window."""

    at: float  # seconds into the recording
    late: bool


async def sentences_in(account: Account, tracks: list[dict]) -> dict[int, list[Heard]]:
    """Decodes the recording's audio tracks and returns the detections by sentence number."""
    detections = defaultdict(list)
    for track in (track for track in tracks if track["kind"] == "audio"):
        for segment in track["segments"]:
            file = (await account.http.get(segment["url"])).raise_for_status().content
            for at, number in numbers_in(file):
                detections[number].append(
                    Heard(segment["start_ms"] / 1000 + at, track["id"].startswith("late-"))
                )
    return detections
