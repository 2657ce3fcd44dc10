"""HTTP handlers for the committee's notices to the members of its cells.

Such a notice is one dispatch of kind `notice` for each cell, all with the same `about`. An earlier
release ignores `about` and shows it to the cell's leaders.
"""

from datetime import timedelta

from server.base.errors import BadInput, Conflict, Forbidden, NotFound
from server.base.model import Done
from server.base.names import name_order, title_order
from server.federation.peers.formats import has_announced
from server.federation.protocol.formats import MEMBER_NOTICES
from server.federation.protocol.notices import NoticeReader, NoticeReport
from server.http.call import Call
from server.notebook.notices import models as m
from server.oversight.dispatches.sending import followed_cells, queue_dispatch
from server.store.database import Connection
from server.store.federation import dispatches
from server.store.federation.dispatch_envelopes import parse_dispatch
from server.store.federation.dispatch_models import Dispatch
from server.store.notebook import notices as store

MAX_LISTED = 100
MAX_PER_DAY = 20  # to the cells of one officer


async def list_sent(call: Call) -> m.CommitteeNotices:
    return await call.services.database.read(_sent, call)


def _sent(conn: Connection, call: Call) -> m.CommitteeNotices:
    """Those to any cell that the officer follows."""
    cells, copies = followed_cells(conn, call), dict[str, list[store.NoticeDispatch]]()
    for one in store.dispatched(conn):
        if (one.peer_id, one.cell_id) in cells:
            copies.setdefault(one.about, []).append(one)
    notices = []
    for notice_id, group in list(copies.items())[:MAX_LISTED]:
        said = _dispatch(conn, group[0])
        withdrawn = all(one.withdrawn for one in group)
        more = {"id": notice_id, "author": said.by, "sent_at": said.at, "withdrawn": withdrawn}
        notices.append(m.CommitteeNotice.from_row(said, **more))
    return m.CommitteeNotices(notices=notices)


def _dispatch(conn: Connection, copy: store.NoticeDispatch) -> Dispatch:
    return parse_dispatch(dispatches.find(conn, id=copy.id)[0])


async def send(call: Call[m.CommitteeNoticeBody]) -> m.CommitteeNotices:
    """To all of those cells, or to none. The same words on the same day are the same notice."""
    body = call.body
    if not body.title:
        raise BadInput("notice_untitled")
    cells = {(one.peer_id, one.cell_id) for one in body.cells}
    same = repr((call.actor.today, call.principal.account_id, body.title, body.text))
    notice_id = call.services.keys.mac("member-notice", same.encode())[:32]

    def write(conn: Connection) -> m.CommitteeNotices:
        if cells - followed_cells(conn, call).keys():
            raise Forbidden("dispatch_cell")
        earlier = store.dispatched(conn, about=notice_id)
        if any(one.withdrawn for one in earlier):
            raise Conflict("notice_withdrawn_today")
        ages = [call.now - one.sent_at for one in _sent(conn, call).notices]
        if not earlier and sum(age < timedelta(days=1) for age in ages) >= MAX_PER_DAY:
            raise Conflict("notices_too_many", most=MAX_PER_DAY)
        said = {"kind": "notice", "about": notice_id, "title": body.title, "text": body.text}
        for cell in sorted(cells):
            queue_dispatch(conn, call, cell, **said)
        return _sent(conn, call)

    return await call.services.database.write(write)


def _copies(conn: Connection, call: Call) -> dict[store.NoticeDispatch, str]:
    """Of the notice in the path, for the cells that the officer follows, with their names."""
    cells = followed_cells(conn, call)
    every = store.dispatched(conn, about=call.path["notice_id"])
    if found := {one: cells[key] for one in every if (key := (one.peer_id, one.cell_id)) in cells}:
        return found
    raise NotFound


async def list_readers(call: Call) -> m.NoticeAtCells:
    def read(conn: Connection) -> m.NoticeAtCells:
        cells = [_at_cell(conn, one, name) for one, name in _copies(conn, call).items()]
        return m.NoticeAtCells(cells=sorted(cells, key=lambda one: title_order(one.name)))

    return await call.services.database.read(read)


def _at_cell(conn: Connection, copy: store.NoticeDispatch, name: str) -> m.NoticeAtCell:
    report = store.report(conn, copy.id)
    readers = [NoticeReader.model_validate(one) for one in report.recipients] if report else []
    return m.NoticeAtCell(
        name=name,
        received=copy.received,
        older=report is None and not has_announced(conn, copy.peer_id, MEMBER_NOTICES),
        reported_at=report.reported_at if report else None,
        recipients=sorted(readers, key=lambda one: name_order(one.name)),
    )


async def remind(call: Call) -> Done:
    """Each cell tells those who have not read. An officer can do so once a day."""

    def write(conn: Connection) -> None:
        copies = [one for one in _copies(conn, call) if not one.withdrawn]
        if not copies:
            raise Conflict("notice_withdrawn")
        if not _follow_up(conn, call, copies, "notice_reminder"):
            raise Conflict("notice_reminded")

    await call.services.database.write(write)
    return Done()


async def withdraw(call: Call) -> m.CommitteeNotices:
    def write(conn: Connection) -> m.CommitteeNotices:
        copies = [one for one in _copies(conn, call) if not one.withdrawn]
        _follow_up(conn, call, copies, "notice_withdrawal")
        return _sent(conn, call)

    return await call.services.database.write(write)


def _follow_up(conn: Connection, call: Call, copies: list[store.NoticeDispatch], kind: str) -> int:
    """Returns how many of the dispatches are new."""
    title = _dispatch(conn, copies[0]).title if copies else ""
    return sum(
        queue_dispatch(conn, call, (one.peer_id, one.cell_id), kind=kind, about=one.id, title=title)
        for one in copies
    )


async def receive_report(call: Call[NoticeReport]) -> Done:
    """Ignores a report on what this installation never sent there, or lost in a restore."""
    body, peer_id = call.body, call.principal.peer_id or ""

    def write(conn: Connection) -> None:
        if store.dispatched(conn, id=body.dispatch_id, peer_id=peer_id):
            readers = [one.model_dump(mode="json") for one in body.recipients]
            store.put_report(conn, store.NoticeReportRow(body.dispatch_id, readers, call.now))

    await call.services.database.write(write)
    return Done()
