"""Records a clip of real speech to disk with the recorder's own code.

The clip is number 23397238 of Mozilla Common Voice's Vietnamese, read by one of its volunteers and
given to the public domain (CC0 1.0). It is very quiet.
"""

import struct
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import av
import numpy as np

from recording import synthetic
from recording.audio import RATE, decoded, wav
from recording.disk import SessionDisk
from recording.timing import MinOffset
from recording.track import Append, Begin, Close, TrackRecorder
from server.recordings.recogniser.interface import Samples, normalise_gain, rms_level, samples_of
from signaling.client.interface import RemoteTrack

CLIP = Path(__file__).with_name("common_voice_vi_23397238.opus")
SAID = "vào người"  # some of it
THIN = {"frame_duration": "60", "fec": "1", "packet_loss": "10"}


@cache
def clip() -> Samples:
    return samples_of(decoded(CLIP.read_bytes()))


def voice(path: Path) -> Path:
    """Writes the clip, at a browser's volume, as the voice of a synthetic member."""
    synthetic.voice(path, wav(normalise_gain(clip(), rms_level(clip())).astype(np.int16).tobytes()))
    return path


def silence(seconds: float) -> Samples:
    return np.zeros(round(seconds * RATE), np.float32)


def packets(
    sound: Samples, bit_rate: int = 24_000, thin: bool = False
) -> Iterator[tuple[int, bytes]]:
    """Yields (start in ms, Opus packet); in silence only one in twenty, like a browser.

    On a `thin` line, packets have 60 ms and error correction.
    """
    codec = av.CodecContext.create("libopus", "w")
    codec.sample_rate, codec.layout, codec.format, codec.bit_rate = RATE, "mono", "s16", bit_rate
    codec.options = {"application": "voip", "compression_level": "5"} | (THIN if thin else {})
    ms = 60 if thin else 20
    size = RATE * ms // 1000
    for n in range(len(sound) // size):
        if n % 20 and not sound[max(0, n - 10) * size : (n + 1) * size].any():
            continue
        block = np.clip(sound[None, n * size : (n + 1) * size], -32767, 32767)
        frame = av.AudioFrame.from_ndarray(block.astype(np.int16), "s16", "mono")
        frame.sample_rate, frame.pts = RATE, n * size
        yield from ((ms * n, bytes(packet)) for packet in codec.encode(frame))


def speaking(
    disk: SessionDisk, person: str, sound: Samples, start_ms: int, thin: bool = False
) -> Iterator[int]:
    """Records `sound` on a new track, yielding the time after each 200 ms is written."""
    sid, identity = f"TR_{person}_{start_ms}", f"{person}.0a1b2c3d"
    track = RemoteTrack(sid, "audio", "microphone", identity, person, "audio/opus", 1, False)
    recorder, effects = TrackRecorder(track, MinOffset(), 0, start_ms * 10**6), []
    for number, (ms, data) in enumerate(packets(sound, thin=thin)):
        header = struct.pack("!BBHII", 0x80, 111, number, 48 * ms, 1)
        effects += recorder.packet(header + data, (start_ms + ms) * 10**6)
        if ms % 200 == 0:
            disk.apply(effect for effect in effects if isinstance(effect, Begin | Append | Close))
            effects = []
            yield start_ms + ms
    disk.apply([*effects, *recorder.end("muted")])


def speak(
    disk: SessionDisk, person: str, sound: Samples, start_ms: int, thin: bool = False
) -> None:
    for _ in speaking(disk, person, sound, start_ms, thin):
        pass
