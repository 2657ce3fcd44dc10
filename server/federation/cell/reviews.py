"""Polls the upper committee for its review of each report.

A signed review is appended to the session's log, and a return is notified to the cell's
leaders.
"""

from datetime import timedelta

import structlog

from server.base.times import to_text
from server.federation.cell.app_client import AppClient, AppUnavailable
from server.federation.protocol import statements
from server.federation.protocol.client import PeerAddress, PeerClient, PeerRefused, PeerUnavailable
from server.federation.protocol.models import ReportStatus
from server.session.log.events import ReportReviewed
from server.store.accounts import accounts
from server.store.core import CoreServices
from server.store.database import Connection, RowMapping
from server.store.documents import reports as report_store
from voting.signing import PublicKey

POLL_PERIOD = timedelta(
    days=90
)  # a report that nobody reviewed by then is not asked about any more
log = structlog.get_logger()


async def poll_reviews(services: CoreServices, client: PeerClient, app: AppClient) -> None:
    """One question for each session's newest report that is not accepted yet.

    Stops when the committee or the application is away; the next call asks again.
    """
    since, asked = services.clock() - POLL_PERIOD, set[str]()
    for row in await services.database.read(report_store.under_review, since):
        if row["session_id"] in asked:
            continue
        asked.add(row["session_id"])
        before = ReportStatus.model_validate_json(row["body"]) if row["body"] else None
        if before is not None and before.state == "accepted":
            continue
        try:
            path = f"/api/peer/reports/{row['session_id']}"
            status = await client.get(PeerAddress(row["peer_id"], row["url"]), path, ReportStatus)
            if status.sha256 != row["sha256"] or (before and _same(status, before)):
                continue
            if status.state != "received" and not await _log_review(app, row, status):
                continue
        except PeerRefused:
            continue
        except (PeerUnavailable, AppUnavailable):
            return
        await services.database.write(_store_and_notify, services, row, status, before)


def _same(status: ReportStatus, before: ReportStatus) -> bool:
    """Whether the officer decided nothing since; the answer is signed afresh each time."""
    unsigned = {"key_id": "", "signature": ""}
    return status.model_copy(update=unsigned) == before.model_copy(update=unsigned)


async def _log_review(app: AppClient, row: RowMapping, status: ReportStatus) -> bool:
    """Puts the review into the log; False when it is not the committee's. Raises AppUnavailable."""
    assert status.state != "received"
    key = PublicKey.from_text(row["spki"])
    at = status.reviewed_at
    if at is None or status.key_id != key.key_id:
        return False
    said = statements.review(row["session_id"], status.sha256, status.state, status.note, at)
    if not key.verify(said, status.signature):
        log.error("review_not_signed", session=row["session_id"])
        return False
    event = ReportReviewed(
        status.sha256, status.state, status.note, to_text(at), key.key_id, status.signature
    )
    await app.append_event(row["session_id"], event)
    return True


def _store_and_notify(
    conn: Connection,
    services: CoreServices,
    row: RowMapping,
    status: ReportStatus,
    before: ReportStatus | None,
) -> None:
    """Keeps the answer; a return is shown to secretary and deputy on their next screen."""
    report_store.put_review(conn, row["id"], status.model_dump_json())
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
                    "session": row["title"],
                    "note": status.note,
                    "link": f"/phien/{row['session_id']}/sau-hop",
                },
                "created_at": services.clock(),
            }
            for account_id in accounts.leaders_of(conn, row["cell_id"])
        ],
    )
