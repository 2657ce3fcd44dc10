"""How far this process is behind its media, and which pictures give way for that. Pure."""

from __future__ import annotations

from enum import IntEnum
from typing import NamedTuple

WEIGHT = 0.1  # of each look, twenty of which come in a second
MAX_SAMPLE = 0.25  # seconds that one look may add: a single stall is no lasting one
SHED_LAG = 0.06  # seconds behind, on average: more waits than a burst of keyframes
RECOVER_LAG = 0.03  # two cores that are four fifths busy are some 0.01 behind
SEVERE_LAG = 0.15  # on average, though members hardly get a picture: what comes in is too much
OVERRUN_LAG = 0.5  # seconds behind at which the port is about to lose media: no time for steps
STEP_INTERVAL = 1.0  # seconds until a step shows in how far we are behind
# Seconds of relief before pictures grow again: at first, after one attempt in vain, at most.
FIRST_BACKOFF, SECOND_BACKOFF, MAX_BACKOFF = 1.5, 4.0, 60.0
SPREAD = 25  # relieved looks over which rooms grow in turn: all at once might overrun the port


class ShedLevel(IntEnum):
    """What gives way. Sound never does, and a recorder never loses a picture."""

    NONE = 0
    SMALL_LISTENERS = 1  # who does not speak is seen small
    SMALL_ALL = 2  # everybody is
    SPEAKERS_ONLY = 3  # only who speaks is seen, small
    NO_HIGH_LAYER = 4  # cameras leave out their large layer, and are recorded in the middle one
    LOW_LAYER_ONLY = 5  # they send only the smallest

    def cap(self, layer: int) -> int:
        """The best that is still sent of the layers up to this one."""
        return (
            layer if self < ShedLevel.NO_HIGH_LAYER else min(layer, ShedLevel.LOW_LAYER_ONLY - self)
        )


class LoadState(NamedTuple):
    """The strain as one room bears it."""

    shed_level: ShedLevel = ShedLevel.NONE
    late: bool = False
    overrun: bool = False


class LoadShedder:
    """`look` is asked every round with how far behind the process is, in seconds."""

    def __init__(self) -> None:
        self.shed_level = ShedLevel.NONE
        self.behind = self._last = 0.0
        self.overrun = False
        self._stepped = float("-inf")
        self._relieved_since: float | None = None
        self._backoff = dict.fromkeys(ShedLevel, FIRST_BACKOFF)  # before each step is left upwards
        self._grew = float("-inf")
        self._grown = SPREAD

    def for_room(self, room: int, rooms: int) -> LoadState:
        """For one of so many rooms, counted from 0."""
        waits = room * SPREAD > self._grown * rooms
        return LoadState(ShedLevel(self.shed_level + waits), self.late, self.overrun)

    @property
    def late(self) -> bool:
        """Whether what lines seem to delay may have waited here."""
        return self.behind > RECOVER_LAG

    def update(self, behind: float, now: float) -> ShedLevel:
        self.behind += (min(behind, MAX_SAMPLE) - self.behind) * WEIGHT
        # Recordings grow again on a machine that is still too late for members' pictures to.
        recorded_small = self.shed_level + (self._grown < SPREAD) >= ShedLevel.NO_HIGH_LAYER
        relieved = self.behind <= (SHED_LAG if recorded_small else RECOVER_LAG)
        if not relieved:
            self._relieved_since = None
        elif self._relieved_since is None:
            self._relieved_since = now
        self._grown += relieved
        twice, self._last = min(behind, self._last) > OVERRUN_LAG, behind
        self.overrun = twice or (self.overrun and behind > SHED_LAG)
        if self.overrun:
            while self.shed_level < ShedLevel.LOW_LAYER_ONLY:
                self._shed(now)
        elif self.behind > SHED_LAG:
            last = ShedLevel.LOW_LAYER_ONLY if self.behind > SEVERE_LAG else ShedLevel.SPEAKERS_ONLY
            if self.shed_level < last and now - self._stepped >= STEP_INTERVAL:
                self._shed(now)
        elif self.shed_level and self._relieved_since is not None:
            waited = now - max(self._relieved_since, self._stepped)
            if waited >= self._backoff[self.shed_level] and self._grown >= SPREAD:
                self.shed_level = ShedLevel(self.shed_level - 1)
                self._stepped = self._grew = now
                self._grown = 0
        if now - self._stepped > MAX_BACKOFF:  # this step has held
            self._backoff |= {step: FIRST_BACKOFF for step in ShedLevel if step > self.shed_level}
        return self.shed_level

    def _shed(self, now: float) -> None:
        """What was too much when it last grew is tried again only after a longer while; the
        steps below it, which held, come back as soon as ever."""
        self.shed_level = ShedLevel(self.shed_level + 1)
        if now - self._grew < MAX_BACKOFF:
            self._backoff[self.shed_level] = min(
                MAX_BACKOFF, max(SECOND_BACKOFF, self._backoff[self.shed_level] * 2)
            )
            self._grew = float("-inf")
        self._stepped, self._grown = now, SPREAD
