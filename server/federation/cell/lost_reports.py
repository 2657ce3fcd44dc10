"""Resends the reports and schedules that a committee lost by restoring a backup.

A resent report includes the receipt and the review that the committee once signed, so that the time
of receipt and the officer's decision are restored too.
"""

import structlog

from server.base.model import Done
from server.base.texts import say
from server.federation.cell.formats import require_supported_formats
from server.federation.cell.report_delivery import PATH as REPORTS
from server.federation.cell.tree import sync_tree
from server.federation.outbox import RetryLater
from server.federation.protocol.client import PeerRefused
from server.federation.protocol.models import (
    OwnWords,
    ReportReceipt,
    ReportStatus,
    ScheduleBody,
)
from server.federation.queries import holdings
from server.federation.replication import Link, Replica, query
from server.store.federation import subjects
from server.store.tables.federation import SentReport

HOLDINGS_PATH = "/api/peer/holdings"
log = structlog.get_logger()


def known_review(report: SentReport) -> ReportStatus | None:
    """Returns the last fetched status of a sent report (received, accepted, returned), or None."""
    return ReportStatus.model_validate_json(report.body) if report.body else None


async def return_signed_statements(link: Link, report: SentReport) -> None:
    """Sends a restored committee the receipt and the review that it once signed."""
    receipt = ReportReceipt.model_validate_json(report.receipt or "")
    await link.post(HOLDINGS_PATH, OwnWords(receipt=receipt, review=known_review(report)), Done)


async def _send_report(link: Link, session_id: str, sha256: str) -> None:
    services = link.services
    peer = link.peer
    versions = await services.database.read(holdings.acknowledged, peer.id, [session_id])
    index = [version.sha256 for version in versions].index(sha256)
    if index:  # a correction is accepted only after the return of the report that it corrects
        try:
            await return_signed_statements(link, versions[index - 1])
        except PeerRefused as refusal:
            if refusal.status != 404:
                raise
            # Either that report is missing too, or an attempt of this one has replaced it.
            if not await _has_report(link, session_id, sha256):
                raise RetryLater(say("outbox.error.after_earlier")) from None
    log.warning("report_sent_again", session=session_id)
    data = await services.blobs.get(versions[index].blob)
    await require_supported_formats(services, link.client, peer, data)
    await sync_tree(services, link.client, peer)  # so that only the cell's own officers read it
    await link.upload(REPORTS, data, ReportReceipt)
    await return_signed_statements(link, versions[index])


async def _has_report(link: Link, session_id: str, sha256: str) -> bool:
    try:
        return (await link.get(f"{REPORTS}/{session_id}", ReportStatus)).sha256 == sha256
    except PeerRefused:
        return False


async def _send_schedule(link: Link, session_id: str, _seq: str) -> None:
    last = await link.services.database.read(holdings.last_schedules, link.peer.id, [session_id])
    await sync_tree(link.services, link.client, link.peer)
    await link.post("/api/peer/schedule", ScheduleBody(**last[session_id]), Done)


LOST_REPORTS = Replica(
    "lost_report",
    "documents",
    query(holdings.sent_reports),
    query(holdings.received_reports),
    send=_send_report,
    prerequisite=True,
)
LOST_SCHEDULES = Replica(
    "lost_schedule",
    "documents",
    query(holdings.sent_schedules),
    query(holdings.received_schedules),
    send=_send_schedule,
    subjects=subjects.SCHEDULED_SESSIONS,
    versioned=True,
)
