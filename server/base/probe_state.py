"""The state that one process keeps between health checks."""

from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any

import structlog

log = structlog.get_logger()

RECORDER_SILENCE = timedelta(seconds=5)  # a running recorder is seen at least every 3 seconds


CLOCK_STEP = 5.0  # seconds; a smaller step is a normal clock correction


@dataclass(slots=True)
class ProbeState:
    storage: tuple[datetime, str] | None = None  # time and result of the last blob store check
    recorder_seen: datetime | None = None  # when a recorder last asked this process
    peers_seen: dict[str, datetime] = field(default_factory=dict)  # until the monitor stores them
    disks_refuse: dict[str, tuple[datetime, str]] = field(default_factory=dict)  # by recorder
    overloaded_at: datetime | None = None  # the latest overload that engine or recorder reported
    media_clock_offset: float = 0.0  # seconds by which the media engine's clock is ahead
    listening_since: datetime | None = None
    clocks: tuple[datetime, float] | None = None  # wall and monotonic clock, read together
    jumped: tuple[datetime, float] | None = None
    certificates: tuple[datetime, list[int], list[Any]] | None = None  # at which file times
    trust_files: tuple[dict[str, int], tuple[str, ...]] = ({}, ())  # change times; the bad ones

    def record_recorder_status(self, recorder: str, problem: str, now: datetime) -> None:
        """Records that a recorder is polling, and the disk status that it reports."""
        self.recorder_seen = now
        reports = {**self.disks_refuse, recorder: (now, problem)}
        recent = {name: last for name, last in reports.items() if now - last[0] < RECORDER_SILENCE}
        self.disks_refuse = {name: last for name, last in recent.items() if last[1]}

    def record_overload(self, ago: str, now: datetime) -> None:
        """Records that the media engine or recorder was overloaded `ago` seconds ago, if given."""
        if ago.isascii() and ago.isdigit() and len(ago) < 9:
            at = now - timedelta(seconds=int(ago))
            self.overloaded_at = max(at, self.overloaded_at or at)

    def recorder_problem(self) -> str:
        """Returns a disk problem that any running recorder has reported, or ""."""
        return next((problem for _, problem in self.disks_refuse.values()), "")

    def detect_clock_step(self, now: datetime, monotonic: float) -> None:
        """Detects a step of the wall clock against the monotonic clock."""
        if self.clocks is not None:
            before, then = self.clocks
            step = (now - before).total_seconds() - (monotonic - then)
            if abs(step) > CLOCK_STEP:
                log.warning("clock_jumped", seconds=round(step, 1))
                self.jumped = (now, step)
        self.clocks = (now, monotonic)
