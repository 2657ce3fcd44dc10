"""The background worker, which runs the jobs of all features.

Any number of workers may run; a lease in the database elects the one that runs the jobs. The
others help with the shared jobs.
"""

import asyncio
import random
import signal
from collections.abc import Callable, Sequence
from dataclasses import replace

import structlog

from server.accounts.messages import jobs as messages
from server.archive import jobs as archive
from server.base.probe_state import ProbeState
from server.base.scratch import redirect_temporary_files
from server.config import Config
from server.documents.issuing import jobs as issuing
from server.documents.papers import jobs as papers
from server.federation import jobs as federation
from server.federation.cell.app_client import AppClient
from server.federation.cell.countersigning import LogHeadSender
from server.federation.cell.reports import ReportPreparer
from server.federation.outbox import Outbox
from server.federation.protocol.client import PeerClient
from server.jobs.leadership import Leadership
from server.jobs.scheduler import Job, Scheduler
from server.meeting.convening import jobs as convening
from server.notebook.notices import jobs as notices
from server.notebook.opinions import jobs as opinions
from server.notebook.rehearsal import jobs as rehearsal
from server.notebook.review import jobs as review
from server.notebook.roster import jobs as roster
from server.ops.backup import jobs as backup
from server.ops.backup.copy_marker import require_original
from server.ops.condition import HealthStatus
from server.ops.monitoring.monitor import Monitor
from server.ops.onboarding import jobs as onboarding
from server.ops.remains import jobs as remains
from server.ops.security_log import jobs as security_log
from server.outbox_kinds import lanes
from server.oversight.confirmations import jobs as confirmations
from server.oversight.desk import jobs as desk
from server.oversight.verdict import jobs as verdict
from server.recordings import jobs as recordings
from server.recordings.films import jobs as films
from server.recordings.presence import jobs as presence
from server.secret_ballots import jobs as secret_ballots
from server.store import comparisons
from server.store.composition import build_core
from server.store.core import CoreServices
from server.store.schema import require_current
from signaling.shared.tasks import spawn

PEERS = ("outbox", "peer", "peer_backoff")  # tables that wake the lanes of the outbox
log = structlog.get_logger()


def run(config: Config) -> None:
    """Runs the background worker until SIGTERM or SIGINT, then stops within seconds."""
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
        self.monitor = Monitor(
            services, ProbeState(), in_application=False, check_others=self._with_app
        )
        self.scheduler = Scheduler(services, self._jobs())

    def _jobs(self) -> list[Job]:
        services = self.services
        return [
            *messages.jobs(services),
            *archive.jobs(services, self.client),
            *issuing.jobs(services),
            *papers.jobs(services),
            *federation.jobs(services, self.reports, self.log_heads),
            *convening.jobs(services),
            *notices.jobs(services),
            *opinions.jobs(services),
            *rehearsal.jobs(services),
            *review.jobs(services),
            *roster.jobs(services),
            *backup.jobs(services),
            *remains.jobs(services),
            *onboarding.jobs(services),
            *security_log.jobs(services),
            *confirmations.jobs(services),
            *desk.jobs(services),
            *verdict.jobs(services),
            *recordings.jobs(services, self.client),
            *films.jobs(services),
            *presence.jobs(services),
            *secret_ballots.jobs(services, self.client, self.app),
            self._lane("reports", PEERS, 300, 0.1),
            self._lane("polls", [*PEERS, "changed_subject"], 300, 0.5),
            self._lane("register", ["peer", "peer_backoff", comparisons.RESTARTED, *federation.TREE, "cell", "member", "role"], 300, 1),
            self._lane("documents", [*PEERS, "session", "issued_document", "monthly_summary"], 300, 2),
            self._lane("recordings", [*PEERS, "session", "handover", "changed_subject"], 300, 1),
        ]  # fmt: skip

    def _lane(
        self, name: str, woken_by: Sequence[str], longest: float = 300, shortest: float = 1
    ) -> Job:
        outbox = self.outbox[name]
        return Job(
            name=f"outbox_{name}",
            run=outbox.send_due,
            woken_by=woken_by,
            max_interval=longest,
            min_interval=shortest,
            parts=outbox.receivers,
        )

    async def __aenter__(self) -> Worker:
        self._task = spawn(Leadership(self.services).run(self.scheduler.run))
        self._standby = spawn(self.scheduler.run_shared())
        self.monitor.start()
        return self

    async def __aexit__(self, *_: object) -> None:
        self._task.cancel()
        self._standby.cancel()
        await asyncio.gather(self._task, self._standby, return_exceptions=True)
        await self.monitor.stop()
        await self.client.close()
        await self.app.close()

    async def _with_app(self, status: HealthStatus) -> HealthStatus:
        return status if await self.app.is_healthy() else replace(status, app="away")
