"""Decides how often a busy media port is read, and aligns the timers of connections. Pure.

Under light load, each packet is forwarded as soon as it arrives. Under heavy load the port is
polled instead: all packets that arrive between two polls cost one wake-up and leave as one batch.
A longer pause saves more CPU time, so the pause is as long as MAX_LATENCY allows. It shrinks when
polls start late or take long.

All times are in seconds.
"""

# The target for the time between a packet's arrival and its departure. Receivers buffer 20 ms
# or more.
MAX_LATENCY = 0.012
MIN_PAUSE = 0.002
MAX_PAUSE = 0.02  # used on an overloaded machine; it is the duration of one audio packet
# The duration of a slow poll is remembered, but its weight halves after this time.
SLOW_POLL_HALF_LIFE = 0.25
# One large room causes this much lag by itself. The pause does not grow in response to it, because
# a longer pause would make the batches larger and so cause more lag.
NORMAL_LAG = 0.01
PAUSE_PER_EXCESS_LAG = 3  # seconds of pause for each second of lag above NORMAL_LAG
# Batching starts at HEAVY_RATE and ends below LIGHT_RATE, counted in datagrams received and sent
# per second. The two rates differ because receivers see each change of mode as jitter.
HEAVY_RATE = 22_000
LIGHT_RATE = 18_000
RATE_WINDOW = 1.0  # the shortest time over which the rate is measured
# A time that is at most this fraction of an interval before a multiple counts as that multiple.
ALIGNMENT_TOLERANCE = 0.25


def next_aligned(now: float, interval: float) -> float:
    """Returns a multiple of `interval` that is about one interval from now.

    The periodic work of all connections then runs together, and finds its code in the CPU cache.
    For example, with an interval of 1 the result is 6 both at 4.9 and at 5.1.
    """
    elapsed_intervals = int(now / interval + ALIGNMENT_TOLERANCE)
    return (elapsed_intervals + 1) * interval


class PollScheduler:
    """Chooses whether a media port is polled, and the pause between two polls."""

    def __init__(self) -> None:
        self._slowest_poll_duration = 0.0  # decays with SLOW_POLL_HALF_LIFE
        self._slowest_poll_updated_at = 0.0
        self._min_pause = MIN_PAUSE
        self._is_rate_heavy = False
        self._window_start_total = 0  # the count of datagrams when the current window began
        self._window_started_at = float("-inf")

    @property
    def should_batch(self) -> bool:
        """Whether to poll. Otherwise each packet is forwarded when it arrives."""
        return self._is_rate_heavy or self._min_pause > MIN_PAUSE

    def update_rate(self, total_datagrams: int, now: float) -> None:
        """Measures the load from the running total of datagrams received and sent."""
        window_duration = now - self._window_started_at
        if window_duration >= RATE_WINDOW:
            rate = (total_datagrams - self._window_start_total) / window_duration
            threshold = LIGHT_RATE if self._is_rate_heavy else HEAVY_RATE
            self._is_rate_heavy = rate >= threshold
            self._window_start_total = total_datagrams
            self._window_started_at = now

    def expect_handshake(self, now: float) -> None:
        """Shortens the pauses for a while, because each step of a handshake waits for a poll.

        It does so by recording a poll that took twice MAX_LATENCY. That value needs one half-life
        to decay to MAX_LATENCY, and until then `next_delay` returns the minimum pause.
        """
        self._slowest_poll_duration = 2 * MAX_LATENCY
        self._slowest_poll_updated_at = now

    def set_lag(self, lag: float, many_rooms: bool = False) -> None:
        """Raises the minimum pause if the process lags or serves many rooms.

        A lagging process forwards packets late in any case. With many rooms, a room's state is
        evicted from the CPU cache between two polls, which makes each poll more expensive.
        """
        if many_rooms:
            self._min_pause = MAX_PAUSE
            return
        pause_for_lag = PAUSE_PER_EXCESS_LAG * (lag - NORMAL_LAG)
        self._min_pause = min(MAX_PAUSE, max(MIN_PAUSE, pause_for_lag))

    def next_delay(self, poll_duration: float, now: float) -> float:
        """Returns the pause before the next poll.

        `poll_duration` runs from the time when the last poll was due until its end, so it includes
        a late start. A packet waits for the pause and then for the poll itself. Under heavy load
        the pause is therefore MAX_LATENCY less the slowest recent poll: after a poll of 4 ms, it
        is 8 ms. It is never shorter than the minimum that `set_lag` chose.
        """
        if not self._is_rate_heavy:
            return self._min_pause
        half_lives = (now - self._slowest_poll_updated_at) / SLOW_POLL_HALF_LIFE
        decayed_duration = self._slowest_poll_duration * 0.5**half_lives
        self._slowest_poll_duration = max(poll_duration, decayed_duration)
        self._slowest_poll_updated_at = now
        return max(self._min_pause, MAX_LATENCY - self._slowest_poll_duration)
