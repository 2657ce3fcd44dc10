"""Rate limiting: a token bucket for each caller and kind of route.

A caller is a sign-in, another installation or, if anonymous, an IP address. Buckets are
not shared: one caller's traffic never slows another's, and ballots and check-ins are
limited only by those of the same sign-in.
"""

import math
import time
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass

from server.http.errors import TooMany

MOST_BUCKETS = 20_000  # an untouched one is full again, so that forgetting it costs nothing
MOST_LARGE = 2  # bodies of more than a megabyte that one sender may have on the way
SWEPT = 2  # buckets looked at for forgetting with each request


@dataclass(frozen=True, slots=True)
class Rate:
    """`burst` requests at once, and `per_second` in the long run."""

    name: str
    burst: int
    per_second: float

    @property
    def refilled(self) -> float:
        """Seconds from empty to full."""
        return self.burst / self.per_second


USUAL = Rate("usual", 300, 20)
ACT = Rate("act", 200, 5)  # session commands: a secretary calls a roll of two hundred in one go
VITAL = Rate("vital", 100, 20)  # ballots and check-ins
HEAVY = Rate("heavy", 40, 1)  # what costs the server a file, a picture or a whole log
LOOK = Rate("look", 20, 0.5)  # at a list that is being mended line by line; writes nothing
IMPORT = Rate("import", 6, 0.05)  # each keeps the only writer of SQLite for up to a second
WATCH = Rate("watch", 1000, 100)  # pieces of a recording with all its cameras
PEER = Rate("peer", 1000, 100)  # one other installation, playing recordings included
REPORT = Rate("report", 20, 0.2)  # its sealed reports, the largest things that it sends
SOURCE = Rate("source", 3000, 100)  # a hundred browsers behind one address open a page at once
STRANGER = Rate("stranger", 300, 10)  # what is done for who is not signed in: passwords, codes
SAID = Rate("said", 20, 2)  # what a device says on its live socket: a beat every five seconds


@dataclass(frozen=True, slots=True)
class Bucket:
    left: float
    at: float  # seconds of a clock that never goes back


def take(bucket: Bucket | None, rate: Rate, now: float) -> tuple[Bucket, float]:
    """The bucket after one request, and the seconds until the next: 0 when this one may pass.

    A request that may not pass costs nothing, so that asking early does not prolong the wait.
    """
    left = float(rate.burst)
    if bucket is not None:
        left = min(left, bucket.left + max(0.0, now - bucket.at) * rate.per_second)
    if left >= 1:
        return Bucket(left - 1, now), 0.0
    return Bucket(left, now), (1 - left) / rate.per_second


class Rates:
    """The token buckets of this process."""

    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        self._clock = clock
        self._buckets: dict[tuple[Rate, str], Bucket] = {}  # the least lately used first
        self._large = Counter[str]()
        self.enforced = True

    def __len__(self) -> int:
        return len(self._buckets)

    def require(self, who: str, rate: Rate) -> None:
        """Counts one request. Raises TooMany when it comes too soon."""
        if not self.enforced:
            return
        now, key = self._clock(), (rate, who)
        bucket, wait = take(self._buckets.pop(key, None), rate, now)
        self._buckets[key] = bucket
        self._forget(now)
        if wait:
            raise TooMany("too_fast", retry_after=max(1, math.ceil(wait)))

    @contextmanager
    def large(self, who: str) -> Iterator[None]:
        """Holds one of the sender's slots for a large request body.

        Raises TooMany when all of them are in use.
        """
        if self._large[who] >= MOST_LARGE:
            raise TooMany("large_on_the_way", retry_after=5)
        self._large[who] += 1
        try:
            yield
        finally:
            self._large[who] -= 1
            self._large += Counter()  # keeps those above zero alone

    def large_now(self, who: str) -> int:
        return self._large[who]

    def _forget(self, now: float) -> None:
        for _ in range(SWEPT):
            oldest = next(iter(self._buckets))
            full = now - self._buckets[oldest].at > oldest[0].refilled
            if not full and len(self._buckets) <= MOST_BUCKETS:
                return
            if len(self._buckets) == 1:
                return
            del self._buckets[oldest]
