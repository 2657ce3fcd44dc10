"""Measures how long the batches of the direct feed wait until the client reads them. Pure.

Times are nanoseconds of monotonic clocks. The engine's may have another origin, as in a container.
"""

MAX_DRIFT = 5000  # the two clocks differ by one part in so many at most
FORGET_NS = 1_000_000_000  # without a batch for so long, none is waiting


class FeedLag:
    """Measures how long direct-feed batches wait unread. The engine's clock may be offset."""

    def __init__(self) -> None:
        self._offset_ns: int | None = None  # our clock minus the engine's, by the quickest batch
        self._lag_ns = self._read_ns = 0

    def note(self, sent_ns: int, now_ns: int) -> int:
        """Records that a batch was read, and returns how many nanoseconds it waited."""
        seen, drift = now_ns - sent_ns, (now_ns - self._read_ns) // MAX_DRIFT
        self._offset_ns = seen if self._offset_ns is None else min(seen, self._offset_ns + drift)
        self._lag_ns, self._read_ns = seen - self._offset_ns, now_ns
        return self._lag_ns

    def seconds(self, now_ns: int) -> float:
        return self._lag_ns / 1e9 if now_ns - self._read_ns < FORGET_NS else 0.0
