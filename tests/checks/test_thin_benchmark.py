"""Checks the instruments of the thin-line benchmark against what they are meant to be."""

from itertools import groupby

import pytest

from tests.bench.thin.recorded import missing_share, sound_seconds
from tests.bench.thin.report import as_table
from tests.support.thin_link import Direction, Line


def test_line_loses_its_share_in_bursts_of_120_ms() -> None:
    direction = Direction(Line(10_000_000, 1.0, 0.05), seed=1, now=0.0)
    lost = [direction.arrival(100, n / 100) is None for n in range(300_000)]
    bursts = [len(list(run)) / 100 for is_lost, run in groupby(lost) if is_lost]
    assert sum(lost) / len(lost) == pytest.approx(0.05, abs=0.005)
    assert sum(bursts) / len(bursts) == pytest.approx(0.12, abs=0.015)


def test_line_queues_one_second_and_drops_the_rest() -> None:
    direction = Direction(Line(48_000, 1.0, 0.0), seed=1, now=0.0)
    arrivals = [direction.arrival(1500, 0.0) for _ in range(7)]  # a quarter of a second each
    assert arrivals == [0.75, 1.0, 1.25, 1.5, 1.75, None, None]
    assert (direction.offered, direction.carried) == (10_500, 7_500)


@pytest.mark.parametrize(
    ("packet", "seconds"),
    [
        pytest.param(b"\x78" + bytes(40), 0.02, id="one hybrid frame of 20 ms"),
        pytest.param(b"\x58" + bytes(90), 0.06, id="one SILK frame of 60 ms"),
        pytest.param(b"\x5a" + bytes(180), 0.12, id="two SILK frames of 60 ms"),
        pytest.param(b"\xfb\x86" + bytes(180), 0.12, id="six CELT frames of 20 ms"),
        pytest.param(b"\x58", 0, id="a filled hole"),
    ],
)
def test_packet_counts_for_its_own_duration(packet: bytes, seconds: float) -> None:
    assert sound_seconds(packet) == pytest.approx(seconds)


def test_overlapping_and_outlying_sound_does_not_hide_a_hole() -> None:
    assert missing_share([(6, 12), (-3, 2), (1, 4), (1, 2)], 10) == pytest.approx(0.2)


def test_table_counts_runs_whose_phase_failed() -> None:
    ballots = [
        {"acknowledged_seconds": 2.0, "kbit_s": {"microphone": 9}},
        {"failed": "TimeoutError()"},
    ]
    runs = [{"line": "48k", "engine": "chibo", "phases": {"ballot": one}} for one in ballots]
    assert "| 2.0; 1 of 2 failed |" in as_table({"speech": "recorded", "runs": runs})
