"""An adaptive jitter buffer, which turns one voice's packets into a frame every 20 ms. Pure."""

from collections.abc import Callable

import numpy as np
from numpy.typing import NDArray

from signaling.wire import rtp

Samples = NDArray[np.int16]

FRAMES_PER_SECOND = 50
MAX_RESERVE = 5  # packets that wait to absorb jitter
MAX_WAITING = 50  # packets; older ones are dropped
CALM_SECONDS = 20  # without a late packet, after which the reserve shrinks
CONCEALED_FRAMES = 3  # a gap is filled with the fading last frame for this long
QUIET = 300  # the peak of a packet that can be dropped unnoticed


class JitterBuffer:
    """Reorders, decodes and conceals. It waits longer after late packets, and catches up again."""

    def __init__(self, decode: Callable[[bytes], Samples], rate: int) -> None:
        self._decode = decode
        self._size = rate // FRAMES_PER_SECOND
        self._waiting: dict[int, bytes] = {}
        self._next: int | None = None
        self._decoded: Samples = np.zeros(0, np.int16)
        self._last: Samples = np.zeros(self._size, np.int16)
        self._concealed = CONCEALED_FRAMES
        self._reserve = 1
        self._pause = self._excess = self._frames = self._late_at = 0
        self._fewest = MAX_WAITING  # packets that waited during this second

    def push(self, sequence: int, payload: bytes) -> None:
        """Adds a packet. One without sound, such as a key, is given with an empty payload."""
        number = rtp.unwrap(sequence, self._next or 0)
        if self._next is None or abs(number - self._next) > MAX_WAITING:
            self._waiting.clear()
            self._next = number
        if number < self._next:
            self._late_at = self._frames
            if self._reserve < MAX_RESERVE:
                self._reserve += 1
                self._pause += 1
            return
        if not self._waiting and self._concealed == CONCEALED_FRAMES:  # speech begins
            self._pause = self._reserve
        self._waiting[number] = payload

    def pull(self) -> Samples | None:
        """Returns the next frame, or None during silence."""
        if self._pause:
            self._pause -= 1
        else:
            self._decode_frame()
        self._adapt()
        if len(self._decoded) >= self._size:
            self._last = self._decoded[: self._size]
            self._decoded = self._decoded[self._size :]
            self._concealed = 0
        elif self._concealed < CONCEALED_FRAMES:
            self._last = self._last[::-1] >> 1  # reversed, so that it joins without a click
            self._concealed += 1
        else:
            return None
        return self._last

    def _decode_frame(self) -> None:
        while len(self._decoded) < self._size and self._waiting and self._next is not None:
            if self._concealed == CONCEALED_FRAMES:
                self._next = min(self._waiting)
            payload = self._waiting.pop(self._next, None)
            self._next += 1
            if payload is None:
                return
            if not payload or not len(samples := self._decode(payload)):
                continue
            if self._excess and self._waiting and (self._excess > 1 or samples.max() < QUIET):
                self._excess -= 1
            elif len(self._decoded):
                self._decoded = np.concatenate((self._decoded, samples))
            else:
                self._decoded = samples

    def _adapt(self) -> None:
        self._frames += 1
        self._fewest = min(self._fewest, len(self._waiting))
        if self._frames % FRAMES_PER_SECOND == 0:
            self._excess = max(0, self._fewest - self._reserve)
            self._fewest = MAX_WAITING
            if self._frames - self._late_at > CALM_SECONDS * FRAMES_PER_SECOND:
                self._reserve = max(1, self._reserve - 1)
                self._late_at = self._frames
