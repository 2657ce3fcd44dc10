"""HTTP handlers for notices in a cell: reading and sending them, and read receipts."""

from collections import defaultdict
from collections.abc import Sequence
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
RETRY_PERIOD = timedelta(minutes=10)  # an identical notice within this time counts as a retry
MAX_RECEIVED = 200


async def list_sent(call: Call) -> models.SentNotices:
    return await call.services.database.read(_sent_notices, call.path["cell_id"])


def _sent_notices(conn: Connection, cell_id: str) -> models.SentNotices:
    """Lists the notices that a cell's leaders or its upper committee sent, with read receipts."""
    rows = [
        row
        for row in queries.of_cell(conn, cell_id, MAX_LISTED)
        if not (row.peer_id and row.withdrawn_at)
    ]
    notice_ids = [row.id for row in rows]
    all_recipients = notices.recipients(conn, notice_ids)
    readers = _group_by_notice(all_recipients)
    enclosures = queries.files_of(conn, notice_ids)
    last_pages = queries.last_pages(
        conn, enclosures, {reader.member_id for reader in all_recipients}
    )

    def with_readers(file: queries.EnclosedFile) -> models.SentFile:
        pages = [last_pages.get((file.id, reader.member_id)) for reader in readers[file.notice_id]]
        unopened_positions = [position for position, page in enumerate(pages) if page is None]
        finished_count = sum(page == file.pages for page in pages)
        return models.SentFile.from_row(file, unopened=unopened_positions, finished=finished_count)

    return models.SentNotices(
        notices=[
            models.SentNotice.from_row(
                row,
                from_committee=bool(row.peer_id),
                recipients=[NoticeReader.from_row(reader) for reader in readers[row.id]],
                files=[with_readers(file) for file in enclosures if file.notice_id == row.id],
            )
            for row in rows
        ]
    )


def _group_by_notice(
    recipients: Sequence[notices.Recipient],
) -> defaultdict[str, list[notices.Recipient]]:
    """Returns each notice's recipients in name order, by notice id."""
    names = {recipient.name for recipient in recipients}
    sort_keys = {name: name_order(name) for name in names}
    groups = defaultdict[str, list[notices.Recipient]](list)
    for recipient in sorted(recipients, key=lambda recipient: sort_keys[recipient.name]):
        groups[recipient.notice_id].append(recipient)
    return groups


async def send(call: Call[models.NoticeBody]) -> models.SentNotices:
    body = call.body
    cell_id = call.path["cell_id"]
    if not body.title:
        raise BadInput("notice_untitled")

    def write(conn: Connection) -> models.SentNotices:
        people.lock_cell(conn, cell_id)
        recipient_ids = _recipients(conn, call)
        cell_notices = [
            row for row in queries.of_cell(conn, cell_id, MAX_LISTED) if not row.peer_id
        ]
        if any(_is_repeated(conn, call, row, recipient_ids) for row in cell_notices):
            return _sent_notices(conn, cell_id)
        if sum(call.now - row.sent_at < timedelta(days=1) for row in cell_notices) >= MAX_PER_DAY:
            raise Conflict("notices_too_many", most=MAX_PER_DAY)
        cell = people.cell_by_id(conn, cell_id)
        assert cell is not None
        author = access_log.name_of(conn, call.account_id)
        row = CellNoticeRow(
            call.services.new_id(), cell_id, "", cell.name, author, body.title, body.text, call.now
        )
        file_names = files.chosen_names(conn, call)
        member_notices.publish(conn, row, recipient_ids, call.now)
        notices.enclose(conn, row.id, file_names)
        return _sent_notices(conn, cell_id)

    return await call.services.database.write(write)


def _recipients(conn: Connection, call: Call[models.NoticeBody]) -> set[str]:
    """Returns the member ids of a notice's recipients, never including its author."""
    member_ids = {member.id for member in people.current_members(conn, call.path["cell_id"])}
    chosen_ids = member_ids if call.body.members is None else set(call.body.members)
    if chosen_ids - member_ids:
        raise BadInput("notice_stranger")
    if not (recipient_ids := chosen_ids - {call.member_id}):
        raise BadInput("notice_to_nobody")
    return recipient_ids


def _is_repeated(
    conn: Connection, call: Call[models.NoticeBody], row: CellNoticeRow, recipient_ids: set[str]
) -> bool:
    return (
        call.now - row.sent_at < RETRY_PERIOD
        and (row.title, row.text, row.withdrawn_at) == (call.body.title, call.body.text, None)
        and {reader.member_id for reader in notices.recipients(conn, [row.id])} == recipient_ids
        and {file.id for file in queries.files_of(conn, [row.id])} == set(call.body.files)
    )


async def remind(call: Call) -> models.SentNotices:
    def write(conn: Connection) -> models.SentNotices:
        row = _lock_and_get_notice(conn, call)
        if row.withdrawn_at:
            raise Conflict("notice_withdrawn")
        if row.reminded_at and call.now - row.reminded_at < member_notices.REMINDER_INTERVAL:
            raise Conflict("notice_reminded")
        member_notices.remind(conn, row, call.now, call.now)
        return _sent_notices(conn, row.cell_id)

    return await call.services.database.write(write)


async def withdraw(call: Call) -> models.SentNotices:
    def write(conn: Connection) -> models.SentNotices:
        row = _lock_and_get_notice(conn, call)
        if row.peer_id:
            raise Forbidden("notice_of_committee")
        if not row.withdrawn_at:
            revocations.record(conn, "notice", row.id, call.now)
        member_notices.withdraw(conn, row, call.now)
        return _sent_notices(conn, row.cell_id)

    return await call.services.database.write(write)


def _lock_and_get_notice(conn: Connection, call: Call) -> CellNoticeRow:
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


def _inbox(conn: Connection, call: Call, only_unread: bool) -> list[models.Notice]:
    account_id = call.account_id
    rows = list(accounts.unseen_notices(conn, account_id))
    if not only_unread:
        rows += accounts.seen_notices(conn, account_id, MAX_RECEIVED)
    headings = group_headings(rows)
    system_notices = [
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
    personal_notices = [
        models.Notice(
            id=row.id,
            text=row.title,
            at=row.sent_at,
            link=f"/thong-bao/{row.id}",
            sender=row.issuer,
            read=row.read_at is not None,
        )
        for row in queries.received(conn, account_id, MAX_RECEIVED, only_unread)
    ]
    return sorted(system_notices + personal_notices, key=lambda notice: notice.at)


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
        enclosures = queries.files_of(conn, [row.id])
        last_pages = queries.last_pages(conn, enclosures, [member_id])
        received_files = [
            models.ReceivedFile.from_row(file, my_last_page=last_pages.get((file.id, member_id), 0))
            for file in enclosures
        ]
        return models.OpenedNotice.from_row(row, files=received_files)

    return await call.services.database.write(write)
