"""Encodes speech as MP3, which every phone plays."""

import io
import sys
from pathlib import Path

import av

SAMPLE_RATE = 22_050
BIT_RATE = 32_000


def mp3_from_wave(wave: Path) -> bytes:
    """Encodes a WAV file as MP3. Raises ValueError if it is missing or invalid."""
    output = io.BytesIO()
    try:
        with av.open(str(wave), format="wav") as source, av.open(output, "w", "mp3") as target:
            stream = target.add_stream("libmp3lame", rate=SAMPLE_RATE, layout="mono")
            assert isinstance(stream, av.AudioStream)
            stream.bit_rate = BIT_RATE
            for frame in source.decode(audio=0):
                frame.pts = None
                target.mux(stream.encode(frame))
            target.mux(stream.encode(None))
    except av.FFmpegError as error:
        raise ValueError(error.strerror) from None
    return output.getvalue()


def main() -> None:
    """Subprocess entry point: writes the WAV file named by the argument to stdout as MP3."""
    sys.stdout.buffer.write(mp3_from_wave(Path(sys.argv[1])))
