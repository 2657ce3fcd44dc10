"""CPU load check that pauses transcription, so that media and votes have priority."""

import os
import time
from pathlib import Path

MIN_IDLE_CORES = 0.3  # of a core, left over by all others
SAMPLE_SECONDS = 2.0  # seconds


class CpuLoad:
    """Detects when other processes need the CPU, so that transcription can pause."""

    def __init__(self) -> None:
        self._since, self._spare, self._busy = time.monotonic(), _spare_seconds(), False

    def busy(self) -> bool:
        now = time.monotonic()
        if now - self._since >= SAMPLE_SECONDS:
            spare = _spare_seconds()
            self._busy = spare - self._spare < MIN_IDLE_CORES * (now - self._since)
            self._since, self._spare = now, spare
        return self._busy


def _spare_seconds() -> float:
    """CPU time that is idle, in I/O wait, or ours and our decoders'. If unknown, one core."""
    try:
        idle, waiting = Path("/proc/stat").read_text().split(maxsplit=6)[4:6]
    except OSError:
        return time.monotonic()
    return (int(idle) + int(waiting)) / os.sysconf("SC_CLK_TCK") + sum(os.times()[:4])
