"""Rate limit for the signalling messages of one client: a token bucket. Pure."""

MESSAGE_BURST = 1000.0
MESSAGES_PER_SECOND = 100.0


class RateLimiter:
    """Allows the burst of messages with which a client joins, and refuses a flood."""

    def __init__(self) -> None:
        self._left = MESSAGE_BURST
        self._at = 0.0

    def allow(self, now: float) -> bool:
        self._left = min(MESSAGE_BURST, self._left + (now - self._at) * MESSAGES_PER_SECOND) - 1
        self._at = now
        return self._left >= 0
