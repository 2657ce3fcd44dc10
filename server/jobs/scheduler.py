"""Job scheduler: runs each named job when a change wakes it or when it is due."""

import asyncio
from collections.abc import Awaitable, Callable, Collection, Sequence
from contextlib import aclosing, suppress
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from functools import partial
from typing import NamedTuple

import structlog

from server.base.errors import Refused
from server.jobs import queries
from server.store import changes, notifications
from server.store.changes import Change
from server.store.core import CoreServices
from server.store.tables.ops import JobStatus
from signaling.shared.backoff import Backoff
from signaling.shared.tasks import spawn

BACKOFF = Backoff(0.5, 30.0)
SAVE_INTERVAL = 60.0  # seconds; a failure or a recovery is saved at once
SAVE_DELAY = 1.0  # seconds, so that jobs that end together are saved together
FALLBACK_POLL_INTERVAL = 0.5  # seconds, while change notifications do not work
LISTEN_RETRY = 10.0  # seconds
STANDBY_POLL_INTERVAL = 10.0  # seconds; only the leader gets change notifications
PARTS_PER_INTERVAL = 10  # a job with more parts is woken less often than its `min_interval`
log = structlog.get_logger()

Run = Callable[..., Awaitable[datetime | None]]


@dataclass(frozen=True, slots=True)
class Job:
    """A named background job.

    `run` does the work that is due. It may return when it is next due, by the services' clock.
    It must be idempotent, and may be cancelled at any await.

    `parts` names independent parts of the work, such as peers. Once there are two, `run(part)` is
    called for each in a task and on a timer of its own, so that a slow part delays no other.
    """

    name: str
    run: Run
    woken_by: Sequence[str] = ()  # tables; the job's own writes do not wake it
    max_interval: float = 300.0  # seconds from one run to the next when nothing wakes it
    min_interval: float = 1.0  # seconds; wake-ups within this time become one run
    parts: Callable[[], Awaitable[Collection[str]]] | None = None
    shared: bool = False  # every worker runs it, so `run` must claim its work in the database


class _RunState(NamedTuple):
    failures: int  # in a row
    due_at: datetime


class _Outcome(NamedTuple):
    """The part of a job's status whose change is saved at once."""

    never_succeeded: bool
    is_failing: bool
    last_error: str


class Scheduler:
    """Runs every job in a task of its own, so that a slow or failing job delays no other."""

    def __init__(self, services: CoreServices, jobs: Sequence[Job]) -> None:
        self.jobs = {job.name: job for job in jobs}
        self._database = services.database
        self._clock = services.clock
        self._woken = {name: asyncio.Event() for name in self.jobs}
        self._statuses: dict[str, JobStatus] = {}
        # By job name, then by part name. The part None stands for the job itself.
        self._runs: dict[str, dict[str | None, _RunState]] = {}
        self._save_now = asyncio.Event()
        self._listening = self._running = False

    async def run(self) -> None:
        """Runs the jobs until it is cancelled, and returns only when all have stopped.

        Every job runs once at the start, because nobody may have listened until now.
        """
        saved_statuses = {row.name: row for row in await self._database.read(queries.all_statuses)}
        now = self._clock()
        self._statuses = {
            name: saved_statuses.get(name) or JobStatus(name, now) for name in self.jobs
        }
        self._runs = {
            name: {None: _RunState(row.failures, now)} for name, row in self._statuses.items()
        }
        self._listening = False
        self._save_now.set()
        self._running = True
        try:
            async with asyncio.TaskGroup() as tasks:
                tasks.create_task(self._listen())
                tasks.create_task(self._save_statuses())
                for job in self.jobs.values():
                    tasks.create_task(self._start(job), name=f"job {job.name}")
        finally:
            self._running = False

    async def run_shared(self) -> None:
        """Runs the shared jobs while this worker is not the leader, until it is cancelled."""
        while True:
            await asyncio.sleep(STANDBY_POLL_INTERVAL)
            for job in self.jobs.values():
                if job.shared:
                    await self._run_while_due(job)

    async def _run_while_due(self, job: Job) -> None:
        try:
            while not self._running:
                due_at = await job.run()
                if due_at is None or due_at > self._clock():
                    return
        except Exception:
            log.exception("job_failed", job=job.name)

    def wake(self, *names: str) -> None:
        """Makes these jobs due now; without names, all."""
        for name in names or self.jobs:
            self._woken[name].set()

    async def _start(self, job: Job) -> None:
        changes.current_writer.set(job.name)
        parts: dict[str, asyncio.Event] = {}

        async def run_or_wake_parts() -> datetime | None:
            names = await job.parts() if job.parts else ()
            if len(names) < 2 and not parts:
                return await job.run()
            for name in set(names) - parts.keys():
                parts[name] = asyncio.Event()
                tasks.create_task(self._repeat(job, name, partial(job.run, name), parts[name]))
            for wake_event in parts.values():
                wake_event.set()
            await asyncio.sleep(job.min_interval * len(parts) / PARTS_PER_INTERVAL)
            return None

        async with asyncio.TaskGroup() as tasks:
            await self._repeat(job, None, run_or_wake_parts, self._woken[job.name])

    async def _repeat(
        self, job: Job, part: str | None, run: Run, wake_event: asyncio.Event
    ) -> None:
        loop = asyncio.get_running_loop()
        while True:
            wake_event.clear()
            loop_start = loop.time()
            started_at = self._clock()
            await _wait(wake_event, await self._run_once(job, part, run))
            # The loop's time counts too, because the services' clock can step back.
            elapsed_seconds = max(
                loop.time() - loop_start, (self._clock() - started_at).total_seconds()
            )
            await asyncio.sleep(job.min_interval - elapsed_seconds)

    async def _run_once(self, job: Job, part: str | None, run: Run) -> float:
        """Runs the job or a part, and records the outcome. Returns the seconds until it is due."""
        runs = self._runs[job.name]
        delay = job.max_interval
        failures = 0
        try:
            due_at = await run()
        except Exception as error:
            log.exception("job_failed", job=job.name)
            now = self._clock()
            old_status = self._statuses[job.name]
            new_status = replace(old_status, last_error_at=now, last_error=_error_name(error))
            failures = runs[part].failures + 1 if part in runs else 1
            delay = BACKOFF.after(failures)
        else:
            now = self._clock()
            old_status = self._statuses[job.name]
            new_status = replace(old_status, last_success_at=now)
            if due_at is not None:
                delay = min(delay, max(0.0, (due_at - now).total_seconds()))
        runs[part] = _RunState(failures, now + timedelta(seconds=delay))
        new_status = replace(
            new_status,
            failures=max(state.failures for state in runs.values()),
            due_at=min(state.due_at for state in runs.values()),
        )
        self._statuses[job.name] = new_status
        if _outcome(new_status) != _outcome(old_status):
            self._save_now.set()
        return delay

    async def _save_statuses(self) -> None:
        while True:
            await _wait(self._save_now, SAVE_INTERVAL)
            await asyncio.sleep(SAVE_DELAY)
            self._save_now.clear()
            try:
                await self._database.write(queries.replace_all, list(self._statuses.values()))
            except Exception as error:
                log.warning("job_status_not_saved", reason=_error_name(error))

    async def _listen(self) -> None:
        """Wakes jobs by change notifications, and by polling while those do not work."""
        poller = spawn(self._poll_until_listening())
        try:
            while True:
                try:
                    listener = notifications.listen_for_changes(self._database, self._on_listening)
                    async with aclosing(listener):
                        async for change in listener:
                            self._on_change(change)
                except Exception as error:
                    log.warning("not_listening", reason=_error_name(error))
                self._listening = False
                if poller.done():
                    poller = spawn(self._poll_until_listening())
                await asyncio.sleep(LISTEN_RETRY)
        finally:
            poller.cancel()

    async def _poll_until_listening(self) -> None:
        while not self._listening:
            self._wake_listeners()
            await asyncio.sleep(FALLBACK_POLL_INTERVAL)

    async def _on_listening(self) -> None:
        if not self._listening:
            self._listening = True
            self._wake_listeners()

    def _wake_listeners(self) -> None:
        for job in self.jobs.values():
            if job.woken_by:
                self.wake(job.name)

    def _on_change(self, change: Change) -> None:
        for job in self.jobs.values():
            if job.name != change.writer and not change.topics.isdisjoint(job.woken_by):
                self.wake(job.name)


async def _wait(event: asyncio.Event, seconds: float) -> None:
    with suppress(TimeoutError):
        async with asyncio.timeout(seconds):
            await event.wait()


def _outcome(status: JobStatus) -> _Outcome:
    return _Outcome(status.last_success_at is None, status.failures > 0, status.last_error)


def _error_name(error: Exception) -> str:
    """Returns an error's code or class name; its message might quote a session's content."""
    return error.code if isinstance(error, Refused) else type(error).__name__
