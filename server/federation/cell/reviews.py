"""Syncs the committee's decision to accept each report or return it for correction.

A signed decision is appended to the session's log. The cell's leaders are notified of a returned
report.
"""

from collections.abc import Collection
from datetime import datetime

import structlog

from server.base.texts import say
from server.base.times import to_text
from server.documents.reports import queries as reports
from server.federation.cell.app_client import AppUnavailable
from server.federation.cell.lost_reports import (
    known_review,
    return_signed_statements,
)
from server.federation.outbox import RetryLater
from server.federation.protocol import statements
from server.federation.protocol.client import PeerRefused
from server.federation.protocol.models import ReportStatus
from server.federation.queries import holdings
from server.federation.queries.holdings import Held
from server.federation.replication import Link, Replica, Scope
from server.session.log.events import ReportReviewed
from server.store.accounts import accounts
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import peers
from server.store.meeting.convening import session_by_id
from server.store.tables.federation import SentReport
from voting.signing import PublicKey

log = structlog.get_logger()


def _item(sha256: str, state: str, reviewed_at: datetime | None) -> str:
    return f"{sha256}/{state}/{to_text(reviewed_at) if reviewed_at else ''}"


def _newest_reports(conn: Connection, peer_id: str, sessions: Collection[str]) -> list[SentReport]:
    return list({r.session_id: r for r in holdings.acknowledged(conn, peer_id, sessions)}.values())


def _known(conn: Connection, scope: Scope) -> Held:
    for row in _newest_reports(conn, scope.peer_id, scope.subjects):
        if review := known_review(row):
            yield row.session_id, _item(row.sha256, review.state, review.reviewed_at)


def _known_decisions(conn: Connection, scope: Scope) -> Held:
    return [review for review in _known(conn, scope) if "/received/" not in review[1]]


def _given(conn: Connection, scope: Scope) -> Held:
    for row in peers.inbox_rows(conn, scope.peer_id, list(scope.subjects)):
        yield row.session_id, _item(row.sha256, row.state, row.reviewed_at)


async def _fetch(link: Link, session_id: str, _item: str) -> None:
    services = link.services
    for row in await services.database.read(_newest_reports, link.peer.id, [session_id]):
        before = known_review(row)
        try:
            status = await link.get(f"/api/peer/reports/{session_id}", ReportStatus)
        except PeerRefused as refusal:
            if refusal.status != 404:
                raise
            return  # it has lost the report, which is sent again
        if status.sha256 != row.sha256 or (before and not _supersedes(status, before)):
            return
        try:
            if status.state != "received" and not await _log_review(link, row, status):
                return
        except AppUnavailable:
            raise RetryLater(say("outbox.error.app_away")) from None
        await services.database.write(_store_and_notify, services, row, status)


async def _return_decision(link: Link, session_id: str, _item: str) -> None:
    """Sends a committee its own decision on a report, which it lost by restoring a backup.

    The committee ignores it if it has a later or final decision.
    """
    for row in await link.services.database.read(_newest_reports, link.peer.id, [session_id]):
        try:
            await return_signed_statements(link, row)
        except PeerRefused as refusal:
            if refusal.status != 404:  # with 404, a correction has replaced that report
                raise


def _supersedes(status: ReportStatus, before: ReportStatus) -> bool:
    """Returns whether a fetched review is newer than ours. An acceptance is always final."""
    if before.state == "accepted" or status.reviewed_at is None:
        return False
    later = before.reviewed_at is None or status.reviewed_at > before.reviewed_at
    return later or status.state == "accepted"


async def _log_review(link: Link, row: SentReport, status: ReportStatus) -> bool:
    """Logs the committee's review of a report; False if badly signed. Raises AppUnavailable."""
    assert status.state != "received"
    key = PublicKey.from_text(row.spki)
    at = status.reviewed_at
    if at is None or status.key_id != key.key_id:
        return False
    statement = statements.review(row.session_id, status.sha256, status.state, status.note, at)
    if not key.verify(statement, status.signature):
        log.error("review_not_signed", session=row.session_id)
        return False
    event = ReportReviewed(
        sha256=status.sha256,
        state=status.state,
        note=status.note,
        reviewed_at=to_text(at),
        key_id=key.key_id,
        signature=status.signature,
    )
    await link.append_event(row.session_id, event)
    return True


def _store_and_notify(
    conn: Connection,
    services: CoreServices,
    row: SentReport,
    status: ReportStatus,
) -> None:
    """Stores the committee's review, and notifies the leaders if the report was returned."""
    reports.put_review(conn, row.id, status.model_dump_json())
    if status.state != "returned":
        return
    session = session_by_id(conn, row.session_id)
    assert session is not None
    accounts.notify(
        conn,
        [
            {
                "id": services.new_id(),
                "account_id": account_id,
                "code": "report_returned",
                "params": {
                    "session": session.title,
                    "note": status.note,
                    "link": f"/phien/{row.session_id}/sau-hop",
                },
                "created_at": services.clock(),
            }
            for account_id in accounts.leaders_of(conn, session.cell_id)
        ],
    )


REVIEWS = Replica(
    "review",
    "polls",
    _known,
    _given,
    fetch=_fetch,
)
LOST_REVIEWS = Replica(
    "lost_review",
    "polls",
    _known_decisions,
    _given,
    send=_return_decision,
)
