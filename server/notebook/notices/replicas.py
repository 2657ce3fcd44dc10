"""Reports to the committee which members have read its notices."""

from collections.abc import Iterable
from datetime import datetime

from server.accounts.messages.queries import notices
from server.base.model import Done
from server.base.times import to_text
from server.federation.queries.holdings import Held
from server.federation.replication import Link, Replica, Scope
from server.notebook.notices import queries
from server.notebook.notices.models import NoticeReader, NoticeReport
from server.store.database import Connection
from server.store.federation import subjects

PATH = "/api/peer/notice-readers"


def _version(times: Iterable[datetime | None]) -> str:
    """Returns a sortable version of a notice's read receipts: last read time and reader count."""
    read = [to_text(time) for time in times if time]
    return f"{max(read, default='0')}/{len(read):05}"


def _readers_below(conn: Connection, scope: Scope) -> Held:
    for notice_id in queries.from_committee(conn, scope.peer_id, scope.subjects):
        yield notice_id, _version(row.read_at for row in notices.recipients(conn, [notice_id]))


def _readers_above(conn: Connection, scope: Scope) -> Held:
    for report in queries.reports_on(conn, scope.subjects):
        yield report.dispatch_id, _version(NoticeReader(**r).read_at for r in report.recipients)


async def _send_readers(link: Link, notice_id: str, _version: str) -> None:
    rows = await link.services.database.read(notices.recipients, [notice_id])
    readers = [NoticeReader.from_row(row) for row in rows]
    await link.post(PATH, NoticeReport(dispatch_id=notice_id, recipients=readers), Done)


NOTICE_READERS = Replica(
    "notice_readers",
    "polls",
    _readers_below,
    _readers_above,
    send=_send_readers,
    subjects=subjects.DISPATCHES,
    versioned=True,
)
REPLICAS = [NOTICE_READERS]
