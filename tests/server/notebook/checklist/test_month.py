"""The secretary's checklist: preparing a session, absence requests and reminders."""

import asyncio
from datetime import datetime, timedelta
from typing import Any

import pytest
from sqlalchemy import select

from server.base.errors import BadInput, Conflict, NotFound
from server.base.times import VIETNAM
from server.session.log.state import Attendance
from server.store.tables.messages import message
from tests.server.meeting.convening.drafts import LEVY, save
from tests.server.meeting.convening.sessions import SECRET, TALK, convened, hold
from tests.support.convening import SESSION, STARTS, Cell

MONTH = "/api/cells/{cell_id}/month"


async def month(cell: Cell) -> Any:
    return await cell.desk("GET", MONTH, cell_id=cell.id)


async def task(cell: Cell, key: str) -> Any:
    return next(entry for entry in (await month(cell)).tasks if entry.key == key)


async def prepare(cell: Cell, starts_at: datetime) -> Any:
    body = {"starts_at": starts_at.isoformat()}
    return await cell.desk("POST", MONTH + "/prepare", body, cell_id=cell.id)


async def give(cell: Cell, session: str, command: str, **body: Any) -> Any:
    body["command_id"] = cell.desk.services.new_id()
    await cell.desk("POST", f"{SESSION}/commands/{command}", body, session_id=session)
    return await cell.desk.services.session.state(session)


async def roll_call(cell: Cell, session: str, present: int) -> Any:
    cell.desk.now = STARTS
    await give(cell, session, "open")
    await give(cell, session, "name-secretary", person="p02")
    state = await give(cell, session, "start-roll-call")
    for person in list(state.members)[:present]:
        await give(cell, session, "mark-in-room", person=person)
    return await give(cell, session, "finish-roll-call")


async def ask(cell: Cell, session: str, n: int, reason: str = "Đi khám bệnh") -> dict[str, str]:
    """Requests an absence as member n; an empty `reason` confirms attendance instead."""
    cell.become(n)
    body = {"coming": not reason, "reason": reason}
    await cell.desk("POST", SESSION + "/reply", body, session_id=session)
    cell.become(0)
    return {"member_id": cell.members[n].id, "reason": reason}


async def answer(cell: Cell, session: str, *requests: Any, accepted: bool = True) -> Any:
    body = {"requests": list(requests), "accepted": accepted}
    return await cell.desk("POST", SESSION + "/absences/answer", body, session_id=session)


async def seen_by(cell: Cell, n: int) -> tuple[str, str, list[str]]:
    """Returns member n's summons reply, the leader's answer to it, and their session notices."""
    cell.become(n)
    (listed,) = (await cell.desk("GET", "/api/sessions")).sessions
    notices = (await cell.desk("GET", "/api/me/notices")).notices
    cell.become(0)
    return (
        listed.reply,
        listed.reply_answer,
        [notice.text for notice in notices if "buổi họp" in notice.text],
    )


async def test_next_session_is_drafted_once_from_previous_month(cell: Cell) -> None:
    assert (await month(cell)).is_new
    with pytest.raises(Conflict, match="month_no_model"):
        await prepare(cell, STARTS)
    motion = {"kind": "vote", "title": "Mua loa", "minutes": 5, "motion": "Mua một cái loa."}
    items = [{**TALK, "title": "Báo cáo tháng 10"}, motion, SECRET]
    draft = await cell.draft(mode="in_room", items=items)
    await save(cell, draft.id)
    await cell.desk("POST", SESSION + "/convene", session_id=draft.id)
    state = await roll_call(cell, draft.id, 7)
    *others, resolution = state.items
    await give(cell, draft.id, "approve-agenda")
    for item in others:
        await give(cell, draft.id, "postpone-item", item=item, reason="Hết giờ")
    await give(cell, draft.id, "start-item", item=resolution)
    state = await give(cell, draft.id, "put-draft", item=resolution, version=1)
    (vote,) = (row.id for row in state.motions_on(resolution))
    for person in [p for p, row in state.members.items() if row.line.official]:
        await give(cell, draft.id, "enter-hand", motion=vote, person=person, choice="approve")
    for command in ("close-vote", "announce"):
        await give(cell, draft.id, command, motion=vote)
    await give(cell, draft.id, "finish-item", item=resolution)
    await give(cell, draft.id, "conclude", text="")
    read = await give(cell, draft.id, "read-minutes")
    await give(cell, draft.id, "agree-minutes", minutes_hash=read.minutes_hash)
    await give(cell, draft.id, "close")

    cell.desk.now += timedelta(days=20)
    starts_at = (await month(cell)).next_starts_at
    assert starts_at == STARTS.astimezone(VIETNAM).replace(month=12, day=3)
    new, again = await asyncio.gather(prepare(cell, starts_at), prepare(cell, starts_at))
    assert new.id == again.id
    assert (new.title, new.place, new.mode, new.obstacles) == (
        "Sinh hoạt chi bộ thường kỳ tháng 12 năm 2026",
        draft.place,
        "in_room",
        [],
    )
    assert [(item.title, item.decision) for item in new.items][:-1] == [
        ("Báo cáo tháng 11", "ordinary"),
        ("Mua loa", "ordinary"),
        (draft.items[2].title, "ordinary"),
    ]
    assert [(c.start, c.was, c.text) for c in new.month_changes] == [(8, "tháng 10", "tháng 11")]
    assert [row.text for row in new.tasks] == ["Mua ống"]
    (carried,) = (await cell.desk("GET", SESSION + "/drafts", session_id=new.id)).drafts
    assert (carried.text.title, carried.text.parts[1].text) == ("Nghị quyết tháng 12", LEVY)
    assert carried.text.tasks[0].due is None  # or it would be given a second time

    shown = await month(cell)
    assert (shown.month, shown.step.task) == ("2026-12", "papers")
    assert "Buổi 05/11 còn văn bản chưa ký" in [note.title for note in shown.attention]
    await cell.desk("POST", SESSION + "/convene", session_id=new.id)
    assert (await month(cell)).next_starts_at.month == 1
    with pytest.raises(Conflict, match="month_convened"):
        await prepare(cell, starts_at)
    with pytest.raises(BadInput, match="bad_start"):
        await prepare(cell, STARTS)


async def test_checklist_proposes_reconvening_at_time_set_by_adjournment(cell: Cell) -> None:
    session = (await convened(cell, items=[TALK, {**TALK, "title": "Việc tháng 11"}])).session
    await roll_call(cell, session, 7)
    until = STARTS + timedelta(days=9, hours=2)
    await give(cell, session, "adjourn", reason="Mất điện", until=until.isoformat())
    assert (await task(cell, "meet")).status == "Đã dừng"
    assert (await task(cell, "next")).title == "Chuẩn bị họp lại"
    assert (await month(cell)).next_starts_at == until
    assert (await prepare(cell, until)).items[1].title == "Việc tháng 11"


async def test_checklist_does_not_mark_signing_done_at_session_close(cell: Cell) -> None:
    await hold(cell, 1)
    assert [(await task(cell, key)).state for key in ("meet", "sign")] == ["done", "waiting"]


async def test_checklist_asks_to_amend_summons_after_roster_change(cell: Cell) -> None:
    session = (await convened(cell)).session
    await cell.desk.administer()
    await cell.change(6, kind="official")
    cell.become(0)
    step = (await month(cell)).step
    assert (step.task, cell.members[6].name in step.detail) == ("summons", True)
    await cell.desk("POST", SESSION + "/amend", {"reason": "Đã chính thức"}, session_id=session)
    assert (await task(cell, "summons")).state == "done"


async def test_absence_decision_notifies_member_and_affects_quorum_and_roll_call(cell: Cell):
    session = (await convened(cell)).session
    requests = [await ask(cell, session, n, f"Lý do {n}") for n in (4, 5, 6)]
    step = (await month(cell)).step
    assert (step.title[0], "vẫn đủ tỷ lệ: 4/6" in step.detail) == ("3", True)
    await ask(cell, session, 3)
    assert "không đủ tỷ lệ: chỉ 3/6" in (await month(cell)).step.detail
    await ask(cell, session, 3, "")

    await answer(cell, session, *requests)
    for _ in range(2):
        shown = await answer(cell, session, requests[1], accepted=False)
    assert (shown.forecast.expected, [r.counts for r in shown.requests].count(False)) == (5, 1)
    assert (await task(cell, "absences")).state == "done"
    assert (await seen_by(cell, 4))[1] == "accepted"
    _, decision, (notice,) = await seen_by(cell, 5)
    assert (decision, "chưa đồng ý" in notice) == ("refused", True)
    await ask(cell, session, 5, "Lý do 5")  # sent twice: the refusal stands

    state = await roll_call(cell, session, 4)
    marked = {row.line.member_id: (row.attendance, row.reason) for row in state.members.values()}
    assert marked[cell.members[4].id] == (Attendance.ABSENT_REASON, "Lý do 4")
    assert marked[cell.members[5].id] == (Attendance.ABSENT, "")
    with pytest.raises(Conflict, match="absence_too_late"):
        await answer(cell, session, requests[1])


async def test_absence_approval_resets_when_reason_or_time_changes(cell: Cell) -> None:
    session = (await convened(cell)).session
    first, second = await ask(cell, session, 4), await ask(cell, session, 5)
    changed = await ask(cell, session, 5, "Đi chơi")
    with pytest.raises(Conflict, match="absence_changed"):
        await answer(cell, session, first, second)
    assert (await seen_by(cell, 4))[1] == "none"
    await answer(cell, session, first, changed)
    await ask(cell, session, 5, "Việc khác")
    assert (await seen_by(cell, 5))[1] == "none"
    later = STARTS + timedelta(days=2)
    body = {"starts_at": later.isoformat(), "place": "Nhà văn hóa", "reason": "Bão số 12"}
    await cell.desk("POST", SESSION + "/reschedule", body, session_id=session)
    reply, decision, notices = await seen_by(cell, 4)
    assert (reply, decision, [text for text in notices if "đồng ý" in text]) == ("none", "none", [])
    assert (await month(cell)).session.starts_at == later


async def test_absence_entered_on_members_behalf_records_who_entered_it(cell: Cell) -> None:
    session = (await convened(cell)).session

    async def enter(member_id: str, reason: str) -> Any:
        body = {"member_id": member_id, "coming": False, "reason": reason}
        return await cell.desk("POST", SESSION + "/absences/enter", body, session_id=session)

    with pytest.raises(BadInput, match="absence_reason"):
        await enter(cell.members[4].id, " ")
    with pytest.raises(NotFound):
        await enter("stranger", "Ốm nặng")
    assert (await enter(cell.members[4].id, "Ốm")).requests[0].reason == "Ốm"
    (request,) = (await enter(cell.members[4].id, "<b>Ốm</b>")).requests
    assert (request.reason, request.entered_by) == ("<b>Ốm</b>", cell.members[0].name)
    reply, _, (notice,) = await seen_by(cell, 4)
    assert (reply, "ghi giúp" in notice) == ("absent", True)


async def test_reminder_sms_goes_once_a_day_to_members_who_have_not_replied(cell: Cell) -> None:
    session = (await convened(cell)).session
    await ask(cell, session, 1, "")
    await ask(cell, session, 2)
    query = select(message.c.member_id).filter_by(kind="remind", way="sms")

    async def remind() -> list[str]:
        await cell.desk("POST", SESSION + "/remind", session_id=session)
        rows = await cell.desk.services.database.read(lambda conn: conn.execute(query).all())
        return sorted(row.member_id for row in rows)

    assert (await month(cell)).session.replies.to_remind == 4
    await asyncio.gather(remind(), remind())
    assert await remind() == sorted(member.id for member in cell.members[3:])
    assert (await month(cell)).session.replies.to_remind == 0
    cell.desk.now += timedelta(days=1)
    await ask(cell, session, 3, "")
    assert len(await remind()) == 4 + 3
    cell.desk.now = STARTS
    with pytest.raises(Conflict, match="reminder_not_ahead"):
        await remind()
