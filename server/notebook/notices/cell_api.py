"""HTTP handlers for notices in a cell: reading and sending them, and read receipts."""

from collections import defaultdict
from datetime import timedelta

from server.accounts.access import queries as access_log
from server.accounts.messages import member_notices
from server.accounts.messages.queries import notices
from server.base.errors import BadInput, Conflict, Forbidden, NotFound
from server.base.model import Done
from server.base.names import name_order
from server.http.call import Call
from server.notebook.notices import files, models, queries
from server.notebook.notices.grouping import group_headings
from server.notebook.notices.models import NoticeReader
from server.notebook.notices.wording import notice_text
from server.store import revocations
from server.store.accounts import accounts, people, permissions
from server.store.database import Connection
from server.store.tables.messages import CellNoticeRow

MAX_LISTED = 100
MAX_PER_DAY = 20
RETRY_PERIOD = timedelta(minutes=10)  # the same notice within it is a repeated request
MAX_RECEIVED = 200


async def list_sent(call: Call) -> models.SentNotices:
    return await call.services.database.read(_sent, call.path["cell_id"])


def _sent(conn: Connection, cell_id: str) -> models.SentNotices:
    """Lists the notices that a cell's leaders or its upper committee sent, with read receipts."""
    rows = [
        row
        for row in queries.of_cell(conn, cell_id, MAX_LISTED)
        if not (row.peer_id and row.withdrawn_at)
    ]
    readers = defaultdict[str, list[notices.Recipient]](list)
    everybody = notices.recipients(conn, [row.id for row in rows])
    order = {name: name_order(name) for name in {reader.name for reader in everybody}}
    for reader in sorted(everybody, key=lambda reader: order[reader.name]):
        readers[reader.notice_id].append(reader)
    enclosed = queries.files_of(conn, [row.id for row in rows])
    marks = queries.last_pages(conn, enclosed, {reader.member_id for reader in everybody})

    def with_readers(file: queries.EnclosedFile) -> models.SentFile:
        pages = [marks.get((file.id, to.member_id)) for to in readers[file.notice_id]]
        unopened = [n for n, page in enumerate(pages) if page is None]
        finished = sum(page == file.pages for page in pages)
        return models.SentFile.from_row(file, unopened=unopened, finished=finished)

    return models.SentNotices(
        notices=[
            models.SentNotice.from_row(
                row,
                from_committee=bool(row.peer_id),
                recipients=[NoticeReader.from_row(reader) for reader in readers[row.id]],
                files=[with_readers(file) for file in enclosed if file.notice_id == row.id],
            )
            for row in rows
        ]
    )


async def send(call: Call[models.NoticeBody]) -> models.SentNotices:
    body = call.body
    cell_id = call.path["cell_id"]
    if not body.title:
        raise BadInput("notice_untitled")

    def write(conn: Connection) -> models.SentNotices:
        people.lock_cell(conn, cell_id)
        chosen = _recipients(conn, call)
        own = [row for row in queries.of_cell(conn, cell_id, MAX_LISTED) if not row.peer_id]
        if any(_is_repeated(conn, call, row, chosen) for row in own):
            return _sent(conn, cell_id)
        if sum(call.now - row.sent_at < timedelta(days=1) for row in own) >= MAX_PER_DAY:
            raise Conflict("notices_too_many", most=MAX_PER_DAY)
        cell = people.cell_by_id(conn, cell_id)
        assert cell is not None
        author = access_log.name_of(conn, call.account_id)
        fields = cell.name, author, body.title, body.text, call.now
        row = CellNoticeRow(call.services.new_id(), cell_id, "", *fields)
        names = files.chosen_names(conn, call)
        member_notices.publish(conn, row, chosen, call.now)
        notices.enclose(conn, row.id, names)
        return _sent(conn, cell_id)

    return await call.services.database.write(write)


def _recipients(conn: Connection, call: Call[models.NoticeBody]) -> set[str]:
    """Returns the member ids of a notice's recipients, never including its author."""
    present = {member.id for member in people.current_members(conn, call.path["cell_id"])}
    chosen = present if call.body.members is None else set(call.body.members)
    if chosen - present:
        raise BadInput("notice_stranger")
    if not (others := chosen - {call.member_id}):
        raise BadInput("notice_to_nobody")
    return others


def _is_repeated(
    conn: Connection, call: Call[models.NoticeBody], row: CellNoticeRow, chosen: set[str]
) -> bool:
    return (
        call.now - row.sent_at < RETRY_PERIOD
        and (row.title, row.text, row.withdrawn_at) == (call.body.title, call.body.text, None)
        and {reader.member_id for reader in notices.recipients(conn, [row.id])} == chosen
        and {file.id for file in queries.files_of(conn, [row.id])} == set(call.body.files)
    )


async def remind(call: Call) -> models.SentNotices:
    def write(conn: Connection) -> models.SentNotices:
        row = _locked(conn, call)
        if row.withdrawn_at:
            raise Conflict("notice_withdrawn")
        if row.reminded_at and call.now - row.reminded_at < member_notices.REMINDER_INTERVAL:
            raise Conflict("notice_reminded")
        member_notices.remind(conn, row, call.now, call.now)
        return _sent(conn, row.cell_id)

    return await call.services.database.write(write)


async def withdraw(call: Call) -> models.SentNotices:
    def write(conn: Connection) -> models.SentNotices:
        row = _locked(conn, call)
        if row.peer_id:
            raise Forbidden("notice_of_committee")
        if not row.withdrawn_at:
            revocations.record(conn, "notice", row.id, call.now)
        member_notices.withdraw(conn, row, call.now)
        return _sent(conn, row.cell_id)

    return await call.services.database.write(write)


def _locked(conn: Connection, call: Call) -> CellNoticeRow:
    people.lock_cell(conn, call.path["cell_id"])
    row = notices.get(conn, call.path["notice_id"])
    if row is None or row.cell_id != call.path["cell_id"]:
        raise NotFound
    return row


async def list_unread(call: Call) -> models.Notices:
    """Lists the caller's unread notices, oldest first."""
    return models.Notices(notices=await call.services.database.read(_inbox, call, True))


async def list_all(call: Call) -> models.Notices:
    """Lists the caller's read and unread notices, newest first."""
    notices = await call.services.database.read(_inbox, call, False)
    return models.Notices(notices=notices[::-1])


def _inbox(conn: Connection, call: Call, unread: bool) -> list[models.Notice]:
    account_id = call.account_id
    rows = list(accounts.unseen_notices(conn, account_id))
    rows += [] if unread else accounts.seen_notices(conn, account_id, MAX_RECEIVED)
    headings = group_headings(rows)
    of_system = [
        models.Notice(
            id=row.id,
            text=notice_text(row.code, row.params),
            at=row.created_at,
            link=row.params.get("link", ""),
            read=row.seen_at is not None,
            group=headings.get(row.id, ""),
        )
        for row in rows
    ]
    of_senders = [
        models.Notice(
            id=row.id,
            text=row.title,
            at=row.sent_at,
            link=f"/thong-bao/{row.id}",
            sender=row.issuer,
            read=row.read_at is not None,
        )
        for row in queries.received(conn, account_id, MAX_RECEIVED, unread)
    ]
    return sorted(of_system + of_senders, key=lambda notice: notice.at)


async def mark_seen(call: Call[models.SeenBody]) -> Done:
    """Marks system notices as read. A notice from a person is marked when it is opened."""
    account_id = call.account_id
    await call.services.database.write(
        accounts.mark_notices_seen, account_id, call.body.ids, call.now
    )
    return Done()


async def open_notice(call: Call) -> models.OpenedNotice:
    """Returns a notice's text to a recipient and marks it as read."""

    def write(conn: Connection) -> models.OpenedNotice:
        row = notices.get(conn, call.path["notice_id"])
        if row is None:
            raise NotFound
        member_id = permissions.member_in(conn, call.account_id, row.cell_id)
        if member_id is None or all(
            reader.member_id != member_id for reader in notices.recipients(conn, [row.id])
        ):
            raise NotFound
        if row.withdrawn_at:
            raise NotFound("notice_withdrawn")
        queries.mark_read(conn, row.id, member_id, call.now)
        enclosed = queries.files_of(conn, [row.id])
        marks = queries.last_pages(conn, enclosed, [member_id])
        shown = [
            models.ReceivedFile.from_row(file, my_last_page=marks.get((file.id, member_id), 0))
            for file in enclosed
        ]
        return models.OpenedNotice.from_row(row, files=shown)

    return await call.services.database.write(write)
