"""Bandwidth estimation from transport-wide feedback; whole links are in test_bad_links."""

from signaling.sfu.congestion import BandwidthEstimator
from signaling.sfu.link_stats import FeedbackSummary

ROUTE = 0.05  # seconds one way


class Feedback:
    """Ten feedback packets a second about 20 packets each, all delayed by a queue of that time."""

    def __init__(self) -> None:
        self.line = BandwidthEstimator()
        self.now = 10.0

    def run(self, seconds: float, queue: float) -> None:
        for _ in range(round(seconds * 10)):
            self.now += 0.1
            last = self.now - ROUTE
            sent = last - ROUTE - queue
            told = FeedbackSummary(20, 20, 0, 20_000, ROUTE + queue, last, sent, last)
            self.line.on_summary(told, self.now)
            self.line.tick(20, self.now)


def test_a_delay_that_stays_when_less_is_sent_does_not_hold_the_link_down() -> None:
    feedback = Feedback()
    feedback.run(3, queue=0.0)
    for tenths in range(1, 11):
        feedback.run(0.1, queue=0.03 * tenths)
    assert feedback.line.limit is not None
    # Another route, longer by less than what counts as a queue, but more than nothing.
    feedback.run(3, queue=0.06)
    assert feedback.line.probe_due(10_000_000, feedback.now) is not None


def test_a_moment_of_delay_is_no_queue() -> None:
    feedback = Feedback()
    feedback.run(3, queue=0.0)
    feedback.run(1, queue=0.05)
    feedback.run(0.5, queue=0.1)
    feedback.run(3, queue=0.05)
    assert feedback.line.limit is None


def test_a_queue_that_stays_is_met() -> None:
    feedback = Feedback()
    feedback.run(3, queue=0.0)
    feedback.run(0.2, queue=0.05)
    feedback.run(0.7, queue=0.1)
    assert feedback.line.limit is not None
