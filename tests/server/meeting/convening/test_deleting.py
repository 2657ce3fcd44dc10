"""Drafts, members and cells that were made by mistake can be deleted; those in use cannot."""

from collections.abc import Callable
from dataclasses import replace
from typing import Any

import pytest

from server.base.errors import Conflict, NotFound
from server.store.archive import stored_files
from tests.support.convening import SESSION, STARTS, Cell

MEMBER, MEMBERS = "/api/members/{member_id}", "/api/cells/{cell_id}/members"


@pytest.fixture
def desk_url(database_url: str) -> str:
    return database_url


async def last_audited(cell: Cell) -> str:
    return str((await cell.desk("POST", "/api/admin/security-log/search", {})).lines[0].action)


async def test_deleting_draft_session_removes_its_files_but_convened_one_is_refused(
    cell: Cell, pdf: Callable[..., bytes]
) -> None:
    desk, services = cell.desk, cell.desk.services

    async def files() -> tuple[set[str], set[str]]:
        listed = set(await services.database.read(stored_files.hashes))
        return set(await services.blobs.list_folder("document")), listed

    await cell.authorise()
    first = (await cell.draft()).id
    await cell.upload(first, pdf(1, 10))
    await desk("POST", f"{SESSION}/convene", session_id=first)
    with pytest.raises(Conflict, match="already_convened"):
        await desk("DELETE", SESSION, session_id=first)
    with pytest.raises(Conflict, match="member_in_use"):
        await desk("DELETE", MEMBER, member_id=cell.members[4].id)
    await desk("POST", f"{SESSION}/cancel", {"reason": "Mưa lũ"}, session_id=first)
    before = await files()
    copy = await desk("POST", f"{SESSION}/copy", {"starts_at": STARTS}, session_id=first)
    read = f"{SESSION}/documents/{{document_id}}/read"
    await desk("POST", read, {"page": 1}, session_id=copy.id, document_id=copy.documents[0].id)
    assert await files() != before

    await desk("DELETE", SESSION, session_id=copy.id)

    assert await files() == before
    assert [row.id for row in (await desk("GET", "/api/sessions")).sessions] == [first]
    assert await last_audited(cell) == "session.delete"
    with pytest.raises(NotFound):
        await desk("DELETE", SESSION, session_id=copy.id)


async def test_only_unused_member_or_empty_cell_can_be_deleted(
    cell: Cell, member: Callable[..., dict[str, Any]]
) -> None:
    desk, wrong, other = cell.desk, cell.members[4], cell.members[3]
    draft = await cell.draft(kind="group", participants=[other.id, wrong.id], items=[])
    await desk.administer()
    desk.principal = replace(desk.principal, roles=frozenset({("administrator", None)}))
    await desk("POST", f"{MEMBER}/invitation", member_id=wrong.id)
    await desk("DELETE", MEMBER, member_id=wrong.id)
    assert await last_audited(cell) == "member.delete"
    assert (await desk("GET", SESSION, session_id=draft.id)).participants == [other.id]
    await cell.change(3, phone=wrong.phone)  # the number is free again
    with pytest.raises(Conflict, match="member_in_use"):
        await desk("DELETE", MEMBER, member_id=cell.members[1].id)  # the deputy

    second = await desk("POST", "/api/cells", {"name": "Chi bộ thử", "committee": "Đảng ủy xã"})
    await desk("POST", MEMBERS, member(5), cell_id=second.id)
    with pytest.raises(Conflict, match="member_in_use"):
        await desk("DELETE", MEMBER, member_id=cell.members[5].id)  # two cells share the account
    with pytest.raises(Conflict, match="cell_in_use"):
        await desk("DELETE", "/api/cells/{cell_id}", cell_id=second.id)
    spare = await desk("POST", "/api/cells", {"name": "Chi bộ thừa", "committee": "Đảng ủy xã"})
    await desk("DELETE", "/api/cells/{cell_id}", cell_id=spare.id)
    assert {row.id for row in (await desk("GET", "/api/cells")).cells} == {cell.id, second.id}
