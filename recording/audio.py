"""Decodes recorded and late-sent audio to 16-bit mono at 16 kHz, and encodes WAV and WebM."""

import io
import wave
from collections.abc import Iterable

import av

from recording.errors import BadSegment

RATE = 16_000


def decoded(file: bytes) -> bytes:
    """Decodes a segment or another audio file to samples. Raises BadSegment."""
    resampler = av.AudioResampler("s16", "mono", RATE)
    try:
        with av.open(io.BytesIO(file), "r") as container:
            return _samples(resampler, [*container.decode(audio=0), None])
    except (av.FFmpegError, IndexError, ValueError) as error:
        raise BadSegment(f"no sound: {error}") from error


def excerpt(segments: Iterable[tuple[int, bytes]], from_ms: int, to_ms: int) -> bytes:
    """Cuts a time range from (start in ms, segment) pairs as a WAV file. Raises BadSegment."""
    per_ms = 2 * RATE // 1000  # bytes
    parts = (
        decoded(file)[max(0, from_ms - at) * per_ms : (to_ms - at) * per_ms]
        for at, file in segments
    )
    return wav(b"".join(parts))


def wav(samples: bytes) -> bytes:
    file = io.BytesIO()
    with wave.open(file, "wb") as out:
        out.setparams((1, 2, RATE, len(samples) // 2, "NONE", ""))
        out.writeframes(samples)
    return file.getvalue()


class Decoder:
    """A streaming decoder for one track's Opus packets."""

    def __init__(self) -> None:
        self._codec = av.CodecContext.create("libopus", "r")
        self._resampler = av.AudioResampler("s16", "mono", RATE)

    def decode(self, packet: bytes) -> bytes:
        """Decodes one packet to samples; an undecodable packet gives none."""
        try:
            return _samples(self._resampler, self._codec.decode(av.Packet(packet)))
        except av.FFmpegError:
            return b""


def _samples(resampler: av.AudioResampler, frames: Iterable[av.AudioFrame | None]) -> bytes:
    parts = (part for frame in frames for part in resampler.resample(frame))
    return b"".join(bytes(part.planes[0])[: 2 * part.samples] for part in parts)
