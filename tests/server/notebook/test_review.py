"""The yearly review: members' self-assessments (on paper by default) and the summary."""

import io
from collections.abc import Callable
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

import docx
import pytest

from server.base.errors import BadInput, Conflict, NotFound
from server.notebook.checklist.api import needs_attention
from server.notebook.dues import queries as dues_queries
from server.notebook.dues.tables import DuesMarkRow
from server.notebook.review import assessments
from server.notebook.review.figures import load_figures
from server.notebook.review.summary import drafted_sections
from server.notebook.review.tables import self_assessment
from server.store.database import Connection
from server.store.meeting import convening, events
from server.store.tables.accounts import audit
from server.store.tables.meeting import session
from server.store.tables.people import member
from tests.support.convening import SESSION, Cell, cell
from tests.support.desk import NOW
from tests.support.meeting import Meeting
from tests.support.working import TASK, at_work, worked

__all__ = ["cell"]

OWN, REVIEW = "/api/cells/{cell_id}/self-assessment", "/api/cells/{cell_id}/reviews/{year}"
TEXT = {"strengths": "Đi họp <b>đủ</b>", "shortcomings": "Còn ngại nói", "level": "good"}


async def lead(cell: Cell, method: str, part: str = "", body: Any = None, **path: str) -> Any:
    cell.become(0)
    return await cell.desk(method, REVIEW + part, body, cell_id=cell.id, **{"year": "2026"} | path)


async def own(cell: Cell, n: int, body: Any = None) -> Any:
    cell.become(n)
    return (await cell.desk("PUT" if body else "GET", OWN, body, cell_id=cell.id)).assessment


async def read(cell: Cell, n: int) -> Any:
    return await lead(cell, "GET", "/assessments/{member_id}", member_id=cell.members[n].id)


async def execute(cell: Cell, make: Callable[[], Any]) -> Any:
    return await cell.desk.services.database.write(lambda conn: conn.execute(make()))


async def rule(cell: Cell, barred: str, day: int) -> None:
    """Enters a ruling on the topics barred online, effective from `day` of October."""
    dates = {"effective_from": f"2026-10-{day:02}", "date": "2026-10-01"}
    settings = [{"key": "online.barred_contents", "value": barred}]
    body = {"settings": settings, "issuer": "Đảng ủy xã", "number": f"{day}-QĐ/ĐU", **dates}
    cell.become(0)
    await cell.desk("POST", "/api/admin/rulings", body)


async def audited(cell: Cell) -> Any:
    return await cell.desk.services.database.read(lambda c: c.execute(audit.select()).all())


async def missing(cell: Cell) -> list[str]:
    lines = await cell.desk.services.database.read(needs_attention, cell.id, NOW.date())
    return [line.title for line in lines if line.link.startswith("/tong-ket")]


async def test_self_assessment_is_paper_only_by_default(cell: Cell) -> None:
    await cell.change(5, exempt=True)
    assert await own(cell, 3) is None
    with pytest.raises(BadInput, match="review_deadline"):
        await lead(cell, "PUT", body={"due_on": "2026-11-01"})
    with pytest.raises(NotFound):
        await lead(cell, "GET", year="2027")
    await lead(cell, "PUT", body={"due_on": "2026-11-20"})
    required, exempt = await own(cell, 3), await own(cell, 5)
    assert (required.barred, required.due, exempt.due) == (True, True, False)
    with pytest.raises(Conflict, match="assessment_barred"):
        await own(cell, 3, {"text": TEXT})
    assert await missing(cell) == ["6 đồng chí chưa nộp bản tự kiểm điểm"]

    for received in (True, False):
        await lead(cell, "POST", "/papers", {"member_id": cell.members[3].id, "received": received})
        assert (await own(cell, 3)).due is not received
    with pytest.raises(NotFound):
        await lead(cell, "POST", "/papers", {"member_id": "of another cell", "received": True})


async def test_online_self_assessment_is_editable_until_review_session_opens(cell: Cell) -> None:
    await rule(cell, "discipline", day=1)
    await lead(cell, "PUT", body={"due_on": "2026-11-20"})
    empty = await own(cell, 3)
    with pytest.raises(BadInput, match="assessment_incomplete"):
        await own(cell, 3, {"text": TEXT | {"level": ""}, "hand_in": True})
    assert (await own(cell, 3, {"text": TEXT})).text.strengths == TEXT["strengths"]
    with pytest.raises(Conflict, match="stale_revision"):
        await own(cell, 3, {"text": {}, "revision": empty.revision})
    with pytest.raises(NotFound):  # a draft is its author's alone
        await read(cell, 3)
    assert (await own(cell, 4)).text.strengths == ""

    assert not (await own(cell, 3, {"text": TEXT, "hand_in": True})).due
    assert (await own(cell, 3, {"text": TEXT | {"plans": "Chưa nộp"}})).changed
    before = await audited(cell)
    handed = (await read(cell, 3)).text
    assert (handed.strengths, handed.plans) == (TEXT["strengths"], "")
    assert await audited(cell) == before  # administrators read that log
    cell.become(3)
    [record] = (await cell.desk("GET", "/api/me/record")).records
    assert [(row.name, row.times) for row in record.readers if not row.own] == [
        (cell.members[0].name, 1)
    ]

    draft = await cell.draft(kind="review", mode="in_room")
    await cell.desk("POST", f"{SESSION}/convene", session_id=draft.id)
    await own(cell, 3, {"text": TEXT})
    await execute(cell, lambda: session.update().values(stage="open", opened_at=NOW))
    with pytest.raises(Conflict, match="assessment_closed"):
        await own(cell, 3, {"text": TEXT})
    assert await missing(cell) == []

    await rule(cell, "personnel", day=2)
    assert (await own(cell, 3)).text.strengths == ""
    with pytest.raises(Conflict, match="assessment_barred"):
        await read(cell, 3)


async def test_self_assessment_text_is_erased_year_after_deadline(cell: Cell) -> None:
    async def stored_after(days: int) -> str:
        cell.desk.now = NOW + timedelta(days=days)
        services = replace(cell.desk.services, clock=lambda: cell.desk.now)
        await assessments.erase_old_assessments(services)
        query = self_assessment.select()
        return str(await services.database.read(lambda conn: conn.execute(query).all()))

    await rule(cell, "discipline", day=1)
    await lead(cell, "PUT", body={"due_on": str(NOW.date())})
    await own(cell, 3, {"text": TEXT, "hand_in": True})
    await own(cell, 4, {"text": TEXT})
    assert (await stored_after(365)).count(TEXT["shortcomings"]) == 3
    assert TEXT["shortcomings"] not in await stored_after(366)
    assert sum(bool(row.handed_at) for row in (await lead(cell, "GET")).people) == 1
    with pytest.raises(NotFound, match="assessment_erased"):
        await read(cell, 3)
    with pytest.raises(Conflict, match="assessment_not_asked"):
        await own(cell, 4, {"text": TEXT})


def enter_session(
    conn: Connection, cell: Cell, id_: str, day: datetime, meeting: Meeting, stage: str = "closed"
) -> None:
    values = {"id": id_, "cell_id": cell.id, "mode": "online", "stage": "draft"}
    convening.create_session(conn, {**values, "starts_at": day, "created_at": day})
    log = [replace(entry, session=id_) for entry in meeting.entries]
    events.append(conn, id_, log, stage, day, day + timedelta(hours=2))
    summoned = [
        {"member_id": row.id, "person": f"p{n:02}", "sent_at": day}
        for n, row in enumerate(cell.members, 1)
    ]
    convening.put_summonses(conn, id_, summoned)


@pytest.mark.parametrize(("year", "outcome"), [(2025, "đã xong"), (2026, "chưa được ghi nhận")])
async def test_task_given_again_counts_once_with_outcome_at_year_end(
    cell: Cell, year: int, outcome: str
) -> None:
    def enter(conn: Connection) -> None:
        day, giving = NOW.replace(year=2025, month=3), at_work().give("p01", "give-task", **TASK)
        enter_session(conn, cell, "s0", day, giving, "adjourned")
        enter_session(conn, cell, "again", day + timedelta(days=1), giving, "adjourned")
        enter_session(conn, cell, "reviewing", day.replace(year=year, month=4), worked())

    await cell.desk.services.database.write(enter)
    figures = await cell.desk.services.database.read(load_figures, cell.id, 2025, NOW.date())
    assert f"giao 1 việc: 1 việc {outcome}" in drafted_sections(figures)["decisions"]


def enter_year(conn: Connection, cell: Cell) -> None:
    """Stores a session in March of this year and of last year, and dues for March."""
    for year in (2025, 2026):
        enter_session(conn, cell, f"s{year}", NOW.replace(year=year, month=3, day=3), worked())
    for row in cell.members[:5]:
        dues_queries.put_mark(conn, DuesMarkRow(row.id, "2026-03", "paid", row.account_id, NOW))
    left = member.update().filter_by(id=cell.members[5].id).values(left_at=NOW.date())
    conn.execute(left)


async def test_yearly_summary_is_computed_from_records_and_keeps_edits(cell: Cell) -> None:
    await cell.desk.services.database.write(enter_year, cell)
    drafted = await lead(cell, "GET", "/summary")
    assert "\n".join(section.text for section in drafted.sections).strip().splitlines() == [
        "Năm 2026 có 1 buổi họp đã bế mạc: 1 buổi sinh hoạt thường kỳ.",
        "Hệ thống chưa có biên bản sinh hoạt thường kỳ của tháng 1, 2, 4, 5, 6, 7, 8, 9, 10, 11.",
        "Chưa đến tháng 12.",
        "Ở các buổi họp toàn chi bộ, dự họp 6/6 lượt, đạt 100%; "
        "vắng có lý do 0 lượt, không có lý do 0 lượt.",
        "Chi bộ chấm điểm 1 buổi, bình quân 82 điểm: 1 buổi loại Khá.",
        "Theo biên bản, chi bộ đã thông qua 1 nghị quyết.",
        "Chi bộ giao 1 việc: 1 việc chưa được ghi nhận là xong.",
        "Chi bộ có 1 kiến nghị với cấp trên; 0 kiến nghị đã được trả lời.",
        "Đến ngày 02/11/2026, chi bộ có 6 đảng viên: 5 chính thức, 1 dự bị.",
        "Theo danh sách, trong năm có 1 đồng chí chuyển sinh hoạt đi.",
        "Trong 1 tháng có số liệu, đã đóng 5/7 lượt.",
        "Hệ thống chưa ghi đảng phí tháng 1, 2, 4, 5, 6, 7, 8, 9, 10, 11.",
    ]

    edit = {"sections": {"direction": "Làm xong đường & cầu."}, "revision": drafted.revision}
    await lead(cell, "PUT", "/summary", edit)
    with pytest.raises(Conflict, match="stale_revision"):
        await lead(cell, "PUT", "/summary", edit)
    await execute(
        cell, dues_queries.dues_mark.delete
    )  # a section that was not edited follows the records
    word = docx.Document(io.BytesIO((await lead(cell, "GET", "/files/{form}", form="docx")).body))
    words = "\n".join(paragraph.text for paragraph in word.paragraphs)
    assert "Làm xong đường & cầu." in words
    assert "chưa ghi đảng phí tháng 1, 2, 3, 4" in words
    assert ["03/03/2026", "Sinh hoạt thường kỳ", "6/6", "82"] in [
        [field.text for field in row.cells] for table in word.tables for row in table.rows
    ]
    pdf = (await lead(cell, "GET", "/files/{form}", form="pdf")).body
    session = await cell.draft(kind="review", mode="in_room")
    assert (await cell.upload(session.id, pdf)).pages >= 1
