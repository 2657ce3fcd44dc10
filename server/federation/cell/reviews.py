"""Polls the upper committee for its review of each report.

A signed review is appended to the session's log, and a return is notified to the cell's
leaders.
"""

from collections.abc import Sequence
from datetime import timedelta
from typing import Any

import structlog

from server.base.times import to_millisecond, to_text
from server.federation.cell.app_client import AppClient, AppUnavailable
from server.federation.outbox import Kind, Message, Peer, address
from server.federation.protocol import statements
from server.federation.protocol.client import PeerClient, PeerRefused
from server.federation.protocol.models import ReportStatus
from server.federation.protocol.reviews import (
    MAX_SESSIONS,
    ReviewListed,
    ReviewsAsked,
    ReviewsListed,
)
from server.session.log.events import ReportReviewed
from server.store.accounts import accounts
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.documents import reports as report_store
from server.store.documents.rows import ReportUnderReview
from voting.signing import PublicKey

LIST = "/api/peer/reviews"
POLL_INTERVAL = timedelta(seconds=30)
POLL_PERIOD = timedelta(days=90)  # a report that nobody has reviewed by then is not polled for
log = structlog.get_logger()


class ReviewPoller:
    """Asks for the state of all open reports at once, then for each decision that is new.

    A committee before 0.3.0 has no such list, and is asked about every report each time.
    """

    def __init__(self, services: CoreServices, client: PeerClient, app: AppClient) -> None:
        self.services, self.client, self.app = services, client, app
        self._listed: dict[str, dict[str, ReviewListed]] = {}  # by committee and session

    def kinds(self) -> list[Kind[Any]]:
        return [
            Kind("review_list", self._open_sessions, self._list, every=POLL_INTERVAL),
            Kind("review", self._changed, self._fetch, every=POLL_INTERVAL),
        ]

    def _open(self, conn: Connection, to: Peer) -> list[ReportUnderReview]:
        """Each session's newest report, unless it is accepted."""
        rows = report_store.under_review(conn, to.id, self.services.clock() - POLL_PERIOD)
        newest = {row.session_id: row for row in reversed(rows)}
        return [
            row
            for row in newest.values()
            if (known := _known_review(row)) is None or known.state != "accepted"
        ]

    def _open_sessions(self, conn: Connection, to: Peer) -> Sequence[Message[list[str]]]:
        sessions = [row.session_id for row in self._open(conn, to)]
        return [Message("", sessions)] if sessions else []

    async def _list(self, to: Peer, sessions: list[str]) -> None:
        listed: dict[str, ReviewListed] = {}
        try:
            for first in range(0, len(sessions), MAX_SESSIONS):
                asked = ReviewsAsked(sessions=sessions[first : first + MAX_SESSIONS])
                answer = await self.client.post_model(address(to), LIST, asked, ReviewsListed)
                listed |= {one.session_id: one for one in answer.reports}
        except PeerRefused:
            listed = {}
        self._listed[to.id] = listed

    def _changed(self, conn: Connection, to: Peer) -> Sequence[Message[ReportUnderReview]]:
        listed = self._listed.get(to.id, {})
        return [
            Message(row.id, row, row.session_id)
            for row in self._open(conn, to)
            if not _agrees(listed.get(row.session_id), _known_review(row))
        ]

    async def _fetch(self, to: Peer, row: ReportUnderReview) -> None:
        before, path = _known_review(row), f"/api/peer/reports/{row.session_id}"
        try:
            status = await self.client.get(address(to), path, ReportStatus)
        except PeerRefused:  # it has lost the report, which reconciliation sends again
            return
        if status.sha256 != row.sha256 or (before and _same(status, before)):
            return
        try:
            if status.state != "received" and not await _log_review(self.app, row, status):
                return
        except AppUnavailable:  # which has an alarm of its own
            return
        await self.services.database.write(_store_and_notify, self.services, row, status, before)


def _agrees(listed: ReviewListed | None, known: ReportStatus | None) -> bool:
    if listed is None or known is None or listed.state != known.state:
        return False
    return (listed.reviewed_at and to_millisecond(listed.reviewed_at)) == known.reviewed_at


def _known_review(row: ReportUnderReview) -> ReportStatus | None:
    return ReportStatus.model_validate_json(row.body) if row.body else None


def _same(status: ReportStatus, before: ReportStatus) -> bool:
    """Whether the officer decided nothing since; the answer is signed afresh each time."""
    unsigned = {"key_id": "", "signature": ""}
    return status.model_copy(update=unsigned) == before.model_copy(update=unsigned)


async def _log_review(app: AppClient, row: ReportUnderReview, status: ReportStatus) -> bool:
    """Puts the review into the log; False when it is not the committee's. Raises AppUnavailable."""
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
        status.sha256, status.state, status.note, to_text(at), key.key_id, status.signature
    )
    await app.append_event(row.session_id, event)
    return True


def _store_and_notify(
    conn: Connection,
    services: CoreServices,
    row: ReportUnderReview,
    status: ReportStatus,
    before: ReportStatus | None,
) -> None:
    """Stores the answer; a return is shown to secretary and deputy on their next screen."""
    report_store.put_review(conn, row.id, status.model_dump_json())
    if status.state != "returned" or (before and before.reviewed_at == status.reviewed_at):
        return
    accounts.notify(
        conn,
        [
            {
                "id": services.new_id(),
                "account_id": account_id,
                "code": "report_returned",
                "params": {
                    "session": row.title,
                    "note": status.note,
                    "link": f"/phien/{row.session_id}/sau-hop",
                },
                "created_at": services.clock(),
            }
            for account_id in accounts.leaders_of(conn, row.cell_id)
        ],
    )
