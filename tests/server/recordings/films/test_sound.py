"""Films and the speech recogniser keep a voice in every mode of Opus that browsers send."""

from dataclasses import dataclass
from functools import cache
from pathlib import Path

import av
import numpy as np
import pytest

from recording import audio, webm
from recording.journal import SegmentHead, Unit
from server.recordings.films import render
from server.recordings.films.script import Clip, Part
from signaling.client.interface import opus
from tests.bench import speech

pytestmark = pytest.mark.needs("ffmpeg")
VOICE = Path(__file__).parents[1] / "transcription/common_voice_vi_23397238.opus"
CLOCK = 48_000
ENCODER_DELAY = 65  # samples at speech.RATE: libopus looks 6.5 ms ahead
# The configuration numbers in a packet's first byte (RFC 6716 §3.1).
SILK, HYBRID, CELT = range(12), range(12, 16), range(16, 32)


@dataclass(frozen=True)
class Sender:
    """An encoder's settings, and the mode that they make it choose."""

    mode: range
    bit_rate: int
    cutoff: int
    milliseconds: int = 20
    application: str = "voip"
    loss: int = 0  # per cent; above 0, packets carry error correction


SENDERS = {
    "narrowband SILK": Sender(SILK, 12_000, 4000),
    "wideband SILK": Sender(SILK, 24_000, 8000),
    "SILK with error correction": Sender(SILK, 32_000, 8000, loss=20),
    "SILK in long packets": Sender(SILK, 24_000, 8000, milliseconds=60),
    "SILK in long packets with error correction": Sender(SILK, 24_000, 8000, 60, loss=10),
    "super-wideband hybrid": Sender(HYBRID, 28_000, 12_000),
    "fullband hybrid with error correction": Sender(HYBRID, 40_000, 20_000, loss=20),
    "CELT": Sender(CELT, 96_000, 20_000, application="audio"),
    "CELT in short packets": Sender(CELT, 96_000, 20_000, milliseconds=10, application="audio"),
}


def samples_of(file: Path, rate: int) -> np.ndarray:
    resampler = av.AudioResampler("s16", "mono", rate)
    with av.open(file) as container:
        frames = [*container.decode(audio=0), None]
    pieces = (piece for frame in frames for piece in resampler.resample(frame))
    return np.concatenate([piece.to_ndarray()[0] for piece in pieces])


@cache
def voice(rate: int) -> np.ndarray:
    return samples_of(VOICE, rate)


@cache
def encode(sender: Sender, channels: int) -> list[bytes]:
    """Encodes the voice as a browser does. A mono microphone sends two equal channels as stereo."""
    encoder = av.CodecContext.create("libopus", "w")
    encoder.sample_rate = CLOCK
    encoder.layout = "stereo" if channels == 2 else "mono"
    encoder.format = "s16"
    encoder.bit_rate = sender.bit_rate
    encoder.options = {
        "application": sender.application,
        "frame_duration": str(sender.milliseconds),
        "cutoff": str(sender.cutoff),
        "packet_loss": str(sender.loss),
        "fec": str(int(sender.loss > 0)),
    }
    interleaved = np.repeat(voice(CLOCK), channels).reshape(1, -1)
    frame = av.AudioFrame.from_ndarray(interleaved, "s16", encoder.layout.name)
    frame.sample_rate = CLOCK
    frame.pts = 0
    return [bytes(packet) for packet in (*encoder.encode(frame), *encoder.encode(None))]


def record(packets: list[bytes]) -> bytes:
    """Returns the segment that the recorder writes of these packets."""
    units = []
    ticks = 0
    for packet in packets:
        units.append(Unit(ticks, 0, True, packet))
        ticks += opus.samples(packet)
    head = SegmentHead("TR_mic", 0, "audio", "p01", "microphone", 0, 0)
    return webm.mux(head, units, opus.samples(packets[-1]))


async def intelligibility(segment: bytes, folder: Path) -> dict[str, float]:
    """Returns the STOI of the voice in a film of this segment, and in what the recogniser gets."""
    said = voice(speech.RATE) / 32768
    part = Part(0, len(said) * 1000 // speech.RATE, (), (Clip("a.webm", 0, "An"),))
    await render.render_part(part, {"a.webm": segment}, 1, folder)
    (folder / "recogniser.wav").write_bytes(audio.excerpt([(0, segment)], 0, part.end))
    scores = {}
    for name in ("part.mkv", "recogniser.wav"):
        heard = samples_of(folder / name, speech.RATE)[ENCODER_DELAY:] / 32768
        length = min(len(said), len(heard))
        scores[name] = speech.stoi(said[:length], heard[:length])
    return scores


@pytest.mark.parametrize("channels", [1, 2], ids=["mono", "stereo"])
@pytest.mark.parametrize("name", SENDERS)
async def test_voice_is_intelligible_in_each_mode(tmp_path: Path, name: str, channels: int) -> None:
    sender = SENDERS[name]
    packets = encode(sender, channels)
    in_mode = [packet for packet in packets if packet[0] >> 3 in sender.mode]
    assert len(in_mode) > len(packets) / 2  # the encoder chooses for each packet
    scores = await intelligibility(record(packets), tmp_path)
    assert min(scores.values()) > 0.85, scores


async def test_voice_is_intelligible_while_the_mode_follows_the_line(tmp_path: Path) -> None:
    streams = [
        encode(SENDERS[name], channels)
        for name, channels in (("CELT", 2), ("wideband SILK", 2), ("super-wideband hybrid", 1))
    ]
    packets = [choices[n // 50 % 3] for n, choices in enumerate(zip(*streams, strict=True))]
    scores = await intelligibility(record(packets), tmp_path)
    assert min(scores.values()) > 0.85, scores
