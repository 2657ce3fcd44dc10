"""Real-time encoders and decoders, by PyAV. A damaged packet decodes to nothing."""

from collections.abc import Sequence
from fractions import Fraction
from pathlib import Path
from typing import cast

import av
import numpy as np
from av.video.frame import PictureType

from recording.audio import opus_decoder
from server.gateway.media.jitter import Samples

# FFmpeg's name and the sample rate. G.722 has 16 kHz, although its RTP clock has 8.
AUDIO = {
    "pcmu": ("pcm_mulaw", 8000),
    "pcma": ("pcm_alaw", 8000),
    "g722": ("g722", 16_000),
    "opus": ("libopus", 48_000),
}
G711 = ("pcmu", "pcma")  # these have no state, and a table is faster than a call of FFmpeg
MIX_RATE = AUDIO["opus"][1]
OPUS_BITRATE = 32_000
FRAME_RATE = 15  # at most, in both directions
MAX_PIXELS = 2560 * 1600  # of a decoded picture

_VIDEO_OPTIONS = {
    "libvpx": {"deadline": "realtime", "cpu-used": "-16", "lag-in-frames": "0"},
    # Each slice fits into one packet, which both packetisation modes of RFC 6184 allow.
    "libx264": {
        "preset": "ultrafast",
        "tune": "zerolatency",
        "profile": "baseline",
        "forced-idr": "1",
        "crf": "25",
        "x264-params": "slice-max-size=1150",
    },
}


class AudioDecoder:
    def __init__(self, name: str) -> None:
        library, self.rate = AUDIO[name]
        if name == "opus":
            self._codec = opus_decoder()
        else:
            self._codec = cast(av.AudioCodecContext, av.CodecContext.create(library, "r"))
        self._codec.sample_rate = self.rate
        self._codec.layout = "mono"
        self._table: Samples | None = None
        if name in G711:
            self._table = self.decode(bytes(range(256)))

    def decode(self, payload: bytes) -> Samples:
        if self._table is not None:
            return self._table.take(np.frombuffer(payload, np.uint8))
        try:
            (frame,) = self._codec.decode(av.Packet(payload))
        except av.FFmpegError, ValueError:
            return np.zeros(0, np.int16)
        return _samples(frame)


class AudioEncoder:
    """Encodes frames of 20 ms at `rate`, which is a multiple of the codec's rate unless Opus."""

    def __init__(self, name: str, rate: int) -> None:
        self.name = name
        library, own_rate = (AUDIO[name][0], rate) if name == "opus" else AUDIO[name]
        self._codec = codec = cast(av.AudioCodecContext, av.CodecContext.create(library, "w"))
        codec.sample_rate = own_rate
        codec.layout = "mono"
        codec.format = "s16"
        if name == "opus":
            codec.bit_rate = OPUS_BITRATE if rate > 8000 else OPUS_BITRATE * 5 // 8
            codec.options = {"application": "lowdelay", "compression_level": "0"}
        self._factor = rate // own_rate
        self._count = 0
        self._resize(rate // 50)

    def encode(self, frames: Sequence[Samples]) -> list[bytes]:
        """Returns a packet for each frame."""
        if self.name == "opus":
            return list(map(self._encode, frames))
        data = self._encode(np.concatenate(frames))  # the other codecs have no frames of their own
        size = len(data) // len(frames)
        return [data[at : at + size] for at in range(0, len(data), size)]

    def _resize(self, size: int) -> None:
        self._frame = av.AudioFrame("s16", "mono", size // self._factor)
        self._frame.sample_rate = self._codec.sample_rate
        self._input = _samples(self._frame)
        self._decimator = _Decimator(self._factor, size) if self._factor > 1 else None

    def _encode(self, samples: Samples) -> bytes:
        if len(samples) != self._factor * len(self._input):
            self._resize(len(samples))
        self._input[:] = self._decimator.process(samples) if self._decimator else samples
        self._frame.pts = self._count
        self._count += len(self._input)
        return b"".join(map(bytes, self._codec.encode(self._frame)))


class _Decimator:
    """Lowers the sample rate by a whole factor. FFmpeg's resampler would delay by a frame."""

    def __init__(self, factor: int, size: int) -> None:
        self._overlap = 16 * factor - 1
        offsets = np.arange(self._overlap + 1) - self._overlap / 2
        taps = np.sinc(0.9 * offsets / factor) * np.hamming(len(offsets))
        self._taps = (taps / taps.sum()).astype(np.float32)
        self._input = np.zeros(self._overlap + size, np.float32)
        self._windows = np.lib.stride_tricks.sliding_window_view(self._input, len(taps))[::factor]

    def process(self, samples: Samples) -> Samples:
        self._input[: self._overlap] = self._input[-self._overlap :]
        self._input[self._overlap :] = samples
        return saturate(np.vecdot(self._windows, self._taps))


def saturate(samples: np.ndarray) -> Samples:
    return cast(Samples, np.minimum(np.maximum(samples, -32768), 32767).astype(np.int16))


def read_sound(file: Path) -> Samples:
    """Decodes a sound file to mono at MIX_RATE."""
    resampler = av.AudioResampler("s16", "mono", MIX_RATE)
    with av.open(str(file)) as container:
        frames = [*container.decode(audio=0), None]
    return np.concatenate([_samples(part) for f in frames for part in resampler.resample(f)])


def _samples(frame: av.AudioFrame) -> Samples:
    return np.frombuffer(cast(bytes, frame.planes[0]), np.int16, frame.samples)


class VideoDecoder:
    def __init__(self, name: str) -> None:
        self._codec = cast(av.VideoCodecContext, av.CodecContext.create(name, "r"))
        self._codec.thread_count = 1
        self._codec.options = {"max_pixels": str(MAX_PIXELS), "flags": "+low_delay"}

    def decode(self, data: bytes) -> av.VideoFrame | None:
        try:
            frames = self._codec.decode(av.Packet(data))
        except av.FFmpegError:
            return None
        return frames[-1] if frames else None


class VideoEncoder:
    """Encodes `picture`, on which the owner draws, with "libvpx" or "libx264"."""

    def __init__(self, library: str, size: tuple[int, int], bitrate: int) -> None:
        self.size = size
        self.bitrate = bitrate
        self._codec = codec = cast(av.VideoCodecContext, av.CodecContext.create(library, "w"))
        codec.width, codec.height = size
        codec.pix_fmt = "yuv420p"
        codec.thread_count = 1
        codec.bit_rate = bitrate
        codec.time_base = Fraction(1, FRAME_RATE)
        codec.framerate = Fraction(FRAME_RATE)
        codec.gop_size = 10 * FRAME_RATE
        limits = {"maxrate": str(bitrate), "bufsize": str(bitrate // 2)}
        codec.options = {**_VIDEO_OPTIONS[library], **limits}
        self._picture = av.VideoFrame(*size, "yuv420p")
        self._scaler = av.video.reformatter.VideoReformatter()
        self._count = 0

    def draw(self, frame: av.VideoFrame, top: float = 0, bottom: float = 1) -> None:
        """Fits a frame into the rows between two fractions of the height, on black."""
        first, last = (_even(self.size[1] * edge) for edge in (top, bottom))
        scale = min(self.size[0] / frame.width, (last - first) / frame.height)
        width, height = max(2, _even(frame.width * scale)), max(2, _even(frame.height * scale))
        method = "AREA" if frame.format.is_rgb else "FAST_BILINEAR"  # text must stay legible
        scaled = self._scaler.reformat(
            frame, width, height, "yuv420p", interpolation=method, threads=1
        )
        x, y = _even((self.size[0] - width) / 2), first + _even((last - first - height) / 2)
        for index, (target, source) in enumerate(
            zip(*map(_planes, (self._picture, scaled)), strict=True)
        ):
            shift, black = (1, 128) if index else (0, 16)
            target[first >> shift : last >> shift] = black
            rows = slice(y >> shift, (y + height) >> shift)
            columns = slice(x >> shift, (x + width) >> shift)
            target[rows, columns] = source

    def encode(self, keyframe: bool) -> bytes:
        self._picture.pts = self._count
        self._picture.pict_type = PictureType.I if keyframe else PictureType.NONE
        self._count += 1
        return b"".join(map(bytes, self._codec.encode(self._picture)))


def _even(value: float) -> int:
    return round(value) & ~1


def _planes(frame: av.VideoFrame) -> list[np.ndarray]:
    return [
        np.frombuffer(cast(bytes, plane), np.uint8).reshape(-1, plane.line_size)[:, : plane.width]
        for plane in frame.planes
    ]
