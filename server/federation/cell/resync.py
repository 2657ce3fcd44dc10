"""Reconciliation: resends what an upper committee lost when restored from an old backup.

The cell asks what the committee holds and sends the rest again. Each report goes with
the receipt and the review that the committee once signed, so that the time of receipt
and the officer's decision are restored too.
"""

from datetime import timedelta

import structlog

from server.base.model import Done
from server.documents.issuing.kinds import DISPOSABLE_DOCUMENTS
from server.federation.protocol.chunked_upload import upload_resumable
from server.federation.protocol.client import PeerAddress, PeerClient, PeerRefused, PeerUnavailable
from server.federation.protocol.models import Holdings, OwnWords, ReportReceipt, ReportStatus
from server.store.blobs import BlobMissing
from server.store.core import CoreServices
from server.store.database import RowMapping
from server.store.documents import issuing
from server.store.federation import chunks, peers
from server.store.federation import holdings as store

RECONCILE_INTERVAL, RETRY_DELAY = timedelta(minutes=15), timedelta(seconds=30)
CHUNK_RETENTION = timedelta(days=7)  # pieces that were sent to us
log = structlog.get_logger()


class ReportReconciler:
    """Periodically reconciles the cell's reports and documents with the committee's copies.

    There is one per worker.
    """

    def __init__(self, services: CoreServices, client: PeerClient) -> None:
        self.services, self.client = services, client
        self._due = services.clock() + RETRY_DELAY

    async def run_if_due(self) -> None:
        now = self.services.clock()
        if now < self._due:
            return
        self._due = now + RECONCILE_INTERVAL
        await self.services.database.write(chunks.drop_older, now - CHUNK_RETENTION)
        try:
            await self.reconcile()
        except PeerUnavailable:
            self._due = now + RETRY_DELAY
        except PeerRefused:
            return  # an earlier version, or we are not let in

    async def reconcile(self) -> None:
        """Raises PeerUnavailable, PeerRefused."""
        database = self.services.database
        if (committee := await database.read(peers.committee)) is None:
            return
        to = PeerAddress(committee["id"], committee["url"])
        # Ours first: what is acknowledged while we ask is not lost.
        reports = await database.read(store.acknowledged, to.installation)
        documents = await database.read(issuing.delivered, issuing.OURS)
        held = await self.client.get(to, "/api/peer/holdings", Holdings)
        for row in reports:
            try:
                await self._restore_report(to, row, held.reports.get(row["sha256"]))
            except (PeerRefused, BlobMissing) as error:
                log.error("report_not_restored", session=row["session_id"], reason=str(error))
        there, again = set(held.documents), {"send_at": self.services.clock(), "received_at": None}
        for row in documents:
            unwanted = row["name"] in DISPOSABLE_DOCUMENTS and row["session_id"] in held.disposed
            if row["sha256"] not in there and not unwanted:
                await database.write(issuing.put, row, again)

    async def _restore_report(self, to: PeerAddress, row: RowMapping, state: str | None) -> None:
        review = ReportStatus.model_validate_json(row["body"]) if row["body"] else None
        if state is None:
            log.warning("report_sent_again", session=row["session_id"])
            data = await self.services.blobs.get(row["blob"])
            await upload_resumable(
                self.client, to, "/api/peer/reports", data, ReportReceipt, again=True
            )
        elif review is None or review.state in ("received", state) or state == "accepted":
            return
        words = OwnWords(receipt=ReportReceipt.model_validate_json(row["receipt"]), review=review)
        await self.client.post_model(to, "/api/peer/holdings", words, Done)
