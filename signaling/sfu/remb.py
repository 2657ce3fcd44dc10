"""Bandwidth estimation from REMB and receiver reports, for subscribers without transport-wide
feedback. Pure.

REMB cannot rise far above what is being sent, so it only limits after it has shown congestion;
from then on the limit is raised step by step, and each step that fails is waited for longer.
"""

HEAVY_LOSS = 0.1  # above this a link is congested whatever its REMB says
STEP = 1.5  # factor by which the limit is raised when trying for more
FIRST_WAIT = 3.0  # seconds without congestion before the first attempt
MAX_WAIT = 60.0
STABLE_AFTER = 15.0  # seconds without congestion after which a raised limit counts as good
DELIVERED = 0.9  # of what arrived, so that the queue runs empty
RELEASE = 8_000_000  # bit/s; a limit above this is no limit
FLOOR = 30_000  # bit/s
MIN_RELIABLE_RATE = 250_000  # bit/s sent, below which a REMB is mostly jitter of a small sample
LOW_DURATION = 1.0  # seconds a REMB must stay low: it lags behind when a stream begins or bursts


class RembEstimator:
    """Estimates bandwidth from REMB and loss: `limit` in bit/s, None if unlimited."""

    def __init__(self) -> None:
        self.limit: float | None = None
        self._stable_since = 0.0
        self._raised_at = 0.0
        self._wait = FIRST_WAIT
        self._loss_at = 0.0
        self._low_since: float | None = None
        self._estimate: float | None = None

    def on_estimate(self, bitrate: int, sending: float, now: float) -> None:
        """Updates the limit from a REMB estimate, received while sending `sending` bit/s."""
        self._estimate = float(bitrate)
        if bitrate < 0.85 * sending and sending > MIN_RELIABLE_RATE:
            if self._low_since is None:
                self._low_since = now
            elif now - self._low_since >= LOW_DURATION:
                self._low_since = None
                self._congested(max(MIN_RELIABLE_RATE, float(bitrate)), now)
            return
        self._low_since = None
        if self.limit is not None and bitrate > self.limit:
            self.limit = float(bitrate)

    def on_loss(self, fraction: float, sending: float, now: float) -> None:
        """Lowers the limit on heavy loss in a receiver report, at most once a second.

        Radio links lose packets at random: sending less does not help there. Only where the REMB,
        which looks at delay, agrees that the link is full may the limit fall to the very bottom.
        """
        if fraction > HEAVY_LOSS and now - self._loss_at > 1.0:
            self._loss_at = now
            full = self._estimate is not None and self._estimate < sending
            floor = FLOOR if full else MIN_RELIABLE_RATE
            self._congested(max(floor, DELIVERED * sending * (1 - fraction)), now)

    def _congested(self, limit: float, now: float) -> None:
        if self._raised_at and now - self._raised_at < STABLE_AFTER:
            self._wait = min(MAX_WAIT, self._wait * 3)  # the last attempt was too much
        self._raised_at = 0.0
        self.limit = limit
        self._stable_since = now

    def tick(self, now: float) -> None:
        """Raises the limit after a period without congestion."""
        if self.limit is None or now - self._stable_since < self._wait:
            return
        if self._raised_at and now - self._raised_at > STABLE_AFTER:
            self._wait = FIRST_WAIT
        self.limit *= STEP
        self._raised_at = self._stable_since = now
        if self.limit > RELEASE:
            self.limit = None
