"""A member's personal record: visibility, access log and correction requests."""

from dataclasses import replace
from datetime import UTC, date, datetime
from typing import Any

import pytest

from server.base.errors import BadInput, Conflict, Forbidden, NotFound
from server.notebook.record.reading import session_decisions, waiting_requests
from server.oversight.desk.indexing import Indexer
from server.store.accounts import people
from tests.server.notebook.assigned_tasks import with_tasks
from tests.support import convening, hall
from tests.support.convening import Cell
from tests.support.desk import Desk
from tests.support.live_session import SESSION, enter
from tests.support.security_log import audit_lines

cell = convening.cell
RECORD = "/api/members/{member_id}/record"
BADGE = {
    "kind": "commendation",
    "title": "Huy hiệu 40 năm tuổi Đảng",
    "issuer": "Tỉnh ủy",
    "number": "15-QĐ/TU",
    "date": "2024-02-03",
}


async def own(cell: Cell, n: int) -> Any:
    cell.become(n)
    (record,) = (await cell.desk("GET", "/api/me/record")).records
    return record


async def ask(cell: Cell, text: str, about: int = 3) -> None:
    body = {"member_id": cell.members[about].id, "text": text}
    await cell.desk("POST", "/api/me/record/requests", body)


async def notices(cell: Cell) -> list[str]:
    shown = await cell.desk("GET", "/api/me/notices")
    return [notice.text for notice in shown.notices if notice.link == "/ho-so-cua-toi"]


async def test_former_member_sees_own_attendance_but_no_tasks_or_session_titles(cell: Cell) -> None:
    await with_tasks(cell)
    await Indexer(cell.desk.services).index()
    assert [row.mark for row in (await own(cell, 6)).attendance] == ["absent"]
    record = await own(cell, 3)
    assert [(row.mark, bool(row.title)) for row in record.attendance] == [("present", True)]
    assert [task.text for task in record.tasks] == ["B", "A"]

    cell.become(0)
    await cell.change(3, left_at="2027-01-03")
    assert len((await cell.desk("GET", RECORD, member_id=cell.members[3].id)).tasks) == 2
    record = await own(cell, 3)
    assert (record.standing.left_reason, record.tasks) == ("transferred", [])
    assert [(row.mark, row.title) for row in record.attendance] == [("present", "")]
    await ask(cell, "Tôi chuyển đi ngày 04/01.")


async def test_member_sees_who_read_their_record_but_audit_log_omits_it(cell: Cell) -> None:
    desk, sen = cell.desk, cell.members[3].id
    audit = await desk.services.database.read(audit_lines, 100)
    for leader in (0, 0, 1):
        cell.become(leader)
        assert (await desk("GET", RECORD, member_id=sen)).readers == []
    await desk("POST", f"{RECORD}/entries", BADGE, member_id=sen)
    readers = {(row.name, row.own, row.times) for row in (await own(cell, 3)).readers}
    assert readers == {("Lò Văn A", False, 2), ("Lò Văn B", False, 1), ("Lò Văn D", True, 1)}
    assert await desk.services.database.read(audit_lines, 100) == audit
    await desk.administer()
    assert (await desk("GET", "/api/me/record")).records == []


async def test_record_correction_request_is_answered_once(cell: Cell) -> None:
    desk, sen = cell.desk, cell.members[3].id
    cell.become(3)
    with pytest.raises(NotFound):
        await ask(cell, "Sửa hộ người khác", about=4)
    with pytest.raises(BadInput):
        await ask(cell, " ")
    for text in "AABC":
        await ask(cell, text)
    with pytest.raises(Conflict, match="record_requests_many"):
        await ask(cell, "D")
    (line,) = await desk.services.database.read(waiting_requests, cell.id, desk.now.date())
    assert line.link == f"/dang-vien/{sen}"

    cell.become(0)
    path, body = f"{RECORD}/requests/{{request_id}}/answer", {"text": "Đã sửa."}
    requests = (await desk("GET", RECORD, member_id=sen)).requests
    with pytest.raises(Conflict):  # through another member's address
        await desk("POST", path, body, member_id=cell.members[4].id, request_id=requests[0].id)
    for request in requests:
        await desk("POST", path, body, member_id=sen, request_id=request.id)
    with pytest.raises(Conflict, match="record_request_answered"):
        await desk("POST", path, {"text": "Không."}, member_id=sen, request_id=requests[0].id)
    answers = [(row.answer, row.answered_by) for row in (await own(cell, 3)).requests]
    assert answers == [("Đã sửa.", "Lò Văn A")] * 3
    assert "đã được trả lời" in (await notices(cell))[0]
    assert await desk.services.database.read(waiting_requests, cell.id, desk.now.date()) == []


async def test_correction_request_is_overdue_after_two_working_days(cell: Cell) -> None:
    desk = cell.desk
    cell.become(3)
    desk.now = datetime(2026, 11, 5, 18, tzinfo=UTC)  # already Friday in Vietnam
    await ask(cell, "Sai ngày vào Đảng.")
    for day, overdue in ((10, False), (11, True)):
        desk.now = datetime(2026, 11, day, 16, tzinfo=UTC)
        (request,) = (await own(cell, 3)).requests
        (alert,) = await desk.services.database.read(waiting_requests, cell.id, desk.now.date())
        assert (request.due_on, request.due_uncertain) == (date(2026, 11, 10), True)
        assert (request.overdue, alert.urgent) == (overdue, overdue)
        assert "10/11/2026" in alert.detail


async def test_record_entry_must_cite_document_and_leader_cannot_add_own(cell: Cell) -> None:
    desk, sen, entries = cell.desk, cell.members[3].id, f"{RECORD}/entries"
    for wrong in ({"number": ""}, {"date": "2030-01-01"}, {"title": " "}):
        with pytest.raises(BadInput):
            await desk("POST", entries, BADGE | wrong, member_id=sen)
    with pytest.raises(Forbidden, match="record_own"):
        await desk("POST", entries, BADGE, member_id=cell.members[0].id)
    for _ in range(2):
        await desk("POST", entries, BADGE, member_id=sen)
    record = await own(cell, 3)
    (badge,) = record.decisions
    assert badge.source == "Văn bản số 15-QĐ/TU của Tỉnh ủy. Đồng chí Lò Văn A ghi."
    assert not record.may_change
    cell.become(1)
    await desk("DELETE", f"{entries}/{{entry_id}}", member_id=sen, entry_id=badge.entry_id)
    assert (await own(cell, 3)).decisions == []
    assert await notices(cell) == ["Hồ sơ của đồng chí vừa được cập nhật."] * 2


async def decided(desk: Desk, meeting: hall.Hall, *members: int) -> list[list[str]]:
    """Stores the meeting's log, and returns the decisions in these members' records."""
    services = desk.services
    await services.database.write(enter, {p: p for p in meeting.state.members}, desk.now)
    first = replace(meeting.state.convened, installation=services.keys.installation_id)
    await services.session.convene(SESSION, first, "p01", desk.now)
    logged = [entry.logged().event for entry in meeting.entries[1:]]
    await services.session.log.append(SESSION, "p01", None, meeting.now, lambda *_: logged)
    rows = [await services.database.read(people.member_by_id, f"member{n}") for n in members]
    per_member = [await services.database.read(session_decisions, row) for row in rows]
    return [[decision.title for decision in decisions] for decisions in per_member]


async def test_member_record_lists_only_sanctions_adopted_by_vote(desk: Desk) -> None:
    meeting = hall.hall("discipline", mode="in_room").board()
    meeting.propose("warning", "p04").on_paper([2, 7, 0])
    meeting.propose("reprimand", "p04").on_paper([8, 1, 0])
    meeting.propose("warning", "p05", from_above=True).on_paper([8, 1, 0])
    assert await decided(desk, meeting.closed(), 3, 4, 5) == [
        [],
        ["Kỷ luật khiển trách đồng chí Đảng viên 04"],
        ["Đề nghị cấp trên kỷ luật cảnh cáo đồng chí Đảng viên 05"],
    ]


async def test_member_record_shows_only_own_yearly_rating(desk: Desk) -> None:
    meeting = hall.hall("classify_member", mode="in_room").board()
    meeting.propose("classify", "p04", "p05").on_paper([9, 0, 0, 0], [0, 0, 9, 0])
    assert await decided(desk, meeting.closed(), 4, 5) == [
        ["Hoàn thành xuất sắc nhiệm vụ"],
        ["Hoàn thành nhiệm vụ"],
    ]
