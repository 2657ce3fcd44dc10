"""Which layers of a track its publisher should send: those that somebody asks for. Pure."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from livekit.protocol.models import VideoQuality
from livekit.protocol.rtc import (
    SignalResponse,
    SubscribedCodec,
    SubscribedQuality,
    SubscribedQualityUpdate,
)

from signaling.sfu.wishes import OFF
from signaling.strain import Yield

PAUSE_DELAY = 5.0  # seconds before a layer nobody takes is switched off: people scroll back
REPEAT, SELDOM = 1.0, 16.0  # seconds until the same is said again: at first, and at last


@dataclass(slots=True)
class _Told:
    top: int
    at: float
    repeat: float = REPEAT
    less_since: float | None = None


class Dynacast:
    """What publishers were told. More is asked for at once, less only after a delay, unless the
    machine is full.

    Wishes count, not what a narrow line lets through: else no line could become better. It is all
    said again now and then: a browser passes over what comes before it has finished publishing,
    and goes on with what it was told in its last room.
    """

    def __init__(self) -> None:
        self._told: dict[str, _Told] = {}

    def look(
        self, track_sid: str, wishes: Iterable[int], now: float, yields: Yield = Yield.NOTHING
    ) -> int | None:
        """The largest layer to announce now (OFF for none); None if nothing is to be said.

        A fresh track runs whole until somebody has had the time to ask for it.
        """
        top = max(wishes, default=OFF)
        told = self._told.get(track_sid)
        if told is None and top == OFF:
            return None
        if told is not None and top <= told.top:
            if top == told.top:
                told.less_since = None
            elif told.less_since is None:
                told.less_since = now
            delay = 0.0 if yields >= Yield.LARGE else PAUSE_DELAY
            if told.less_since is None or now - told.less_since < delay:
                return _again(told, now)
        self._told[track_sid] = _Told(top, now)
        return top

    def forget(self, track_sid: str) -> None:
        """The track has ended, or its publisher may have missed what it was told."""
        self._told.pop(track_sid, None)


def _again(told: _Told, now: float) -> int | None:
    if now - told.at < told.repeat:
        return None
    told.at, told.repeat = now, min(2 * told.repeat, SELDOM)
    return told.top


def announcement(track_sid: str, codec: str, top: int, layers: int) -> SignalResponse:
    """Tells a publisher to send the layers up to `top` of so many; the best means the whole."""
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
