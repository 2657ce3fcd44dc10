"""The recorder process: polls the application for sessions and runs one job for each.

While it lags, it asks for smaller simulcast layers so that it loses no packets.
"""

import asyncio
import contextlib
import gc
import logging
import signal
import time
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import uvloop

from recording import manifest
from recording.app_client import AppClient, Jobs, Signer
from recording.backpressure import LARGEST, Backpressure
from recording.config import RecorderConfig
from recording.disk import SessionDisk, encrypt_failed_journals, write_problem
from recording.errors import Busy, RecordingError
from recording.job import JobSpec, RecordingJob
from recording.status import State, not_recording
from signaling.shared.files import children, exists
from signaling.shared.overload import OverloadTracker
from signaling.shared.tasks import spawn

log = logging.getLogger(__name__)

POLL = 1.0
MIN_POLL = 0.2  # seconds between polls at least, however often jobs change
CHECKPOINT_INTERVAL = 4.5  # seconds; so that the next checkpoint arrives within five
DISK_CHECK_INTERVAL = 15.0
SHUTDOWN_TIMEOUT = 1.0  # a supervisor waits only a few seconds for the process to end
FINISHED_RETRY = 30.0  # seconds until the end of a recording is reported again after a failure
GC_THRESHOLD = 20_000  # allocations between garbage collections: more than a second's frames
ACK_FILE = "finished.ack"  # written once the application has acknowledged the end


def run(config: RecorderConfig) -> None:
    """Records until SIGTERM or SIGINT, then closes all segments. Raises BadConfig."""
    signer = Signer.load(config.key_file)
    config.directory.mkdir(parents=True, exist_ok=True)
    gc.freeze()
    gc.set_threshold(GC_THRESHOLD)
    uvloop.run(_main(config, signer))


async def _main(config: RecorderConfig, signer: Signer) -> None:
    stop = asyncio.Event()
    loop = asyncio.get_running_loop()
    for number in (signal.SIGTERM, signal.SIGINT):
        loop.add_signal_handler(number, stop.set)
    service = Recorder(config, AppClient(config, signer))
    log.info("recorder ready, key %s", signer.key_id)
    await service.serve(stop)


@dataclass(frozen=True, slots=True)
class _Reported:
    """The last status report sent for a session; `when` is on the monotonic clock."""

    when: float = 0.0
    nonce: str = ""
    state: State = "stopped"
    gap: int = 0  # id of the last gap that affected all tracks


class Recorder:
    def __init__(self, config: RecorderConfig, application: AppClient) -> None:
        self._config = config
        self._application = application
        self._jobs: dict[str, RecordingJob] = {}
        self._reported: dict[str, _Reported] = {}
        self._backpressure = Backpressure()
        self._overload = OverloadTracker()
        self._change_event = asyncio.Event()
        self._job_begun = asyncio.Event()
        self._reports: set[asyncio.Task[None]] = set()
        self._unreported: dict[str, dict[str, Any]] = {}
        self._retry_at: dict[str, float] = {}
        self._refusal_reasons: dict[str, str] = {}  # sessions that cannot be recorded, and why
        self._recovered = False
        self._disk_problem = ""
        self._disk_tried = -DISK_CHECK_INTERVAL

    async def serve(self, stop: asyncio.Event) -> None:
        stop_task = spawn(stop.wait())
        checkpointing = spawn(self._checkpoint_loop())
        jobs = Jobs()
        while not stop.is_set():
            asked_at = time.monotonic()
            idle = not (jobs.mine or self._jobs or self._unreported)
            poll = spawn(self._fetch_jobs(wait=idle))
            await asyncio.wait([poll, stop_task], return_when=asyncio.FIRST_COMPLETED)
            if not poll.done():
                poll.cancel()
                break
            answer = poll.result()
            if answer is not None:
                ended = jobs.elsewhere - answer.elsewhere
                self._recovered &= not ended  # its recorder may have crashed
                jobs = answer
                await self._follow(jobs)
            for spec in jobs.mine:
                self._report_if_due(spec)
            await self._report_finished()
            long_polled = idle and time.monotonic() - asked_at >= POLL
            if not long_polled:
                await self._pause(stop_task)
        for task in (checkpointing, *self._reports):
            task.cancel()
        await asyncio.gather(*(job.stop(final=False) for job in self._jobs.values()))
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(SHUTDOWN_TIMEOUT):
                for job in self._jobs.values():
                    await self._application.checkpoint(job.status(), job.spec.checkpoint_nonce)
        await self._application.close()

    async def _checkpoint_loop(self) -> None:
        """Sends each recording's status report on time, even while the main loop waits for a slow
        application or ends other sessions.

        Session chairs wait for these reports.
        """
        while True:
            if not self._jobs and self._backpressure.layer == LARGEST:
                self._job_begun.clear()
                await self._job_begun.wait()
            next_poll_at = time.monotonic() + MIN_POLL
            await asyncio.sleep(MIN_POLL)
            self._apply_backpressure(stalled=time.monotonic() - next_poll_at)
            for session_id, job in self._jobs.items():
                last_report = self._reported.get(session_id)
                if (
                    last_report is not None
                    and time.monotonic() - last_report.when >= CHECKPOINT_INTERVAL
                ):
                    self._report_if_due(job.spec)

    def _apply_backpressure(self, stalled: float) -> None:
        # The direct feed knows only the lag of what was read, and a stalled process reads nothing.
        worst_lag = max((max(job.behind, stalled) for job in self._jobs.values()), default=0.0)
        before = self._backpressure.layer
        now = time.monotonic()
        if (layer := self._backpressure.update(worst_lag, now)) < before:
            log.warning("%.1f s behind: cameras are recorded smaller (layer %s)", worst_lag, layer)
        elif layer > before:
            log.info("cameras are recorded larger again (layer %s)", layer)
        self._overload.update(layer < LARGEST, now)
        for job in self._jobs.values():
            job.take_layer(layer)

    async def _fetch_jobs(self, wait: bool) -> Jobs | None:
        """Fetches the jobs and reports disk problems and overload, also while there are no jobs."""
        if time.monotonic() - self._disk_tried > DISK_CHECK_INTERVAL:
            self._disk_problem = await asyncio.to_thread(write_problem, self._config.directory)
            self._disk_tried = time.monotonic()
        return await self._application.jobs(
            self._disk_problem, self._overload.ago(time.monotonic()), wait
        )

    async def _pause(self, stop_task: asyncio.Task[bool]) -> None:
        """Waits until the next poll, which comes early when a job's state has changed."""
        await asyncio.wait([stop_task], timeout=MIN_POLL)
        change_task = spawn(self._change_event.wait())
        await asyncio.wait(
            [stop_task, change_task], timeout=POLL - MIN_POLL, return_when=asyncio.FIRST_COMPLETED
        )
        change_task.cancel()
        self._change_event.clear()

    async def _follow(self, jobs: Jobs) -> None:
        wanted_specs = {spec.session_id: spec for spec in jobs.mine}
        self._refusal_reasons = {
            s: reason for s, reason in self._refusal_reasons.items() if s in wanted_specs
        }
        for session_id in list(self._jobs.keys() - wanted_specs.keys()):
            job = self._jobs.pop(session_id)
            self._reported.pop(session_id, None)
            reassigned = session_id in jobs.elsewhere
            try:
                facts = await job.stop(final=not reassigned)
                if not reassigned:
                    self._unreported[session_id] = facts
            except (OSError, RecordingError) as error:
                log.error("%s cannot be ended yet: %s", session_id, error)
                self._recovered = False
        for session_id, spec in wanted_specs.items():
            if session_id in self._jobs:
                self._jobs[session_id].update(spec)
            else:
                await self._begin(spec)
        if not self._recovered:
            self._recovered = True
            running = wanted_specs.keys() | jobs.elsewhere
            try:
                await asyncio.to_thread(self._recover_abandoned, running)
            except OSError as error:
                log.error("the recordings cannot be listed: %s", error)
                self._recovered = False

    async def _begin(self, spec: JobSpec) -> None:
        config = self._config
        try:
            job = RecordingJob(
                spec,
                config.directory,
                livekit_url=config.livekit_url,
                on_change=self._change_event.set,
            )
            await job.start()
        except (OSError, RecordingError) as error:
            log.error("%s cannot be recorded: %s", spec.session_id, error)
            self._refusal_reasons[spec.session_id] = str(error)
            return
        self._refusal_reasons.pop(spec.session_id, None)
        (config.directory / spec.session_id / ACK_FILE).unlink(missing_ok=True)
        self._unreported.pop(spec.session_id, None)
        self._jobs[spec.session_id] = job
        self._job_begun.set()
        log.info("recording %s", spec.session_id)

    def _recover_abandoned(self, running: set[str]) -> None:
        """Finishes recordings that a crashed recorder left open and that no job continues."""
        for path in children(self._config.directory):
            if path.name in running:
                continue
            try:
                encrypt_failed_journals(path)
                if exists(path / manifest.NAME) and not exists(path / ACK_FILE):
                    self._unreported[path.name] = _end(path)
            except Busy:
                self._recovered = False  # another recorder holds the lock; check again later
            except OSError as error:
                log.error("%s cannot be ended yet: %s", path.name, error)
                self._recovered = False
            except RecordingError as error:
                log.error("%s cannot be ended: %s", path.name, error)

    def _report_if_due(self, spec: JobSpec) -> None:
        last_report = self._reported.get(spec.session_id, _Reported())
        now = time.monotonic()
        job = self._jobs.get(spec.session_id)
        status = job.status() if job else None
        state: State = status.state if status else "stopped"
        outages = [gap.id for gap in status.gaps if not gap.track_sid] if status else []
        new_report = _Reported(
            now, spec.checkpoint_nonce, state, max(outages, default=last_report.gap)
        )
        # A chair waits for this: report at once when recording stops or resumes, and again when the
        # gap is known.
        if now - last_report.when < CHECKPOINT_INTERVAL and new_report == replace(
            last_report, when=now
        ):
            return
        self._reported[spec.session_id] = new_report
        task = spawn(self._report(spec))
        self._reports.add(task)
        task.add_done_callback(self._reports.discard)

    async def _report(self, spec: JobSpec) -> None:
        job = self._jobs.get(spec.session_id)
        if job is None:
            problem = self._refusal_reasons.get(spec.session_id, "ended")
            status = not_recording(spec.session_id, problem, time.time_ns() // 1_000_000)
        else:
            await job.flush()
            status = job.status()
        if not await self._application.checkpoint(status, spec.checkpoint_nonce):
            self._reported.pop(spec.session_id, None)  # retried at the next poll
        elif job is not None:
            job.acknowledged(status)

    async def _report_finished(self) -> None:
        for session_id, facts in list(self._unreported.items()):
            if time.monotonic() < self._retry_at.get(session_id, 0.0):
                continue
            if await self._application.finished(facts):
                del self._unreported[session_id]
                (self._config.directory / session_id / ACK_FILE).touch()
            else:
                pause = FINISHED_RETRY if session_id in self._retry_at else POLL
                self._retry_at[session_id] = time.monotonic() + pause


def _end(path: Path) -> dict[str, Any]:
    records, chain = manifest.read(path)
    if not records:
        raise RecordingError("it was never begun")
    if records[-1]["type"] == "end":
        end = records[-1]
        facts = {name: end[name] for name in ("segments", "duration_ms", "bytes")}
        return {"session_id": path.name, "head": chain.head, **facts}
    disk = SessionDisk(path.parent, path.name, records[0]["room"], records[0]["recipient"])
    try:
        disk.open()
        return disk.end(True)
    finally:
        disk.leave()
