"""Load shedding: measures the process's lag and decides which video to reduce or drop. Pure."""

from __future__ import annotations

from enum import IntEnum
from typing import NamedTuple

WEIGHT = 0.1  # of each sample in the moving average; there are twenty a second
MAX_SAMPLE = 0.25  # seconds that one sample may count: a single stall is no overload
SHED_LAG = 0.06  # seconds of average lag: more than a burst of keyframes causes
RECOVER_LAG = 0.03  # two cores that are four fifths busy lag by about 0.01
SEVERE_LAG = 0.15  # average lag although members get hardly any video: too much comes in
OVERRUN_LAG = 0.5  # seconds of lag at which the socket is about to overflow: shed all at once
STEP_INTERVAL = 1.0  # seconds until a step shows in the lag
# Seconds without lag before a level is left: at first, after one failed attempt, at most.
FIRST_BACKOFF = 1.5
SECOND_BACKOFF = 4.0
MAX_BACKOFF = 60.0
SPREAD = 25  # samples over which rooms recover one by one: all at once might overflow the socket


class ShedLevel(IntEnum):
    """How far video is reduced under overload. Audio is kept, and recorders keep every video."""

    NONE = 0
    SMALL_LISTENERS = 1  # participants who do not speak are seen in the smallest layer
    SMALL_ALL = 2  # everybody is seen in the smallest layer
    SPEAKERS_ONLY = 3  # only speakers are seen, in the smallest layer
    NO_HIGH_LAYER = 4  # cameras leave out their large layer, and are recorded in the middle one
    LOW_LAYER_ONLY = 5  # they send only the smallest

    @property
    def audio_samples(self) -> int:
        """The Opus samples that members get in one packet: as sent (0), then 60 and 120 ms."""
        return 2880 * min(self, ShedLevel.SMALL_ALL)

    def cap(self, layer: int) -> int:
        """Limits a simulcast layer to the largest that cameras still send at this level."""
        return (
            layer if self < ShedLevel.NO_HIGH_LAYER else min(layer, ShedLevel.LOW_LAYER_ONLY - self)
        )


class LoadState(NamedTuple):
    """The server's overload indicators and level of video reduction for one room."""

    shed_level: ShedLevel = ShedLevel.NONE
    late: bool = False
    overrun: bool = False
    crowded: bool = False  # healthy links are serviced less often


class LoadShedder:
    """Chooses the shedding level from the process's lag, which `update` gets at every tick."""

    def __init__(self) -> None:
        self.shed_level = ShedLevel.NONE
        self.behind = self._last = 0.0
        self.overrun = self.crowded = False
        self._stepped = float("-inf")
        self._relieved_since: float | None = None
        self._backoff = dict.fromkeys(ShedLevel, FIRST_BACKOFF)  # before each level is left
        self._grew = float("-inf")
        self._grown = SPREAD

    def for_room(self, room: int, rooms: int) -> LoadState:
        """Returns the load state for the room at this index; rooms recover one after another."""
        waits = room * SPREAD > self._grown * rooms
        return LoadState(ShedLevel(self.shed_level + waits), self.late, self.overrun, self.crowded)

    @property
    def late(self) -> bool:
        """Whether this process lags enough for that to be mistaken for network delay."""
        return self.behind > RECOVER_LAG

    def update(self, behind: float, now: float) -> ShedLevel:
        self.behind += (min(behind, MAX_SAMPLE) - self.behind) * WEIGHT
        # Recordings recover at a lag that is still too high for members' video to recover.
        recorded_small = self.shed_level + (self._grown < SPREAD) >= ShedLevel.NO_HIGH_LAYER
        relieved = self.behind <= (SHED_LAG if recorded_small else RECOVER_LAG)
        if not relieved:
            self._relieved_since = None
        elif self._relieved_since is None:
            self._relieved_since = now
        self._grown += relieved
        twice = min(behind, self._last) > OVERRUN_LAG
        self._last = behind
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
        """Reduces video by one more level; doubles that level's backoff if recovery failed."""
        self.shed_level = ShedLevel(self.shed_level + 1)
        if now - self._grew < MAX_BACKOFF:
            self._backoff[self.shed_level] = min(
                MAX_BACKOFF, max(SECOND_BACKOFF, self._backoff[self.shed_level] * 2)
            )
            self._grew = float("-inf")
        self._stepped = now
        self._grown = SPREAD
