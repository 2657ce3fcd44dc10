"""The background worker, and the table of all background jobs.

Any number of workers may run; a lease in the database elects the one that runs the jobs.
"""

import asyncio
import random
import signal
from collections.abc import Callable
from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial

import structlog

from server.accounts.messages.sender import send_due
from server.archive.disposal_job import dispose_due
from server.archive.fixity_job import CHECK_REQUESTED_KEY, run_due_fixity_checks
from server.base.probe_state import ProbeState
from server.config import Config
from server.documents.issuing.reminders import send_due_reminders
from server.federation.cell.app_client import AppClient
from server.federation.cell.attachments import AttachmentSender
from server.federation.cell.dispatches import DispatchSync
from server.federation.cell.documents import IssuedDocumentJobs
from server.federation.cell.reports import ReportSender
from server.federation.cell.resync import ReportReconciler
from server.federation.cell.reviews import poll_reviews
from server.federation.cell.witness import LogHeadSender
from server.federation.peers.key_rotation import announce_rotations
from server.federation.protocol.client import PeerClient
from server.jobs.leadership import Leadership
from server.jobs.scheduler import Job, Scheduler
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
from server.recordings.transcription.send import send_next_transcript
from server.store.blobs import BlobMissing
from server.store.composition import build_core
from server.store.core import CoreServices
from server.store.documents import reports as report_store
from server.store.schema import require_current

RECORDINGS_INTERVAL = timedelta(seconds=5)  # while some are still to be uploaded or destroyed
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
    """Runs the jobs and the monitor between `async with` and the end of the block."""

    def __init__(self, services: CoreServices, random: Callable[[], float]) -> None:
        self.services = services
        self.app = AppClient(services.config, services.keys)
        self.client = PeerClient(services.keys, services.clock)
        self.deliverer = ReportSender(services, self.app, self.client, random)
        self.tending = IssuedDocumentJobs(services, self.client, random)
        self.forwarding = AttachmentSender(services, self.client, random)
        self.comparing = ReportReconciler(services, self.client)
        self.handing_over = RecordingSender(services, self.client, random)
        self.escort = KeyEscrowSender(services, self.client)
        self.witness = LogHeadSender(services, self.app, self.client)
        self.destroyer = RecordingDestroyer(services, self.escort)
        self.uploader = SegmentUploader(services)
        self.monitor = Monitor(services, ProbeState(), speaks=False, others=self._with_app)
        self.scheduler = Scheduler(services, self._jobs())

    def _jobs(self) -> list[Job]:
        """The table of jobs. Each also has a title in the texts, under `jobs.<name>`."""
        services, client = self.services, self.client
        # fmt: off
        return [
            # name, function, tables that wake it, longest and shortest interval in seconds
            Job("reports", self._prepare, ["session", "outbox", "peer"], 60, 0.2),
            Job("witness", self.witness.send_due, ["session", "peer"], 60, 0.5),
            Job("email", partial(send_due, services, "email"), ["message"]),
            Job("sms", partial(send_due, services, "sms"), ["message"]),
            Job("signing_reminders", partial(send_due_reminders, services)),
            Job("document_checks", partial(recheck_next_document, services), ["issued_document"]),
            Job("search_index", Indexer(services).run, ["session", "inbox"], 300, 2),
            Job("manifests", ManifestCollector(services, client).poll, [], 30),
            Job("recordings", self._store_recordings, ["recording", "kept_recording"], 300, 2),
            Job("films", partial(render_next_film, services), ["film"]),
            Job("fixity_checks", partial(run_due_fixity_checks, services), [CHECK_REQUESTED_KEY]),
            Job("disposals", partial(dispose_due, services, client), ["disposal"]),
            Job("backup", partial(back_up_when_due, services), [], 60),
            # Senders to the committee
            Job("outbox", self._send, ["outbox", "peer"], 1, 0.1),
            Job("documents", self.tending.send_due, [], 2),
            Job("attachments", self.forwarding.run_if_due, [], 2),
            Job("handover", self._hand_over, [], 0.5, 0.5),
            Job("transcripts", partial(send_next_transcript, services, client), [], 2),
            Job("dispatches", DispatchSync(services, client).exchange, [], 10),
            Job("reviews", self._reviews, [], 30),
            Job("resync", self.comparing.run_if_due, [], 30),
            Job("key_rotations", partial(announce_rotations, services, client), [], 30),
        ]
        # fmt: on

    async def __aenter__(self) -> "Worker":
        self._task = asyncio.create_task(Leadership(self.services).run(self.scheduler.run))
        self.monitor.start()
        return self

    async def __aexit__(self, *_: object) -> None:
        self._task.cancel()
        await asyncio.gather(self._task, return_exceptions=True)
        await self.monitor.stop()
        await self.client.close()
        await self.app.close()

    async def _with_app(self, seen: HealthStatus) -> HealthStatus:
        return seen if await self.app.is_healthy() else replace(seen, app="away")

    async def _prepare(self) -> None:
        """Advances every unreported session. One that fails does not hold up the others."""
        failure: Exception | None = None
        for session_id in await self.services.database.read(report_store.unreported):
            try:
                await self.deliverer.advance(session_id)
            except BlobMissing as error:
                log.error("report_file_missing", session=session_id, blob=str(error))
                failure = error
            except Exception as error:
                log.exception("report_not_made", session=session_id)
                failure = error
        if failure:
            raise failure

    async def _send(self) -> None:
        await self.deliverer.send_due()

    async def _reviews(self) -> None:
        await poll_reviews(self.services, self.client, self.app)

    async def _hand_over(self) -> None:
        """The key before the files, so that what arrives can be played."""
        await self.escort.step()
        await self.handing_over.step()

    async def _store_recordings(self) -> datetime | None:
        """One after the other, so that nothing is uploaded while it is being destroyed."""
        unfinished = [await self.destroyer.step(), await self.uploader.step()]
        return self.services.clock() + RECORDINGS_INTERVAL if any(unfinished) else None
