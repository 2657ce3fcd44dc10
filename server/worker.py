"""The background worker, and the table of all background jobs.

Any number of workers may run; a lease in the database elects the one that runs the jobs.
"""

import asyncio
import random
import signal
from collections.abc import Callable, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial

import structlog

from server.accounts.messages.sender import send_due
from server.archive.ballot_retention import destroy_old_ballots
from server.archive.disposal_job import dispose_due
from server.archive.fixity_job import CHECK_REQUESTED_KEY, run_due_fixity_checks
from server.base.probe_state import ProbeState
from server.base.scratch import redirect_temporary_files
from server.config import Config
from server.documents.issuing.reminders import send_due_reminders
from server.documents.papers.text_job import PaperTextJob
from server.federation.cell.app_client import AppClient
from server.federation.cell.countersigning import LogHeadSender
from server.federation.cell.reports import ReportPreparer
from server.federation.committee.chunks import drop_stale_chunks
from server.federation.outbox import Outbox
from server.federation.protocol.client import PeerClient
from server.http.peer_signatures import forget_old_nonces
from server.jobs.leadership import Leadership
from server.jobs.scheduler import Job, Scheduler
from server.meeting.convening.previews import drop_stale_previews
from server.notebook.opinions.exchange import erase_old_opinions
from server.notebook.rehearsal.lifetime import end_and_remove_rehearsals
from server.notebook.review.assessments import erase_old_assessments
from server.notebook.roster.reminders import remind_of_probations
from server.ops.backup.restored_copy import require_original
from server.ops.backup.schedule import CONTENT_TABLES, back_up_when_due, note_change
from server.ops.condition import HealthStatus
from server.ops.monitoring.monitor import Monitor
from server.ops.onboarding.job import handle_next_list
from server.outbox_kinds import lanes
from server.oversight.confirmations.asking import ask_members
from server.oversight.desk.indexing import Indexer
from server.oversight.verdict.document_rechecks import recheck_next_document
from server.oversight.verdict.summaries import VerdictChecker
from server.recordings.committee.evidence import ManifestCollector
from server.recordings.films.queue import render_next_film
from server.recordings.presence.job import sample_next_recording
from server.recordings.retention.destruction import RecordingDestroyer
from server.recordings.storage.upload import SegmentUploader
from server.secret_ballots.cell.job import BoxJob
from server.secret_ballots.committee.erasure import erase_abandoned_parts
from server.store import comparisons
from server.store.composition import build_core
from server.store.core import CoreServices
from server.store.federation import routing, verdicts
from server.store.schema import require_current
from signaling.shared.tasks import spawn

PEERS = ("outbox", "peer", "peer_backoff")  # tables that wake the lanes of the outbox
TREE = ("body", "body_parent", "cell_body")  # tables that say which committee a cell reports to
RECORDINGS_INTERVAL = timedelta(seconds=5)  # while some are still to be uploaded or destroyed
log = structlog.get_logger()


def run(config: Config) -> None:
    """Works until SIGTERM or SIGINT, then finishes within seconds."""
    with redirect_temporary_files(config.data_dir):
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
        self.reports = ReportPreparer(services, self.app)
        self.outbox = {
            lane: Outbox(services, self.client, random, kinds)
            for lane, kinds in lanes(services, self.client, self.app).items()
        }
        self.log_heads = LogHeadSender(services, self.app, self.client)
        self.boxes = BoxJob(services, self.app, self.client)
        self.destroyer = RecordingDestroyer(services, self.client)
        self.uploader = SegmentUploader(services)
        self.monitor = Monitor(services, ProbeState(), speaks=False, others=self._with_app)
        self.scheduler = Scheduler(services, self._jobs())

    def _jobs(self) -> list[Job]:
        """The table of jobs. Each also has a title in the texts, under `jobs.<name>`."""
        services, client = self.services, self.client
        committees = partial(services.database.read, routing.committee_ids)
        # fmt: off
        return [
            # name, function, tables that wake it, longest and shortest interval in seconds
            Job("reports", self.reports.advance_all, ["session", "outbox", "peer", *TREE], 60, 0.2),
            Job("witness", self.log_heads.send_due, ["session", "peer", *TREE], 60, 0.5, committees),
            Job("boxes", self.boxes.run, ["session", "box_secret"], 60, 0.1, self.boxes.parts),
            Job("email", partial(send_due, services, "email"), ["message"]),
            Job("sms", partial(send_due, services, "sms"), ["message"]),
            Job("push", partial(send_due, services, "push"), ["message"]),
            Job("signing_reminders", partial(send_due_reminders, services)),
            Job("probation_reminders", partial(remind_of_probations, services), ["member"], 3600, 5),
            Job("document_checks", partial(recheck_next_document, services), ["issued_document"]),
            Job("search_index", Indexer(services).run, ["session", "inbox"], 300, 2),
            Job("confirmations", partial(ask_members, services), ["inbox", "registered_member"]),
            Job("verdicts", VerdictChecker(services).run, ["inbox", verdicts.STALE], 300, 1),
            Job("paper_texts", PaperTextJob(services).run, ["document", "session"], 300, 1),
            Job("manifests", ManifestCollector(services, client).poll, [], 30),
            Job("recording_samples", partial(sample_next_recording, services), ["handed_file"], 300, 5),
            Job("recordings", self._store_recordings, ["recording", "kept_recording"], 300, 2),
            Job("list_imports", partial(handle_next_list, services), ["list_import"], 3600),
            Job("films", partial(render_next_film, services), ["film"]),
            Job("fixity_checks", partial(run_due_fixity_checks, services), [CHECK_REQUESTED_KEY]),
            Job("disposals", partial(dispose_due, services, client), ["disposal"]),
            Job("backup", partial(back_up_when_due, services), [], 60),
            Job("backup_changes", partial(note_change, services), CONTENT_TABLES, 30 * 86400, 30),
            Job("rehearsals", partial(end_and_remove_rehearsals, services), ["session"], 300, 5),
            Job("abandoned_boxes", partial(erase_abandoned_parts, services), ["followed"], 600, 10),
            Job("stale_chunks", partial(drop_stale_chunks, services), [], 3600),
            Job("old_nonces", partial(forget_old_nonces, services), [], 600),
            Job("old_assessments", partial(erase_old_assessments, services), [], 3600),
            Job("old_opinions", partial(erase_old_opinions, services), [], 3600),
            Job("old_ballots", partial(destroy_old_ballots, services, client), [], 3600),
            Job("stale_previews", partial(drop_stale_previews, services), [], 600),
            self._lane("reports", PEERS, 300, 0.1),
            self._lane("polls", [*PEERS, "changed_subject"], 300, 0.5),
            self._lane("register", ["peer", "peer_backoff", comparisons.RESTARTED, *TREE, "cell", "member", "role"], 300, 1),
            self._lane("documents", [*PEERS, "session", "issued_document", "monthly_summary"], 300, 2),
            self._lane("recordings", [*PEERS, "session", "handover", "changed_subject"], 300, 1),
        ]
        # fmt: on

    def _lane(
        self, name: str, woken_by: Sequence[str], longest: float = 300, shortest: float = 1
    ) -> Job:
        outbox = self.outbox[name]
        return Job(f"outbox_{name}", outbox.send_due, woken_by, longest, shortest, outbox.receivers)

    async def __aenter__(self) -> "Worker":
        self._task = spawn(Leadership(self.services).run(self.scheduler.run))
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

    async def _store_recordings(self) -> datetime | None:
        """One after the other, so that nothing is uploaded while it is being destroyed."""
        unfinished = [await self.destroyer.step(), await self.uploader.step()]
        return self.services.clock() + RECORDINGS_INTERVAL if any(unfinished) else None
