"""Bandwidth probing: briefly sends padding at a higher rate and evaluates the result. Pure."""

from collections.abc import Sequence
from dataclasses import dataclass

from signaling.sfu.send_history import PacketResult

DURATION = 0.2  # seconds of sending at the higher rate
FEEDBACK_TIMEOUT = 1.0  # seconds, beyond the round trip, until the feedback must have come
KNOWN = 0.6  # share of a probe's packets that need feedback for a result
MIN_PACKETS = 5
GROWTH = 0.03  # seconds the queue may have grown by the end


@dataclass(frozen=True, slots=True)
class ProbeResult:
    """A bandwidth probe's outcome: the bit/s delivered, and whether no queue built up.

    `known` is False when some feedback came, but that for most packets was lost.
    """

    passed: bool
    rate: float
    known: bool = True


class Probe:
    """One bandwidth probe at `target` bit/s, starting at packet number `first`."""

    def __init__(self, target: float, first: int, now: float) -> None:
        self.target = target
        self.first = first
        self.began = now
        self.last: int | None = None  # number of its last packet, once all are sent
        self._ended = 0.0
        self._seen: dict[int, PacketResult] = {}

    def due(self, sent: int, now: float) -> int:
        """Returns the bytes of padding to send now, given `sent` bytes since the probe began."""
        if self.last is not None:
            return 0
        # What one round of upkeep sends covers the time until the next one.
        return int(self.target / 8 * min(now - self.began + 0.05, DURATION)) - sent

    def finish(self, following: int, now: float) -> bool:
        """Ends sending when the probe's time is up; `following` is the next packet number."""
        if self.last is None and now - self.began >= DURATION - 0.01:
            self.last = following - 1
            self._ended = now
        return self.last is not None

    def add(self, outcomes: Sequence[PacketResult]) -> None:
        for outcome in outcomes:
            if outcome.number >= self.first and (self.last is None or outcome.number <= self.last):
                self._seen[outcome.number] = outcome

    def verdict(self, now: float, round_trip: float, usual_loss: float) -> ProbeResult | None:
        """Returns the probe's result, or None while waiting. No feedback at all means failure."""
        if self.last is None:
            return None
        packets = self.last - self.first + 1
        late = now - self._ended > round_trip + FEEDBACK_TIMEOUT
        if self.last not in self._seen and not late and len(self._seen) < packets:
            return None
        arrived = [
            outcome
            for outcome in self._seen.values()
            if outcome.arrived is not None and not outcome.repeated
        ]
        if len(self._seen) < KNOWN * packets:
            return ProbeResult(False, 0.0, known=not self._seen)
        if len(arrived) < MIN_PACKETS:
            return ProbeResult(False, 0.0)
        arrived.sort(key=lambda outcome: outcome.number)
        times = [outcome.arrived for outcome in arrived if outcome.arrived is not None]
        span = max(max(times) - min(times), 0.001)
        sending = max(arrived[-1].sent - arrived[0].sent, 0.001)
        octets = sum(outcome.size for outcome in arrived) - arrived[0].size
        rate = octets * 8 / max(span, sending)
        delays = [arrival - outcome.sent for arrival, outcome in zip(times, arrived, strict=True)]
        third = max(2, len(delays) // 3)
        growth = min(delays[-third:]) - min(delays[:third])
        lost = 1 - len(arrived) / len(self._seen)
        passed = growth < GROWTH and lost < usual_loss * 1.5 + 0.07 and rate > 0.7 * self.target
        return ProbeResult(passed, rate)
