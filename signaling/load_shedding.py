"""Load shedding: measures the process's lag and decides which video to reduce or drop. Pure."""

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
        self.behind = self._last_lag = 0.0
        self.overrun = self.crowded = False
        self._level_changed_at = float("-inf")
        self._relieved_since: float | None = None
        self._backoff = dict.fromkeys(ShedLevel, FIRST_BACKOFF)  # before each level is left
        self._recovered_at = float("-inf")
        self._recovery_samples = SPREAD

    def for_room(self, room: int, rooms: int) -> LoadState:
        """Returns the load state for the room at this index; rooms recover one after another."""
        awaits_recovery = room * SPREAD > self._recovery_samples * rooms
        return LoadState(
            ShedLevel(self.shed_level + awaits_recovery), self.late, self.overrun, self.crowded
        )

    @property
    def late(self) -> bool:
        """Whether this process lags enough for that to be mistaken for network delay."""
        return self.behind > RECOVER_LAG

    def update(self, behind: float, now: float) -> ShedLevel:
        """Takes a sample of the lag, in seconds, and returns the new shedding level."""
        self.behind += (min(behind, MAX_SAMPLE) - self.behind) * WEIGHT
        self._track_relief(now)
        overran_twice = min(behind, self._last_lag) > OVERRUN_LAG
        self._last_lag = behind
        self.overrun = overran_twice or (self.overrun and behind > SHED_LAG)
        if self.overrun:
            while self.shed_level < ShedLevel.LOW_LAYER_ONLY:
                self._shed(now)
        elif self.behind > SHED_LAG:
            max_level = (
                ShedLevel.LOW_LAYER_ONLY if self.behind > SEVERE_LAG else ShedLevel.SPEAKERS_ONLY
            )
            if self.shed_level < max_level and now - self._level_changed_at >= STEP_INTERVAL:
                self._shed(now)
        elif self.shed_level and self._relieved_since is not None:
            self._recover_if_due(self._relieved_since, now)
        if now - self._level_changed_at > MAX_BACKOFF:  # the current level is stable
            self._backoff |= {step: FIRST_BACKOFF for step in ShedLevel if step > self.shed_level}
        return self.shed_level

    def _track_relief(self, now: float) -> None:
        """Notes since when the lag has been low enough to restore video."""
        # Recordings recover at a lag that is still too high for members' video to recover.
        is_recording_reduced = (
            self.shed_level + (self._recovery_samples < SPREAD) >= ShedLevel.NO_HIGH_LAYER
        )
        is_relieved = self.behind <= (SHED_LAG if is_recording_reduced else RECOVER_LAG)
        if not is_relieved:
            self._relieved_since = None
        elif self._relieved_since is None:
            self._relieved_since = now
        self._recovery_samples += is_relieved

    def _recover_if_due(self, relieved_since: float, now: float) -> None:
        """Goes down one level once its backoff has passed and all rooms have made the last step."""
        calm_seconds = now - max(relieved_since, self._level_changed_at)
        if calm_seconds >= self._backoff[self.shed_level] and self._recovery_samples >= SPREAD:
            self.shed_level = ShedLevel(self.shed_level - 1)
            self._level_changed_at = self._recovered_at = now
            self._recovery_samples = 0

    def _shed(self, now: float) -> None:
        """Reduces video by one more level; doubles that level's backoff if recovery failed."""
        self.shed_level = ShedLevel(self.shed_level + 1)
        if now - self._recovered_at < MAX_BACKOFF:
            self._backoff[self.shed_level] = min(
                MAX_BACKOFF, max(SECOND_BACKOFF, self._backoff[self.shed_level] * 2)
            )
            self._recovered_at = float("-inf")
        self._level_changed_at = now
        self._recovery_samples = SPREAD
