"""Load balancing: assigns rooms to workers, and gives the restart backoff. Pure; times in seconds.

A room stays on its worker until the worker reports that it has ended, or the worker is lost.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass, field

SETTLED = 5.0  # a room placed this recently may not exist yet, so it does not count as ended
ROOM_ALLOWANCE = 0.1  # of a core, until a new room's own load shows
STARTS_WITHIN = 5.0  # a new worker gets rooms for this long before it is ready; requests wait
FIRST_BACKOFF, MAX_BACKOFF = 0.1, 10.0  # before forking a worker that keeps dying
STEADY = 10.0  # a worker that lived this long is forked again at once


@dataclass(slots=True)
class WorkerSlot:
    """One worker's slot: empty, starting or serving."""

    index: int
    started: float = -1.0  # -1: empty
    serving: bool = False
    load: float = 0.0  # of one core
    failures: int = 0  # deaths in a row, each soon after the start
    fresh: list[float] = field(default_factory=list)  # when rooms were placed here lately

    def usable(self, now: float) -> bool:
        return self.serving or (
            self.started >= 0 and self.failures <= 1 and now - self.started < STARTS_WITHIN
        )

    @property
    def backoff(self) -> float:
        """Seconds until the next start."""
        if self.failures <= 1:
            return 0.0
        return float(min(MAX_BACKOFF, FIRST_BACKOFF * 2 ** (self.failures - 2)))

    def expected(self, now: float) -> float:
        self.fresh = [at for at in self.fresh if now - at < 2 * SETTLED]
        return self.load + ROOM_ALLOWANCE * len(self.fresh)


@dataclass(slots=True)
class _Placed:
    index: int
    used: float


class Placement:
    """Assigns rooms to worker slots. The caller forks the workers and reports their state."""

    def __init__(self, workers: int) -> None:
        self.slots = [WorkerSlot(index) for index in range(workers)]
        self._rooms: dict[str, _Placed] = {}

    def __len__(self) -> int:
        return len(self._rooms)

    @property
    def serving(self) -> list[int]:
        return [slot.index for slot in self.slots if slot.serving]

    def owner(self, room: str) -> int | None:
        placed = self._rooms.get(room)
        return placed.index if placed else None

    def place(self, room: str, now: float) -> int | None:
        """Returns a room's worker, the least loaded for a new room; None if none is usable."""
        placed = self._rooms.get(room)
        if placed is None:
            slots = [slot for slot in self.slots if slot.usable(now)]
            if not slots:
                return None
            count = self._counts()
            # Small differences of load say nothing; then the number of rooms decides.
            best = min(
                slots,
                key=lambda slot: (
                    round(slot.expected(now) / ROOM_ALLOWANCE),
                    count.get(slot.index, 0),
                    slot.index,
                ),
            )
            best.fresh.append(now)
            placed = self._rooms[room] = _Placed(best.index, now)
        placed.used = now
        return placed.index

    def _counts(self) -> dict[int, int]:
        counts: dict[int, int] = {}
        for placed in self._rooms.values():
            counts[placed.index] = counts.get(placed.index, 0) + 1
        return counts

    def started(self, index: int, now: float) -> None:
        slot = self.slots[index]
        slot.started, slot.serving, slot.load, slot.fresh = now, False, 0.0, []

    def came_up(self, index: int) -> None:
        self.slots[index].serving = True

    def lost(self, index: int, now: float) -> tuple[list[str], float]:
        """Records a worker's death; returns its rooms and the time at which to restart it."""
        slot = self.slots[index]
        slot.failures = 0 if now - slot.started > STEADY else slot.failures + 1
        slot.started, slot.serving = -1.0, False
        rooms = [room for room, placed in self._rooms.items() if placed.index == index]
        for room in rooms:
            del self._rooms[room]
        return rooms, now + slot.backoff

    def reported(self, index: int, load: float, rooms: Collection[str], asked: float) -> list[str]:
        """Records a worker's health report; removes and returns the rooms that have ended."""
        self.slots[index].load = load
        here = [(room, p) for room, p in self._rooms.items() if p.index == index]
        ended = [r for r, p in here if r not in rooms and p.used < asked - SETTLED]
        for room in ended:
            del self._rooms[room]
        return ended
