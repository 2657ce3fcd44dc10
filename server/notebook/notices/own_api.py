"""HTTP handlers for the caller's inbox, which holds system notices and notices from people."""

from server.accounts.messages.queries import notices
from server.base.errors import NotFound
from server.base.model import Done
from server.base.texts import say
from server.http.call import Call
from server.notebook.notices import models as m
from server.notebook.notices import queries
from server.store.accounts import accounts, permissions
from server.store.database import Connection

MAX_LISTED = 200


async def list_unread(call: Call) -> m.Notices:
    """Lists the caller's unread notices, oldest first."""
    return m.Notices(notices=await call.services.database.read(_inbox, call, True))


async def list_all(call: Call) -> m.Notices:
    """Lists the caller's read and unread notices, newest first."""
    notices = await call.services.database.read(_inbox, call, False)
    return m.Notices(notices=notices[::-1])


def _inbox(conn: Connection, call: Call, unread: bool) -> list[m.Notice]:
    account_id = call.principal.account_id or ""
    rows = list(accounts.unseen_notices(conn, account_id))
    rows += [] if unread else accounts.seen_notices(conn, account_id, MAX_LISTED)
    of_system = [
        m.Notice(
            id=row.id,
            text=say(f"notice.{row.code}", **row.params),
            at=row.created_at,
            link=row.params.get("link", ""),
            read=row.seen_at is not None,
        )
        for row in rows
    ]
    of_senders = [
        m.Notice(
            id=row.id,
            text=row.title,
            at=row.sent_at,
            link=f"/thong-bao/{row.id}",
            sender=row.issuer,
            read=row.read_at is not None,
        )
        for row in queries.received(conn, account_id, MAX_LISTED, unread)
    ]
    return sorted(of_system + of_senders, key=lambda notice: notice.at)


async def mark_seen(call: Call[m.SeenBody]) -> Done:
    """Marks system notices as read. A notice from a person is marked when it is opened."""
    account_id = call.principal.account_id or ""
    await call.services.database.write(
        accounts.mark_notices_seen, account_id, call.body.ids, call.now
    )
    return Done()


async def open_notice(call: Call) -> m.NoticeText:
    """Returns a notice's text to a recipient and marks it as read."""

    def write(conn: Connection) -> m.NoticeText:
        row = notices.get(conn, call.path["notice_id"])
        if row is None:
            raise NotFound
        member_id = permissions.member_in(conn, call.principal.account_id or "", row.cell_id)
        if member_id is None or all(
            reader.member_id != member_id for reader in notices.recipients(conn, [row.id])
        ):
            raise NotFound
        if row.withdrawn_at:
            raise NotFound("notice_withdrawn")
        queries.mark_read(conn, row.id, member_id, call.now)
        return m.NoticeText.from_row(row)

    return await call.services.database.write(write)
