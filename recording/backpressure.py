"""Recorder backpressure: asks for smaller simulcast layers while the recorder lags, so that it
loses no packets.

Pure: the lag and the time go in, a layer comes out.
"""

LARGEST = 2  # the largest simulcast layer, in LiveKit's numbering
MAX_LAG = 1.0  # seconds that packets wait unread
RECOVER_LAG = 0.25  # likewise
STEP_INTERVAL = 1.0  # seconds until a step shows in the lag
# Seconds without lag before a larger layer is tried, with no backoff: if the recorder kept to small
# layers, an engine on the same machine would spend the freed time on the members' video.
RECOVER_AFTER = 3.0


class Backpressure:
    def __init__(self) -> None:
        self.layer = LARGEST
        self._last = 0.0
        self._stepped = self._troubled = float("-inf")

    def update(self, behind: float, now: float) -> int:
        """Returns the simulcast layer to record, given the recorder's lag in seconds.

        Call several times a second; a single stall is ignored.
        """
        lasting = min(behind, self._last)
        self._last = behind
        if lasting > RECOVER_LAG:
            self._troubled = now
        if lasting > MAX_LAG and self.layer and now - self._stepped >= STEP_INTERVAL:
            self.layer = self.layer - 1
            self._stepped = now
        elif self.layer < LARGEST and now - max(self._troubled, self._stepped) >= RECOVER_AFTER:
            self.layer = self.layer + 1
            self._stepped = now
        return self.layer
