"""The month that a session is for, and the day on which it met."""

from datetime import datetime
from typing import Any

import pytest

from server.base.errors import BadInput, Refused
from server.oversight.desk.indexing import Indexer
from tests.server.meeting.convening.sessions import TALK, convened, hold, run_to_close
from tests.support.convening import SESSION, Cell

CELL = "/api/cells/{cell_id}"
DECEMBER_30, JANUARY_2 = "2026-12-30T19:30+07:00", "2027-01-02T19:30+07:00"


async def give(cell: Cell, session: str, command: str, **body: Any) -> None:
    body["command_id"] = cell.desk.services.new_id()
    await cell.desk("POST", f"{SESSION}/commands/{command}", body, session_id=session)


async def move(cell: Cell, session: str, starts_at: str, **more: str) -> Any:
    body = {"starts_at": starts_at, "place": "Nhà văn hóa", "reason": "Mưa lũ", **more}
    return await cell.desk("POST", f"{SESSION}/reschedule", body, session_id=session)


async def prepare(cell: Cell, starts_at: str) -> Any:
    return await cell.desk(
        "POST", f"{CELL}/month/prepare", {"starts_at": starts_at}, cell_id=cell.id
    )


async def year_summary(cell: Cell, year: str) -> str:
    return str(await cell.desk("GET", CELL + "/reviews/{year}/summary", cell_id=cell.id, year=year))


async def test_draft_has_a_month_and_warns_of_short_notice_and_a_second_session(cell: Cell) -> None:
    for month in ("2026-11", "2027-03", "2026-13", "12/2026", ""):
        with pytest.raises(BadInput, match="session_month_unfit"):
            await cell.draft(starts_at=JANUARY_2, month=month)
    await convened(cell, starts_at=DECEMBER_30)
    january = await cell.draft(starts_at="2026-12-31T17:00Z")
    assert (january.month, january.warnings) == ("2027-01", [])
    cell.desk.now = datetime.fromisoformat("2027-01-02T08:00+07:00")
    short, second = (await cell.draft(starts_at=JANUARY_2, month="2026-12")).warnings
    assert short.startswith("Còn chưa đến 24 giờ là họp")
    assert second.startswith("Tháng 12/2026 đã có buổi sinh hoạt thường kỳ ngày 30/12/2026.")


async def test_missed_session_is_moved_over_new_year_and_stays_decembers(cell: Cell) -> None:
    state = await convened(cell, starts_at=DECEMBER_30)
    cell.desk.now = datetime.fromisoformat("2027-01-02T08:00+07:00")
    with pytest.raises(Refused, match="day_passed"):
        await give(cell, state.session, "open")
    assert (await move(cell, state.session, JANUARY_2)).month == "2026-12"
    cell.desk.now = datetime.fromisoformat(JANUARY_2)
    await run_to_close(cell, state)
    calendar = await cell.desk("GET", f"{CELL}/calendar", cell_id=cell.id)
    assert "Tháng 12/2026: đã họp ngày 02/01, sau hạn" in str(calendar)
    assert "Tháng 01/2027: chưa triệu tập" in str(calendar)
    assert "dự họp 6/7 lượt" in await year_summary(cell, "2026")
    assert "có mặt" not in await year_summary(cell, "2027")
    assert (await prepare(cell, "2027-01-06T19:30+07:00")).month == "2027-01"


async def test_move_can_change_month_and_title(cell: Cell) -> None:
    session = (await convened(cell, starts_at=DECEMBER_30)).session
    moved = await move(cell, session, JANUARY_2, month="2027-01", title="Họp tháng 1")
    state = await cell.desk.services.session.state(session)
    assert (moved.month, moved.title) == ("2027-01", "Họp tháng 1")
    assert (state.month, state.convened.title) == ("2027-01", "Họp tháng 1")
    for code, change in {
        "heading_without_move": {"month": "2026-12"},
        "session_month_unfit": {"month": "2026-10"},
        "bad_title": {"title": " "},
    }.items():
        with pytest.raises(Refused, match=code):
            await move(cell, session, JANUARY_2, **change)
    assert (await move(cell, session, "2027-03-03T19:30+07:00")).month == "2027-03"


async def test_session_adjourned_over_new_year_is_prepared_with_its_agenda(cell: Cell) -> None:
    await convened(cell)
    items = [{**TALK, "title": "Bàn làm cầu treo"}]
    session = (await convened(cell, starts_at=DECEMBER_30, items=items)).session
    cell.desk.now = datetime.fromisoformat(DECEMBER_30)
    await give(cell, session, "open")
    await give(cell, session, "adjourn", reason="Mất điện cả bản", until=JANUARY_2)
    for now in ("2026-12-31T08:00+07:00", "2027-01-01T08:00+07:00"):
        cell.desk.now = datetime.fromisoformat(now)
        view = await cell.desk("GET", f"{CELL}/month", cell_id=cell.id)
        assert (view.called_off, view.next_starts_at) == (
            session,
            datetime.fromisoformat(JANUARY_2),
        )
    draft = await prepare(cell, JANUARY_2)
    assert (await prepare(cell, JANUARY_2)).id == draft.id
    copy = await cell.desk("POST", f"{SESSION}/copy", {"starts_at": JANUARY_2}, session_id=session)
    for new in (draft, copy):
        assert (new.month, [item.title for item in new.items]) == ("2026-12", ["Bàn làm cầu treo"])


async def test_years_attendance_leaves_out_members_who_need_not_come(cell: Cell) -> None:
    await hold(cell, 1)
    await Indexer(cell.desk.services).index()
    member = {"name": "Lò Văn Yên", "phone": "0900000199", "kind": "probationary", "exempt": True}
    await cell.desk("POST", f"{CELL}/members", member, cell_id=cell.id)
    assert len((await hold(cell, 2)).members) == 8
    assert "dự họp 12/14 lượt, đạt 85,71%" in await year_summary(cell, "2027")


async def test_copied_agenda_omits_items_that_only_open_or_close(cell: Cell) -> None:
    kept = ["Khai mạc, thông tin thời sự", "Chuẩn bị lễ khai mạc", "Giao việc, bế mạc"]
    titles = ["Khai mạc, điểm danh", "KHAI MẠC hội nghị.", *kept, "Đọc biên bản và bế mạc"]
    await convened(cell, starts_at=DECEMBER_30, items=[TALK | {"title": t} for t in titles])
    assert [item.title for item in (await prepare(cell, JANUARY_2)).items] == kept


async def test_lists_have_the_day_of_the_opening(cell: Cell) -> None:
    summoned, opened = map(
        datetime.fromisoformat, ("2026-12-30T23:30+07:00", "2026-12-31T00:10+07:00")
    )
    state = await convened(cell, starts_at=summoned.isoformat())
    assert (await cell.desk("GET", SESSION, session_id=state.session)).meets_at == summoned
    cell.desk.now = opened
    await run_to_close(cell, state)
    detail = await cell.desk("GET", SESSION, session_id=state.session)
    [listed] = (await cell.desk("GET", "/api/sessions")).sessions
    await Indexer(cell.desk.services).index()
    record = await cell.desk("GET", "/api/members/{member_id}/record", member_id=cell.members[0].id)
    for shown in (detail, listed, record.attendance[0]):
        assert (shown.starts_at, shown.meets_at) == (summoned, opened)


async def test_adjourned_session_keeps_its_resolution_and_hands_on_the_rest(cell: Cell) -> None:
    fund = {**TALK, "kind": "vote", "title": "Quỹ", "motion": "Góp quỹ", "decision": "resolution"}
    state = await convened(cell, starts_at=DECEMBER_30, items=[fund, TALK])
    cell.desk.now, present = datetime.fromisoformat(DECEMBER_30), list(state.members)[:6]
    for command, body in (
        *(("open", {}), ("name-secretary", {"person": "p02"}), ("start-roll-call", {})),
        *(("mark-in-room", {"person": person}) for person in present),
        *(("finish-roll-call", {}), ("approve-agenda", {})),
        *(("start-item", {"item": next(iter(state.items))}), ("open-vote", {"motion": "m1"})),
        *(("enter-hand", {"motion": "m1", "person": p, "choice": "approve"}) for p in present),
        *(("close-vote", {"motion": "m1"}), ("announce", {"motion": "m1"})),
        ("add-item", {"title": "Cứu trợ", "agreed": True}),
        ("adjourn", {"reason": "Mất điện", "until": JANUARY_2}),
    ):
        await give(cell, state.session, command, **body)
    prepared, body = await prepare(cell, JANUARY_2), {"starts_at": JANUARY_2}
    copied = await cell.desk("POST", f"{SESSION}/copy", body, session_id=state.session)
    for draft in (prepared, copied):
        assert [item.title for item in draft.items] == [TALK["title"], "Cứu trợ"]
    assert "thông qua 1 nghị quyết" in await year_summary(cell, "2026")
