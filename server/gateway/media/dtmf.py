"""Telephone keys: reads them from RTP events (RFC 4733), and removes their tones. Pure."""

from typing import NamedTuple

import numpy as np

from server.gateway.media.jitter import FRAMES_PER_SECOND, Samples
from signaling.wire import rtp

KEYS = "0123456789*#"
ROWS = (697, 770, 852, 941)  # Hz (ITU-T Q.23)
COLUMNS = (1209, 1336, 1477)  # Hz (ITU-T Q.23)
# A key is two tones. These are the minimum shares of the sound's energy that they must have.
BOTH_TONES = 0.7
EACH_TONE = 0.08
_EVENT_SIZE = 4  # bytes: the event's number, the end bit with the volume, and the duration
_END_BIT = 0x80
_FRAMES_SILENCED_AT_EVENT = 7  # longer than a batch and the usual jitter reserve
_FRAMES_SILENCED_AT_TONE = 3  # the frame with the tone, and one on each side
_MAX_DURATION = 0xFFFF  # a key that is held longer continues with a new timestamp
_MAX_REMEMBERED_PRESSES = 32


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
        self._presses: dict[tuple[int, int, int], _Progress] = {}  # by SSRC, event and timestamp

    def read(self, packet: rtp.Packet) -> str | None:
        """Returns the key if the packet begins a new press, else None."""
        payload = packet.payload
        if len(payload) < _EVENT_SIZE or (event := payload[0]) >= len(KEYS):
            return None
        press = packet.ssrc, event, packet.timestamp
        duration = int.from_bytes(payload[2:4], "big")
        progress = _Progress(packet.seq, duration, ended=bool(payload[1] & _END_BIT))
        if (previous_progress := self._presses.get(press)) is None:
            is_new = not self._continues(packet, progress.duration)
        elif _is_later(progress.sequence, previous_progress.sequence):
            is_new = previous_progress.ended and not progress.ended and bool(packet.marker)
        else:
            return None
        self._presses[press] = progress
        if len(self._presses) > _MAX_REMEMBERED_PRESSES:
            del self._presses[next(iter(self._presses))]
        return KEYS[event] if is_new else None

    def _continues(self, packet: rtp.Packet, duration: int) -> bool:
        """Returns whether a packet with a new timestamp belongs to a press that is known."""
        for (ssrc, event, start_timestamp), progress in self._presses.items():
            if (ssrc, event) == (packet.ssrc, packet.payload[0]):
                elapsed_ticks = (packet.timestamp - start_timestamp) & 0xFFFFFFFF
                overlaps = elapsed_ticks <= progress.duration <= duration and not packet.marker
                if overlaps or elapsed_ticks == _MAX_DURATION:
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
        self._delayed_frame = self._silence
        self._delayed_power = 0.0
        self._frames_to_silence = 0

    def note_key(self) -> None:
        """Silences the sound just before a key's event, which may hold the tone's beginning."""
        self._frames_to_silence = _FRAMES_SILENCED_AT_EVENT

    def process(self, frame: Samples | None) -> tuple[Samples, float]:
        """Takes a frame or silence, and returns the frame before it with its mean power."""
        previous_output = self._delayed_frame, self._delayed_power
        self._delayed_frame = self._silence if frame is None else frame
        halves = self._delayed_frame.astype(np.float32).reshape(2, -1)
        energies = np.vecdot(halves, halves).tolist()
        self._delayed_power = sum(energies) / len(self._delayed_frame)
        amplitudes = np.abs(halves.dot(self._waves).view(np.complex64)).tolist()
        if any(map(_is_tone, amplitudes, energies, strict=True)):
            self._frames_to_silence = max(self._frames_to_silence, _FRAMES_SILENCED_AT_TONE)
        if not self._frames_to_silence:
            return previous_output
        self._frames_to_silence -= 1
        return self._silence, 0.0


def _is_later(sequence: int, other: int) -> bool:
    """Compares RTP sequence numbers, which wrap around at 16 bits."""
    return 0 < (sequence - other) & 0xFFFF < 0x8000


def _is_tone(amplitudes: list[float], energy: float) -> bool:
    row = max(amplitudes[: len(ROWS)]) ** 2
    column = max(amplitudes[len(ROWS) :]) ** 2
    return row + column > BOTH_TONES * energy and min(row, column) > EACH_TONE * energy
