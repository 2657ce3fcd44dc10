"""The chair, minute-taker and presenters that a draft plans."""

from typing import Any

import pytest

from server.base.errors import BadInput, Conflict
from server.ops.recovery.queries import put_session
from server.store.meeting import convening
from tests.server.meeting.convening.changes import LATER, cancel, log_of
from tests.server.meeting.convening.sessions import TALK, convened, hold
from tests.support.convening import SESSION, Cell, draft_body


def plan(cell: Cell) -> dict[str, Any]:
    chair, taker, presenter = (member.id for member in cell.members[1:4])
    items = [TALK | {"presenter_id": presenter}]
    return {"mode": "in_room", "chair_id": chair, "minute_taker_id": taker, "items": items}


def roles(cell: Cell, detail: Any) -> list[int | None]:
    numbers = {"": None} | {member.name: n for n, member in enumerate(cell.members)}
    names = detail.chair_name, detail.minute_taker_name, detail.items[0].presenter_name
    return [numbers[name] for name in names]


async def amend(cell: Cell, session_id: str) -> Any:
    return await cell.desk("POST", SESSION + "/amend", {"reason": "Đổi"}, session_id=session_id)


async def test_members_see_the_plan_and_the_chosen_chair_presides(cell: Cell) -> None:
    state = await convened(cell, **plan(cell))
    assert (state.chair, state.deputy, state.secretary) == ("p02", "p01", None)
    assert await log_of(cell, state.session) == ["convened"]
    for n in (0, 1, 4):
        cell.become(n)
        detail = await cell.desk("GET", SESSION, session_id=state.session)
        [listed] = (await cell.desk("GET", "/api/sessions")).sessions
        assert (roles(cell, detail), detail.to_amend) == ([1, 2, 3], [])
        assert detail.i_chair == listed.i_chair == (n == 1)
    view = await cell.desk("GET", SESSION + "/view", session_id=state.session)
    assert state.name(view.planned_secretary) == cell.members[2].name
    assert view.items[0].item.presenter_name == cell.members[3].name


async def test_minutes_name_nobody_for_a_plan_that_was_not_followed(cell: Cell) -> None:
    plain, planned = await hold(cell, 1), await hold(cell, 2, **plan(cell) | {"chair_id": None})
    for member in cell.members:
        assert planned.minutes_text.count(member.name) == plain.minutes_text.count(member.name)
    assert roles(cell, await cell.desk("GET", SESSION, session_id=planned.session)) == [None] * 3


async def test_unfit_choice_is_refused(cell: Cell, member: Any) -> None:
    await cell.desk.administer()
    other = await cell.desk("POST", "/api/cells", {"name": "Chi bộ 2", "committee": "Đảng ủy xã"})
    stranger = await cell.desk("POST", "/api/cells/{cell_id}/members", member(9), cell_id=other.id)
    cell.become(0)
    await cell.change(4, suspended=True)
    await cell.change(5, left_at="2026-11-01")
    ids = [member.id for member in cell.members]
    for choice in (
        {"chair_id": ids[2]},
        {"minute_taker_id": ids[0]},
        {"minute_taker_id": ids[2], "kind": "committee", "items": [TALK]},
        *({"items": [TALK | {"presenter_id": who}]} for who in (*ids[4:6], stranger.id, "")),
    ):
        with pytest.raises(BadInput, match="role_unfit"):
            await cell.draft(**choice)
    assert not (await cell.desk("GET", "/api/sessions")).sessions


async def test_omitted_choice_stays_and_a_changed_one_is_a_new_revision(cell: Cell) -> None:
    draft = await cell.draft(**plan(cell))
    body = draft_body(
        mode="in_room", items=[TALK | {"id": draft.items[0].id}], revision=draft.revision
    )
    assert roles(cell, await cell.desk("PUT", SESSION, body, session_id=draft.id)) == [1, 2, 3]
    body |= {"chair_id": None, "minute_taker_id": None}
    assert roles(cell, await cell.desk("PUT", SESSION, body, session_id=draft.id)) == [0, None, 3]
    with pytest.raises(Conflict, match="stale_revision"):
        await cell.desk("PUT", SESSION, body, session_id=draft.id)


async def test_lapsed_choices_warn_and_stay_out_of_the_log(cell: Cell) -> None:
    draft = await cell.draft(**plan(cell))
    await cell.change(1, left_at="2026-11-01")
    await cell.change(2, left_at="2026-11-01")
    await cell.change(3, suspended=True)
    body = draft_body(mode="in_room", items=[TALK | {"id": draft.items[0].id}])
    saved = await cell.desk("PUT", SESSION, body, session_id=draft.id)
    assert (roles(cell, saved), len(saved.warnings)) == ([0, None, None], 3)
    await cell.desk("POST", SESSION + "/convene", session_id=draft.id)
    first = (await cell.desk.services.session.state(draft.id)).convened
    assert (first.chair, first.minute_taker_id, first.items[0].presenter_id) == ("p01", None, None)
    assert (await cell.desk("GET", "/api/sessions")).sessions[0].i_chair


async def test_amended_summons_keeps_the_choices_that_still_hold(cell: Cell) -> None:
    session = (await convened(cell, **plan(cell))).session
    await cell.change(3, left_at="2026-11-01")
    assert roles(cell, await amend(cell, session)) == [1, 2, None]
    await cell.change(1, left_at="2026-11-01")
    assert roles(cell, await amend(cell, session)) == [0, 2, None]
    assert (await cell.desk("GET", "/api/sessions")).sessions[0].i_chair


async def test_copy_keeps_the_plan_and_next_month_all_but_the_chair(cell: Cell) -> None:
    session = (await convened(cell, **plan(cell))).session
    path, body = "/api/cells/{cell_id}/month/prepare", {"starts_at": "2027-01-04T19:30+07:00"}
    assert roles(cell, await cell.desk("POST", path, body, cell_id=cell.id)) == [0, 2, 3]
    await cancel(cell, session)
    body = {"starts_at": LATER.isoformat()}
    copy = await cell.desk("POST", SESSION + "/copy", body, session_id=session)
    assert roles(cell, copy) == [1, 2, 3]


async def test_restored_session_keeps_its_chosen_chair(cell: Cell) -> None:
    state, write = await convened(cell, **plan(cell)), cell.desk.services.database.write
    await write(convening.change_session, state.session, {"chair_id": None})
    await write(put_session, state, cell.desk.now)
    assert roles(cell, await amend(cell, state.session)) == [1, 2, 3]
