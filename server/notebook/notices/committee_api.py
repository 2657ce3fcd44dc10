"""HTTP handlers for the committee's notices to the members of its cells.

Such a notice is one dispatch of kind `notice` for each cell, all with the same `about`. An earlier
release ignores `about` and shows it to the cell's leaders.
"""

from collections import defaultdict
from datetime import timedelta

from server.base.errors import BadInput, Conflict, Forbidden, NotFound
from server.base.model import Done
from server.base.names import name_order, title_order
from server.http.call import Call
from server.notebook.notices import models, queries
from server.notebook.notices.models import NoticeReader, NoticeReport, keep_readings
from server.notebook.notices.tables import NoticeReportRow
from server.oversight.dispatches.content import Content, Reference
from server.oversight.dispatches.sender import Sender
from server.oversight.dispatches.sending import require_uploaded
from server.store.accounts import assignments
from server.store.database import Connection
from server.store.federation import dispatches
from server.store.federation.dispatch_envelopes import parse_dispatch
from server.store.federation.dispatch_models import Dispatch, OnNotice

MAX_LISTED = 100
MAX_PER_DAY = 20  # to the cells of one officer


async def list_sent(call: Call) -> models.CommitteeNotices:
    return await call.services.database.read(_sent_notices, call)


def _sent_notices(conn: Connection, call: Call) -> models.CommitteeNotices:
    """Lists notices sent to the officer's cells, or by the officer's Party body to lower cells."""
    sender = Sender(conn, call)
    notices = []
    for copy in queries.latest_dispatched(conn, sender.scope, MAX_LISTED):
        dispatch = _dispatch(conn, copy)
        origin = {"id": copy.about, "author": dispatch.by, "sent_at": dispatch.at}
        notices.append(
            models.CommitteeNotice.from_row(
                dispatch,
                **origin,
                withdrawn=copy.withdrawn,
                from_above=_is_from_above(sender, copy),
            )
        )
    return models.CommitteeNotices(notices=notices)


def _is_from_above(sender: Sender, copy: queries.NoticeDispatch) -> bool:
    return sender.is_above(copy.body_id, sender.body_for((copy.peer_id, copy.cell_id)))


def _dispatch(conn: Connection, copy: queries.NoticeDispatch) -> Dispatch:
    return parse_dispatch(dispatches.find(conn, id=copy.id)[0])


async def send(call: Call[models.CommitteeNoticeBody]) -> models.CommitteeNotices:
    """Sends a notice to the chosen cells atomically. The same text is sent only once a day."""
    body = call.body
    if not body.title:
        raise BadInput("notice_untitled")
    await require_uploaded(call, body.file)
    identity = repr((call.actor.today, call.principal.account_id, body.title, body.text))
    notice_id = call.services.keys.mac("member-notice", (identity + body.file).encode())[:32]

    def write(conn: Connection) -> models.CommitteeNotices:
        sender = Sender(conn, call)
        addressees = sender.address(body.cells, body.bodies)
        earlier_copies = queries.dispatched(conn, about=notice_id)
        if any(copy.withdrawn for copy in earlier_copies):
            raise Conflict("notice_withdrawn_today")
        ages = [
            call.now - old.sent_at
            for old in _sent_notices(conn, call).notices
            if not old.from_above
        ]
        if not earlier_copies and sum(age < timedelta(days=1) for age in ages) >= MAX_PER_DAY:
            raise Conflict("notices_too_many", most=MAX_PER_DAY)
        content = Content(kind="notice", title=body.title, text=body.text, about=notice_id)
        if body.file:
            content["file"] = body.file
        sender.send(addressees, content)
        return _sent_notices(conn, call)

    return await call.services.database.write(write)


def _copies(conn: Connection, call: Call) -> tuple[Sender, list[queries.NoticeDispatch]]:
    """Returns the requested notice's per-cell copies that the officer may see. Raises NotFound."""
    sender = Sender(conn, call)
    if copies := queries.dispatched(conn, sender.scope, about=call.path["notice_id"]):
        return sender, copies
    raise NotFound


async def list_readers(call: Call) -> models.NoticeAtCells:
    def read(conn: Connection) -> models.NoticeAtCells:
        sender, copies = _copies(conn, call)
        reports = queries.reports(conn, call.path["notice_id"])
        copies_by_cell = {}
        copies_by_branch = defaultdict[str, list[queries.NoticeDispatch]](list)
        for copy in copies:
            if sender.scope.assigned_to(cell := (copy.peer_id, copy.cell_id)):
                copies_by_cell[cell] = copy
            else:
                copies_by_branch[sender.branch_of(cell)].append(copy)
        names = assignments.cell_names(conn, copies_by_cell)
        cells = [
            _at_cell(conn, copy, names.get(cell, ""), reports.get(copy.id))
            for cell, copy in copies_by_cell.items()
        ]
        bodies = [
            _at_body(sender.name_of(branch), copies_by_branch[branch], reports)
            for branch in copies_by_branch
        ]
        return models.NoticeAtCells(
            cells=sorted(cells, key=lambda row: title_order(row.name)),
            bodies=sorted(bodies, key=lambda row: title_order(row.name)),
        )

    return await call.services.database.read(read)


def _at_body(
    name: str, copies: list[queries.NoticeDispatch], reports: dict[str, NoticeReportRow]
) -> models.NoticeAtBody:
    readers = [who for copy in copies if copy.id in reports for who in reports[copy.id].recipients]
    return models.NoticeAtBody(
        name=name,
        cells=len(copies),
        received=sum(copy.received for copy in copies),
        recipients=len(readers),
        read=sum(bool(who.get("read_at")) for who in readers),
    )


def _at_cell(
    conn: Connection, copy: queries.NoticeDispatch, name: str, report: NoticeReportRow | None
) -> models.NoticeAtCell:
    readers = [NoticeReader.model_validate(row) for row in report.recipients] if report else []
    return models.NoticeAtCell(
        name=name,
        received=copy.received,
        reported_at=report.reported_at if report else None,
        recipients=sorted(readers, key=lambda reader: name_order(reader.name)),
    )


async def remind(call: Call) -> Done:
    """Asks each cell to remind members who have not read the notice, at most once a day."""

    def write(conn: Connection) -> None:
        sender, copies = _copies(conn, call)
        if all(copy.withdrawn for copy in copies):
            raise Conflict("notice_withdrawn")
        if not _follow_up(conn, sender, copies, "notice_reminder"):
            raise Conflict("notice_reminded")

    await call.services.database.write(write)
    return Done()


async def withdraw(call: Call) -> models.CommitteeNotices:
    def write(conn: Connection) -> models.CommitteeNotices:
        sender, copies = _copies(conn, call)
        if any(_is_from_above(sender, copy) for copy in copies):
            raise Forbidden("notice_from_above")
        _follow_up(conn, sender, copies, "notice_withdrawal")
        return _sent_notices(conn, call)

    return await call.services.database.write(write)


def _follow_up(
    conn: Connection, sender: Sender, copies: list[queries.NoticeDispatch], kind: OnNotice
) -> int:
    """Sends a notice's reminder or withdrawal to its cells; returns the number of new messages."""
    active_copies = {(copy.peer_id, copy.cell_id): copy for copy in copies if not copy.withdrawn}
    addressees = {cell: sender.body_for(cell) for cell in active_copies}
    references = {cell: Reference(about=copy.id) for cell, copy in active_copies.items()}
    content = Content(kind=kind, title=_dispatch(conn, copies[0]).title)
    return len(sender.send(addressees, content, references))


async def receive_report(call: Call[NoticeReport]) -> Done:
    """Stores a cell's read receipts. Ignores a notice never sent there or lost in a restore."""
    body = call.body
    peer_id = call.peer_id

    def write(conn: Connection) -> None:
        if queries.dispatched(conn, id=body.dispatch_id, peer_id=peer_id):
            stored_reports = queries.reports_on(conn, [body.dispatch_id])
            previous_readers = [
                NoticeReader(**reader) for row in stored_reports for reader in row.recipients
            ]
            readers = [
                reading.model_dump(mode="json")
                for reading in keep_readings(previous_readers, body.recipients)
            ]
            queries.put_report(conn, NoticeReportRow(body.dispatch_id, readers, call.now))

    await call.services.database.write(write)
    return Done()
