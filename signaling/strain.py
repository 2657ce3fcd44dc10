"""How far this process is behind its media, and which pictures give way for that. Pure."""

from __future__ import annotations

from enum import IntEnum
from typing import NamedTuple

WEIGHT = 0.1  # of each look, twenty of which come in a second
MOST = 0.25  # seconds that one look may add: a single stall is no lasting one
STRAINED = 0.06  # seconds behind, on average: more waits than a burst of keyframes
RELIEVED = 0.03  # two cores that are four fifths busy are some 0.01 behind
DIRE = 0.15  # on average, though members hardly get a picture: what comes in is too much
OVERRUN = 0.5  # seconds behind at which the port is about to lose media: no time for steps
TELLS = 1.0  # seconds until a step shows in how far we are behind
# Seconds of relief before pictures grow again: at first, after one attempt in vain, at most.
PATIENCE, AGAIN, LONGEST = 1.5, 4.0, 60.0
SPREAD = 25  # relieved looks over which rooms grow in turn: all at once might overrun the port


class Yield(IntEnum):
    """What gives way. Sound never does, and a recorder never loses a picture."""

    NOTHING = 0
    LISTENERS = 1  # who does not speak is seen small
    SIZE = 2  # everybody is
    PICTURES = 3  # only who speaks is seen, small
    LARGE = 4  # cameras leave out their large layer, and are recorded in the middle one
    MIDDLE = 5  # they send only the smallest

    def cap(self, layer: int) -> int:
        """The best that is still sent of the layers up to this one."""
        return layer if self < Yield.LARGE else min(layer, Yield.MIDDLE - self)


class Pressure(NamedTuple):
    """The strain as one room bears it."""

    yields: Yield = Yield.NOTHING
    late: bool = False
    overrun: bool = False


class Strain:
    """`look` is asked every round with how far behind the process is, in seconds."""

    def __init__(self) -> None:
        self.yields = Yield.NOTHING
        self.behind = self._last = 0.0
        self.overrun = False
        self._stepped = float("-inf")
        self._relieved_since: float | None = None
        self._patience = dict.fromkeys(Yield, PATIENCE)  # before each step is left upwards
        self._grew = float("-inf")
        self._grown = SPREAD

    def on(self, room: int, rooms: int) -> Pressure:
        """For one of so many rooms, counted from 0."""
        waits = room * SPREAD > self._grown * rooms
        return Pressure(Yield(self.yields + waits), self.late, self.overrun)

    @property
    def late(self) -> bool:
        """Whether what lines seem to delay may have waited here."""
        return self.behind > RELIEVED

    def look(self, behind: float, now: float) -> Yield:
        self.behind += (min(behind, MOST) - self.behind) * WEIGHT
        # Recordings grow again on a machine that is still too late for members' pictures to.
        recorded_small = self.yields + (self._grown < SPREAD) >= Yield.LARGE
        relieved = self.behind <= (STRAINED if recorded_small else RELIEVED)
        if not relieved:
            self._relieved_since = None
        elif self._relieved_since is None:
            self._relieved_since = now
        self._grown += relieved
        twice, self._last = min(behind, self._last) > OVERRUN, behind
        self.overrun = twice or (self.overrun and behind > STRAINED)
        if self.overrun:
            while self.yields < Yield.MIDDLE:
                self._give(now)
        elif self.behind > STRAINED:
            last = Yield.MIDDLE if self.behind > DIRE else Yield.PICTURES
            if self.yields < last and now - self._stepped >= TELLS:
                self._give(now)
        elif self.yields and self._relieved_since is not None:
            waited = now - max(self._relieved_since, self._stepped)
            if waited >= self._patience[self.yields] and self._grown >= SPREAD:
                self.yields = Yield(self.yields - 1)
                self._stepped = self._grew = now
                self._grown = 0
        if now - self._stepped > LONGEST:  # this step has held
            self._patience |= {step: PATIENCE for step in Yield if step > self.yields}
        return self.yields

    def _give(self, now: float) -> None:
        """What was too much when it last grew is tried again only after a longer while; the
        steps below it, which held, come back as soon as ever."""
        self.yields = Yield(self.yields + 1)
        if now - self._grew < LONGEST:
            self._patience[self.yields] = min(LONGEST, max(AGAIN, self._patience[self.yields] * 2))
            self._grew = float("-inf")
        self._stepped, self._grown = now, SPREAD
