"""Link statistics from transport-wide feedback: queueing delay, loss, delivered rate. Pure."""

from collections import deque
from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple

from signaling.sfu.send_history import PacketResult

QUEUE_WINDOW = 0.2  # seconds of arrivals over which the smallest delay counts as the queue
BASE_WINDOW = 15.0  # seconds after which an old smallest delay is forgotten: routes and clocks move
LOSS_WINDOW = 2.0  # seconds over which loss is counted
MOMENT = 0.02  # seconds within which the parts of one long feedback arrive
MIN_PACKETS = 20  # packets below which a loss says nothing
JUMP = 60.0  # seconds; a larger change of delay is a clock jump
ROUND_TRIP_WEIGHT = 0.02  # of a sample that is longer than the estimated round trip
MIN_RATE_SPAN = 0.05  # seconds of arrivals that are needed to measure a rate
WRAP = (1 << 24) * 0.064  # seconds after which arrival times begin anew


class FeedbackSummary(NamedTuple):
    """The totals of one transport feedback packet.

    Arrival times are on the receiver's clock, and are continued across its wrap-around.
    """

    known: int  # the number of packets about which the feedback says something new
    packets: int
    lost: int
    octets: int
    quickest: float  # the smallest one-way delay
    last: float | None  # the latest arrival; None if no packet with usable times arrived
    sent: float  # when the newest packet that arrived was sent
    latest: float | None  # the arrival time from which the next feedback continues
    jumped: bool = False  # the receiver's clock has restarted


def summarize(outcomes: Sequence[PacketResult], latest: float | None) -> FeedbackSummary:
    packets = len(outcomes)
    lost_count = 0
    octets = 0
    newest_sent_at = 0.0
    min_delay = float("inf")
    last = None
    has_clock_jumped = False
    for outcome in outcomes:
        if outcome.arrived is None:
            lost_count += 1
            continue
        octets += outcome.size
        if outcome.late:
            packets -= 1  # was counted before
        if outcome.repeated:
            lost_count += not outcome.late
            continue
        arrival_time = outcome.arrived
        if latest is not None:
            arrival_time += round((latest - arrival_time) / WRAP) * WRAP
            has_clock_jumped = has_clock_jumped or abs(arrival_time - latest) > JUMP
        latest = arrival_time
        lost_count -= outcome.late
        min_delay = min(min_delay, arrival_time - outcome.sent)
        last = arrival_time if last is None else max(last, arrival_time)
        newest_sent_at = max(newest_sent_at, outcome.sent)
    return FeedbackSummary(
        len(outcomes),
        packets,
        lost_count,
        octets,
        min_delay,
        last,
        newest_sent_at,
        latest,
        has_clock_jumped,
    )


@dataclass(slots=True)
class _Batch:
    """The totals of one feedback packet, kept for the sliding windows."""

    at: float
    packets: int
    lost: int
    octets: int
    quickest: float
    last: float | None
    sending: float  # seconds over which its packets were sent


class LinkStats:
    """Tracks a link's delay, loss and rate from feedback totals, at no cost per packet."""

    def __init__(self) -> None:
        self._batches: deque[_Batch] = deque()
        self._packets = self._lost_count = 0  # of all batches
        self._delay_minima: deque[tuple[int, float]] = deque()  # smallest delay of each second
        self._base_delay = float("inf")  # the minimum of `_delay_minima`
        self._newest_sent_at = 0.0  # when the newest packet that has arrived was sent
        self.latest: float | None = None
        self.round_trip: float | None = None

    def add(self, summary: FeedbackSummary, now: float) -> None:
        if summary.jumped:
            self._forget_base()
            self._batches.clear()
            self._packets = self._lost_count = 0
        self.latest = summary.latest
        batches = self._batches
        sending = max(0.0, summary.sent - self._newest_sent_at) if self._newest_sent_at else 0.0
        self._newest_sent_at = max(self._newest_sent_at, summary.sent)
        batches.append(
            _Batch(
                now,
                summary.packets,
                summary.lost,
                summary.octets,
                summary.quickest,
                summary.last,
                sending,
            )
        )
        self._packets += summary.packets
        self._lost_count += summary.lost
        while batches[0].at < now - LOSS_WINDOW:
            expired_batch = batches.popleft()
            self._packets -= expired_batch.packets
            self._lost_count -= expired_batch.lost
        if summary.last is not None:
            self._note_base(summary.quickest, now)
            trip = now - summary.sent
            estimate = self.round_trip
            # The minimum, which slowly rises towards the usual value.
            self.round_trip = (
                trip
                if estimate is None
                else min(trip, estimate + (trip - estimate) * ROUND_TRIP_WEIGHT)
            )

    def _note_base(self, delay: float, now: float) -> None:
        second = int(now)
        if not self._delay_minima or self._delay_minima[-1][0] != second:
            self._delay_minima.append((second, delay))
            while self._delay_minima[0][0] < second - BASE_WINDOW:
                self._delay_minima.popleft()
            self._base_delay = min(delay for _, delay in self._delay_minima)
        elif delay < self._delay_minima[-1][1]:
            self._delay_minima[-1] = (second, delay)
            self._base_delay = min(self._base_delay, delay)

    def _forget_base(self) -> None:
        self._delay_minima.clear()
        self._base_delay = float("inf")

    @property
    def least(self) -> float:
        """The base delay of the link without a queue, including the offset of the two clocks."""
        return self._base_delay

    def queue(self) -> float:
        """Returns the link's queueing delay in seconds.

        It uses the smallest delay of the recent window, so that jitter does not count as a queue.
        """
        min_delay = self._recent_min_delay()
        if min_delay == float("inf") or not self._delay_minima:
            return 0.0
        return max(0.0, min_delay - self._base_delay)

    def _recent_min_delay(self) -> float:
        """Returns the smallest one-way delay of the last QUEUE_WINDOW seconds."""
        min_delay = float("inf")
        window_start = None
        for batch in reversed(self._batches):
            if window_start is None:
                window_start = batch.at - QUEUE_WINDOW
            if batch.at < window_start:
                break
            if batch.quickest < min_delay:
                min_delay = batch.quickest
        return min_delay

    def delivered(self) -> float | None:
        """Returns the bit/s delivered in the last QUEUE_WINDOW; None without enough data."""
        recent_batches = self._recent_batches()
        octets = sum(batch.octets for batch in recent_batches)
        all_arrivals = [batch.last for batch in self._batches if batch.last is not None]
        recent_arrivals = [batch.last for batch in recent_batches if batch.last is not None]
        if len(all_arrivals) <= len(recent_arrivals) or not recent_arrivals:
            return None
        span = max(recent_arrivals) - all_arrivals[-len(recent_arrivals) - 1]
        return octets * 8 / span if span > MIN_RATE_SPAN else None

    def offered(self) -> float:
        """Returns the bit/s at which the packets that arrived recently had been sent."""
        span = sum(batch.sending for batch in self._batches)
        return sum(batch.octets for batch in self._batches) * 8 / max(span, QUEUE_WINDOW)

    def _recent_batches(self) -> list[_Batch]:
        """Returns the feedback batches of the last QUEUE_WINDOW seconds, newest first."""
        recent_batches: list[_Batch] = []
        for batch in reversed(self._batches):
            if recent_batches and batch.at < recent_batches[0].at - QUEUE_WINDOW:
                break
            recent_batches.append(batch)
        return recent_batches

    def loss(self) -> float | None:
        """Returns the fraction of packets lost recently; None if too few were sent to tell."""
        if self._packets < MIN_PACKETS:
            return None
        return max(0.0, self._lost_count / self._packets)

    def lasting_loss(self) -> float:
        """Returns the recent loss without its worst moment, which may be a single interruption."""
        worst_moment = max(self._batches, key=lambda batch: batch.lost).at
        other_batches = [batch for batch in self._batches if abs(batch.at - worst_moment) > MOMENT]
        return sum(batch.lost for batch in other_batches) / max(
            1, sum(batch.packets for batch in other_batches)
        )

    def rebase(self) -> None:
        """Resets the base delay to the current delay, after the route has become longer."""
        self._forget_base()
        min_delay = self._recent_min_delay()
        if min_delay != float("inf"):
            self._delay_minima.append((int(self._batches[-1].at), min_delay))
            self._base_delay = min_delay
        self.round_trip = None

    def forget_loss(self) -> None:
        """Begins to count loss anew, after the rate was changed."""
        for batch in self._batches:
            batch.packets = batch.lost = 0
        self._packets = self._lost_count = 0
