"""Packets wait for company only as long as they are still on time."""

import pytest

from signaling.sfu.looks import LONGEST, SHORTEST, WITHIN, Looks


def test_what_a_look_takes_is_taken_from_the_pauses_after_it() -> None:
    looks = Looks()
    assert looks.pause(0.001, 10.0) == pytest.approx(WITHIN - 0.001)
    assert looks.pause(0.015, 10.03) == looks.pause(0.001, 10.04) == SHORTEST
    assert looks.pause(0.001, 12.0) == pytest.approx(WITHIN - 0.001)


def test_a_handshake_is_not_kept_waiting_unless_the_machine_is_full() -> None:
    looks = Looks()
    looks.hurry(10.0)
    assert looks.pause(0.001, 10.25) == SHORTEST
    looks.save(0.1)
    assert looks.pause(0.001, 10.26) == LONGEST
