"""Real VP8 layers and Opus for the load generator, so its media can be decoded and recorded."""

import shutil
import subprocess
from dataclasses import dataclass
from fractions import Fraction
from pathlib import Path

import av

from recording import synthetic
from signaling.client.assets import Asset, Frame, write
from tests.support.noisy_picture import noisy_picture

CLOCK = 90_000
SECONDS = 4
KEYFRAMES_APART = 2  # seconds; between them, publishers skip to the next one when asked
# Width, height, frames and bits a second, as in web/src/lib/media/capture.ts.
LAYERS = ((160, 90, 12, 60_000), (320, 180, 20, 160_000), (640, 360, 24, 450_000))


@dataclass(frozen=True, slots=True)
class Scenery:
    """The load generator's media files, with the video layers from small to large."""

    pictures: tuple[Path, ...]
    sound: Path

    @property
    def plan(self) -> dict[str, object]:
        return {"pictures": [str(path) for path in self.pictures], "sound": str(self.sound)}


def painted(folder: Path) -> Scenery:
    """Encodes the test video layers and audio into the folder, which takes a second or two."""
    pictures = []
    for width, height, rate, bits in LAYERS:
        path = folder / f"{height}.media"
        write(path, _encoded(width, height, rate, bits))
        pictures.append(path)
    sound = folder / "sound.media"
    if shutil.which("espeak-ng"):
        try:
            synthetic.speech(sound)
        except OSError, subprocess.CalledProcessError:
            synthetic.hum(sound)
    else:
        synthetic.hum(sound)
    return Scenery(tuple(pictures), sound)


def _encoded(width: int, height: int, rate: int, bits: int) -> Asset:
    context = av.CodecContext.create("libvpx", "w")
    context.width, context.height, context.pix_fmt = width, height, "yuv420p"
    context.time_base, context.framerate = Fraction(1, rate), Fraction(rate)
    context.bit_rate = bits
    context.options = {
        "deadline": "realtime",
        "cpu-used": "8",
        "lag-in-frames": "0",
        "g": str(rate * KEYFRAMES_APART),
        "keyint_min": str(rate * KEYFRAMES_APART),
        "error-resilient": "1",
    }
    frames = []
    for number in [*range(rate * SECONDS), None]:
        picture = None if number is None else noisy_picture(width, height, number / rate)
        if picture is not None:
            picture.pts, picture.time_base = number, Fraction(1, rate)
        for packet in context.encode(picture):
            time = int(packet.pts or 0) * CLOCK // rate
            frames.append(Frame(time, packet.is_keyframe, 0, bytes(packet)))
    return Asset("video", CLOCK, SECONDS * CLOCK, width, height, tuple(frames))
