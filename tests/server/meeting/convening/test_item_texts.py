"""An item's text before its item starts: saved, imported, sent with the summons, copied."""

from pathlib import Path
from typing import Any

import pytest
import typst

from server.archive.jobs import mark_disposed
from server.base.errors import Refused
from server.meeting.convening.queries import item_texts
from server.ops.recovery.revocations import reapply
from server.store import revocations
from tests.support.convening import SESSION, STARTS, Cell, draft_body

TEXT = SESSION + "/texts/{item_id}"
REPORT, VOTE = draft_body()["items"]
PRESENTER, OTHER_MEMBER = 3, 4
WRONG = "So tai khoan 0491000123456"  # ASCII, which JSON stores unescaped


async def save(cell: Cell, ids: dict[str, str], words: str, **more: Any) -> Any:
    parts = [{"id": "a", "kind": "paragraph", "text": words}]
    return await cell.desk("PUT", TEXT, {"parts": parts, **more}, **ids)


async def words_of(cell: Cell, ids: dict[str, str]) -> list[str]:
    return [part.text for part in (await cell.desk("GET", TEXT, **ids)).parts]


async def refusal(request: Any) -> str:
    with pytest.raises(Refused) as refused:
        await request
    return refused.value.code


@pytest.fixture
async def ids(cell: Cell) -> dict[str, str]:
    """The first item of a draft, which has a presenter and a text."""
    await cell.authorise()
    report = REPORT | {"presenter_id": cell.members[PRESENTER].id}
    draft = await cell.draft(items=[report, VOTE])
    ids = {"session_id": draft.id, "item_id": draft.items[0].id}
    await save(cell, ids, "Cày ải 18 ha.")
    return ids


async def test_text_goes_out_with_the_summons_and_only_its_authors_change_it(
    cell: Cell, ids: dict[str, str]
) -> None:
    session = ids["session_id"]
    read = await cell.desk("GET", TEXT, **ids)
    convened = await cell.desk("POST", SESSION + "/convene", session_id=session)
    assert convened.items_with_text == [ids["item_id"]]
    assert ids["item_id"] in convened.items_taking_text
    cell.become(OTHER_MEMBER)
    assert not (await cell.desk("GET", TEXT, **ids)).may_edit
    assert await refusal(save(cell, ids, "Khác.")) == "item_text_of_another"
    cell.become(PRESENTER)
    await save(cell, ids, "Cày ải 20 ha.", revision=read.revision)
    cell.become(0)
    assert await refusal(save(cell, ids, "Khác.", revision=read.revision)) == "stale_revision"
    assert await words_of(cell, ids) == ["Cày ải 20 ha."]


def is_on_disk(cell: Cell, words: str) -> bool:
    """Searches the database's files, including free pages and the write-ahead log."""
    path = Path(str(cell.desk.services.database.url.database))
    return any(words.encode() in file.read_bytes() for file in path.parent.glob(f"{path.name}*"))


@pytest.mark.parametrize("later_words", ["Đã sửa.", ""], ids=["replaced", "removed"])
async def test_earlier_version_is_destroyed_also_after_a_restore(
    cell: Cell, ids: dict[str, str], later_words: str
) -> None:
    database = cell.desk.services.database
    session, item = ids["session_id"], ids["item_id"]
    await cell.desk("POST", SESSION + "/convene", session_id=session)
    await save(cell, ids, WRONG)
    backed_up = await database.read(item_texts.texts, session)
    assert not database.sqlite or is_on_disk(cell, WRONG)
    await save(cell, ids, later_words)
    assert not (database.sqlite and is_on_disk(cell, WRONG))

    revoked = await database.read(revocations.history, "item_text", item)
    await database.write(reapply, revoked, cell.desk.now)
    assert await words_of(cell, ids) == ([later_words] if later_words else [])

    state = await cell.desk.services.session.state(session)
    for clean in ((reapply, revoked, cell.desk.now), (item_texts.delete_unlogged_texts, state)):
        await database.write(item_texts.delete_texts, session)
        await database.write(item_texts.add_texts, session, backed_up)
        assert await words_of(cell, ids) == []
        await database.write(*clean)
        assert await database.read(item_texts.texts, session) == {}


async def test_lost_text_can_be_saved_again(cell: Cell, ids: dict[str, str]) -> None:
    session = ids["session_id"]
    await cell.desk("POST", SESSION + "/convene", session_id=session)
    await cell.desk.services.database.write(item_texts.delete_texts, session)
    assert (await cell.desk("GET", SESSION, session_id=session)).items_with_text == []
    await save(cell, ids, "Cày ải 18 ha.")
    assert await words_of(cell, ids) == ["Cày ải 18 ha."]


async def test_text_is_destroyed_with_the_attachments(cell: Cell, ids: dict[str, str]) -> None:
    session = ids["session_id"]
    await cell.desk("POST", SESSION + "/convene", session_id=session)
    await cell.desk("POST", SESSION + "/cancel", {"reason": "Bão về"}, session_id=session)
    await cell.desk.services.database.write(mark_disposed, "", session, "papers", {})
    assert await cell.desk.services.database.read(item_texts.texts, session) == {}
    assert (await cell.desk("GET", SESSION, session_id=session)).items_taking_text == []


async def test_text_is_copied_with_a_cancelled_session(cell: Cell, ids: dict[str, str]) -> None:
    session = ids["session_id"]
    await cell.desk("POST", SESSION + "/convene", session_id=session)
    await cell.desk("POST", SESSION + "/cancel", {"reason": "Bão về"}, session_id=session)
    copy = await cell.desk("POST", SESSION + "/copy", {"starts_at": STARTS}, session_id=session)
    copied = {"session_id": copy.id, "item_id": copy.items[0].id}
    assert await words_of(cell, copied) == ["Cày ải 18 ha."]


async def test_text_bars_declaring_its_item_secret_and_goes_with_its_item(
    cell: Cell, ids: dict[str, str]
) -> None:
    session = ids["session_id"]

    async def change(*items: dict[str, Any]) -> Any:
        body = draft_body(items=list(items), mode="in_room")
        return await cell.desk("PUT", SESSION, body, session_id=session)

    secret = REPORT | {"id": ids["item_id"], "contents": ["state_secret"]}
    assert await refusal(change(secret)) == "secret_item_has_text"
    changed = await change(secret | {"id": None})
    assert await cell.desk.services.database.read(item_texts.texts, session) == {}
    assert changed.items_taking_text == []
    of_secret = {"session_id": session, "item_id": changed.items[0].id}
    assert await refusal(save(cell, of_secret, "Mật.")) == "secret_words"


async def test_pasted_text_keeps_every_line_with_its_lists_and_tables(
    cell: Cell, ids: dict[str, str]
) -> None:
    pasted = (
        "THÔNG BÁO\nChi bộ còn hai việc:\n- Sửa mương.\n- Lắp ống.\nViệc\tPhụ trách\nMua ống\tSen"
    )
    parts = (await cell.desk("POST", TEXT + "/import", {"text": pasted}, **ids)).parts
    assert [(part.label, part.text) for part in parts] == [
        ("", "THÔNG BÁO"),
        ("", "Chi bộ còn hai việc:"),
        ("-", "Sửa mương."),
        ("-", "Lắp ống."),
        ("", "Việc | Phụ trách\nMua ống | Sen"),
    ]
    assert await words_of(cell, ids) == ["Cày ải 18 ha."]


async def test_text_is_taken_only_from_an_attachment_of_its_own_item(
    cell: Cell, ids: dict[str, str]
) -> None:
    session = ids["session_id"]
    pdf = typst.compile("Đàn trâu, bò có 142 con.".encode())
    source = {"document": (await cell.upload(session, pdf, item_id=ids["item_id"])).id}
    parts = (await cell.desk("POST", TEXT + "/import", source, **ids)).parts
    assert [part.text for part in parts] == ["Đàn trâu, bò có 142 con."]
    other_item = (await cell.desk("GET", SESSION, session_id=session)).items[1].id
    imported = cell.desk("POST", TEXT + "/import", source, session_id=session, item_id=other_item)
    assert await refusal(imported) == "not_found"
