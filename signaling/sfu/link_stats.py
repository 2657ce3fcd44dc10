"""Link statistics from transport-wide feedback: queueing delay, loss, delivered rate. Pure."""

from __future__ import annotations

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
WRAP = (1 << 24) * 0.064  # seconds after which arrival times begin anew


class FeedbackSummary(NamedTuple):
    """Totals of one transport feedback packet, which newly reports on `known` packets.

    Times of arrival are continuous over their wrap; `quickest` is the smallest delay, `last` the
    latest arrival, None if nothing with meaningful times arrived. `sent` is when the newest of
    those left, `latest` the arrival that the next feedback continues from, `jumped` says that the
    receiver's clock has begun anew.
    """

    known: int
    packets: int
    lost: int
    octets: int
    quickest: float
    last: float | None
    sent: float
    latest: float | None
    jumped: bool = False


def summarize(outcomes: Sequence[PacketResult], latest: float | None) -> FeedbackSummary:
    packets = len(outcomes)
    lost = 0
    octets = 0
    sent = 0.0
    quickest = float("inf")
    last = None
    jumped = False
    for outcome in outcomes:
        if outcome.arrived is None:
            lost += 1
            continue
        octets += outcome.size
        if outcome.late:
            packets -= 1  # was counted before
        if outcome.repeated:
            lost += not outcome.late
            continue
        arrived = outcome.arrived
        if latest is not None:
            arrived += round((latest - arrived) / WRAP) * WRAP
            jumped = jumped or abs(arrived - latest) > JUMP
        latest = arrived
        lost -= outcome.late
        quickest = min(quickest, arrived - outcome.sent)
        last = arrived if last is None else max(last, arrived)
        sent = max(sent, outcome.sent)
    return FeedbackSummary(
        len(outcomes), packets, lost, octets, quickest, last, sent, latest, jumped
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
        self._packets = self._lost = 0  # of all batches
        self._base: deque[tuple[int, float]] = deque()  # smallest delay of each second
        self._least = float("inf")  # the minimum of `_base`
        self._sent = 0.0  # when the newest packet that has arrived was sent
        self.latest: float | None = None
        self.round_trip: float | None = None

    def add(self, summary: FeedbackSummary, now: float) -> None:
        if summary.jumped:
            self._forget_base()
            self._batches.clear()
            self._packets = self._lost = 0
        self.latest = summary.latest
        batches = self._batches
        sending = max(0.0, summary.sent - self._sent) if self._sent else 0.0
        self._sent = max(self._sent, summary.sent)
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
        self._lost += summary.lost
        while batches[0].at < now - LOSS_WINDOW:
            old = batches.popleft()
            self._packets -= old.packets
            self._lost -= old.lost
        if summary.last is not None:
            self._note_base(summary.quickest, now)
            trip = now - summary.sent
            known = self.round_trip
            # The minimum, which slowly rises towards the usual value.
            self.round_trip = trip if known is None else min(trip, known + (trip - known) * 0.02)

    def _note_base(self, delay: float, now: float) -> None:
        second = int(now)
        if not self._base or self._base[-1][0] != second:
            self._base.append((second, delay))
            while self._base[0][0] < second - BASE_WINDOW:
                self._base.popleft()
            self._least = min(delay for _, delay in self._base)
        elif delay < self._base[-1][1]:
            self._base[-1] = (second, delay)
            self._least = min(self._least, delay)

    def _forget_base(self) -> None:
        self._base.clear()
        self._least = float("inf")

    @property
    def least(self) -> float:
        """The base delay of the link without a queue, including the offset of the two clocks."""
        return self._least

    def queue(self) -> float:
        """Returns the link's queueing delay in seconds.

        It uses the smallest delay of the recent window, so that jitter does not count as a queue.
        """
        quickest = self._quickest()
        if quickest == float("inf") or not self._base:
            return 0.0
        return max(0.0, quickest - self._least)

    def _quickest(self) -> float:
        """Returns the smallest one-way delay of the last QUEUE_WINDOW seconds."""
        quickest = float("inf")
        since = None
        for batch in reversed(self._batches):
            if since is None:
                since = batch.at - QUEUE_WINDOW
            if batch.at < since:
                break
            if batch.quickest < quickest:
                quickest = batch.quickest
        return quickest

    def delivered(self) -> float | None:
        """Returns the bit/s delivered in the last QUEUE_WINDOW; None without enough data."""
        recent = self._recent()
        octets = sum(batch.octets for batch in recent)
        before = [batch.last for batch in self._batches if batch.last is not None]
        last = [batch.last for batch in recent if batch.last is not None]
        if len(before) <= len(last) or not last:
            return None
        span = max(last) - before[-len(last) - 1]
        return octets * 8 / span if span > 0.05 else None

    def offered(self) -> float:
        """Returns the bit/s at which the packets that arrived recently had been sent."""
        span = sum(batch.sending for batch in self._batches)
        return sum(batch.octets for batch in self._batches) * 8 / max(span, QUEUE_WINDOW)

    def _recent(self) -> list[_Batch]:
        """Returns the feedback batches of the last QUEUE_WINDOW seconds, newest first."""
        recent: list[_Batch] = []
        for batch in reversed(self._batches):
            if recent and batch.at < recent[0].at - QUEUE_WINDOW:
                break
            recent.append(batch)
        return recent

    def loss(self) -> float | None:
        """Returns the fraction of packets lost recently; None if too few were sent to tell."""
        if self._packets < MIN_PACKETS:
            return None
        return max(0.0, self._lost / self._packets)

    def lasting_loss(self) -> float:
        """Returns the recent loss without its worst moment, which may be a single interruption."""
        at = max(self._batches, key=lambda batch: batch.lost).at
        others = [batch for batch in self._batches if abs(batch.at - at) > MOMENT]
        return sum(batch.lost for batch in others) / max(1, sum(batch.packets for batch in others))

    def rebase(self) -> None:
        """Resets the base delay to the current delay, after the route has become longer."""
        self._forget_base()
        quickest = self._quickest()
        if quickest != float("inf"):
            self._base.append((int(self._batches[-1].at), quickest))
            self._least = quickest
        self.round_trip = None

    def forget_loss(self) -> None:
        """Begins to count loss anew, after the rate was changed."""
        for batch in self._batches:
            batch.packets = batch.lost = 0
        self._packets = self._lost = 0
