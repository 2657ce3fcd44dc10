"""Generates short audio segments that all differ."""

import math
from array import array
from io import BytesIO
from random import Random

import av

RATE = 8000


def voice(chance: Random) -> bytes:
    """Returns one second of random speech-like tones as WebM."""
    samples = array("h")
    while len(samples) < RATE:
        pitch, loudness = chance.uniform(110, 260), chance.uniform(2000, 9000)
        length = chance.randrange(RATE // 8, RATE // 4)
        for n in range(length):
            swell = loudness * math.sin(math.pi * n / length)
            samples.append(int(swell * math.sin(2 * math.pi * pitch * n / RATE)))
    frame = av.AudioFrame(format="s16", layout="mono", samples=len(samples))
    frame.planes[0].update(samples.tobytes())
    frame.sample_rate = RATE
    file = BytesIO()
    with av.open(file, "w", format="webm") as webm:
        stream = webm.add_stream("libopus", rate=RATE, layout="mono")
        webm.mux([*stream.encode(frame), *stream.encode(None)])
    return file.getvalue()
