"""Stores a summary of each report's verdict for the dashboard, exports and cell leaders."""

import time
from datetime import datetime, timedelta

from server.base.threads import in_thread_pool
from server.documents.reports import queries as reports
from server.http.web_bundle import Bundle
from server.oversight.desk.indexing import RECEIPT_PRIORITY
from server.oversight.verdict.verdict import verify_received_report
from server.recordings.committee.evidence import FetchBudget
from server.recordings.models import Verdict
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import peers
from server.store.federation import verdicts as store
from server.store.federation.peers import ReceivedReport

NO_FILES = FetchBudget(seconds=0, bytes=0)  # the handover brings them, when the cell has time
RETRY_DELAY = timedelta(minutes=10)  # after a check that did not end
LEAST_INTERVAL = timedelta(minutes=1)
AGE_FACTOR = 3  # recheck at growing intervals, as deadlines pass and copies can be damaged
PAUSE_FACTOR = 2  # times the processor time of a check: a backlog takes a third of a core at most


async def check_and_store(
    services: CoreServices, row: ReceivedReport, now: datetime, budget: FetchBudget, pages: str
) -> Verdict:
    """Computes the verdict anew and stores its summary. `pages` is the hash of our web bundle."""
    retry = now + RETRY_DELAY
    await services.database.write(store.schedule, row, retry)
    verdict = await verify_received_report(services, row, now, budget, pages)
    due = now + max(LEAST_INTERVAL, AGE_FACTOR * (now - row.received_at))

    def write(conn: Connection) -> None:
        if verdict.answers:
            store.put(conn, row, verdict.answers, now)
        store.reschedule(conn, row, retry, due)

    await services.database.write(write)
    return verdict


class VerdictChecker:
    """The background job that recomputes the verdict of one received report per run."""

    def __init__(self, services: CoreServices) -> None:
        self.services = services
        self._pages: str | None = None

    async def run(self) -> datetime | None:
        services, now = self.services, self.services.clock()
        read = services.database.read
        due = await read(store.next_to_check, now)
        if due is None:
            return await read(store.next_due)
        if await read(reports.unreported, now - RECEIPT_PRIORITY):
            return now  # a chair on this installation waits for a receipt
        row = await read(peers.received, due.session_id)
        if row is None or row.peer_id != due.peer_id:
            # Another installation reported that id first, and officers are shown only its report.
            await services.database.write(store.schedule, due, None)
            return now
        if self._pages is None:
            self._pages = (await in_thread_pool(Bundle.load, services.config.web_dist)).hash
        began = time.process_time()
        await check_and_store(services, row, now, NO_FILES, self._pages)
        return services.clock() + timedelta(seconds=PAUSE_FACTOR * (time.process_time() - began))
