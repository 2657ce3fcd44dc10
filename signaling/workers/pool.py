"""The worker pool: forks, checks and restarts workers, and assigns rooms to them.

A room stays on its worker until the worker reports that it has ended, or is lost.
"""

import asyncio
import contextlib
import json
import logging
import signal
import time
from collections.abc import Collection
from dataclasses import dataclass, field

from signaling.errors import LocalError
from signaling.shared.backoff import Backoff
from signaling.shared.tasks import spawn
from signaling.workers.fork_server import ForkServer
from signaling.workers.room_store import RoomStore
from signaling.workers.worker_handle import WorkerHandle

log = logging.getLogger(__name__)

HEALTH_CHECK_INTERVAL = 1.0  # seconds between polls of a worker's load and rooms
IDLE_CHECK_INTERVAL = 8.0  # the same while no worker has a room
STUCK_AFTER = 10.0  # a worker that has not answered for so long is replaced
STOP_SECONDS = 2.5  # for the workers to disconnect their clients
SETTLED = 5.0  # a room placed this recently may not exist yet, so it does not count as ended
ROOM_ALLOWANCE = 0.1  # of a core, until a new room's own load shows
STARTS_WITHIN = 5.0  # a new worker gets rooms for this long before it is ready; requests wait
BACKOFF = Backoff(0.1, 10.0)  # before forking a worker that keeps dying
STEADY = 10.0  # a worker that lived this long is forked again at once


class WorkerPool:
    """Runs the worker processes, restarts failed ones and finds the worker for each room."""

    def __init__(self, workers: int, fork_server: ForkServer) -> None:
        self.placement = Placement(workers)
        self.store = RoomStore()
        self.restarts = 0
        self._fork_server = fork_server
        self._workers: dict[int, WorkerHandle] = {}
        self._settled = asyncio.Event()  # some worker serves, or each has failed
        self._room_placed = asyncio.Event()
        self._monitoring: asyncio.Task[None] | None = None
        self._stopping = False
        self._ended = asyncio.Event()

    async def start(self) -> None:
        """Forks the workers and waits until one is ready. Raises LocalError if none starts."""
        for slot in self.placement.slots:
            self._fork(slot.index)
        await self._settled.wait()
        if not self.placement.serving:
            raise LocalError("no worker could start")
        self._monitoring = spawn(self._monitor())

    async def stop(self) -> None:
        """Stops the workers gracefully, then kills those that are left."""
        self._stopping = True
        if self._monitoring is not None:
            self._monitoring.cancel()
        for worker in list(self._workers.values()):
            if worker.ready is None:  # it has no clients yet
                worker.close()
                del self._workers[worker.index]
            worker.send_signal(signal.SIGTERM)
        if self._workers:
            try:
                async with asyncio.timeout(STOP_SECONDS):
                    await self._ended.wait()
            except TimeoutError:
                log.warning("workers killed: %s", sorted(self._workers))
        for worker in list(self._workers.values()):
            worker.close()

    @property
    def serving(self) -> list[WorkerHandle]:
        return [self._workers[index] for index in self.placement.serving]

    @property
    def usable(self) -> list[WorkerHandle]:
        """The workers that serve, and those just forked that soon will."""
        now = time.monotonic()
        return [self._workers[slot.index] for slot in self.placement.slots if slot.usable(now)]

    def of_room(self, room: str) -> WorkerHandle | None:
        """Returns the room's worker, or any usable worker if the room does not exist."""
        index = self.placement.owner(room)
        if index is not None:
            return self._workers.get(index)
        return next(iter(self.usable), None)

    def place(self, room: str) -> WorkerHandle | None:
        """Returns the room's worker, assigning one if needed; None if no worker is usable."""
        known = self.placement.owner(room) is not None
        index = self.placement.place(room, time.monotonic())
        worker = self._workers.get(index) if index is not None else None
        if worker is not None and not known:
            worker.restore(self.store.restored(room))
        self._room_placed.set()
        return worker

    def _fork(self, index: int) -> None:
        try:
            sock = self._fork_server.fork(index)
        except OSError:
            raise SystemExit(1) from None  # without the fork server no worker can be replaced
        self.placement.started(index, time.monotonic())
        self._workers[index] = WorkerHandle(index, sock, self._on_ready, self._on_end)

    def _on_ready(self, worker: WorkerHandle) -> None:
        seconds = time.monotonic() - self.placement.slots[worker.index].started
        log.info("worker %d serves, %.2f s after its fork", worker.index, seconds)
        self.placement.came_up(worker.index)
        self._note_start()

    def _note_start(self) -> None:
        slots = self.placement.slots
        if self.placement.serving or all(slot.failures > 1 for slot in slots):
            self._settled.set()

    def _on_end(self, worker: WorkerHandle) -> None:
        del self._workers[worker.index]
        if self._stopping:
            if not self._workers:
                self._ended.set()
            return
        now = time.monotonic()
        rooms, restart_at = self.placement.lost(worker.index, now)
        self.restarts += 1
        log.error("worker %d ended with %d rooms", worker.index, len(rooms))
        if restart_at <= now:
            self._fork(worker.index)
        else:
            asyncio.get_running_loop().call_later(restart_at - now, self._fork_later, worker.index)
        for room in rooms:
            if self.store.was_created(room):
                with contextlib.suppress(OSError):  # that worker has just died, too
                    self.place(room)
        self._note_start()

    def _fork_later(self, index: int) -> None:
        if not self._stopping:
            self._fork(index)

    async def _monitor(self) -> None:
        while True:
            if not len(self.placement):
                self._room_placed.clear()
                with contextlib.suppress(TimeoutError):
                    async with asyncio.timeout(IDLE_CHECK_INTERVAL - HEALTH_CHECK_INTERVAL):
                        await self._room_placed.wait()
            await asyncio.sleep(HEALTH_CHECK_INTERVAL)
            try:
                await asyncio.gather(*map(self._health_check, self.serving))
            except Exception:
                log.exception("the workers could not be looked after")

    async def _health_check(self, worker: WorkerHandle) -> None:
        asked_at = time.monotonic()
        try:
            answer = await worker.send_request("GET", "/load")
            report = json.loads(answer.body)
            cpu = float(report["cpu"])
            rooms = set(report["rooms"])
        except OSError, TimeoutError, ValueError, KeyError:
            if time.monotonic() - worker.heard > STUCK_AFTER:
                log.error("worker %d does not answer and is replaced", worker.index)
                worker.send_signal(signal.SIGKILL)
            return
        if self._workers.get(worker.index) is not worker:
            return
        load = (cpu - worker.cpu) / max(asked_at - worker.heard, HEALTH_CHECK_INTERVAL / 2)
        worker.cpu = cpu
        worker.heard = asked_at
        worker.overloaded = report["overload"]
        for room in self.placement.reported(worker.index, load, rooms, asked_at):
            self.store.forget(room)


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
        """The seconds to wait before restarting this worker, doubling with repeated crashes."""
        return BACKOFF.after(max(self.failures - 1, 0))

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
        placement = self._rooms.get(room)
        return placement.index if placement else None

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
        slot.started = now
        slot.serving = False
        slot.load = 0.0
        slot.fresh = []

    def came_up(self, index: int) -> None:
        self.slots[index].serving = True

    def lost(self, index: int, now: float) -> tuple[list[str], float]:
        """Records a worker's death; returns its rooms and the time at which to restart it."""
        slot = self.slots[index]
        slot.failures = 0 if now - slot.started > STEADY else slot.failures + 1
        slot.started = -1.0
        slot.serving = False
        rooms = [room for room, placed in self._rooms.items() if placed.index == index]
        for room in rooms:
            del self._rooms[room]
        return rooms, now + slot.backoff

    def reported(self, index: int, load: float, rooms: Collection[str], asked: float) -> list[str]:
        """Records a worker's health report; removes and returns the rooms that have ended."""
        self.slots[index].load = load
        worker_rooms = [
            (room, placement) for room, placement in self._rooms.items() if placement.index == index
        ]
        ended_rooms = [
            name
            for name, placement in worker_rooms
            if name not in rooms and placement.used < asked - SETTLED
        ]
        for room in ended_rooms:
            del self._rooms[room]
        return ended_rooms
