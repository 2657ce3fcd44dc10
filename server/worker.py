"""The background worker: reports, recordings, witnessing and notifications.

It signs and delivers the reports and recordings of ended sessions, has running sessions
countersigned, and sends e-mail and SMS. Any number of workers may run; a lease in the
database elects the active one.
"""

import asyncio
import contextlib
import random
import signal
from collections.abc import Awaitable, Callable
from dataclasses import replace
from datetime import timedelta

import structlog

from server.accounts.messages.sender import send_due
from server.archive.disposal_job import dispose_due
from server.archive.fixity_job import run_due_fixity_checks
from server.base.probe_state import ProbeState
from server.config import Config
from server.documents.issuing.reminders import send_due_reminders
from server.federation.cell.app_client import AppClient, AppUnavailable
from server.federation.cell.attachments import AttachmentSender
from server.federation.cell.dispatches import DispatchSync
from server.federation.cell.documents import IssuedDocumentJobs
from server.federation.cell.reports import ReportSender
from server.federation.cell.resync import ReportReconciler
from server.federation.cell.reviews import poll_reviews
from server.federation.cell.witness import BadCountersignature, LogHeadSender
from server.federation.peers.key_rotation import announce_rotations
from server.federation.protocol.client import PeerClient, PeerRefused, PeerUnavailable
from server.ops.backup.restored_copy import require_original
from server.ops.backup.schedule import back_up_when_due
from server.ops.condition import HealthStatus
from server.ops.monitoring.monitor import Monitor
from server.oversight.desk.indexing import Indexer
from server.oversight.document_rechecks import recheck_next_document
from server.recordings.cell.handover import RecordingSender
from server.recordings.cell.key_escrow import KeyEscrowSender
from server.recordings.committee.evidence import ManifestCollector
from server.recordings.films.queue import render_next_film
from server.recordings.retention.destruction import RecordingDestroyer
from server.recordings.storage.upload import SegmentUploader
from server.recordings.transcription import send as transcription_send
from server.store import key_values, leases
from server.store.blobs import BlobMissing
from server.store.composition import build_core
from server.store.core import CoreServices
from server.store.documents import reports as report_store
from server.store.federation import peers
from server.store.schema import require_current

LEASE, RENEW = 6, 2.0  # seconds; another worker takes over this soon after a kill
POLL_INTERVAL = (
    0.5  # seconds between two looks at the database; the close of a session is seen this soon
)
REVIEWS = 30.0  # seconds
DISPATCHES = 10.0  # seconds, between two questions whether the committee has sent anything
PEOPLE = 2.0  # seconds, between two looks at what they are to be told
RETRY = 5.0  # seconds, after something failed that may pass by itself
RECEIPT_FIRST = timedelta(seconds=10)
ENDED_LATELY = timedelta(days=7)
log = structlog.get_logger()


def run(config: Config) -> None:
    """Works until SIGTERM or SIGINT, then finishes within seconds."""
    asyncio.run(_until_signal(config))


async def _until_signal(config: Config) -> None:
    stop = asyncio.Event()
    loop = asyncio.get_running_loop()
    for signum in (signal.SIGTERM, signal.SIGINT):
        loop.add_signal_handler(signum, stop.set)
    services = build_core(config)
    try:
        await services.database.read(require_current)
        await services.database.read(require_original, config)
        async with Worker(services, random.random):
            await stop.wait()
    finally:
        services.database.close()


class Worker:
    """Its tasks run between `async with` and the end of the block."""

    def __init__(self, services: CoreServices, chance: Callable[[], float]) -> None:
        self.services = services
        self.seat = services.config.seat
        self.holder = f"{self.seat}/{services.config.instance}"
        self.app = AppClient(services.config, services.keys)
        self.client = PeerClient(services.keys, services.clock)
        self.deliverer = ReportSender(services, self.app, self.client, chance)
        self.tending = IssuedDocumentJobs(services, self.client, chance)
        self.forwarding = AttachmentSender(services, self.client, chance)
        self.indexer = Indexer(services)
        self.comparing = ReportReconciler(services, self.client)
        self.witness = LogHeadSender(services, self.app, self.client)
        self.keeper = ManifestCollector(services, self.client)
        self.handing_over = RecordingSender(services, self.client, chance)
        self.escort = KeyEscrowSender(services, self.client)
        self.mover, self.destroyer = (
            SegmentUploader(services),
            RecordingDestroyer(services, self.escort),
        )
        self.watchman = Monitor(services, ProbeState(), speaks=False, others=self._with_app)
        self._noted: dict[str, bool] = {}  # what is missing, a worker before us may have noted
        self._leading = asyncio.Event()
        self._something_queued, self._something_taken = asyncio.Event(), asyncio.Event()
        self._tasks: list[asyncio.Task[None]] = []

    async def __aenter__(self) -> "Worker":
        jobs: tuple[tuple[Callable[[], Awaitable[None]], float], ...] = (
            (self._witness, POLL_INTERVAL),
            (self._reviews, REVIEWS),
            (DispatchSync(self.services, self.client).exchange, DISPATCHES),
            (self._index, PEOPLE),
            (self.comparing.run_if_due, REVIEWS),
            (self.forwarding.run_if_due, PEOPLE),
            (self.tending.send_due, PEOPLE),
            (self._recheck_document, PEOPLE),
            (self._remind, REVIEWS),
            (self._announce, REVIEWS),
            (self.keeper.poll, REVIEWS),
            (self._check_archive, REVIEWS),
            (self._dispose, REVIEWS),
            (self._film, PEOPLE),
            (self._email, PEOPLE),
            (self._sms, PEOPLE),
            (self._back_up, REVIEWS),
            (self._hand_over, POLL_INTERVAL),
            (self._keep_recordings, RETRY),
            (self._words, PEOPLE),
        )
        woken = ((self._prepare, self._something_taken), (self._send, self._something_queued))
        self._tasks = [asyncio.create_task(self._lead())]
        self._tasks += [asyncio.create_task(self._forever(job, every)) for job, every in jobs]
        self._tasks += [
            asyncio.create_task(self._forever(job, POLL_INTERVAL, by)) for job, by in woken
        ]
        self.watchman.start()
        return self

    async def __aexit__(self, *_: object) -> None:
        for task in self._tasks:
            task.cancel()
        await asyncio.gather(*self._tasks, return_exceptions=True)
        await self.watchman.stop()
        if self._leading.is_set():
            await self.services.database.write(leases.release, "worker", self.holder)
        await self.client.close()
        await self.app.close()

    async def _with_app(self, seen: HealthStatus) -> HealthStatus:
        return seen if await self.app.is_healthy() else replace(seen, app="away")

    async def _lead(self) -> None:
        while True:
            try:
                # Later than this the lease may have run out, and another process have it.
                async with asyncio.timeout(LEASE - RENEW):
                    held = await self.services.database.write(
                        leases.acquire, "worker", self.holder, LEASE, self.seat
                    )
            except Exception:
                log.exception("lease_failed")
                held = False
            if held:
                self._leading.set()
            else:
                self._leading.clear()
            await asyncio.sleep(RENEW)

    async def _forever(
        self, job: Callable[[], Awaitable[None]], every: float, wake: asyncio.Event | None = None
    ) -> None:
        """Runs a job again and again while we lead, sooner when woken; no failure ends it."""
        wake = wake or asyncio.Event()
        while True:
            await self._leading.wait()
            try:
                await job()
            except AppUnavailable as error:
                log.warning("app_away", reason=str(error))
                await asyncio.sleep(POLL_INTERVAL)
            except Exception:
                log.exception("job_failed", job=job.__name__)
                await asyncio.sleep(RETRY)
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(every):
                    await wake.wait()
            wake.clear()

    async def _prepare(self) -> None:
        for session_id in await self.services.database.read(report_store.unreported):
            try:
                if await self.deliverer.advance(session_id):
                    self._something_queued.set()
            except BlobMissing as error:
                log.error("report_file_missing", session=session_id, blob=str(error))
            except Exception:  # of this session; those after it have reports to be made too
                log.exception("report_not_made", session=session_id)

    async def _send(self) -> None:
        if await self.deliverer.send_due():
            self._something_taken.set()

    async def _index(self) -> None:
        """Not while a chair waits for the receipt: both would fold the log on one processor."""
        lately = self.services.clock() - RECEIPT_FIRST
        awaited = await self.services.database.read(report_store.unreported, lately)
        if not awaited:
            await self.indexer.index()

    async def _check_archive(self) -> None:
        await run_due_fixity_checks(self.services)

    async def _dispose(self) -> None:
        await dispose_due(self.services, self.client)

    async def _recheck_document(self) -> None:
        await recheck_next_document(self.services)

    async def _remind(self) -> None:
        await send_due_reminders(self.services)

    async def _film(self) -> None:
        await render_next_film(self.services)

    async def _words(self) -> None:
        await transcription_send.send_next_transcript(self.services, self.client)

    async def _email(self) -> None:
        await send_due(self.services, "email")

    async def _sms(self) -> None:
        await send_due(self.services, "sms")

    async def _reviews(self) -> None:
        await poll_reviews(self.services, self.client, self.app)

    async def _announce(self) -> None:
        await announce_rotations(self.services, self.client)

    async def _hand_over(self) -> None:
        """The key before the files, so that what arrives can be played."""
        await self.escort.step()
        await self.handing_over.step()

    async def _keep_recordings(self) -> None:
        """One after the other, so that nothing is uploaded while it is being destroyed."""
        await self.destroyer.step()
        await self.mover.step()

    async def _back_up(self) -> None:
        if self.services.config.upkeep.backup_dir is not None:
            await back_up_when_due(self.services)

    async def _witness(self) -> None:
        """Each session on its own beat of ten seconds, all of them at once."""
        database, now = self.services.database, self.services.clock()
        running = await database.read(report_store.running)
        ended = await database.read(report_store.unwitnessed, now - ENDED_LATELY)
        followers = self.witness.followers
        for gone in set(followers) - {*running, *ended}:
            del followers[gone]
        for session_id in ended:
            await self.witness.expedite_recording_end(session_id)
        due = [s for s in (*running, *ended) if self._is_due(s)]
        unlinked = bool(due) and await database.read(peers.committee) is None
        if unlinked or not (running or ended):
            await self._note("committee_away", False)  # nobody is missed
        else:
            await asyncio.gather(*(self._witness_one(session_id) for session_id in due))
        await self._note("history_differs", any(one.differs for one in followers.values()))

    async def _note(self, name: str, stands: bool) -> None:
        """Stores a flag for the monitors: the one that alerts may be in another process."""
        if stands != self._noted.get(name):
            await self.services.database.write(
                key_values.set_flag, name, stands, self.services.clock()
            )
            self._noted[name] = stands

    def _is_due(self, session_id: str) -> bool:
        follower = self.witness.followers.get(session_id)
        if follower is None:
            return True
        if follower.finished:
            return False
        return follower.due_at is None or self.services.clock() >= follower.due_at

    async def _witness_one(self, session_id: str) -> None:
        problem: Exception | None = None
        try:
            await self.witness.send(session_id)
        except (PeerUnavailable, PeerRefused, BadCountersignature, AppUnavailable) as error:
            log.warning("not_witnessed", session=session_id, reason=str(error))
            problem = error
        differs = isinstance(problem, PeerRefused) and problem.code == "history_differs"
        if follower := self.witness.followers.get(session_id):
            follower.schedule_next(self.services.clock(), problem is not None)
            follower.differs = differs or (follower.differs and problem is not None)
        if not isinstance(problem, AppUnavailable):
            await self._note("committee_away", problem is not None and not differs)
