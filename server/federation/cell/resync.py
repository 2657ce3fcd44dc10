"""Reconciliation: resends what an upper committee lost when restored from an old backup.

The cell asks what the committee holds and sends the rest again. Each report goes with
the receipt and the review that the committee once signed, so that the time of receipt
and the officer's decision are restored too.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

import structlog

from server.base.model import Done
from server.base.texts import say
from server.documents.issuing.kinds import DISPOSABLE_DOCUMENTS
from server.federation.cell.formats import require_supported_formats
from server.federation.cell.report_delivery import PATH as REPORTS
from server.federation.outbox import Kind, Message, Peer, RetryLater, address, poll
from server.federation.protocol.chunked_upload import upload_resumable
from server.federation.protocol.client import PeerClient
from server.federation.protocol.models import Holdings, OwnWords, ReportReceipt, ReportStatus
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.documents import issuing
from server.store.federation import holdings as store
from server.store.federation.rows import SentReport

RECONCILE_INTERVAL = timedelta(minutes=15)
PATH = "/api/peer/holdings"
log = structlog.get_logger()


@dataclass(frozen=True, slots=True)
class _LostReport:
    row: SentReport
    review: ReportStatus | None
    whole: bool  # False: the committee has the report, but has lost its review


class ReportReconciler:
    """Compares the cell's reports and documents with the committee's copies."""

    def __init__(self, services: CoreServices, client: PeerClient) -> None:
        self.services, self.client = services, client
        # By committee and outbox id, the oldest first.
        self._lost: dict[str, dict[str, _LostReport]] = {}

    def kinds(self) -> list[Kind[Any]]:
        return [
            poll("holdings", self._compare, RECONCILE_INTERVAL),
            Kind("lost_report", self._pending, self._restore),
        ]

    async def _compare(self, to: Peer) -> None:
        database = self.services.database
        # Ours first: what is acknowledged while we ask is not lost.
        reports = await database.read(store.acknowledged, to.id)
        documents = await database.read(issuing.delivered, issuing.OURS, to.id)
        held = await self.client.get(address(to), PATH, Holdings)
        found = {row.id: _loss(row, held.reports.get(row.sha256)) for row in reports}
        self._lost[to.id] = {name: lost for name, lost in found.items() if lost}
        there, again = set(held.documents), {"send_at": self.services.clock(), "received_at": None}
        for row in documents:
            unwanted = row.name in DISPOSABLE_DOCUMENTS and row.session_id in held.disposed
            if row.sha256 not in there and not unwanted:
                await database.write(issuing.put, row, again)

    def _pending(self, _conn: Connection, to: Peer) -> Sequence[Message[_LostReport]]:
        lost = self._lost.get(to.id, {})
        return [Message(name, one, one.row.session_id) for name, one in lost.items()]

    async def _restore(self, to: Peer, lost: _LostReport) -> None:
        row = lost.row
        # A correction is only accepted after the report that it corrects.
        first = next(o for o in self._lost[to.id].values() if o.row.session_id == row.session_id)
        if first is not lost:
            raise RetryLater(say("outbox.error.after_earlier"))
        if lost.whole:
            log.warning("report_sent_again", session=row.session_id)
            data = await self.services.blobs.get(row.blob)
            await require_supported_formats(self.services, self.client, to, data)
            await upload_resumable(self.client, address(to), REPORTS, data, ReportReceipt, True)
        receipt = ReportReceipt.model_validate_json(row.receipt or "")
        signed = OwnWords(receipt=receipt, review=lost.review)
        await self.client.post_model(address(to), PATH, signed, Done)
        del self._lost[to.id][row.id]


def _loss(row: SentReport, state: str | None) -> _LostReport | None:
    """What the committee has lost of a report, given the state in which it holds it."""
    review = ReportStatus.model_validate_json(row.body) if row.body else None
    if state and (review is None or review.state in ("received", state) or state == "accepted"):
        return None
    return _LostReport(row, review, whole=state is None)
