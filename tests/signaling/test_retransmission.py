"""The rate limit on retransmissions for repeated NACKs."""

from signaling.sfu.retransmission import MAX_RESENDS, RetransmissionLimiter

FAR = 0.2  # seconds of round trip


def test_nack_is_ignored_while_retransmission_is_in_flight() -> None:
    requests = RetransmissionLimiter(128)
    assert [requests.ask(7, at, FAR) for at in (10.0, 10.05, 10.15, 10.2, 10.3)] == [1, 0, 2, 0, 3]


def test_proactive_duplicate_counts_as_retransmission_in_flight() -> None:
    requests = RetransmissionLimiter(128)
    requests.sent_early(7, 10.0)
    assert requests.ask(7, 10.05, FAR) == 0
    assert requests.ask(7, 10.15, FAR) == 1


def test_retransmission_count_resets_when_sequence_number_recurs_much_later() -> None:
    requests = RetransmissionLimiter(128)
    for tenth in range(5):
        requests.ask(7, 10 + tenth / 10, FAR)
    assert requests.ask(7, 100.0, FAR) == 1


def test_nack_flood_is_rate_limited_with_bounded_memory() -> None:
    requests = RetransmissionLimiter(128)
    assert sum(requests.ask(seq, 10.0, 0.0) > 0 for seq in range(1000)) == MAX_RESENDS
    assert requests.ask(MAX_RESENDS - 1, 10.1, 0.0) == 2
    assert requests.ask(0, 10.1, 0.0) == 1  # forgotten: only the last 128 are kept
