"""Copying a cancelled session into a new draft."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any

import pytest

from server.base.errors import BadInput, Conflict, NotFound
from server.store.attachment_blobs import file_blob, page_blob
from tests.support.convening import SESSION, STARTS, Cell
from tests.support.desk import NOW
from tests.support.security_log import audit_lines

LATER = STARTS + timedelta(days=7)
Make = Callable[..., bytes]


async def copy(cell: Cell, session_id: str, **more: Any) -> Any:
    body = {"starts_at": LATER.isoformat()} | more
    return await cell.desk("POST", SESSION + "/copy", body, session_id=session_id)


async def cancelled(cell: Cell, *papers: bytes) -> Any:
    """Convenes and cancels a session with these attachments; the first belongs to item 2."""
    await cell.authorise()
    draft = await cell.draft()
    for n, data in enumerate(papers):
        fields = {"item_id": draft.items[1].id} if n == 0 else {}
        await cell.upload(draft.id, data, filename=f"Dự thảo {n}.pdf", **fields)
    await cell.desk("POST", SESSION + "/convene", session_id=draft.id)
    reason = {"reason": "Bão số 12"}
    return await cell.desk("POST", SESSION + "/cancel", reason, session_id=draft.id)


async def test_copied_session_keeps_agenda_and_attachments(cell: Cell, pdf: Make) -> None:
    old = await cancelled(cell, pdf(pages=2), pdf(pages=1))
    new = await copy(cell, old.id)
    assert (new.stage, new.starts_at, new.cancelled) == ("draft", LATER, False)
    assert (new.title, new.place, new.mode) == (old.title, old.place, old.mode)
    fields = ("number", "kind", "title", "minutes", "motion", "decision")
    assert [[getattr(i, k) for k in fields] for i in new.items] == [
        [getattr(i, k) for k in fields] for i in old.items
    ]
    assert not {i.id for i in new.items} & {i.id for i in old.items}
    assert {(d.name, d.pages, d.sha256) for d in new.documents} == {
        (d.name, d.pages, d.sha256) for d in old.documents
    }
    by_name = {d.name: d for d in new.documents}
    assert by_name["Dự thảo 0"].item_id == new.items[1].id
    assert by_name["Dự thảo 1"].item_id is None
    get = cell.desk.services.blobs.get
    for before in old.documents:
        after = by_name[before.name]
        assert await get(file_blob(after.id)) == await get(file_blob(before.id))
        for page in range(1, after.pages + 1):
            assert await get(page_blob(after.id, page)) == await get(page_blob(before.id, page))
    assert new.obstacles == []
    convened = await cell.desk("POST", SESSION + "/convene", session_id=new.id)
    assert convened.stage == "convened"
    assert len(convened.summons) == 7
    [line] = [
        entry
        for entry in await cell.desk.services.database.read(audit_lines, 20)
        if entry.action == "session.copy"
    ]
    assert line.subject == old.title


async def test_deleting_attachment_of_session_copy_leaves_original_intact(cell: Cell, pdf: Make):
    old = await cancelled(cell, pdf(pages=1))
    new = await copy(cell, old.id)
    [paper] = new.documents
    path = SESSION + "/documents/{document_id}"
    await cell.desk("DELETE", path, session_id=new.id, document_id=paper.id)
    again = await cell.desk("GET", SESSION, session_id=old.id)
    assert [d.id for d in again.documents] == [d.id for d in old.documents]
    assert (again.stage, again.cancelled) == ("abandoned", True)
    assert await cell.desk.services.blobs.get(file_blob(old.documents[0].id))


async def test_copying_session_with_attachments_to_start_within_day_needs_reason(
    cell: Cell, pdf: Make
) -> None:
    old = await cancelled(cell, pdf(pages=1))
    soon = (NOW + timedelta(hours=12)).isoformat()
    with pytest.raises(Conflict) as refused:
        await copy(cell, old.id, starts_at=soon)
    assert refused.value.code == "late_reason_needed"
    with pytest.raises(BadInput):
        await copy(cell, old.id, starts_at=soon, late_reason="x")
    new = await copy(cell, old.id, starts_at=soon, late_reason="Hoãn do bão")
    assert [d.late_reason for d in new.documents] == ["Hoãn do bão"]
    timely = await copy(cell, old.id, late_reason="Không cần")
    assert [d.late_reason for d in timely.documents] == [None]


async def test_draft_or_convened_session_cannot_be_copied(cell: Cell) -> None:
    await cell.authorise()
    draft = await cell.draft()
    for session_id, error in ((draft.id, Conflict), ("nowhere", NotFound)):
        with pytest.raises(error):
            await copy(cell, session_id)
    await cell.desk("POST", SESSION + "/convene", session_id=draft.id)
    with pytest.raises(Conflict) as refused:
        await copy(cell, draft.id)
    assert refused.value.code == "not_called_off"


async def test_failed_session_copy_leaves_no_session_or_files(
    cell: Cell, pdf: Make, monkeypatch: pytest.MonkeyPatch
) -> None:
    old = await cancelled(cell, pdf(pages=1))
    before = await cell.desk("GET", "/api/sessions")
    blobs = sorted(cell.desk.services.blobs.files.names())  # type: ignore[attr-defined]

    def fails(*_: Any, **_named) -> None:
        raise RuntimeError("the power went")

    with monkeypatch.context() as patch:
        patch.setattr("server.store.caller.write_audit", fails)
        with pytest.raises(RuntimeError):
            await copy(cell, old.id)
    assert await cell.desk("GET", "/api/sessions") == before
    assert sorted(cell.desk.services.blobs.files.names()) == blobs  # type: ignore[attr-defined]
