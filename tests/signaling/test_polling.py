"""Adaptive polling batches packets only as long as they stay on time."""

import pytest

from signaling.sfu.polling import (
    HEAVY_RATE,
    LIGHT_RATE,
    MAX_LATENCY,
    MAX_PAUSE,
    MIN_PAUSE,
    PollScheduler,
)


def loaded() -> PollScheduler:
    polling = PollScheduler()
    polling.update_rate(0, 0.0)
    polling.update_rate(HEAVY_RATE, 1.0)
    return polling


def test_packets_are_batched_only_at_a_high_rate_or_under_lag() -> None:
    polling, total = PollScheduler(), 0
    rates = (0, HEAVY_RATE - 1, HEAVY_RATE, LIGHT_RATE, LIGHT_RATE - 1)
    for second, rate in enumerate(rates):
        polling.update_rate(total := total + rate, second)
        assert polling.should_batch == (rate in (HEAVY_RATE, LIGHT_RATE))
    polling.set_lag(0.05)
    assert polling.should_batch


def test_slow_poll_shortens_following_pauses() -> None:
    polling = loaded()
    assert polling.next_delay(0.001, 10.0) == pytest.approx(MAX_LATENCY - 0.001)
    assert polling.next_delay(0.015, 10.03) == polling.next_delay(0.001, 10.04) == MIN_PAUSE
    assert polling.next_delay(0.001, 12.0) == pytest.approx(MAX_LATENCY - 0.001)


def test_handshake_gets_fast_polling_unless_overloaded() -> None:
    polling = loaded()
    polling.expect_handshake(10.0)
    assert polling.next_delay(0.001, 10.25) == MIN_PAUSE
    polling.set_lag(0.1)
    assert polling.next_delay(0.001, 10.26) == MAX_PAUSE


def test_many_rooms_always_use_longest_poll_interval() -> None:
    polling = PollScheduler()
    polling.set_lag(0.0, many_rooms=True)
    assert polling.next_delay(0.015, 10.0) == MAX_PAUSE
