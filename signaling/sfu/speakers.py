"""Active speaker detection from the audio levels (RFC 6464) in each packet. Pure."""

from dataclasses import dataclass

WINDOW = 0.4  # seconds over which levels are gathered
THRESHOLD = 40  # -dBov: louder than this counts as speech
SHARE = 0.3  # part of a window's packets, which last 20 to 120 ms, that must be speech
MIN_LOUD = 2  # packets; a single one is a click
SMOOTHING = 0.5


@dataclass(frozen=True, slots=True)
class Speaker:
    """A participant's speaking state, with a loudness `level` from 0 to 1."""

    sid: str
    level: float
    active: bool


class _Meter:
    __slots__ = ("active", "level", "loud", "packets", "peak")

    def __init__(self) -> None:
        self.packets = self.loud = 0
        self.peak = 127
        self.level = 0.0
        self.active = False


class Speakers:
    """Detects active speakers from each participant's audio levels."""

    def __init__(self) -> None:
        self._meters: dict[str, _Meter] = {}
        self._next = 0.0

    def level(self, sid: str, decibels: int) -> None:
        """Adds one packet's audio level in -dBov, from 0 (loudest) to 127 (silence)."""
        meter = self._meters.get(sid)
        if meter is None:
            meter = self._meters[sid] = _Meter()
        meter.packets += 1
        if decibels <= THRESHOLD:
            meter.loud += 1
        meter.peak = min(meter.peak, decibels)

    def forget(self, sid: str) -> None:
        self._meters.pop(sid, None)

    def current(self) -> list[Speaker]:
        return [Speaker(sid, m.level, True) for sid, m in self._meters.items() if m.active]

    def changes(self, now: float) -> list[Speaker]:
        """Returns the speakers whose state or level has changed since the last window."""
        if now < self._next:
            return []
        self._next = now + WINDOW
        updates = []
        for sid, meter in self._meters.items():
            is_speaking = meter.loud >= max(MIN_LOUD, SHARE * meter.packets)
            loudness = max(0.0, 1 - meter.peak / THRESHOLD) ** 0.5 if is_speaking else 0.0
            level = meter.level + SMOOTHING * (loudness - meter.level)
            was_active = meter.active
            meter.active = is_speaking or level > 0.15
            # Steps of an eighth keep the announcements few.
            rounded_level = round(level * 8) / 8
            if meter.active and (not was_active or rounded_level != round(meter.level * 8) / 8):
                updates.append(Speaker(sid, max(rounded_level, 0.125), True))
            elif was_active and not meter.active:
                updates.append(Speaker(sid, 0.0, False))
            meter.level = level if meter.active else 0.0
            meter.packets = meter.loud = 0
            meter.peak = 127
        return updates
