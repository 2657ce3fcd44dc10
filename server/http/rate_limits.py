"""Rate limiting: a token bucket for each caller and kind of route.

A caller is a sign-in, another installation or, if anonymous, an IP address. Buckets are not shared:
one caller's traffic never slows another's, and ballots and check-ins are limited only by those of
the same sign-in.

A peer's request that would only wait behind the database's queue is refused before any work is done
on it, and its sender is told when to come back. Without this the queue would outgrow the senders'
timeout, and the server would work only on requests that nobody waits for any more.
"""

import math
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass

from server.base.errors import TooMany

MAX_BUCKETS = 20_000  # an idle bucket is full again, so evicting it changes nothing
MAX_LARGE_BODIES = 2  # requests over a megabyte that one sender may have in flight
SWEPT = 2  # buckets checked for expiry per request
# Transactions that wait or run: about half a second and a second of a process's work.
MAX_BACKLOG = 50
MAX_BACKLOG_IF_URGENT = 100
RETRY_SECONDS = 10


@dataclass(frozen=True, slots=True)
class RateLimit:
    """A rate limit: `burst` requests at once, and `per_second` on average."""

    name: str
    burst: int
    per_second: float

    @property
    def refill_seconds(self) -> float:
        """The seconds that an empty token bucket takes to refill."""
        return self.burst / self.per_second


DEFAULT_RATE = RateLimit("usual", 300, 20)
# Session commands: a secretary calls a roll of two hundred in one go.
COMMAND_RATE = RateLimit("act", 200, 5)
BALLOT_RATE = RateLimit("vital", 100, 20)  # ballots and check-ins
HEAVY_RATE = RateLimit("heavy", 40, 1)  # requests that cost a file, an image or a whole log
# Previews of a list that is being corrected line by line; they write nothing.
PREVIEW_RATE = RateLimit("look", 20, 0.5)
IMPORT_RATE = RateLimit("import", 6, 0.05)  # each occupies SQLite's only writer for up to a second
PLAYBACK_RATE = RateLimit("watch", 1000, 100)  # segments of a recording with all its cameras
PEER_RATE = RateLimit("peer", 1000, 100)  # one other installation, playing recordings included
REPORT_RATE = RateLimit("report", 20, 1)  # a peer's sealed reports, its largest uploads
# A hundred browsers behind one address open a page at once.
ADDRESS_RATE = RateLimit("source", 3000, 100)
ANONYMOUS_RATE = RateLimit("stranger", 300, 10)  # unauthenticated requests: passwords, codes
# The phones of one hall that wait for an officer or a report. They must not use up the above.
WAITING_RATE = RateLimit("waiting", 300, 20)
# What a device sends on its live socket: a heartbeat every five seconds.
SOCKET_MESSAGE_RATE = RateLimit("said", 20, 2)


@dataclass(frozen=True, slots=True)
class TokenBucket:
    left: float
    at: float  # seconds; a clock that steps back refills nothing


def take_token(
    bucket: TokenBucket | None, rate: RateLimit, now: float
) -> tuple[TokenBucket, float]:
    """Takes a token; returns the new bucket and the seconds to wait, 0 if the request passes.

    A request that may not pass costs nothing, so that asking early does not prolong the wait.
    """
    left = float(rate.burst)
    if bucket is not None:
        left = min(left, bucket.left + max(0.0, now - bucket.at) * rate.per_second)
    if left >= 1:
        return TokenBucket(left - 1, now), 0.0
    return TokenBucket(left, now), (1 - left) / rate.per_second


class RateLimiter:
    """The token buckets of this process."""

    def __init__(self, clock: Callable[[], float]) -> None:
        self._clock = clock
        self._buckets: dict[tuple[RateLimit, str], TokenBucket] = {}  # the least lately used first
        self._large = Counter[str]()
        self.enforced = True

    def __len__(self) -> int:
        return len(self._buckets)

    def require(self, caller: str, rate: RateLimit) -> None:
        """Counts a request against the caller's rate limit. Raises TooMany if it is exceeded."""
        if not self.enforced:
            return
        now = self._clock()
        key = (rate, caller)
        bucket, wait = take_token(self._buckets.pop(key, None), rate, now)
        self._buckets[key] = bucket
        self._evict_idle(now)
        if wait:
            raise TooMany("too_fast", retry_after=max(1, math.ceil(wait)))

    @contextmanager
    def large_body_slot(self, sender: str) -> Iterator[None]:
        """Limits how many large requests one sender may upload at the same time.

        Raises TooMany if the sender is already at the limit.
        """
        if self._large[sender] >= MAX_LARGE_BODIES:
            raise TooMany("large_on_the_way", retry_after=5)
        self._large[sender] += 1
        try:
            yield
        finally:
            self._large[sender] -= 1
            self._large += Counter()  # drops the zero counts

    def large_bodies_in_flight(self, sender: str) -> int:
        return self._large[sender]

    def _evict_idle(self, now: float) -> None:
        for _ in range(SWEPT):
            oldest = next(iter(self._buckets))
            full = now - self._buckets[oldest].at > oldest[0].refill_seconds
            if not full and len(self._buckets) <= MAX_BUCKETS:
                return
            if len(self._buckets) == 1:
                return
            del self._buckets[oldest]


def require_capacity(backlog: int, urgent: bool) -> None:
    """Sheds a peer's request by raising TooMany while the database's queue is too long.

    Otherwise the queue would outgrow the senders' timeout, and all work on it would be wasted.
    """
    if backlog >= (MAX_BACKLOG_IF_URGENT if urgent else MAX_BACKLOG):
        raise TooMany("overloaded", retry_after=RETRY_SECONDS)
