"""When a busy port, and a connection, is looked at again. Pure.

What came meanwhile costs one wake-up and leaves together. So it waits for as long as it can and
still be gone WITHIN its time, which is less where looks come late or take long.
"""

MAX_LATENCY = (
    0.012  # seconds from a packet's arrival until it has left; receivers buffer 20 ms or more
)
SHORTEST = 0.002
LONGEST = 0.02  # on a full machine: one packet of sound
HALF_LIFE = 0.25  # seconds after which a slow look counts half
# Seconds behind that one large room causes by itself. Longer pauses for that would make larger
# batches, by which we are further behind.
NORMAL_LAG = 0.01


def next_aligned(now: float, interval: float) -> float:
    """About `interval` from now, and the same for all who ask: the second connection's upkeep
    finds the code in the processor's cache."""
    return (int(now / interval + 0.25) + 1) * interval


class PollScheduler:
    def __init__(self) -> None:
        self._slowest = self._at = 0.0
        self._least = SHORTEST

    def expect_handshake(self, now: float) -> None:
        """Somebody is about to shake hands, and would wait at every step."""
        self._slowest, self._at = 2 * MAX_LATENCY, now

    def set_lag(self, behind: float) -> None:
        """The process waits so many seconds for a processor anyway."""
        self._least = min(LONGEST, max(SHORTEST, 3 * (behind - NORMAL_LAG)))

    def next_delay(self, took: float, now: float) -> float:
        """After a look that ended `took` seconds after it was due."""
        self._slowest = max(took, self._slowest * 0.5 ** ((now - self._at) / HALF_LIFE))
        self._at = now
        return max(self._least, MAX_LATENCY - self._slowest)
