"""Telephone keys: reads them from RTP events (RFC 4733), and removes their tones. Pure."""

from collections import deque

import numpy as np

from server.gateway.media.jitter import FRAMES_PER_SECOND, Samples
from signaling.wire import rtp

KEYS = "0123456789*#"
ROWS, COLUMNS = (697, 770, 852, 941), (1209, 1336, 1477)  # Hz (ITU-T Q.23)
BOTH_TONES, EACH_TONE = 0.7, 0.08  # least shares of a frame's energy
_MAX_DURATION = 0xFFFF  # a key that is held longer continues with a new timestamp


class KeyEvents:
    """Reports each press once, although its packets repeat and may be lost or reordered."""

    def __init__(self) -> None:
        self._seen = deque[tuple[int, int, int]](maxlen=32)

    def read(self, packet: rtp.Packet) -> str | None:
        if len(packet.payload) < 4 or (event := packet.payload[0]) >= len(KEYS):
            return None
        if (packet.ssrc, event, packet.timestamp) in self._seen:
            return None
        self._seen.append((packet.ssrc, event, packet.timestamp))
        continued = (packet.ssrc, event, packet.timestamp - _MAX_DURATION & 0xFFFFFFFF)
        return None if continued in self._seen else KEYS[event]


class ToneFilter:
    """Silences the key tones that exchanges leave in the sound. It delays by one frame.

    A tone begins and ends within a frame, so the frames around it are silenced too.
    """

    def __init__(self, rate: int) -> None:
        size = rate // FRAMES_PER_SECOND
        # Half frames are examined, which tolerates tones that are short or 1.5 % out of tune.
        phases = 2 * np.pi / rate * np.outer(np.arange(size // 2), ROWS + COLUMNS)
        waves = np.exp(1j * phases) * 2 / np.sqrt(size)
        self._waves = waves.astype(np.complex64).view(np.float32)
        self._silence: Samples = np.zeros(size, np.int16)
        self._held, self._held_power = self._silence, 0.0
        self._to_silence = 0

    def note_key(self) -> None:
        """Silences the sound just before a key's event, which may hold the tone's beginning."""
        self._to_silence = 4

    def process(self, frame: Samples | None) -> tuple[Samples, float]:
        """Takes a frame or silence, and returns the frame before it with its mean power."""
        before = self._held, self._held_power
        self._held = self._silence if frame is None else frame
        halves = self._held.astype(np.float32).reshape(2, -1)
        energies = np.vecdot(halves, halves).tolist()
        self._held_power = sum(energies) / len(self._held)
        amplitudes = np.abs(halves.dot(self._waves).view(np.complex64)).tolist()
        if any(map(_is_tone, amplitudes, energies)):
            self._to_silence = max(self._to_silence, 3)
        if not self._to_silence:
            return before
        self._to_silence -= 1
        return self._silence, 0.0


def _is_tone(amplitudes: list[float], energy: float) -> bool:
    row, column = max(amplitudes[: len(ROWS)]) ** 2, max(amplitudes[len(ROWS) :]) ** 2
    return row + column > BOTH_TONES * energy and min(row, column) > EACH_TONE * energy
