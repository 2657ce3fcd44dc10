import random

from signaling.sfu.nack import INTERVAL, MAX_MISSING, MAX_TRIES, NackTracker


def test_missing_packet_is_nacked_at_intervals_up_to_retry_limit() -> None:
    missing = NackTracker()
    for seq in (10, 11, 14):
        assert missing.received(seq)
    assert missing.due(0.0) == [12, 13]
    assert missing.due(INTERVAL / 2) == []
    assert missing.received(12)
    tries = 1
    now = 0.0
    while missing.due(now := now + INTERVAL):
        tries += 1
    assert tries == MAX_TRIES
    assert not missing.received(13)


def test_nack_interval_grows_with_round_trip_time() -> None:
    missing = NackTracker()
    missing.received(1)
    missing.received(3)
    assert missing.due(0.0, round_trip=0.3) == [2]
    assert missing.due(0.2, round_trip=0.3) == []
    assert missing.due(0.3, round_trip=0.3) == [2]


def test_nack_tracker_returns_false_for_duplicate_or_older_packet() -> None:
    missing = NackTracker()
    assert missing.received(5)
    assert not missing.received(5)
    assert not missing.received(4)


def test_huge_sequence_gap_keeps_missing_list_bounded() -> None:
    missing = NackTracker()
    missing.received(0)
    missing.received(900)
    assert len(missing) == MAX_MISSING
    missing.received(1_000_000)
    assert len(missing) == 0


def test_nacks_repair_thirty_percent_loss() -> None:
    chance = random.Random(7)
    missing, now, got = NackTracker(), 0.0, set()
    for seq in range(2000):
        now += 0.01
        if chance.random() > 0.3 and missing.received(seq):
            got.add(seq)
        for lost in missing.due(now):
            if chance.random() > 0.5 and missing.received(lost):  # loss both ways
                got.add(lost)
    assert len(got) > 1980
