"""Dynacast: tells publishers to send only the simulcast layers that somebody asks for. Pure."""

from collections.abc import Iterable
from dataclasses import dataclass

from livekit.protocol.models import VideoQuality
from livekit.protocol.rtc import (
    SignalResponse,
    SubscribedCodec,
    SubscribedQuality,
    SubscribedQualityUpdate,
)

from signaling.load_shedding import ShedLevel
from signaling.sfu.allocator import OFF

PAUSE_DELAY = 5.0  # seconds before a layer nobody takes is switched off: people scroll back
FIRST_REPEAT = 1.0  # seconds until an announcement is repeated
MAX_REPEAT = 16.0  # seconds


@dataclass(slots=True)
class _Announced:
    top: int
    at: float
    repeat: float = FIRST_REPEAT
    less_since: float | None = None


class Dynacast:
    """Decides which layers publishers send. More are requested at once, fewer only after a
    delay, unless the engine is shedding load.

    Subscribers' preferences count, not what their bandwidth allows: otherwise no estimate could
    rise again. Announcements are repeated with backoff, because a browser ignores those that arrive
    before it has finished publishing, and keeps the setting of its last room.
    """

    def __init__(self) -> None:
        self._announced: dict[str, _Announced] = {}

    def update(
        self,
        track_sid: str,
        requested: Iterable[int],
        now: float,
        shed_level: ShedLevel = ShedLevel.NONE,
    ) -> int | None:
        """Returns the top layer to announce to the publisher (or OFF); None if nothing is due.

        A new track sends all layers until somebody has requested one.
        """
        top = max(requested, default=OFF)
        announced = self._announced.get(track_sid)
        if announced is None and top == OFF:
            return None
        if announced is not None and top <= announced.top:
            if top == announced.top:
                announced.less_since = None
            elif announced.less_since is None:
                announced.less_since = now
            delay = 0.0 if shed_level >= ShedLevel.NO_HIGH_LAYER else PAUSE_DELAY
            if announced.less_since is None or now - announced.less_since < delay:
                return _repeat_if_due(announced, now)
        self._announced[track_sid] = _Announced(top, now)
        return top

    def forget(self, track_sid: str) -> None:
        """Forgets a track's last announcement, because it ended or its publisher reconnected."""
        self._announced.pop(track_sid, None)


def _repeat_if_due(announced: _Announced, now: float) -> int | None:
    if now - announced.at < announced.repeat:
        return None
    announced.at = now
    announced.repeat = min(2 * announced.repeat, MAX_REPEAT)
    return announced.top


def announcement(track_sid: str, codec: str, top: int, layers: int) -> SignalResponse:
    """Builds the message that tells a publisher to send only the layers up to `top`."""
    whole = top >= layers - 1
    qualities = [
        SubscribedQuality(quality=quality, enabled=top != OFF and (whole or quality <= top))
        for quality in (VideoQuality.LOW, VideoQuality.MEDIUM, VideoQuality.HIGH)
    ]
    return SignalResponse(
        subscribed_quality_update=SubscribedQualityUpdate(
            track_sid=track_sid,
            subscribed_qualities=qualities,
            subscribed_codecs=[SubscribedCodec(codec=codec, qualities=qualities)],
        )
    )
