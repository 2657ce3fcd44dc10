"""Telephone keys: reads them from RTP events (RFC 4733), and removes their tones. Pure."""

from typing import NamedTuple

import numpy as np

from server.gateway.media.jitter import FRAMES_PER_SECOND, Samples
from signaling.wire import rtp

KEYS = "0123456789*#"
ROWS = (697, 770, 852, 941)  # Hz (ITU-T Q.23)
COLUMNS = (1209, 1336, 1477)  # Hz (ITU-T Q.23)
BOTH_TONES = 0.7  # least share of a frame's energy
EACH_TONE = 0.08  # least share of a frame's energy
_MAX_DURATION = 0xFFFF  # a key that is held longer continues with a new timestamp
_REMEMBERED = 32  # presses


class _Progress(NamedTuple):
    """The newest packet of a press."""

    sequence: int
    duration: int
    ended: bool


class KeyEvents:
    """Reports each press once, although its packets repeat and may be lost or reordered.

    Some exchanges change the timestamp within a press, and some keep it for the next press.
    """

    def __init__(self) -> None:
        self._seen: dict[tuple[int, int, int], _Progress] = {}  # by SSRC, event and timestamp

    def read(self, packet: rtp.Packet) -> str | None:
        payload = packet.payload
        if len(payload) < 4 or (event := payload[0]) >= len(KEYS):
            return None
        press = packet.ssrc, event, packet.timestamp
        now = _Progress(packet.seq, int.from_bytes(payload[2:4], "big"), payload[1] >= 0x80)
        if (before := self._seen.get(press)) is None:
            is_new = not self._continues(packet, now.duration)
        elif 0 < now.sequence - before.sequence & 0xFFFF < 0x8000:
            is_new = before.ended and not now.ended and bool(packet.marker)
        else:
            return None
        self._seen[press] = now
        if len(self._seen) > _REMEMBERED:
            del self._seen[next(iter(self._seen))]
        return KEYS[event] if is_new else None

    def _continues(self, packet: rtp.Packet, duration: int) -> bool:
        """Returns whether a packet with a new timestamp belongs to a press that is known."""
        for (ssrc, event, began), known in self._seen.items():
            if (ssrc, event) == (packet.ssrc, packet.payload[0]):
                later = packet.timestamp - began & 0xFFFFFFFF
                overlaps = later <= known.duration <= duration and not packet.marker
                if overlaps or later == _MAX_DURATION:
                    return True
        return False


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
        self._held = self._silence
        self._held_power = 0.0
        self._to_silence = 0

    def note_key(self) -> None:
        """Silences the sound just before a key's event, which may hold the tone's beginning."""
        self._to_silence = 7  # frames: longer than a batch and the usual jitter reserve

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
    row = max(amplitudes[: len(ROWS)]) ** 2
    column = max(amplitudes[len(ROWS) :]) ** 2
    return row + column > BOTH_TONES * energy and min(row, column) > EACH_TONE * energy
