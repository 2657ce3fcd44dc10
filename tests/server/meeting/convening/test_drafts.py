"""The draft resolution before the opening: saved, tied to its item, circulated and commented on."""

from datetime import timedelta
from typing import Any

import pytest

from server.base.errors import BadInput, Conflict, NotFound, Refused
from server.base.times import to_text
from server.meeting.convening.queries import drafts as draft_store
from server.session.log.events import Abandoned, Adjourned, Event, SecretaryNamed
from server.session.log.resolution_nesting import nested
from server.store.database import Connection
from server.store.meeting import convening as store
from server.store.meeting import events as event_store
from tests.server.documents.papers import unseen_samples
from tests.server.documents.papers.office_samples import SECRET, word_file
from tests.server.meeting.convening.changes import cancel, log_of, move
from tests.server.meeting.convening.drafts import DRAFTS, LABOUR, LEVY, save
from tests.support.convening import SESSION, STARTS, Cell, draft_body
from tests.support.desk import NOW
from tests.support.drafting import TEXT, adopt, at_draft

COMMENT = DRAFTS + "/{item_id}/comments/{part_id}"
REPORT, VOTE = draft_body()["items"]


async def listed(cell: Cell, session: str) -> Any:
    return await cell.desk("GET", DRAFTS, session_id=session)


async def comment(cell: Cell, session: str, n: int, part: str, words: str, **more: Any) -> Any:
    """Posts a comment on the draft resolution as member n; empty `words` deletes it."""
    cell.become(n)
    path = {"session_id": session, "item_id": (await listed(cell, session)).drafts[0].item_id}
    try:
        body = {"text": words} | more
        return await cell.desk("PUT" if words else "DELETE", COMMENT, body, **path, part_id=part)
    finally:
        cell.become(0)


async def comments(cell: Cell, session: str, n: int = 0) -> list[tuple[str, str, str]]:
    cell.become(n)
    (draft,) = (await listed(cell, session)).drafts
    cell.become(0)
    return sorted((row.text, row.quote, row.since) for row in draft.comments)


async def append(cell: Cell, session: str, *events: Event) -> None:
    await cell.desk.services.session.log.append(session, "p01", None, NOW, lambda *_: list(events))


@pytest.fixture
async def circulated(cell: Cell) -> str:
    await cell.authorise()
    session = str((await cell.draft()).id)
    await save(cell, session)
    await cell.desk("POST", SESSION + "/convene", session_id=session)
    return session


async def test_resolution_text_import_saves_nothing_and_refuses_empty_or_long_text(cell: Cell):
    session = (await cell.draft()).id

    async def imported(words: str) -> Any:
        path = SESSION + "/draft-import/text"
        return await cell.desk("POST", path, {"text": words}, session_id=session)

    table = f"Nhiệm vụ\tPhụ trách\nMua ống\t{cell.members[4].name}"
    preview = await imported(f"1. {LEVY}\n{table}\nNơi nhận:\n- Lưu.")
    assert preview.text.title == f"Nghị quyết sinh hoạt tháng {STARTS.month} năm {STARTS.year}"
    assert f"tạm đặt là “{preview.text.title}”" in preview.notes[-1]
    assert (preview.text.tasks[0].person, preview.closing[1]) == (cell.members[4].id, "- Lưu.")
    assert (await listed(cell, session)).drafts == []
    for words, expected in (
        (" \n-----", "Không thấy nội dung"),
        ("Dài. " * 20_000, "tối đa 40000 ký tự"),
        ("- Việc.\n" * 301, "300"),
    ):
        with pytest.raises(Refused) as refusal:
            await imported(words)
        assert expected in refusal.value.message


async def test_draft_import_reads_docx_and_refuses_damaged_file(cell: Cell) -> None:
    session, data = (await cell.draft()).id, word_file(LEVY)
    preview = await cell.upload(session, data, to="draft-import/file")
    words = " ".join(part.text for part in preview.text.parts)
    assert (LEVY in words, SECRET in words) == (True, False)
    blacked_out = unseen_samples.word_file(with_box=False)
    preview = await cell.upload(session, blacked_out, to="draft-import/file")
    assert unseen_samples.HIDDEN not in repr(preview)
    assert preview.notes[0].startswith("Đã bỏ phần không hiện trên trang")
    for bad in (b"", b"%PDF-1.7", data[: len(data) // 2]):
        with pytest.raises(BadInput):
            await cell.upload(session, bad, to="draft-import/file")


async def test_draft_resolution_stays_attached_to_vote_item_through_agenda_edits(cell: Cell):
    closing = {"kind": "other", "title": "Bế mạc", "minutes": 5}
    session = (await cell.draft(items=[REPORT, closing])).id
    draft = await save(cell, session, revision="")
    items = (await cell.desk("GET", SESSION, session_id=session)).items
    assert [(item.kind, item.id == draft.item_id) for item in items] == [
        ("report", False),
        ("vote", True),
        ("other", False),
    ]

    async def agenda(*items: dict[str, Any]) -> Any:
        body = draft_body(mode="in_room", items=list(items))
        await cell.desk("PUT", SESSION, body, session_id=session)
        (now,) = (await listed(cell, session)).drafts
        assert now.text == draft.text
        return now

    assert (await agenda(VOTE | {"id": draft.item_id}, VOTE)).item_number == 1
    moved = await agenda(REPORT, closing, VOTE)  # as a client that sends no ids
    assert moved.item_number == 3
    with pytest.raises(Conflict, match="draft_needs_item"):
        await agenda(REPORT)
    with pytest.raises(Conflict, match="secret_item_has_draft"):
        await agenda(VOTE | {"id": moved.item_id, "contents": ["state_secret"]}, VOTE)
    assert (await listed(cell, session)).drafts == [moved]
    await cell.desk("DELETE", SESSION, session_id=session)
    assert await cell.desk.services.database.read(draft_store.texts, session) == {}


async def test_saving_draft_resolution_with_stale_revision_is_refused(cell: Cell) -> None:
    await cell.authorise()
    session = (await cell.draft()).id
    first = await save(cell, session, revision="")
    with pytest.raises(Conflict, match="stale_revision"):
        await save(cell, session, LABOUR, revision="")
    await cell.desk("POST", SESSION + "/convene", session_id=session)
    assert (await save(cell, session, LABOUR, revision=first.revision)).version == 2
    with pytest.raises(Conflict, match="stale_revision"):
        await save(cell, session, "Khác.", revision=first.revision)


async def test_draft_resolution_is_logged_at_convening_and_on_each_later_change(
    cell: Cell, circulated: str
) -> None:
    await save(cell, circulated)
    await move(cell, circulated)
    draft = await save(cell, circulated, LABOUR)
    logged = ["convened", "draft-revised", "rescheduled", "draft-revised"]
    assert await log_of(cell, circulated) == logged
    state = await cell.desk.services.session.state(circulated)
    (task,) = state.drafts[draft.item_id].current.text.tasks
    assert (state.name(task.person), draft.text.tasks[0].person) == (
        cell.members[4].name,
        cell.members[4].id,
    )
    await append(cell, circulated, Abandoned("Bão"))
    with pytest.raises(Refused, match="ended"):
        await save(cell, circulated)


async def test_resolution_edit_during_convening_is_kept_and_convening_fails(
    cell: Cell, monkeypatch: pytest.MonkeyPatch
) -> None:
    await cell.authorise()
    session, sessions = (await cell.draft()).id, cell.desk.services.session
    await save(cell, session)
    begin = sessions.convene

    async def overtaken(*arguments: Any) -> Any:
        await save(cell, session, LABOUR)
        return await begin(*arguments)

    monkeypatch.setattr(sessions, "convene", overtaken)
    with pytest.raises(Conflict, match="cannot_convene"):
        await cell.desk("POST", SESSION + "/convene", session_id=session)
    (draft,) = (await listed(cell, session)).drafts
    assert (draft.version, draft.text.parts[1].text) == (0, LABOUR)


async def test_resolution_task_for_suspended_member_blocks_saving_and_convening(cell: Cell) -> None:
    await cell.authorise()
    session = (await cell.draft()).id
    await save(cell, session)
    await cell.change(4, suspended=True)
    obstacles = (await cell.desk("GET", SESSION, session_id=session)).obstacles
    assert any("Việc 1 trong dự thảo" in obstacle for obstacle in obstacles)
    with pytest.raises(BadInput, match="draft_task_person"):
        await save(cell, session)


async def test_draft_comments_are_private_to_author_and_session_leaders(
    cell: Cell, circulated: str
) -> None:
    await comment(cell, circulated, 3, "levy", "Xin giảm.")
    await comment(cell, circulated, 3, "levy", "Xin góp công.")
    await comment(cell, circulated, 4, "~all", "Nhất trí.")
    await comment(cell, circulated, 5, "t", "Gửi nhầm.")
    await comment(cell, circulated, 5, "t", "")
    await comment(cell, circulated, 5, "levy", "")  # another member's stays
    both = [("Nhất trí.", "", "same"), ("Xin góp công.", LEVY, "same")]
    seen = [await comments(cell, circulated, n) for n in range(6)]
    assert seen == [both, both, [], both[1:], both[:1], []]
    cell.become(2)
    assert [row.name for row in (await listed(cell, circulated)).people] == [cell.members[4].name]
    with pytest.raises(NotFound):
        await comment(cell, circulated, 3, "nowhere", "Ý kiến.")
    state = await cell.desk.services.session.state(circulated)
    await append(cell, circulated, SecretaryNamed(state.person_of(cell.members[5].id) or ""))
    assert await comments(cell, circulated, 5) == both
    await cancel(cell, circulated)
    for words in ("Muộn.", ""):
        with pytest.raises(Conflict, match="comments_closed"):
            await comment(cell, circulated, 3, "levy", words)


async def test_comment_past_a_members_limit_is_refused(
    cell: Cell, circulated: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("server.meeting.convening.resolution.api.MAX_COMMENTS", 1)
    await comment(cell, circulated, 3, "levy", "Xin giảm.")
    with pytest.raises(Conflict, match="too_many_comments"):
        await comment(cell, circulated, 3, "~all", "Nhất trí.")
    await comment(cell, circulated, 3, "levy", "Xin góp công.")
    await comment(cell, circulated, 4, "~all", "Nhất trí.")
    assert await comments(cell, circulated, 3) == [("Xin góp công.", LEVY, "same")]


async def test_draft_session_past_the_cells_limit_is_refused(
    cell: Cell, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("server.store.meeting.convening.MAX_DRAFTS", 1)
    first = await cell.draft()
    with pytest.raises(Conflict, match="too_many_drafts"):
        await cell.draft()
    await cell.desk("DELETE", SESSION, session_id=first.id)
    await cell.draft()


async def test_comment_survives_deletion_of_its_point_or_draft(cell: Cell, circulated: str) -> None:
    draft = await save(cell, circulated, LABOUR)
    await comment(cell, circulated, 3, "levy", "Xin giảm.", version=1)  # her page was not reloaded
    assert await comments(cell, circulated) == [("Xin giảm.", LEVY, "changed")]
    await save(cell, circulated, "")
    assert await comments(cell, circulated) == [("Xin giảm.", LEVY, "deleted")]
    await cell.desk("DELETE", DRAFTS + "/{item_id}", session_id=circulated, item_id=draft.item_id)
    assert (await listed(cell, circulated)).drafts[0].text is None
    assert await comments(cell, circulated, 3) == [("Xin giảm.", LEVY, "deleted")]


async def test_resolution_and_comments_of_adjourned_session_carry_over_to_new_one(
    cell: Cell, circulated: str
) -> None:
    await comment(cell, circulated, 3, "levy", "Xin giảm.")
    last = await save(cell, circulated, LABOUR)
    later = STARTS + timedelta(days=7)
    await append(cell, circulated, Adjourned("Mất điện", to_text(later)))
    body = {"starts_at": later.isoformat()}
    copy = await cell.desk("POST", SESSION + "/copy", body, session_id=circulated)
    anew = await cell.draft(starts_at=later.isoformat())
    source, _ = (await cell.desk("GET", SESSION + "/draft-sources", session_id=anew.id)).sources
    assert (source.kind, source.text) == ("unfinished", last.text)
    await save(cell, anew.id, LABOUR, continues=source.id)
    for session in (copy, anew):
        (draft,) = (await listed(cell, session.id)).drafts
        assert (draft.item_id, draft.text) == (session.items[1].id, last.text)
        assert await comments(cell, session.id) == [("Xin giảm.", LEVY, "changed")]
    with pytest.raises(BadInput, match="draft_source_unknown"):
        await save(cell, anew.id, continues=f"{copy.id}:{copy.items[1].id}")


async def test_last_adopted_resolution_is_offered_as_template_without_deadlines(cell: Cell) -> None:
    past = adopt(at_draft()).give("p01", "abandon", reason="Mất điện")
    row = {"id": past.state.session, "cell_id": cell.id, "title": "Họp", "mode": "hybrid"}

    def write(conn: Connection) -> None:
        store.create_session(conn, row | {"starts_at": NOW, "created_at": NOW, "stage": "convened"})
        event_store.append(conn, row["id"], past.entries, "abandoned", NOW, NOW)

    session = (await cell.draft()).id
    await cell.desk.services.database.write(write)
    last, template = (
        await cell.desk("GET", SESSION + "/draft-sources", session_id=session)
    ).sources
    assert (last.kind, last.text.parts) == ("adopted", nested(TEXT).parts)
    assert [task.due for task in last.text.tasks] == [None, None]
    assert [part.kind for part in template.text.parts].count("section") == 3


async def test_session_list_shows_only_own_summons_reply(cell: Cell, circulated: str) -> None:
    cell.become(3)
    body = {"coming": False, "reason": "Đi viện"}
    await cell.desk("POST", SESSION + "/reply", body, session_id=circulated)
    for n, reply in ((3, ("absent", "Đi viện")), (4, ("none", ""))):
        cell.become(n)
        (session,) = (await cell.desk("GET", "/api/sessions")).sessions
        assert (session.reply, session.reply_reason) == reply
