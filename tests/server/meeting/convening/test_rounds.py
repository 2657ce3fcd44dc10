"""Convening a round of party groups, and what changes before its groups meet."""

from collections.abc import AsyncIterator
from dataclasses import replace
from datetime import timedelta
from functools import partial

import pytest

from server.archive.dossier import DossierSource
from server.archive.fixity import SessionFixityCheck
from server.base.errors import BadInput, Conflict
from server.documents.reports.bundle import LOG, log_as_jsonl
from server.meeting.convening import api
from server.meeting.convening.queries import item_texts
from server.notebook.notices.jobs import update_files
from server.ops.recovery.queries import put_session
from server.ops.recovery.revocations import reapply
from server.store import revocations
from server.store.accounts.paper_access import readable
from server.store.meeting import convening, events
from tests.support.convening import SESSION, copied_cell
from tests.support.desk import Desk
from tests.support.rounds import CELL, EVENING, GroupedCell, grouped_cell

WHY = {"reason": "Theo chi ủy"}


@pytest.fixture
async def large(desk: Desk) -> AsyncIterator[GroupedCell]:
    async with copied_cell(desk, "three groups", partial(grouped_cell, size=51)) as copy:
        yield copy


async def test_each_member_keeps_one_place_while_the_groups_change(large: GroupedCell) -> None:
    async def amended(session: str) -> set[int]:
        summoned = {
            row.member_id for row in (await large.at(session, "POST", "/amend", WHY)).summons
        }
        return {n for n, member in enumerate(large.members) if member.id in summoned}

    first, second = set(range(0, 51, 3)), set(range(1, 51, 3))
    await large.set_group(0, 3, *first - {9})
    draft = await large.round_draft()
    with pytest.raises(Conflict) as refused:
        await large.convene(draft.id)
    assert "một tổ đảng: Lò A M." in refused.value.message
    await large.set_group(0, 3, *first)
    one, two, _ = await large.convene(draft.id)
    await large.add_member()
    await large.set_group(0, 6, *first - {9}, 51)
    assert await amended(one) == first | {51}
    await large.set_group(0, 6, *first - {9})
    await large.set_group(1, 9, *second, 51)
    assert (await amended(one), await amended(two)) == (first | {51}, second)

    write = large.desk.services.database.write  # as after a restore
    await write(
        convening.change_session, two, {"round": None, "participants": [], "chair_id": None}
    )
    await write(put_session, await large.state(two), large.desk.now)
    assert await amended(two) == second
    for member, session, heads in ((3, one, False), (6, one, True), (4, two, True)):
        large.become(member)
        assert (await large.at(session, "GET")).may_choose_time == heads


async def test_papers_and_draft_stay_the_same_in_all_groups(large: GroupedCell, pdf) -> None:
    draft = await large.round_draft()
    old = await large.upload(draft.id, pdf(1), item_id=draft.items[0].id)
    await large.save_resolution(draft.id, "Góp hai ngày công.")
    one, two, three = await large.convene(draft.id)
    await large.at(three, "POST", "/cancel", WHY)
    new = pdf(1, 20)
    await large.upload(one, new, item_id=draft.items[0].id, replaces=old.id, **WHY)
    mistake = await large.upload(two, pdf(1, 10))
    path = f"{SESSION}/documents/{{document_id}}/withdraw"
    await large.desk("POST", path, WHY, session_id=two, document_id=mistake.id)
    await large.save_resolution(two, "Góp ba ngày công.")
    for session in (one, two, await large.choose_time(three, 1)):
        state = await large.state(session)
        (paper,), (shared,) = state.documents, state.drafts.values()
        assert await large.desk.services.blobs.get(f"document/{paper.id}/file.pdf") == new
        assert state.items[paper.item_id].line.number == 1
        assert shared.current.text.parts[0].text == "Góp ba ngày công."
        assert shared.current.text.tasks[0].text == "Mua ống (đồng chí Lò A K)"
    with pytest.raises(Conflict, match="round_group_convened"):
        await large.choose_time(three, 2)
    with pytest.raises(Conflict, match="round_fixed"):
        await large.at(three, "POST", "/copy", {"starts_at": EVENING})
    with pytest.raises(BadInput, match="round_month"):
        await large.choose_time(one, 60)


async def test_last_group_is_not_sent_a_withdrawn_paper_again(large: GroupedCell, pdf) -> None:
    draft = await large.round_draft()
    old = await large.upload(draft.id, pdf(1), item_id=draft.items[0].id)
    one, two, three = await large.convene(draft.id)
    await large.at(three, "POST", "/cancel", WHY)
    new = pdf(1, 20)
    await large.upload(one, new, item_id=draft.items[0].id, replaces=old.id, **WHY)
    large.desk.now = EVENING
    for head, session in ((3, one), (4, two)):
        large.become(head)
        await large.give(session, "open")
    large.become(5)
    state = await large.state(await large.choose_time(three, 5))
    (paper,) = state.documents
    assert await large.desk.services.blobs.get(f"document/{paper.id}/file.pdf") == new
    assert state.items[paper.item_id].line.number == 1


@pytest.mark.parametrize("replaced", [False, True])
async def test_withdrawn_paper_stays_only_where_a_group_has_opened(
    large: GroupedCell, pdf, replaced: bool
) -> None:
    draft, services = await large.round_draft(), large.desk.services
    await large.upload(draft.id, pdf(1), item_id=draft.items[0].id)
    waiting, opened, cancelled = sessions = await large.convene(draft.id)
    copies = [(await large.state(session)).documents[0].id for session in sessions]
    await large.at(cancelled, "POST", "/cancel", WHY)
    read, write = services.database.read, services.database.write
    backed_up = await read(convening.document_by_id, cancelled, copies[2])
    await large.choose_time(waiting, 9)
    large.desk.now = EVENING
    large.become(4)
    await large.give(opened, "open")
    large.become(0)
    if replaced:
        await large.upload(waiting, pdf(1, 20), replaces=copies[0], **WHY)
    else:
        path = f"{SESSION}/documents/{{document_id}}/withdraw"
        await large.desk("POST", path, WHY, session_id=waiting, document_id=copies[0])

    for member, keeps in ((0, True), (6, False), (7, True), (8, False)):
        papers = await services.database.read(readable, large.become(member).account_id)
        assert [paper.id for paper in papers if paper.id in copies] == [copies[1]] * keeps
    assert await services.blobs.list_folder(f"document/{copies[2]}") == []
    await (check := SessionFixityCheck(services, cancelled)).run()
    assert check.faults == []
    for member, told in ((0, ["Tổ 2"]), (6, [])):
        large.become(member)
        assert (await large.at(waiting, "GET")).withdrawn[0].remains_in == told

    log = log_as_jsonl(await read(events.entries_after, cancelled, 0))
    dossier = DossierSource(services, None, {LOG: log}, EVENING)
    assert await dossier._attachment({"id": copies[2]}) == {"reason": "lost", "cause": "withdrawn"}

    await write(convening.create_document, backed_up)  # as after a restore
    await services.blobs.put(f"document/{copies[2]}/file.pdf", b"restored")
    await write(reapply, await read(revocations.history, "paper", copies[2]), EVENING)
    assert not await read(convening.documents, cancelled, None)
    await update_files(services)
    assert await services.blobs.list_folder(f"document/{copies[2]}") == []
    assert await read(revocations.history, "paper", copies[0])


async def test_paper_withdrawn_after_the_backup_is_withdrawn_again(large: GroupedCell, pdf) -> None:
    draft, database = await large.round_draft(), large.desk.services.database
    await large.upload(draft.id, pdf(1), item_id=draft.items[0].id)
    waiting, opened, _ = await large.convene(draft.id)
    large.desk.now = EVENING
    large.become(4)
    await large.give(opened, "open")
    for session in (waiting, opened):  # a peer returns the records
        (paper,) = (await large.state(session)).documents
        lost = await database.write(
            partial(revocations.record, session=session), "paper", paper.id, EVENING
        )
        await database.write(reapply, [lost], EVENING)

    for member, count in ((6, 0), (7, 1)):
        assert len(await database.read(readable, large.become(member).account_id)) == count
    await (check := SessionFixityCheck(large.desk.services, waiting)).run()
    assert check.faults == []
    large.become(3)
    state = await large.give(waiting, "open")
    assert not state.documents
    assert "khôi phục" in state.withdrawn[0].reason

    await large.desk.services.blobs.delete(f"document/{paper.id}/file.pdf")
    log = log_as_jsonl(await database.read(events.entries_after, opened, 0))
    dossier = DossierSource(large.desk.services, None, {LOG: log}, EVENING)
    assert await dossier._attachment({"id": paper.id}) == {"reason": "lost"}


async def test_leaders_text_replaces_its_copies_but_not_a_groups_own(large: GroupedCell) -> None:
    async def save(session: str, words: str) -> None:
        item = (await large.at(session, "GET")).items[0].id
        body = {"parts": [{"id": "a", "kind": "paragraph", "text": words}]}
        await large.desk(
            "PUT", SESSION + "/texts/{item_id}", body, session_id=session, item_id=item
        )

    async def stored(*sessions: str) -> list[list[str]]:
        rows = [await large.desk.services.database.read(item_texts.texts, one) for one in sessions]
        return [[parts[0].text for parts in texts.values()] for texts in rows]

    draft = await large.round_draft()
    await save(draft.id, "Dán nhầm.")
    one, two, three = await large.convene(draft.id)
    await large.at(three, "POST", "/cancel", WHY)
    await save(one, "Đã sửa.")
    assert await stored(one, two, three) == [["Đã sửa."], ["Đã sửa."], []]
    large.become(5)
    again = await large.choose_time(three, 5)
    large.become(4)
    await save(two, "Của tổ 2.")
    assert await stored(one, again) == [["Đã sửa."], ["Đã sửa."]]
    large.become(0)
    await save(one, "Sửa lần nữa.")
    assert await stored(two, again) == [["Của tổ 2."], ["Sửa lần nữa."]]


async def test_last_group_gets_the_draft_as_last_circulated(large: GroupedCell) -> None:
    draft = await large.round_draft()
    await large.save_resolution(draft.id, "Góp hai ngày công.")
    one, two, three = await large.convene(draft.id)
    await large.at(three, "POST", "/cancel", WHY)
    await large.save_resolution(one, "Góp ba ngày công.")
    large.desk.now = EVENING
    for head, session in ((3, one), (4, two)):
        large.become(head)
        state = await large.give(session, "open")
    people, (item,) = list(state.members), state.drafts
    await large.give(two, "name-secretary", person=state.person_of(large.members[7].id))
    await large.give(two, "start-roll-call")
    await large.give(two, "mark-all-in-room", people=people)
    await large.give(two, "finish-roll-call")
    await large.give(two, "approve-agenda")
    await large.give(two, "postpone-item", item=next(iter(state.items)), **WHY)
    await large.give(two, "start-item", item=item)
    change = {"action": "change", "part": "levy", "text": "Ý riêng của tổ 2."}
    await large.give(two, "propose-amendment", item=item, version=2, **change)
    await large.give(two, "take-amendment", amendment="a1")
    large.become(5)
    (shared,) = (await large.state(await large.choose_time(three, 5))).drafts.values()
    assert shared.current.text.parts[0].text == "Góp ba ngày công."


async def test_a_year_has_three_rounds_and_a_month_one(large: GroupedCell) -> None:
    days = [EVENING.replace(year=2027, month=month) for month in (1, 2, 3, 4)]
    for day in days[:3]:
        await large.convene((await large.round_draft(day)).id)
    for day, why in ((days[2], "đã có một đợt"), (days[3], "các tháng 1, 2, 3")):
        (obstacle,) = (await large.round_draft(day)).obstacles
        assert why in obstacle


async def test_round_fits_the_capacity_and_survives_an_interruption(
    large: GroupedCell, monkeypatch, pdf
) -> None:
    services, begin = large.desk.services, api._begin_convening
    large.desk.services = replace(services, config=replace(services.config, sessions_at_once=2))
    await large.authorise()
    draft = await large.round_draft(mode="online")
    assert "(Tổ 3)" in draft.warnings[0]
    await large.upload(draft.id, pdf(1))
    await large.save_resolution(draft.id, "Góp hai ngày công.")

    def fails_later(conn, call):
        if call.path["session_id"] != draft.id:
            raise OSError("disk")
        return begin(conn, call)

    large.desk.now += timedelta(minutes=1)
    with monkeypatch.context() as patch:
        patch.setattr(api, "_begin_convening", fails_later)
        with pytest.raises(OSError, match="disk"):
            await large.convene(draft.id)
    listed = (await large.desk("GET", "/api/sessions")).sessions
    left = await large.at(next(row.id for row in listed if row.stage == "draft"), "GET")
    path = f"{SESSION}/documents/{{document_id}}"
    await large.desk("DELETE", path, session_id=left.id, document_id=left.documents[0].id)
    await large.upload(draft.id, later := pdf(1, 20))
    await large.save_resolution(draft.id, "Góp ba ngày công.")
    states = [await large.state(id_) for id_ in await large.convene(draft.id)]
    for state in states:
        (paper,), (shared,) = state.documents, state.drafts.values()
        assert await services.blobs.get(f"document/{paper.id}/file.pdf") == later
        assert shared.current.text.parts[0].text == "Góp ba ngày công."
    times = [state.starts_at for state in states]
    assert times == [EVENING, EVENING, EVENING + timedelta(days=1)]


async def test_home_names_the_group_and_asks_a_late_head_for_a_time(large: GroupedCell) -> None:
    one, *_ = await large.convene((await large.round_draft()).id)
    home = await large.desk("GET", f"{CELL}/month", cell_id=large.id)
    assert home.session.group_name in ("Tổ 1", "Tổ 2", "Tổ 3")
    assert f"Họp tổ đảng ({home.session.group_name})" in [task.title for task in home.tasks]
    assert "0/3 tổ đã họp xong" in [note.title for note in home.attention]
    large.become(3)
    for days in (0, 1):
        large.desk.now = EVENING + timedelta(days=days)
        listed = (await large.desk("GET", "/api/sessions")).sessions
        assert [row.id for row in listed if row.needs_new_time] == [one] * days
