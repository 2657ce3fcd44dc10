"""Kinds of session, in-person sessions, and sensitive agenda items and attachments."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any

import pytest

from server.base.errors import BadInput, Conflict
from server.store.meeting import events
from tests.server.meeting.convening.sessions import SECRET, TALK, convened
from tests.support.convening import SESSION, STARTS, Cell, draft_body
from tests.support.evidence import faults


async def test_in_person_session_needs_no_online_authorisation_or_eligibility(cell: Cell) -> None:
    await cell.change(3, circumstance="none")
    assert len((await cell.draft()).obstacles) == 2
    state = await convened(cell)
    log = await cell.desk.services.database.read(events.entries_after, state.session, 0)
    assert faults(log) == []


@pytest.mark.parametrize("mode", ["online", "hybrid"])
@pytest.mark.parametrize("content", ["state_secret", "discipline", "personnel"])
async def test_sensitive_agenda_item_is_refused_in_online_and_hybrid_sessions(
    cell: Cell, mode: str, content: str
) -> None:
    with pytest.raises(Conflict, match="item_barred"):
        await cell.draft(mode=mode, items=[{**TALK, "contents": [content]}])


async def test_state_secret_item_stores_no_text_or_attachments(cell: Cell) -> None:
    state = await convened(cell, items=[{**SECRET, "kind": "vote", "motion": "Duyệt phòng thủ"}])
    shown = await cell.desk("GET", SESSION, session_id=state.session)
    assert "phòng thủ" not in f"{state.convened} {shown}"
    for fields in ({"content": "state_secret"}, {"item_id": shown.items[0].id}):
        with pytest.raises(Conflict, match="secret_paper"):
            await cell.upload(state.session, b"%PDF", **fields)


async def test_sensitive_attachment_requires_in_person_session(
    cell: Cell, pdf: Callable[..., bytes]
) -> None:
    with pytest.raises(Conflict, match="paper_barred"):
        await cell.upload((await cell.draft()).id, b"%PDF", content="discipline")
    draft = await cell.draft(mode="in_room")
    await cell.upload(draft.id, pdf(1), content="discipline", item_id=draft.items[0].id)
    secret = draft_body(mode="in_room", items=[{**SECRET, "id": draft.items[0].id}])
    with pytest.raises(Conflict, match="secret_item_has_paper"):
        await cell.desk("PUT", SESSION, secret, session_id=draft.id)
    online = await cell.desk("PUT", SESSION, draft_body(), session_id=draft.id)
    assert "kỷ luật" in online.obstacles[0]


async def test_congress_cannot_be_held_online(cell: Cell) -> None:
    await cell.authorise()
    (obstacle,) = (await cell.draft(kind="congress", mode="online")).obstacles
    assert "Đại hội" in obstacle


async def test_cell_committee_session_summons_leaders_and_named_members(cell: Cell) -> None:
    state = await convened(cell, kind="committee", participants=[cell.members[4].id])
    on_roster = [line.member_id for line in state.convened.roster]
    assert on_roster == [cell.members[n].id for n in (0, 1, 4)]
    with pytest.raises(Conflict, match="item_for_the_cell"):
        await cell.draft(kind="committee")
    with pytest.raises(BadInput, match="participant_unknown"):
        await cell.draft(kind="committee", items=[TALK], participants=["stranger"])


async def test_group_sessions_need_cell_of_fifty_and_at_most_three_months_a_year(
    cell: Cell, member: Callable[..., dict[str, Any]]
) -> None:
    group = {"kind": "group", "participants": [cell.members[n].id for n in (4, 2, 3)]}
    with pytest.raises(Conflict, match="cannot_convene"):
        await convened(cell, **group)
    for n in range(7, 50):
        await cell.desk("POST", "/api/cells/{cell_id}/members", member(n), cell_id=cell.id)
    days = [STARTS.replace(year=2027, month=month, day=3) for month in (1, 2, 3, 4)]
    for day in (*days[:3], days[2] + timedelta(days=1)):
        state = await convened(cell, **group, starts_at=day.isoformat())
    assert state.members[state.chair].line.member_id == cell.members[4].id
    fourth = await cell.draft(**group, mode="in_room", items=[TALK], starts_at=days[3].isoformat())
    assert "các tháng 1, 2, 3" in fourth.obstacles[0]
    # The cell's secretary, who is not of that group, may still call it off.
    await cell.desk("POST", f"{SESSION}/cancel", {"reason": "Mưa lũ"}, session_id=state.session)
    log = await cell.desk.services.database.read(events.entries_after, state.session, 0)
    assert faults(log) == []
