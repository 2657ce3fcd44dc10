"""Passes the committee's notices on to the members, and reports who has read them."""

from collections.abc import Sequence
from datetime import datetime

from server.accounts.messages import member_notices
from server.base.model import Done
from server.federation.outbox import Kind, Message, Peer, address
from server.federation.protocol.client import PeerClient
from server.federation.protocol.notices import NoticeReader, NoticeReport
from server.store.accounts import people
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation.dispatch_models import Dispatch
from server.store.notebook import notices as store

PATH = "/api/peer/notice-readers"


def apply_to_members(conn: Connection, one: Dispatch, now: datetime) -> None:
    """Acts on a newly stored dispatch that `is_for_members`."""
    if one.kind == "notice":
        said = one.issuer, one.by, one.title, one.text, one.at
        row = store.CellNoticeRow(one.id, one.cell_id, one.sender, *said)
        members = [member.id for member in people.current_members(conn, one.cell_id)]
        member_notices.publish(conn, row, members, now)
        return
    notice = store.get(conn, one.about)
    if notice is None or notice.peer_id != one.sender or notice.withdrawn_at:
        return
    if one.kind == "notice_withdrawal":
        member_notices.withdraw(conn, notice, now)
    else:
        member_notices.remind(conn, notice, one.at, now)


def readers_kind(services: CoreServices, client: PeerClient) -> Kind[str]:
    """Only a committee that knows the route sends such notices, so no format is asked for."""

    def pending(conn: Connection, to: Peer) -> Sequence[Message[str]]:
        return [Message(one, one) for one in store.unreported(conn, to.id)]

    async def send(to: Peer, notice_id: str) -> None:
        rows = await services.database.read(store.recipients, [notice_id])
        readers = [NoticeReader.from_row(row) for row in rows]
        report = NoticeReport(dispatch_id=notice_id, recipients=readers)
        await client.post_model(address(to), PATH, report, Done)
        told = sum(row.read_at is not None for row in rows)
        await services.database.write(store.change, notice_id, {"reported": told})

    return Kind("notice_readers", pending, send)
