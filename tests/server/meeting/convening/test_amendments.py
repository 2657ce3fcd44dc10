"""Changes of roster, contact details and place after a session is convened."""

from collections.abc import Callable
from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest

from server.accounts.messages import wording
from server.accounts.messages.queries import messages
from server.base.errors import NotFound, Refused
from server.session.law.requests import Command
from server.store.meeting import convening
from server.store.tables.messages import message
from tests.server.meeting.convening.changes import held, log_of, move, told
from tests.support.convening import SESSION, STARTS, Cell
from tests.support.desk import NOW

__all__ = ["held"]
MEMBERS = "/api/cells/{cell_id}/members"
Make = Callable[..., dict[str, Any]]


async def amend(cell: Cell, session_id: str) -> Any:
    body = {"reason": "Quyết định 15-QĐ/ĐU"}
    return await cell.desk("POST", SESSION + "/amend", body, session_id=session_id)


async def effects(cell: Cell, member_id: str | None, body: dict[str, Any]) -> list[Any]:
    change = {"member_id": member_id, "member": body}
    return list((await cell.desk("POST", MEMBERS + "/effects", change, cell_id=cell.id)).sessions)


async def all_sent(cell: Cell) -> None:
    sent = message.update().where(message.c.kind == "summons").values(state="sent", sent_at=NOW)
    await cell.desk.services.database.write(lambda conn: conn.execute(sent).rowcount)
    cell.desk.now = NOW + timedelta(hours=1)


async def waiting(cell: Cell, session_id: str) -> set[tuple[str, str, str]]:
    news = await cell.desk.services.database.read(messages.latest_notifications, session_id)
    return {(row.member_id, row.kind, row.way) for row in news if row.state == "waiting"}


async def test_summons_amendment_adds_new_members_and_keeps_replies(
    cell: Cell, held: str, member: Make
) -> None:
    await all_sent(cell)
    body = member(9, circumstance="work_far_from_home")
    [affected] = await effects(cell, None, body)
    assert (affected.id, affected.changes) == (held, [f"thêm đồng chí {body['name']}"])
    new = await cell.desk("POST", MEMBERS, body, cell_id=cell.id)
    await cell.change(2, left_at="2026-11-01")
    await cell.change(6, kind="official")
    service = cell.desk.services.session
    assert len(await service.roster_changes(held)) == 3
    shown = await amend(cell, held)
    assert (shown.to_amend, await service.roster_changes(held)) == ([], ())
    assert "Lý do: Quyết định 15-QĐ/ĐU." in shown.amended[0]
    summoned = {row.member_id: row for row in shown.summons}
    assert cell.members[2].id not in summoned
    assert (summoned[cell.members[3].id].reply, summoned[cell.members[3].id].reached_at) == (
        "coming",
        NOW,
    )
    assert (summoned[new.id].sent_at, summoned[new.id].reached_at) == (cell.desk.now, None)
    assert await waiting(cell, held) == {(new.id, "summons", way) for way in ("email", "sms")}
    state = await service.state(held)
    assert (state.person_of(new.id), state.eligibility.cannot_meet) == ("p08", 5)
    await amend(cell, held)
    assert await log_of(cell, held) == ["convened", "summons-amended"]


async def test_roster_change_ending_online_eligibility_warns_and_blocks_amendment(
    cell: Cell, held: str, member: Make
) -> None:
    for n in (3, 4):
        await cell.change(n, circumstance="none")
    [affected] = await effects(cell, cell.members[5].id, member(5))
    assert "chưa đủ điều kiện họp trực tuyến" in affected.obstacle
    assert len(await cell.desk.services.session.roster_changes(held)) == 2
    with pytest.raises(Refused, match="not_eligible"):
        await amend(cell, held)


async def test_preview_shows_no_effect_of_email_change_and_404_for_foreign_member(
    cell: Cell, held: str, member: Make
) -> None:
    assert await effects(cell, cell.members[2].id, member(2, email="sen@example.org")) == []
    with pytest.raises(NotFound):
        await effects(cell, "of-another-cell", member(2))


async def test_attempt_to_open_session_amends_summons_with_corrected_member_name(
    cell: Cell, held: str
) -> None:
    await cell.change(2, name="Lò Thị Ngọc")
    service, chair = cell.desk.services.session, cell.become(0)
    with pytest.raises(Refused, match=r"recorder|recording"):  # none runs in this test
        await service.execute_command(held, "open", Command(command_id="00000000"), chair, STARTS)
    state = await service.state(held)
    assert state.name(state.person_of(cell.members[2].id)) == "Lò Thị Ngọc"
    assert await log_of(cell, held) == ["convened", "summons-amended"]


async def test_deputy_becomes_chair_when_secretary_leaves_cell(cell: Cell, held: str) -> None:
    cell.become(1)
    await cell.change(0, left_at="2026-11-01")
    await amend(cell, held)
    state = await cell.desk.services.session.state(held)
    assert (state.name(state.chair), state.deputy) == (cell.members[1].name, None)
    assert await log_of(cell, held) == ["convened", "summons-amended"]


async def test_summoned_members_departure_cannot_be_recorded_while_session_runs(
    cell: Cell, held: str, member: Make
) -> None:
    write = cell.desk.services.database.write
    cell.members.append(await cell.desk("POST", MEMBERS, member(9), cell_id=cell.id))
    for stage in ("items", "recess"):
        await write(convening.change_session, held, {"stage": stage})
        with pytest.raises(Refused, match="leaves_during_session"):
            await cell.change(2, left_at="2026-11-01")
    await cell.change(2, name="Lò Thị Ngọc")
    await cell.change(-1, left_at="2026-11-01")  # was not summoned
    await write(convening.change_session, held, {"stage": "closed"})
    await cell.change(2, left_at="2026-11-01")
    listed = await cell.desk("GET", MEMBERS, cell_id=cell.id)
    assert {row.id for row in listed.members if row.left_at} == {
        cell.members[n].id for n in (2, -1)
    }


async def test_change_of_place_keeps_replies_and_notifies_members(cell: Cell, held: str) -> None:
    cell.become(4)
    excuse = {"coming": False, "reason": "Nằm viện"}
    await cell.desk("POST", SESSION + "/reply", excuse, session_id=held)
    cell.become(0)
    shown = await move(cell, held, STARTS, place="Trường tiểu học")
    assert ("absent", "Nằm viện") in {(row.reply, row.reason) for row in shown.summons}
    [moved] = shown.rescheduled
    assert (moved.time_changed, moved.place_changed) == (False, True)
    [notice] = await told(cell, 4)
    assert "đổi địa điểm từ Nhà văn hóa bản và trực tuyến sang Trường tiểu học" in notice
    assert "trả lời lại" not in notice
    [kind] = {kind for _, kind, _ in await waiting(cell, held)}
    assert wording.subject_line(kind, STARTS).startswith("Đổi địa điểm")


@pytest.mark.parametrize(
    ("change", "way"), [({"email": "sen@example.org"}, "email"), ({"phone": "0987000111"}, "sms")]
)
async def test_summons_is_resent_to_corrected_email_or_phone(
    cell: Cell, held: str, change: dict[str, str], way: str
) -> None:
    await all_sent(cell)
    await cell.change(5, **change)
    assert await waiting(cell, held) == {(cell.members[5].id, "summons", way)}


async def test_role_change_preview_lists_same_summons_amendments_as_real_change(
    cell: Cell, held: str
) -> None:
    async def previewed(n: int, *roles: str) -> list[Any]:
        change = {"member_id": cell.members[n].id, "roles": roles}
        return list(
            (await cell.desk("POST", MEMBERS + "/effects", change, cell_id=cell.id)).sessions
        )

    cell.desk.principal = replace(cell.become(0), stepped_up_at=cell.desk.now)
    assert await previewed(1, "deputy", "officer") == []
    for n, roles in ((2, ["deputy"]), (0, [])):
        [affected] = await previewed(n, *roles)
        assert cell.members[n].name in " ".join(affected.changes)
        path, member_id = "/api/members/{member_id}/roles", cell.members[n].id
        await cell.desk("PUT", path, {"roles": roles}, member_id=member_id)
        assert (await cell.desk("GET", SESSION, session_id=held)).to_amend == affected.changes
