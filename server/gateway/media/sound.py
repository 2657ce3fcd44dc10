"""A call's sound in frames of 20 ms: the caller's microphone, and the mix that the caller hears."""

import math
from dataclasses import dataclass, field

import numpy as np

from server.gateway.media.codecs import AUDIO, MIX_RATE, AudioDecoder, AudioEncoder, saturate
from server.gateway.media.dtmf import ToneFilter
from server.gateway.media.jitter import FRAMES_PER_SECOND, JitterBuffer, Samples
from signaling.wire import rtp

FRAME = MIX_RATE // FRAMES_PER_SECOND  # samples
MAX_VOICES = 3  # the loudest are decoded and mixed
LEVEL_DECAY = 0.4  # dB in each frame: a pause between words keeps a voice in the mix
SPEECH = 45  # -dBov
INAUDIBLE = 60  # -dBov
_SILENCE: Samples = np.zeros(FRAME, np.int16)


class Microphone:
    """Transcodes the caller's sound to Opus, without key tones."""

    def __init__(self) -> None:
        self._start("pcma", 0)

    def push(self, codec: str, packet: rtp.Packet) -> None:
        if codec in AUDIO and (codec, packet.ssrc) != (self._codec, self._ssrc):
            self._start(codec, packet.ssrc)
        if packet.ssrc == self._ssrc:
            self._buffer.push(packet.seq, packet.payload if codec in AUDIO else b"")

    def note_key(self) -> None:
        self._tones.note_key()

    def pull(self, count: int) -> list[tuple[bytes, int]]:
        """Returns the next Opus packets, each with its level in -dBov."""
        heard = [self._buffer.pull() for _ in range(count)]
        frames, powers = zip(*map(self._tones.process, heard), strict=True)
        return list(zip(self._encoder.encode(frames), map(_level, powers), strict=True))

    def _start(self, codec: str, ssrc: int) -> None:
        self._codec = codec
        self._ssrc = ssrc
        decoder = AudioDecoder(codec)
        self._buffer = JitterBuffer(decoder.decode, decoder.rate)
        self._tones = ToneFilter(decoder.rate)
        self._encoder = AudioEncoder("opus", decoder.rate)


def _level(power: float) -> int:
    return min(round(-10 * math.log10(power / 32768**2)), rtp.SILENT) if power else rtp.SILENT


def _opus_buffer() -> JitterBuffer:
    return JitterBuffer(AudioDecoder("opus").decode, MIX_RATE)


@dataclass(slots=True)
class _Voice:
    level: float = rtp.SILENT  # its recent peak, in -dBov
    buffer: JitterBuffer = field(default_factory=_opus_buffer)


class Mixer:
    """Mixes the room's loudest voices, and a prompt over them."""

    def __init__(self) -> None:
        self._voices: dict[str, _Voice] = {}
        self._prompt = _SILENCE[:0]

    @property
    def is_prompting(self) -> bool:
        return len(self._prompt) > 0

    def play(self, prompts: list[Samples]) -> None:
        padding = _SILENCE[: -sum(map(len, prompts)) % FRAME]
        self._prompt = np.concatenate([*prompts, padding])

    def push(self, track: str, packet: rtp.Packet, level: int | None) -> None:
        level = SPEECH if level is None else level
        voice = self._voices.get(track)
        if level >= INAUDIBLE and (voice is None or voice.level >= INAUDIBLE):
            return
        if voice is None:
            if len(self._voices) == MAX_VOICES:
                quietest = max(self._voices, key=lambda other: self._voices[other].level)
                if level > self._voices[quietest].level - 6:
                    return
                del self._voices[quietest]
            voice = self._voices[track] = _Voice()
        voice.level = min(voice.level, level)
        voice.buffer.push(packet.seq, packet.payload)

    def forget_voices(self) -> None:
        self._voices.clear()

    def pull(self) -> Samples:
        frames = []
        for voice in self._voices.values():
            voice.level += LEVEL_DECAY
            if (frame := voice.buffer.pull()) is not None:
                frames.append(frame)
        if self.is_prompting:
            frames = [self._prompt[:FRAME], *(frame >> 3 for frame in frames)]
            self._prompt = self._prompt[FRAME:]
        if len(frames) > 1:
            return saturate(np.add.reduce(frames, dtype=np.int32))
        return frames[0] if frames else _SILENCE
