"""Encodes speech as MP3, which every phone plays."""

import io
import sys
from pathlib import Path

import av

SAMPLE_RATE = 22_050
BIT_RATE = 32_000


def mp3_from_wave(wave: Path) -> bytes:
    """Raises ValueError if the file is missing or no WAV."""
    made = io.BytesIO()
    try:
        with av.open(str(wave), format="wav") as source, av.open(made, "w", "mp3") as target:
            stream = target.add_stream("libmp3lame", rate=SAMPLE_RATE, layout="mono")
            assert isinstance(stream, av.AudioStream)
            stream.bit_rate = BIT_RATE
            for frame in source.decode(audio=0):
                frame.pts = None
                target.mux(stream.encode(frame))
            target.mux(stream.encode(None))
    except av.FFmpegError as error:
        raise ValueError(error.strerror) from None
    return made.getvalue()


def main() -> None:
    """For the confined runner: encodes the file that the argument names."""
    sys.stdout.buffer.write(mp3_from_wave(Path(sys.argv[1])))
