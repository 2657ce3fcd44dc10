"""Background jobs for the exchange between installations."""

from functools import partial

from server.federation.cell.countersigning import LogHeadSender
from server.federation.cell.reports import ReportPreparer
from server.federation.committee.chunks import drop_stale_chunks
from server.http.peer_signatures import forget_old_nonces
from server.jobs.scheduler import Job
from server.store.core import CoreServices
from server.store.federation import routing

TREE = ("body", "body_parent", "cell_body")  # tables that say which committee a cell reports to


def jobs(services: CoreServices, reports: ReportPreparer, log_heads: LogHeadSender) -> list[Job]:
    committees = partial(services.database.read, routing.committee_ids)
    return [
        Job(
            "reports",
            reports.advance_all,
            woken_by=["session", "outbox", "peer", *TREE],
            max_interval=60,
            min_interval=0.2,
        ),
        Job(
            name="witness",
            run=log_heads.send_due,
            woken_by=["session", "peer", *TREE],
            max_interval=60,
            min_interval=0.5,
            parts=committees,
        ),
        Job("stale_chunks", partial(drop_stale_chunks, services), max_interval=3600),
        Job("old_nonces", partial(forget_old_nonces, services), max_interval=600),
    ]
