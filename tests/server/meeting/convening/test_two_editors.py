"""Secretary and deputy save the same draft or member."""

import asyncio
from typing import Any

import pytest

from server.base.errors import Conflict
from tests.support.convening import SESSION, STARTS, Cell, draft_body

MEMBER = "/api/members/{member_id}"


@pytest.mark.usefixtures("database_url")
async def test_concurrent_saves_of_session_or_member_conflict_except_for_one(cell: Cell):
    desk, draft, member = cell.desk, await cell.draft(), cell.members[3]

    async def race(path: str, form: dict[str, Any], field: str, **ids: str) -> Any:
        saves = (desk("PUT", path, form | {field: f"Bản số {n}"}, **ids) for n in range(4))
        results = await asyncio.gather(*saves, return_exceptions=True)
        refused = [outcome.code for outcome in results if isinstance(outcome, Conflict)]
        assert refused == ["stale_revision"] * 3
        (saved,) = (outcome for outcome in results if not isinstance(outcome, Conflict))
        assert getattr(saved, field) == f"Bản số {results.index(saved)}"
        return saved

    await race(SESSION, draft_body(revision=draft.revision), "place", session_id=draft.id)
    listed = await desk("GET", "/api/cells/{cell_id}/members", cell_id=cell.id)
    read = next(row for row in listed.members if row.id == member.id)
    form = read.model_dump(include={"name", "phone", "kind", "revision"})
    await race(MEMBER, form, "honour", member_id=member.id)


async def test_stale_form_does_not_overwrite_newer_change(cell: Cell) -> None:
    desk, draft, member = cell.desk, await cell.draft(), cell.members[3]
    items = [item.model_dump(exclude={"number"}) for item in draft.items]
    form = draft_body(items=items, revision=draft.revision)
    longer = [items[0] | {"minutes": 40}, items[1]]
    saved = await desk("PUT", SESSION, form | {"items": longer}, session_id=draft.id)
    await cell.change(3, exempt=True)
    for stale in (
        desk("PUT", SESSION, form | {"place": "Trường tiểu học"}, session_id=draft.id),
        cell.change(3, honour="Huy hiệu 30 năm tuổi Đảng", revision=member.revision),
        desk(
            "PUT",
            f"{MEMBER}/roles",
            {"roles": ["officer"], "revision": member.revision},
            member_id=member.id,
        ),
    ):
        with pytest.raises(Conflict, match="stale_revision"):
            await stale
    stored = await desk("GET", SESSION, session_id=draft.id)
    assert (stored.place, stored.items) == (draft.place, saved.items)
    # A client that sends no revision overwrites, as in earlier releases.
    assert (await desk("PUT", SESSION, draft_body(), session_id=draft.id)).items[0].minutes == 15


@pytest.mark.usefixtures("database_url")
async def test_reschedule_with_stale_revision_conflicts_and_keeps_newer_venue(cell: Cell) -> None:
    await cell.authorise()
    desk, ids = cell.desk, {"session_id": (await cell.draft()).id}
    read = await desk("POST", f"{SESSION}/convene", **ids)
    form = {
        "starts_at": STARTS,
        "place": read.place,
        "reason": "Mất điện",
        "revision": read.revision,
    }
    await desk("POST", f"{SESSION}/reschedule", form | {"place": "Trường tiểu học"}, **ids)
    with pytest.raises(Conflict, match="stale_revision"):
        await desk(
            "POST", f"{SESSION}/reschedule", form | {"starts_at": STARTS.replace(hour=9)}, **ids
        )
    assert (await desk("GET", SESSION, **ids)).place == "Trường tiểu học"
