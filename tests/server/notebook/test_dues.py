"""Recording members' dues, their summary in a session, and preparing a session's score."""

from dataclasses import replace
from datetime import UTC, datetime
from typing import Any

import pytest

from server.base.errors import BadInput, Conflict
from server.notebook.dues.ledger import DuesCount, paid_count
from server.notebook.dues.queries import paid_months
from server.notebook.score.queries import is_score_prepared
from server.session.law.refusal import Unlawful
from server.store.accounts import people
from server.store.meeting import convening, events
from server.store.tables.meeting import session
from tests.support.desk import NOW, Desk
from tests.support.working import concluded, full_marks

DUES, SCORE = "/api/cells/{cell_id}/dues/{year}", "/api/sessions/{session_id}/score"
MEMBERS = {
    "old": {},
    "exempt": {},
    "admitted": {"admitted_on": datetime(2026, 3, 3).date()},
    "joined": {"created_at": datetime(2026, 10, 20, tzinfo=UTC)},
    "left": {"left_at": datetime(2026, 9, 15).date()},
    "long gone": {"left_at": datetime(2025, 1, 1).date()},
    "away": {"temporary": "elsewhere"},
}


@pytest.fixture
async def cell(desk: Desk, cell_id: str) -> str:
    """The id of a cell whose members were added in June 2026, with a session in November."""

    def enter(conn) -> None:
        row = {"cell_id": cell_id, "kind": "official", "created_at": NOW.replace(month=6)}
        for n, (name, more) in enumerate(MEMBERS.items()):
            who = {"id": name, "name": name, "phone": f"091200000{n}"}
            people.create_member(conn, row | who | more)
        draft = {"id": "s", "title": "Tháng 11", "starts_at": NOW, "mode": "online"}
        conn.execute(session.insert(), row | draft | {"kind": "monthly", "stage": "draft"})

    await desk.administer()
    await desk.services.database.write(enter)
    return cell_id


async def record(desk: Desk, cell: str, *changes: tuple[str, int, str, str]) -> Any:
    keys = ("member_id", "month", "before", "state")
    body = {"changes": [dict(zip(keys, change, strict=True)) for change in changes]}
    return await desk("POST", DUES, body, cell_id=cell, year="2026")


async def test_member_owes_dues_only_for_months_in_cell(desk: Desk, cell: str) -> None:
    year = await desk("GET", DUES, cell_id=cell, year="now")
    assert {row.id: "".join("-x"[owed] for owed in row.owed) for row in year.members} == {
        "old": "xxxxxxxxxxxx",
        "exempt": "xxxxxxxxxxxx",
        "admitted": "--xxxxxxxxxx",
        "joined": "---------xxx",
        "left": "xxxxxxxx----",
        "away": "------------",
    }
    for unknown in ("2028", "1999", "20x6", "２０２６"):
        with pytest.raises(BadInput, match="dues_year"):
            await desk("GET", DUES, cell_id=cell, year=unknown)


async def test_recorded_dues_can_be_corrected_and_yield_announcement_for_session(
    desk: Desk, cell: str
) -> None:
    async def read_out() -> str:
        return (await desk("GET", "/api/sessions/{session_id}/dues", session_id="s")).sentence

    read = desk.services.database.read
    assert await read_out() == ""
    paid = [(who, month, "unpaid", "paid") for who in ("old", "joined") for month in (10, 11)]
    await record(desk, cell, *paid, *(("exempt", n, "unpaid", "exempt") for n in (10, 11)))
    await record(desk, cell, ("joined", 11, "paid", "unpaid"))
    assert await read(paid_months, "joined") == {"2026-10": "paid"}
    assert await read(paid_count, cell, "2026-11") == DuesCount(paid=1, exempt=1, unpaid=2)
    november = "Đảng phí tháng 11/2026: 1/3 đồng chí đã đóng, 1 đồng chí được miễn."
    october = "Đảng phí tháng 10/2026: 2/3 đồng chí đã đóng, 1 đồng chí được miễn."
    assert await read_out() == f"{october} {november}"
    await record(desk, cell, ("admitted", 10, "unpaid", "paid"))
    assert await read_out() == november
    next_year = await desk("GET", DUES, cell_id=cell, year="2027")
    assert [row.id for row in next_year.members if row.exempt_before] == ["exempt"]


async def test_dues_update_with_one_invalid_change_records_nothing(desk: Desk, cell: str) -> None:
    await record(desk, cell, ("old", 11, "unpaid", "exempt"))
    await record(desk, cell, ("old", 11, "unpaid", "exempt"))  # the other leader agrees
    for change, code in (
        (("old", 11, "unpaid", "paid"), "dues_changed"),
        (("left", 10, "unpaid", "paid"), "dues_left"),
        (("long gone", 1, "unpaid", "paid"), "dues_member"),
        (("of another cell", 1, "unpaid", "paid"), "dues_member"),
    ):
        with pytest.raises((BadInput, Conflict), match=code):
            await record(desk, cell, ("admitted", 11, "unpaid", "paid"), change)
    assert await desk.services.database.read(paid_months, "admitted") == {}


def test_dues_announcement_in_minutes_needs_law_version_2() -> None:
    meeting, words = concluded(), "Đảng phí tháng 11/2026: 1/3 đồng chí đã đóng."
    meeting.give("p01", "note", item="i1", kind="information", text=words)
    meeting.give("p01", "read-minutes")
    minutes = meeting.view("p04").minutes_draft
    assert f"Thông báo (chủ trì ghi, không qua biểu quyết): “{words}”" in minutes
    old = concluded()
    old.state = replace(old.state, convened=replace(old.state.convened, law=1))
    with pytest.raises(Unlawful, match="note_kind_too_new"):
        old.give("p01", "note", kind="information", text=words)


async def test_draft_session_score_accepts_only_manually_judged_criteria(desk: Desk, cell: str):
    database, sheet = desk.services.database, await desk("GET", SCORE, session_id="s")
    assert sheet.source == "none"
    points = {row.key: row.most for row in sheet.lines if row.how == "judged"}
    for unfit in ({}, points | {"length": 5}, points | {"closing.1": 3}, points | {"tasks": -1}):
        with pytest.raises(BadInput):
            await desk("PUT", SCORE, {"points": unfit}, session_id="s")
    assert not await database.read(is_score_prepared, "s")
    body = {"points": points, "revision": sheet.revision}
    saved = await desk("PUT", SCORE, body, session_id="s")
    assert {row.key: row.points for row in saved.lines if row.points is not None} == points
    with pytest.raises(Conflict, match="stale_revision"):
        await desk("PUT", SCORE, body | {"points": points | {"closing.1": 0}}, session_id="s")
    await database.write(convening.change_session, "s", {"stage": "closed"})
    with pytest.raises(Conflict, match="prepared_score_late"):
        await desk("PUT", SCORE, {"points": points}, session_id="s")
    await database.write(convening.delete_draft, "s")


async def test_score_sheet_is_prefilled_from_last_agreed_score(desk: Desk, cell: str) -> None:
    meeting = concluded()
    agreed = full_marks(meeting) | {"conduct.1": 21}
    meeting.give("p03", "claim-score", points=agreed).give("p01", "agree-score", total=78)
    meeting.give("p03", "claim-score", points=agreed | {"conduct.1": 25})  # never agreed
    last = meeting.entries[0].session

    def hold(conn) -> None:
        row = {"id": last, "cell_id": cell, "title": "Tháng 10", "mode": "online", "stage": "items"}
        conn.execute(session.insert(), row | {"starts_at": NOW, "created_at": NOW})
        events.append(conn, last, meeting.entries, "closed", NOW, NOW)

    await desk.services.database.write(hold)
    sheet = await desk("GET", SCORE, session_id="s")
    assert sheet.source == "last_session"
    assert {row.key: row.points for row in sheet.lines if row.points is not None} == agreed
