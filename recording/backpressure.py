"""Recorder backpressure: asks for smaller simulcast layers while the recorder lags, so that it
loses no packets.

Pure: the lag and the time go in, a layer comes out.
"""

LARGEST = 2  # the largest simulcast layer, in LiveKit's numbering
MAX_LAG = 1.0  # seconds that packets wait unread
RECOVER_LAG = 0.25  # a lag above this many seconds delays the return to a larger layer
STEP_INTERVAL = 1.0  # seconds until a step shows in the lag
# Seconds without lag before a larger layer is tried, with no backoff: if the recorder kept to small
# layers, an engine on the same machine would spend the freed time on the members' video.
RECOVER_AFTER = 3.0


class Backpressure:
    def __init__(self) -> None:
        self.layer = LARGEST
        self._previous_lag = 0.0
        self._last_step_at = self._last_lag_at = float("-inf")

    def update(self, behind: float, now: float) -> int:
        """Returns the simulcast layer to record, given the recorder's lag in seconds.

        Call several times a second; a single stall is ignored.
        """
        lasting_lag = min(behind, self._previous_lag)
        self._previous_lag = behind
        if lasting_lag > RECOVER_LAG:
            self._last_lag_at = now
        if lasting_lag > MAX_LAG and self.layer and now - self._last_step_at >= STEP_INTERVAL:
            self.layer = self.layer - 1
            self._last_step_at = now
        elif (
            self.layer < LARGEST
            and now - max(self._last_lag_at, self._last_step_at) >= RECOVER_AFTER
        ):
            self.layer = self.layer + 1
            self._last_step_at = now
        return self.layer
