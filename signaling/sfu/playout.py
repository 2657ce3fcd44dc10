"""The delay with which a subscriber should play a video while packets are being lost. Pure.

Browsers decode a frame almost as soon as it is complete. With temporal layers a later frame often
does not depend on an incomplete one, so they skip that one before its retransmission arrives.
The playout-delay header extension asks them to wait.
"""

NACKS = 3  # so many NACKs within WINDOW mean lasting loss
WINDOW = 5.0  # seconds
HOLD = 20.0  # seconds for which the delay outlasts the loss: each change is visible
NOTICE = 0.12  # seconds, beyond the round trip, until a lost retransmission is reported
MIN_CHANGE = 0.04  # seconds; smaller changes of the delay are not made
LONGEST = 0.4  # seconds: video must not lag far behind audio
UNIT = 0.01  # seconds, of the extension's two 12-bit numbers
CEILING = 1000  # units, the browsers' own maximum


class PlayoutDelay:
    """Derives the least playout delay of one video, in `seconds`, from its NACKs."""

    def __init__(self) -> None:
        self.seconds = 0.0
        self._nacks: tuple[float, ...] = ()
        self._until = 0.0
        self._asked: tuple[int, ...] = ()

    def on_nack(self, seqs: tuple[int, ...], round_trip: float, now: float) -> None:
        """Allows time for two retransmissions, if the loss lasts and one can arrive in time."""
        if set(seqs).issubset(self._asked):
            return  # a repeated request is not a new loss
        self._asked = seqs
        self._nacks = (*self._nacks, now)[-NACKS:]
        if len(self._nacks) == NACKS and now - self._nacks[0] <= WINDOW and round_trip < LONGEST:
            self._until = now + HOLD
            needed = min(LONGEST, 2 * round_trip + NOTICE)
            if abs(needed - self.seconds) > MIN_CHANGE:
                self.seconds = needed

    def expire(self, now: float) -> None:
        if now >= self._until:
            self.seconds = 0.0

    @property
    def extension(self) -> int:
        """The extension's 24 bits. A minimum of 0 could select rendering without any smoothing."""
        return max(1, round(self.seconds / UNIT)) << 12 | CEILING
