"""Which layers publishers are told to send."""

from __future__ import annotations

from livekit.protocol.models import VideoQuality

from signaling.dynacast import PAUSE_DELAY, Dynacast, announcement
from signaling.load_shedding import ShedLevel
from signaling.sfu.preferences import OFF


class Publisher:
    """Sends what it was told last."""

    def __init__(self) -> None:
        self.dynacast, self.top = Dynacast(), None

    def sends(
        self, requested: list[int], now: float, shed_level: ShedLevel = ShedLevel.NONE
    ) -> int | None:
        told = self.dynacast.update("TR_1", requested, now, shed_level)
        self.top = self.top if told is None else told
        return self.top


def test_more_is_asked_for_at_once_and_less_only_after_a_while() -> None:
    publisher = Publisher()
    assert publisher.sends([0, 1], 10.0) == 1
    assert publisher.sends([2, OFF], 10.5) == 2
    assert publisher.sends([0], 11.0) == 2
    assert publisher.sends([0], 11.0 + PAUSE_DELAY - 0.5) == 2
    assert publisher.sends([0], 11.0 + PAUSE_DELAY) == 0
    assert publisher.sends([0], 30.0) == 0


def test_a_full_machine_asks_for_less_at_once() -> None:
    publisher = Publisher()
    assert publisher.sends([2], 10.0) == 2
    assert publisher.sends([1], 10.1, ShedLevel.NO_HIGH_LAYER) == 1


def test_who_scrolls_back_in_time_changes_nothing() -> None:
    publisher = Publisher()
    publisher.sends([2], 10.0)
    assert publisher.sends([0], 11.0) == 2
    assert publisher.sends([2], 14.0) == 2
    assert publisher.sends([0], 15.0) == 2
    assert publisher.sends([0], 15.0 + PAUSE_DELAY - 0.5) == 2
    assert publisher.sends([0], 15.0 + PAUSE_DELAY) == 0


def test_a_track_nobody_takes_is_switched_off_but_not_a_fresh_one() -> None:
    publisher = Publisher()
    assert publisher.sends([], 10.0) is None
    assert publisher.sends([OFF, OFF], 100.0) is None
    assert publisher.sends([1], 101.0) == 1
    publisher.sends([], 102.0)
    assert publisher.sends([], 102.0 + PAUSE_DELAY) == OFF
    assert publisher.sends([0], 120.0) == 0


def test_what_a_publisher_may_have_passed_over_is_said_again_ever_more_seldom() -> None:
    dynacast = Dynacast()
    said = [n / 2 for n in range(130) if dynacast.update("TR_1", [2], n / 2) == 2]
    assert said == [0, 1, 3, 7, 15, 31, 47, 63]


def test_after_a_resume_the_publisher_is_told_anew() -> None:
    dynacast = Dynacast()
    assert dynacast.update("TR_1", [1], 10.0) == 1
    assert dynacast.update("TR_1", [1], 10.1) is None
    dynacast.forget("TR_1")
    assert dynacast.update("TR_1", [1], 10.2) == 1


def test_the_best_layer_means_every_quality_and_old_clients_are_told_too() -> None:
    def told(top: int, layers: int) -> list[bool]:
        update = announcement("TR_1", "vp8", top, layers).subscribed_quality_update
        assert update.track_sid == "TR_1"
        assert list(update.subscribed_codecs[0].qualities) == list(update.subscribed_qualities)
        assert [q.quality for q in update.subscribed_qualities] == [
            VideoQuality.LOW,
            VideoQuality.MEDIUM,
            VideoQuality.HIGH,
        ]
        return [q.enabled for q in update.subscribed_qualities]

    assert told(2, 3) == [True, True, True]
    assert told(1, 3) == [True, True, False]
    assert told(0, 3) == [True, False, False]
    assert told(OFF, 3) == [False, False, False]
    assert told(0, 1) == [True, True, True]
    assert told(1, 2) == [True, True, True]
