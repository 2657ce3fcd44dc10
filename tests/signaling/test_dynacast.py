"""Tests which simulcast layers publishers are told to send."""

from livekit.protocol.models import VideoQuality

from signaling.dynacast import PAUSE_DELAY, Dynacast, announcement
from signaling.load_shedding import ShedLevel
from signaling.sfu.allocator import OFF


class Publisher:
    """A fake publisher that remembers the top layer it was last told to send."""

    def __init__(self) -> None:
        self.dynacast, self.top = Dynacast(), None

    def sends(
        self, requested: list[int], now: float, shed_level: ShedLevel = ShedLevel.NONE
    ) -> int | None:
        update = self.dynacast.update("TR_1", requested, now, shed_level)
        self.top = self.top if update is None else update
        return self.top


def test_layers_are_enabled_at_once_and_disabled_after_delay() -> None:
    publisher = Publisher()
    assert publisher.sends([0, 1], 10.0) == 1
    assert publisher.sends([2, OFF], 10.5) == 2
    assert publisher.sends([0], 11.0) == 2
    assert publisher.sends([0], 11.0 + PAUSE_DELAY - 0.5) == 2
    assert publisher.sends([0], 11.0 + PAUSE_DELAY) == 0
    assert publisher.sends([0], 30.0) == 0


def test_overload_disables_layers_without_delay() -> None:
    publisher = Publisher()
    assert publisher.sends([2], 10.0) == 2
    assert publisher.sends([1], 10.1, ShedLevel.NO_HIGH_LAYER) == 1


def test_renewed_demand_cancels_pending_layer_pause() -> None:
    publisher = Publisher()
    publisher.sends([2], 10.0)
    assert publisher.sends([0], 11.0) == 2
    assert publisher.sends([2], 14.0) == 2
    assert publisher.sends([0], 15.0) == 2
    assert publisher.sends([0], 15.0 + PAUSE_DELAY - 0.5) == 2
    assert publisher.sends([0], 15.0 + PAUSE_DELAY) == 0


def test_track_is_paused_after_last_subscriber_leaves_but_not_before_first() -> None:
    publisher = Publisher()
    assert publisher.sends([], 10.0) is None
    assert publisher.sends([OFF, OFF], 100.0) is None
    assert publisher.sends([1], 101.0) == 1
    publisher.sends([], 102.0)
    assert publisher.sends([], 102.0 + PAUSE_DELAY) == OFF
    assert publisher.sends([0], 120.0) == 0


def test_layer_request_is_repeated_with_backoff() -> None:
    dynacast = Dynacast()
    times = [n / 2 for n in range(130) if dynacast.update("TR_1", [2], n / 2) == 2]
    assert times == [0, 1, 3, 7, 15, 31, 47, 63]


def test_layer_request_to_publisher_is_resent_after_forgetting_track() -> None:
    dynacast = Dynacast()
    assert dynacast.update("TR_1", [1], 10.0) == 1
    assert dynacast.update("TR_1", [1], 10.1) is None
    dynacast.forget("TR_1")
    assert dynacast.update("TR_1", [1], 10.2) == 1


def test_quality_update_maps_top_layer_to_new_and_legacy_fields() -> None:
    def enabled(top: int, layers: int) -> list[bool]:
        update = announcement("TR_1", "vp8", top, layers).subscribed_quality_update
        assert update.track_sid == "TR_1"
        assert list(update.subscribed_codecs[0].qualities) == list(update.subscribed_qualities)
        assert [q.quality for q in update.subscribed_qualities] == [
            VideoQuality.LOW,
            VideoQuality.MEDIUM,
            VideoQuality.HIGH,
        ]
        return [q.enabled for q in update.subscribed_qualities]

    assert enabled(2, 3) == [True, True, True]
    assert enabled(1, 3) == [True, True, False]
    assert enabled(0, 3) == [True, False, False]
    assert enabled(OFF, 3) == [False, False, False]
    assert enabled(0, 1) == [True, True, True]
    assert enabled(1, 2) == [True, True, True]
