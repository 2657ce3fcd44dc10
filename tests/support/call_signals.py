"""Sound and pictures for SIP calls, and their analysis at the other end.

Each is a loop of two seconds on the monotonic clock. In its second half the tone is louder and the
middle of the picture is white, so the time at which that arrives gives the delay.
"""

from fractions import Fraction
from functools import cache
from itertools import pairwise

import av
import numpy as np

from server.gateway.media.codecs import AUDIO
from tests.support.noisy_picture import noisy_picture

LOOP, FRAME_RATE = 2, 25
SOFT, LOUD = 2000, 9000


def tone(hertz, rate, seconds=LOOP):
    times = np.arange(round(rate * seconds)) / rate
    return (np.where(times % LOOP < 1, SOFT, LOUD) * np.sin(2 * np.pi * hertz * times)).astype("h")


def share_of(hertz, samples, rate):
    """Returns the part of the sound's energy that lies within 30 Hz of a frequency."""
    if not np.any(samples):
        return 0.0
    power = np.abs(np.fft.rfft(samples)) ** 2
    return power[np.abs(np.fft.rfftfreq(len(samples), 1 / rate) - hertz) < 30].sum() / power.sum()


def audio_codec(name, mode):
    codec = av.CodecContext.create(AUDIO[name][0], mode)
    codec.sample_rate, codec.layout, codec.format = AUDIO[name][1], "mono", "s16"
    return codec


@cache
def sound_loop(name, hertz, divisor=1):
    codec, packets = audio_codec(name, "w"), []
    codec.bit_rate = 32_000
    for block in (tone(hertz, codec.sample_rate) // divisor).reshape(50 * LOOP, 1, -1):
        frame = av.AudioFrame.from_ndarray(block, "s16", "mono")
        frame.sample_rate = codec.sample_rate
        packets += map(bytes, codec.encode(frame))
    assert len(packets) == 50 * LOOP
    return packets


@cache
def picture_loop(library, width, height, bitrate):
    codec, frames = av.CodecContext.create(library, "w"), []
    codec.width, codec.height, codec.pix_fmt, codec.bit_rate = width, height, "yuv420p", bitrate
    codec.time_base, codec.framerate = Fraction(1, FRAME_RATE), Fraction(FRAME_RATE)
    codec.thread_count, codec.gop_size = 1, LOOP * FRAME_RATE
    codec.options = {
        "libvpx": {"deadline": "realtime", "cpu-used": "8", "lag-in-frames": "0"},
        "libx264": {"preset": "veryfast", "tune": "zerolatency", "profile": "baseline"},
    }[library]
    for number in range(LOOP * FRAME_RATE):
        planes = noisy_picture(width, height, number / FRAME_RATE).to_ndarray()
        middle = slice(height // 3, height * 2 // 3), slice(width * 2 // 5, width * 3 // 5)
        planes[middle] = 235 if number >= FRAME_RATE else 16
        picture = av.VideoFrame.from_ndarray(planes, "yuv420p")
        picture.pts = number
        frames += map(bytes, codec.encode(picture))
    return frames


class Received:
    """What one end has received, with arrival times. It is decoded only when it is examined."""

    def __init__(self, audio, video):
        self._audio, self._video = audio, video
        self.sound, self.frames = [], []

    def blocks(self, since):
        decoder = audio_codec(self._audio, "r")
        packets = [(at, av.Packet(data)) for at, data in self.sound if at > since]
        return [(at, decoder.decode(packet)[0].to_ndarray()[0]) for at, packet in packets]

    def share_of(self, hertz, since):
        blocks = [block for _, block in self.blocks(since)]
        enough = len(blocks) >= 25
        return share_of(hertz, np.concatenate(blocks), AUDIO[self._audio][1]) if enough else 0.0

    def pictures(self, since):
        """Returns the arrival, the size and the middle's brightness of each picture."""
        decoder, found = av.CodecContext.create(self._video, "r"), []
        decoder.thread_count = 1
        for at, data in self.frames:
            try:
                decoded = decoder.decode(av.Packet(data))
            except av.FFmpegError:
                continue
            if at > since:
                for frame in decoded:
                    plane = frame.planes[0]
                    middle = memoryview(plane)[
                        frame.height // 2 * plane.line_size + frame.width // 2
                    ]
                    found.append((at, (frame.width, frame.height), middle))
        return found

    def sound_delays(self, since):
        return _delays([(at, block.max() > LOUD * 0.7) for at, block in self.blocks(since)])

    def picture_delays(self, since):
        return _delays([(at, middle > 128) for at, _, middle in self.pictures(since)])


def _delays(states):
    """Returns the seconds from the middle of each loop to the first rise after it."""
    rises = [at - 1 for (_, before), (at, now) in pairwise(states) if now and not before]
    return list({at // LOOP: at % LOOP for at in reversed(rises)}.values())
