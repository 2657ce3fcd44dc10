"""HTTP handlers that serve the privacy notice and store who was shown which version.

No other route depends on that: a program that never calls these joins and votes as before.
"""

from collections.abc import Mapping

from server.base.errors import Conflict, NotFound
from server.base.model import Done
from server.http.call import Call
from server.notebook.privacy import models, queries
from server.notebook.privacy.notice import notice_points, text_of, version_of
from server.notebook.privacy.tables import PrivacyShowingRow
from server.notebook.record.queries import memberships
from server.notebook.record.reading import require_member
from server.oversight.dispatches.visits import find_visit
from server.store.accounts import people
from server.store.accounts.rulings import rules_of_cell
from server.store.database import Connection


async def show_privacy_notices(call: Call) -> models.PrivacyNotices:
    notices = await call.services.database.read(_own_notices, call)
    return models.PrivacyNotices(notices=list(notices.values()))


async def mark_notice_shown(call: Call[models.NoticeShownBody]) -> Done:
    notices = await call.services.database.read(_own_notices, call)
    await _store(call, notices, call.body.version)
    return Done()


async def show_guest_notice(call: Call[models.GuestNoticeBody]) -> models.PrivacyNotice:
    visit = await find_visit(call, call.body.key)
    if isinstance(visit, str):
        raise NotFound
    state, request = visit
    reader = f"{state.session}:{request.guest}"
    notice = await call.services.database.read(
        _notice, call, state.convened.cell_id, reader, guest=True
    )
    if not call.body.shown:
        return notice
    await _store(call, {reader: notice}, call.body.shown)
    return notice.model_copy(update={"shown_at": notice.shown_at or call.now})


async def list_not_shown(call: Call) -> models.NoticeNotShown:
    """Names the members to whom a leader should read the notice, such as those without a phone."""

    def read(conn: Connection) -> list[str]:
        cell_id = call.path["cell_id"]
        return queries.not_shown(conn, cell_id, _notice(conn, call, cell_id, "").version)

    return models.NoticeNotShown(names=await call.services.database.read(read))


def _own_notices(conn: Connection, call: Call) -> dict[str, models.CellPrivacyNotice]:
    """Returns a notice for each present membership, or else for the last one, by member id."""
    ids = memberships(conn, call.account_id)
    members = [require_member(conn, member_id) for member_id in ids]
    notices = {}
    for member in [member for member in members if member.left_at is None] or members[:1]:
        cell = people.cell_by_id(conn, member.cell_id)
        assert cell is not None
        notices[member.id] = models.CellPrivacyNotice.from_row(
            _notice(conn, call, cell.id, member.id), cell_id=cell.id, cell_name=cell.name
        )
    return notices


def _notice(
    conn: Connection, call: Call, cell_id: str, reader: str, *, guest: bool = False
) -> models.PrivacyNotice:
    rules = rules_of_cell(conn, cell_id, call.actor.today)
    points = notice_points(rules, call.services.config, guest=guest)
    version = version_of(points)
    last = queries.last_showing(conn, reader)
    shown_at = last.shown_at if last and last.version == version else None
    return models.PrivacyNotice(version=version, points=points, shown_at=shown_at)


async def _store(call: Call, notices: Mapping[str, models.PrivacyNotice], version: str) -> None:
    """Stores the first showing for each reader whose notice has this version."""
    if all(notice.version != version for notice in notices.values()):
        raise Conflict("privacy_notice_changed")
    for reader, notice in notices.items():
        if notice.version == version and notice.shown_at is None:
            row = PrivacyShowingRow(reader, call.now, version)
            await call.services.database.write(queries.add_showing, row, text_of(notice.points))
