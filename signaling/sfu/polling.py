"""Adaptive polling of a busy media port, and aligned timers for connections. Pure.

Packets that arrive between two polls cost one wake-up and leave as one batch. Under load the
interval is therefore as long as MAX_LATENCY allows, and shrinks when polls start late or take long.
"""

# Seconds from a packet's arrival until it has left; receivers buffer 20 ms or more.
MAX_LATENCY = 0.012
SHORTEST = 0.002
LONGEST = 0.02  # on an overloaded machine: the length of one audio packet
HALF_LIFE = 0.25  # seconds after which a slow poll counts half
# Seconds of lag that one large room causes by itself. Longer intervals for that would make larger
# batches, and so more lag.
NORMAL_LAG = 0.01
# Datagrams a second, in and out, from which they are batched, and below which batching ends. The
# two differ because receivers see each change as jitter.
HEAVY_RATE = 22_000
LIGHT_RATE = 18_000
RATE_WINDOW = 1.0  # seconds


def next_aligned(now: float, interval: float) -> float:
    """Returns a multiple of `interval` about one interval from now.

    Connections' upkeep then runs together, and finds its code in the CPU cache.
    """
    return (int(now / interval + 0.25) + 1) * interval


class PollScheduler:
    def __init__(self) -> None:
        self._slowest = self._at = 0.0
        self._least = SHORTEST
        self._loaded = False
        self._total = 0
        self._counted_at = float("-inf")

    @property
    def batching(self) -> bool:
        """Whether to poll. Otherwise each packet is forwarded when it arrives."""
        return self._loaded or self._least > SHORTEST

    def count(self, total: int, now: float) -> None:
        """Measures the load from the total of datagrams received and sent."""
        if now - self._counted_at >= RATE_WINDOW:
            rate = (total - self._total) / (now - self._counted_at)
            self._loaded = rate >= (LIGHT_RATE if self._loaded else HEAVY_RATE)
            self._total = total
            self._counted_at = now

    def expect_handshake(self, now: float) -> None:
        """Polls quickly for a while: a handshake would wait at each of its steps."""
        self._slowest = 2 * MAX_LATENCY
        self._at = now

    def set_lag(self, behind: float, many_rooms: bool = False) -> None:
        """Lengthens the minimum socket polling interval under lag or with many rooms.

        A lagging process is late anyway, and many rooms leave the CPU cache between two polls.
        """
        lagging = min(LONGEST, max(SHORTEST, 3 * (behind - NORMAL_LAG)))
        self._least = LONGEST if many_rooms else lagging

    def next_delay(self, took: float, now: float) -> float:
        """Returns the seconds until the next poll; the last one ended `took` seconds late."""
        if not self._loaded:
            return self._least
        self._slowest = max(took, self._slowest * 0.5 ** ((now - self._at) / HALF_LIFE))
        self._at = now
        return max(self._least, MAX_LATENCY - self._slowest)
