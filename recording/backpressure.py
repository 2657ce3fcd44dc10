"""How large the recorder takes cameras: smaller while it cannot keep up, so that it misses nothing.

Pure: how far it is behind and the time go in, a layer comes out."""

LARGEST = 2  # of the layers, as LiveKit numbers qualities
MAX_LAG, RECOVER_LAG = 1.0, 0.25  # seconds that packets lie unread
STEP_INTERVAL = 1.0  # seconds until a step shows
# Seconds of relief before pictures grow, however often in vain: if the recorder stayed modest, an
# engine on the same machine would give the spare time to the members' pictures.
RECOVER_AFTER = 3.0


class Backpressure:
    def __init__(self) -> None:
        self.layer = LARGEST
        self._last = 0.0
        self._stepped = self._troubled = float("-inf")

    def update(self, behind: float, now: float) -> int:
        """Several times a second; one stall is no lasting one."""
        lasting, self._last = min(behind, self._last), behind
        if lasting > RECOVER_LAG:
            self._troubled = now
        if lasting > MAX_LAG and self.layer and now - self._stepped >= STEP_INTERVAL:
            self.layer, self._stepped = self.layer - 1, now
        elif self.layer < LARGEST and now - max(self._troubled, self._stepped) >= RECOVER_AFTER:
            self.layer, self._stepped = self.layer + 1, now
        return self.layer
