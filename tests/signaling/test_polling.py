"""Adaptive polling batches packets only as long as they stay on time."""

import pytest

from signaling.sfu.polling import LONGEST, MAX_LATENCY, SHORTEST, PollScheduler


def test_slow_poll_shortens_following_pauses() -> None:
    polling = PollScheduler()
    assert polling.next_delay(0.001, 10.0) == pytest.approx(MAX_LATENCY - 0.001)
    assert polling.next_delay(0.015, 10.03) == polling.next_delay(0.001, 10.04) == SHORTEST
    assert polling.next_delay(0.001, 12.0) == pytest.approx(MAX_LATENCY - 0.001)


def test_handshake_gets_fast_polling_unless_overloaded() -> None:
    polling = PollScheduler()
    polling.expect_handshake(10.0)
    assert polling.next_delay(0.001, 10.25) == SHORTEST
    polling.set_lag(0.1)
    assert polling.next_delay(0.001, 10.26) == LONGEST


def test_many_rooms_always_use_longest_poll_interval() -> None:
    polling = PollScheduler()
    polling.set_lag(0.0, many_rooms=True)
    assert polling.next_delay(0.015, 10.0) == LONGEST
