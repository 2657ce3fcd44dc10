"""Places the times of the direct feed on the client's clock, and measures its lag. Pure."""

# No batch waits so long, because the engine closes a socket that is not read. One of the clocks has
# stood still, as the engine's does while a laptop sleeps.
CLOCK_JUMP_NS = 120_000_000_000
# A lag that stays within STEADY_NS for SETTLE_NS is a shorter jump: a real one grows or shrinks.
STEADY_NS, SETTLE_NS = 50_000_000, 3_000_000_000
FORGET_NS = 1_000_000_000  # without a batch for so long, none is waiting


class FeedClock:
    def __init__(self) -> None:
        self._offset_ns: int | None = None
        self._lag_ns = self._read_ns = 0
        self._least_ns = self._most_ns = self._steady_since_ns = 0

    def offset_ns(self, sent_ns: int, now_ns: int) -> int:
        """Notes a batch. Returns our clock minus the engine's, as the quickest batch showed it."""
        seen = now_ns - sent_ns
        self._least_ns, self._most_ns = min(self._least_ns, seen), max(self._most_ns, seen)
        if self._offset_ns is None or not 0 <= seen - self._offset_ns < CLOCK_JUMP_NS:
            self._offset_ns = seen
        if self._most_ns - self._least_ns > STEADY_NS:
            self._least_ns, self._most_ns, self._steady_since_ns = seen, seen, now_ns
        elif now_ns - self._steady_since_ns >= SETTLE_NS:
            self._offset_ns = self._least_ns
        self._lag_ns, self._read_ns = seen - self._offset_ns, now_ns
        return self._offset_ns

    def lag(self, now_ns: int) -> float:
        """Seconds for which the newest batch waited unread."""
        return self._lag_ns / 1e9 if now_ns - self._read_ns < FORGET_NS else 0.0
