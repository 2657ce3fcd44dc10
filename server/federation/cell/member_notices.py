"""Passes the committee's notices on to the members, and reports who has read them."""

from collections.abc import Iterable
from datetime import datetime

from server.accounts.messages import member_notices
from server.base.model import Done
from server.base.times import to_text
from server.federation.protocol.notices import NoticeReader, NoticeReport
from server.federation.replication import SENT_AFTER_EACH_CHANGE, Link, Replica, Scope
from server.store.accounts import people
from server.store.database import Connection
from server.store.federation import subjects
from server.store.federation.dispatch_models import Dispatch
from server.store.federation.holdings import Held
from server.store.notebook import notices as store
from server.store.tables.messages import CellNoticeRow

PATH = "/api/peer/notice-readers"


def apply_to_members(conn: Connection, dispatch: Dispatch, now: datetime) -> None:
    """Publishes, withdraws or repeats a notice to members, as a new dispatch instructs."""
    if dispatch.kind == "notice":
        content = dispatch.issuer, dispatch.by, dispatch.title, dispatch.text, dispatch.at
        row = CellNoticeRow(dispatch.id, dispatch.cell_id, dispatch.sender, *content)
        members = [member.id for member in people.current_members(conn, dispatch.cell_id)]
        member_notices.publish(conn, row, members, now)
        return
    notice = store.get(conn, dispatch.about)
    if notice is None or notice.peer_id != dispatch.sender or notice.withdrawn_at:
        return
    if dispatch.kind == "notice_withdrawal":
        member_notices.withdraw(conn, notice, now)
    else:
        member_notices.remind(conn, notice, dispatch.at, now)


def _version(times: Iterable[datetime | None]) -> str:
    """Returns a sortable version string from the latest read time and the reader count."""
    read = [to_text(time) for time in times if time]
    return f"{max(read, default='0')}/{len(read):05}"


def _readers_below(conn: Connection, scope: Scope) -> Held:
    for notice_id in store.from_committee(conn, scope.peer_id, scope.subjects):
        yield notice_id, _version(row.read_at for row in store.recipients(conn, [notice_id]))


def _readers_above(conn: Connection, scope: Scope) -> Held:
    for report in store.reports_on(conn, scope.subjects):
        yield report.dispatch_id, _version(NoticeReader(**r).read_at for r in report.recipients)


async def _send_readers(link: Link, notice_id: str, _version: str) -> None:
    rows = await link.services.database.read(store.recipients, [notice_id])
    readers = [NoticeReader.from_row(row) for row in rows]
    await link.post(PATH, NoticeReport(dispatch_id=notice_id, recipients=readers), Done)


NOTICE_READERS = Replica(
    "notice_readers",
    _readers_below,
    _readers_above,
    send=_send_readers,
    subjects=subjects.DISPATCHES,
    versioned=True,
    older=SENT_AFTER_EACH_CHANGE,
)
