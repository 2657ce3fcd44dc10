"""A draft session warns of a vote on a draft resolution that nobody has written."""

from collections.abc import Callable

import pytest

from tests.support.convening import SESSION, Cell

VOTE = {"kind": "vote", "title": "Nghị quyết", "minutes": 10, "decision": "resolution"}
MOTIONS = ("Thông qua dự thảo nghị quyết tháng của chi bộ", "Góp hai ngày công làm mương")
ITEMS = [VOTE | {"motion": motion} for motion in MOTIONS]


async def test_log_gets_no_motion_that_adopts_a_missing_draft(cell: Cell) -> None:
    draft = await cell.draft(mode="in_room", items=ITEMS)
    await cell.desk("POST", f"{SESSION}/convene", session_id=draft.id)
    state = await cell.desk.services.session.state(draft.id)
    assert [line.motion for line in state.convened.items] == [None, MOTIONS[1]]


@pytest.mark.parametrize("supplied", ["text", "attachment"])
async def test_warning_lasts_until_the_item_has_a_draft(
    cell: Cell, pdf: Callable[..., bytes], supplied: str
) -> None:
    draft = await cell.draft(items=ITEMS)
    item = draft.items[0].id
    assert draft.items_without_draft == [item]
    assert "Mục 1 chưa có dự thảo" in draft.warnings[-1]

    if supplied == "text":
        parts = [{"id": "levy", "kind": "point", "text": "Góp hai ngày công."}]
        text = {"title": "Nghị quyết tháng 12", "parts": parts, "tasks": []}
        await cell.desk("PUT", f"{SESSION}/drafts", {"text": text}, session_id=draft.id)
    else:
        await cell.upload(draft.id, pdf(1), item_id=item)
    after = await cell.desk("GET", SESSION, session_id=draft.id)
    assert (after.items_without_draft, after.warnings) == ([], draft.warnings[:-1])
