"""What a session did not get to is in the next month's draft, or is named as left out."""

from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from server.store.federation import dispatches
from server.store.federation.dispatch_envelopes import sign_dispatch
from tests.server.meeting.convening.sessions import SECRET
from tests.support.convening import SESSION, small_pdf
from tests.support.desk import Desk
from tests.support.rounds import EVENING, WATER
from tests.support.sittings import AGENDA, Sittings, cell_of_nine

DECEMBER = datetime(2026, 12, 3, 12, 30, tzinfo=UTC)
JANUARY = datetime(2027, 1, 4, 12, 30, tzinfo=UTC)
TALK, VOTE = AGENDA
RESOLUTION = {**VOTE, "title": "Nghị quyết tháng 11", "decision": "resolution"}
PETITION = "Kiến nghị chờ trả lời: Sửa cầu tràn"


@pytest.fixture
async def november(desk: Desk) -> Sittings:
    return await cell_of_nine(desk)


async def postpone_all_and_close(held: Sittings) -> None:
    for item_id, item in (await held.state()).items.items():
        if item.stage != "done":
            await held.give("postpone-item", item=item_id, reason="Để kỳ họp sau")
    await held.give("conclude", text="Xong.")
    await held.close()


async def prepare(held: Sittings, starts_at: datetime = DECEMBER) -> Any:
    path = "/api/cells/{cell_id}/month/prepare"
    draft = await held.cell.desk("POST", path, {"starts_at": starts_at}, cell_id=held.cell.id)
    held.ids.append(draft.id)
    return draft


async def save(held: Sittings, draft: Any, items: list[dict[str, Any]]) -> Any:
    body = draft.model_dump(include={"title", "starts_at", "place", "mode", "revision"})
    return await held.cell.at(draft.id, "PUT", body=body | {"items": items})


async def write_text(held: Sittings, number: int, text: str) -> None:
    parts = [{"id": "a", "kind": "paragraph", "text": text}]
    await item_text(held, number, "PUT", {"parts": parts})


async def item_text(held: Sittings, number: int, method: str = "GET", body: Any = None) -> Any:
    item = (await held.cell.at(held.ids[-1], "GET")).items[number - 1]
    path = SESSION + "/texts/{item_id}"
    return await held.cell.desk(method, path, body, session_id=held.ids[-1], item_id=item.id)


def origins(draft: Any) -> list[tuple[str, str | None]]:
    return [(item.title, draft.carried_from.get(item.id)) for item in draft.items]


def words(item: Any) -> tuple[object, ...]:
    return item.kind, item.title, item.motion, item.decision, item.contents, item.minutes


@pytest.mark.parametrize(
    ("kind", "item"),
    [
        ("monthly", VOTE),
        ("monthly", {**VOTE, "title": "Đảng phí tháng 11", "motion": "Miễn đảng phí tháng 11."}),
        ("monthly", {**TALK, "title": "Sửa mái nhà văn hóa"}),
        ("monthly", SECRET),
        ("monthly", {**VOTE, "contents": ["state_secret"]}),
        ("monthly", {**TALK, "title": "Giới thiệu cán bộ", "contents": ["personnel"]}),
        ("monthly", {**VOTE, "title": "Kết nạp anh Tâm", "decision": "admit_member"}),
        ("monthly_thematic", {**TALK, "title": "Chuyên đề giảm nghèo"}),
    ],
)
async def test_postponed_item_is_carried_unchanged(
    november: Sittings, kind: str, item: dict[str, Any]
) -> None:
    summoned = await november.cell.at(await november.draft(kind=kind, items=[TALK, item]), "GET")
    await november.begin()
    await november.give("finish-item", item=await november.start_item(1))
    await postpone_all_and_close(november)
    draft = await prepare(november)
    assert list(map(words, draft.items)) == list(map(words, summoned.items))
    assert draft.carried_from == {draft.items[1].id: "2026-11"}
    assert draft.warnings == []


async def test_added_item_and_undecided_motion_are_carried_before_the_resolution(
    november: Sittings,
) -> None:
    await november.draft(items=[TALK, RESOLUTION])
    await november.begin()
    await november.give("add-item", title="Cứu trợ", agreed=True)
    talk = await november.start_item(1)
    await november.give("propose-motion", item=talk, text="Mua một cái loa.")
    await postpone_all_and_close(november)
    draft = await prepare(november)
    titles = ["Tình hình bản", "Mua một cái loa.", "Cứu trợ", "Nghị quyết tháng 12"]
    assert origins(draft) == [(title, "2026-11") for title in titles]
    assert (draft.items[1].kind, draft.items[1].motion) == ("vote", "Mua một cái loa.")


async def test_postponed_items_keep_their_attachments_and_draft(november: Sittings) -> None:
    cell = november.cell
    session = await november.draft(items=[TALK, VOTE, RESOLUTION])
    for item in (await cell.at(session, "GET")).items[:2]:
        await cell.upload(session, small_pdf(1), item_id=item.id, filename=f"{item.title}.pdf")
    await cell.save_resolution(session, "Mỗi hộ góp hai ngày công.")
    await november.begin()
    await november.give("finish-item", item=await november.start_item(1))
    await postpone_all_and_close(november)
    draft = await prepare(november)
    (paper,) = draft.documents
    assert (paper.name, paper.item_id) == ("Đường nước", draft.items[1].id)
    (resolution,) = (await cell.at(draft.id, "GET", "/drafts")).drafts
    assert resolution.text.parts[0].text == "Mỗi hộ góp hai ngày công."
    assert draft.obstacles == []


@pytest.mark.parametrize("kind", ["monthly", "extraordinary"])
async def test_items_that_an_adjourned_session_never_reached_are_carried(
    november: Sittings, kind: str
) -> None:
    await november.draft(starts_at=EVENING - timedelta(days=1), items=[TALK])
    await november.begin()
    await november.finish()
    await november.draft(kind=kind, items=[{**TALK, "title": "Chống rét"}, VOTE])
    await november.begin()
    await november.give("finish-item", item=await november.start_item(1))
    await november.adjourn()
    assert origins(await prepare(november)) == [("Tình hình bản", None), ("Đường nước", "2026-11")]


async def test_item_that_a_later_session_decided_is_not_carried(november: Sittings) -> None:
    await november.draft()
    await november.begin()
    await postpone_all_and_close(november)
    await november.draft(kind="extraordinary", starts_at=EVENING + timedelta(days=7), items=[VOTE])
    await november.begin()
    await november.finish()
    assert origins(await prepare(november)) == [("Tình hình bản", "2026-11")]


async def test_carried_vote_keeps_its_origin_when_edited_and_ends_when_decided(
    november: Sittings,
) -> None:
    await november.draft()
    await november.begin()
    await postpone_all_and_close(november)
    draft = await prepare(november)
    talk, vote = (item.model_dump(exclude={"number"}) for item in draft.items)
    draft = await save(november, draft, [vote | {"title": "Ống nước khu trên"}, talk])
    assert origins(draft) == [("Ống nước khu trên", "2026-11"), ("Tình hình bản", "2026-11")]
    assert (draft.items[0].motion, draft.warnings) == (WATER, [])
    await november.begin()
    await november.finish()
    assert origins(await prepare(november, JANUARY)) == [("Tình hình bản", None)]


async def test_draft_that_lacks_open_business_names_it(november: Sittings) -> None:
    await november.draft()
    await november.begin()
    early_draft = await prepare(november)
    november.ids.pop()
    assert (early_draft.carried_from, early_draft.warnings) == ({}, [])
    await postpone_all_and_close(november)
    draft = await november.cell.at(early_draft.id, "GET")
    (warning,) = draft.warnings
    assert "từ tháng 11/2026: “Đường nước”." in warning
    draft = await save(november, draft, [draft.items[0].model_dump(exclude={"number"}), VOTE])
    assert (origins(draft)[1], draft.warnings) == (("Đường nước", "2026-11"), [])


@pytest.mark.parametrize(("answer", "petitions"), [("", [(PETITION, "2026-11")]), ("Đã duyệt", [])])
async def test_petition_is_carried_until_it_is_answered(
    november: Sittings, answer: str, petitions: list[tuple[str, str]]
) -> None:
    session = await november.draft(items=[TALK])
    await november.begin()
    await november.give("petition", text="Sửa cầu tràn")
    await november.finish()
    assert origins(await prepare(november)) == [("Tình hình bản", None), (PETITION, "2026-11")]
    await november.begin()
    await postpone_all_and_close(november)
    if answer:
        desk = november.cell.desk
        fields = {"receiver": "cell", "cell_id": november.cell.id, "session_id": session}
        fields |= {"kind": "petition_answer", "about": "k1", "title": "Cầu", "text": answer}
        envelope = sign_dispatch(desk.services.keys, desk.now, issuer="Đảng ủy", by="An", **fields)
        await desk.services.database.write(dispatches.put, "committee", envelope, desk.now)
    assert origins(await prepare(november, JANUARY)) == [("Tình hình bản", "2026-12"), *petitions]


async def test_last_months_text_is_offered_to_authors_and_not_sent(november: Sittings) -> None:
    cell = november.cell
    await november.draft(items=[{**TALK, "title": "Kết quả tháng 10"}, TALK])
    await write_text(november, 1, "Đàn trâu có 142 con.")
    await november.begin()
    task = {"person": november.people[7], "text": "Mua ống", "due": "2026-12-20"}
    await november.give("give-task", **task)
    await november.finish()
    await cell.add_member()
    draft = await prepare(november)
    results, talk = (item.model_dump(exclude={"number"}) for item in draft.items)
    results |= {"title": "Kết quả cuối năm", "presenter_id": cell.members[9].id}
    await save(november, draft, [results, talk])
    await november.convene()
    offered, other = await item_text(november, 1), await item_text(november, 2)
    assert [part.text for part in offered.earlier_parts] == ["Đàn trâu có 142 con."]
    assert [task.text for task in offered.tasks] == ["Mua ống"]
    assert (offered.parts, other.earlier_parts, other.tasks) == ([], [], [])
    assert (await november.state()).texts == {}
    for reader, may_edit in ((4, False), (9, True)):  # the presenter joined after November
        cell.become(reader)
        shown = await item_text(november, 1)
        assert (shown.may_edit, shown.earlier_parts) == (may_edit, [])


@pytest.mark.parametrize(("is_adjourned", "numbers"), [(False, [2]), (True, [1, 2])])
async def test_unheard_text_stays_unless_its_month_advances(
    november: Sittings, is_adjourned: bool, numbers: list[int]
) -> None:
    await november.draft(items=[{**TALK, "title": "Kết quả tháng 10"}, VOTE])
    await write_text(november, 1, "Đàn trâu có 142 con.")
    await write_text(november, 2, "Cần 300 mét ống.")
    await november.begin()
    if is_adjourned:
        await november.adjourn()
        draft = await november.prepare_month()
    else:
        await postpone_all_and_close(november)
        draft = await prepare(november)
    assert [item.number for item in draft.items if item.id in draft.items_with_text] == numbers
    assert (await item_text(november, 2)).parts[0].text == "Cần 300 mét ống."
