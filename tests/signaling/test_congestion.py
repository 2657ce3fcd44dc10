"""Bandwidth estimation from transport-wide feedback; whole links are in test_bad_links."""

from signaling.sfu.congestion import BandwidthEstimator
from signaling.sfu.link_stats import FeedbackSummary

ROUTE = 0.05  # seconds one way


class Feedback:
    """Feeds a bandwidth estimator ten feedback reports a second with a given queueing delay."""

    def __init__(self) -> None:
        self.line = BandwidthEstimator()
        self.now = 10.0

    def run(self, seconds: float, queue: float) -> None:
        for _ in range(round(seconds * 10)):
            self.now += 0.1
            last = self.now - ROUTE
            sent = last - ROUTE - queue
            summary = FeedbackSummary(20, 20, 0, 20_000, ROUTE + queue, last, sent, last)
            self.line.on_summary(summary, self.now)
            self.line.tick(20, self.now)


def test_constant_extra_delay_does_not_block_bandwidth_probing() -> None:
    feedback = Feedback()
    feedback.run(3, queue=0.0)
    for tenths in range(1, 11):
        feedback.run(0.1, queue=0.03 * tenths)
    assert feedback.line.limit is not None
    # Another route, longer by less than what counts as a queue, but more than nothing.
    feedback.run(3, queue=0.06)
    assert feedback.line.probe_due(10_000_000, feedback.now) is not None


def test_brief_delay_does_not_limit_bitrate() -> None:
    feedback = Feedback()
    feedback.run(3, queue=0.0)
    feedback.run(1, queue=0.05)
    feedback.run(0.5, queue=0.1)
    feedback.run(3, queue=0.05)
    assert feedback.line.limit is None


def test_sustained_delay_limits_bitrate() -> None:
    feedback = Feedback()
    feedback.run(3, queue=0.0)
    feedback.run(0.2, queue=0.05)
    feedback.run(0.7, queue=0.1)
    assert feedback.line.limit is not None
