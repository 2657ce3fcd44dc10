"""An absent member reads a session's results, and its leaders see that."""

from datetime import timedelta
from typing import Any

import pytest

from server.base.errors import Conflict
from server.oversight.desk.indexing import Indexer
from server.store.caller import Principal
from tests.support.convening import SESSION
from tests.support.desk import Desk
from tests.support.rounds import WATER
from tests.support.sittings import Sittings, cell_of_nine

PRESENT = 4
ABSENT = 7
EXCUSED = 8


async def begun(desk: Desk) -> Sittings:
    sittings = await cell_of_nine(desk)
    await sittings.draft()
    await sittings.begin(present=range(7), excused=[EXCUSED])
    return sittings


async def ask(sittings: Sittings, member: int, method: str, path: str) -> Any:
    """Calls a route as a member, once the worker has summarised the session."""
    desk = sittings.cell.desk
    await Indexer(desk.services).index()
    caller = desk.principal
    row = sittings.cell.members[member]
    desk.principal = Principal("account", account_id=row.account_id, member_id=row.id)
    try:
        return await desk(method, path, session_id=sittings.ids[-1])
    finally:
        desk.principal = caller


async def missed(sittings: Sittings, member: int) -> list[str]:
    return [row.id for row in (await ask(sittings, member, "GET", "/api/me/home")).missed]


async def readers(sittings: Sittings) -> list[tuple[str, Any]]:
    absentees = await ask(sittings, 0, "GET", f"{SESSION}/absentees")
    return sorted((reader.name, reader.read_at) for reader in absentees.readers)


@pytest.mark.usefixtures("database_url")
async def test_absent_member_gets_decisions_and_own_tasks_until_they_have_read(desk: Desk) -> None:
    sittings = await begun(desk)
    for member, text in ((ABSENT, "Đo đường ống"), (EXCUSED, "Mua ống")):
        await sittings.give(
            "give-task", person=sittings.people[member], text=text, due="2027-01-31"
        )
    await sittings.finish()
    closed = await sittings.state()
    assert await missed(sittings, ABSENT) == sittings.ids
    own = await ask(sittings, ABSENT, "GET", f"{SESSION}/catch-up")
    assert [closed.motions[key].text for key in own.decisions] == [WATER]
    assert [task.text for task in own.tasks] == ["Đo đường ống"]
    assert await readers(sittings) == [("Lò A K", None), ("Lò A L", None)]

    read_at = desk.now
    for _ in range(2):
        await ask(sittings, ABSENT, "POST", f"{SESSION}/catch-up")
        desk.now += timedelta(hours=1)
    assert await readers(sittings) == [("Lò A K", read_at), ("Lò A L", None)]
    assert not (await ask(sittings, ABSENT, "GET", f"{SESSION}/catch-up")).is_due
    assert (await missed(sittings, ABSENT), await missed(sittings, EXCUSED)) == ([], sittings.ids)
    assert await sittings.state() == closed
    desk.now += timedelta(days=30)
    assert await missed(sittings, EXCUSED) == []


async def test_nobody_catches_up_with_a_running_session_or_one_they_attended(desk: Desk) -> None:
    sittings = await begun(desk)

    async def assert_nothing_due(member: int) -> None:
        assert await missed(sittings, member) == []
        assert not (await ask(sittings, member, "GET", f"{SESSION}/catch-up")).is_due
        with pytest.raises(Conflict, match="not_missed"):
            await ask(sittings, member, "POST", f"{SESSION}/catch-up")

    await assert_nothing_due(ABSENT)
    await sittings.finish()
    await assert_nothing_due(PRESENT)


async def test_member_who_is_shut_out_is_neither_asked_nor_awaited(desk: Desk) -> None:
    sittings = await begun(desk)
    standing = {"standing": "suspended", "since": "2026-10-01", "document": "Quyết định số 5"}
    await sittings.give("note-standing", person=sittings.people[ABSENT], **standing)
    await sittings.finish()
    assert await missed(sittings, ABSENT) == []
    assert await readers(sittings) == [("Lò A L", None)]


@pytest.mark.parametrize("took_up_an_item", [False, True])
async def test_adjourned_sitting_has_results_only_if_it_took_up_an_item(
    desk: Desk, took_up_an_item: bool
) -> None:
    sittings = await begun(desk)
    if took_up_an_item:
        await sittings.start_item()
    await sittings.adjourn()
    assert bool(await missed(sittings, EXCUSED)) == took_up_an_item
