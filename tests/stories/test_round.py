"""A cell of 90 holds a round of three groups, one of them late, through to the committee.

Each group has 30 members, of whom 29 vote. The expected figures follow from this table.

group  meets                 present  excused  for the motion  for the draft
1      5 November            28       1        20              27
2      beside it, ends first 25       2        10              20
3      abandons 6 November,  29       0
       continues 2 December  22       0        15              16, on an amended text
"""

from datetime import date, timedelta

import pytest

from server.notebook.review.figures import load_figures
from server.notebook.review.summary import drafted_sections
from server.oversight.desk.indexing import Indexer
from server.oversight.monthly_summaries.loading import load_months
from server.store.composition import utc_now
from server.store.tables.access import reading_grant
from server.store.tables.accounts import sign_in
from tests.server.oversight.portal.grants import standing
from tests.support.desk import Desk
from tests.support.installations import Pair, officers_board, ok, report_delivered
from tests.support.reported import sentences
from tests.support.rounds import CELL, EVENING, WATER, GroupedCell, grouped_cell

RULING = {
    "settings": [{"key": "kind.group.votes_added", "value": "true"}],
    "issuer": "Đảng ủy xã Thử",
    "number": "7-QĐ/ĐU",
    **dict.fromkeys(("date", "effective_from"), "2026-11-02"),
}


async def begin(cell: GroupedCell, group: int, session: str, present: int, excused: int, says: str):
    cell.become(3 + group)
    state = await cell.state(session)
    cell.desk.now = max(cell.desk.now, state.starts_at)
    people = [state.person_of(member.id) for member in cell.members[group::3]]
    await cell.give(session, "open")
    await cell.give(session, "name-secretary", person=people[2])
    await cell.give(session, "start-roll-call")
    await cell.give(session, "mark-all-in-room", people=people[:present])
    for person in people[present : present + excused]:
        await cell.give(session, "mark-absent", person=person, with_reason=True, reason="Ốm")
    await cell.give(session, "finish-roll-call")
    await cell.give(session, "approve-agenda")
    await cell.give(session, "start-item", item=(item := next(iter(state.items))))
    await cell.give(session, "note", item=item, person=people[4], text=says)
    await cell.give(session, "note", item=item, person=people[4], text="Đi muộn.", kind="criticism")


async def finish(
    cell: GroupedCell, group: int, session: str, votes: tuple[int, int], amends: str = ""
):
    async def count(motion: str, approve: int, item: str) -> None:
        people = [state.person_of(member.id) for member in cell.members[group::3]]
        hands = [{"person": p, "choice": "approve"} for p in people[:approve]]
        await cell.give(session, "enter-hands", motion=motion, hands=hands)
        await cell.give(session, "close-vote", motion=motion)
        await cell.give(session, "announce", motion=motion)
        await cell.give(session, "finish-item", item=item)

    cell.become(3 + group)
    state = await cell.give(session, "open-vote", motion="m1")
    water, draft = state.items
    await count("m1", votes[0], water)
    await cell.give(session, "start-item", item=draft)
    if amends:
        change = {"action": "change", "part": "levy", "text": amends}
        await cell.give(session, "propose-amendment", item=draft, version=1, **change)
        await cell.give(session, "take-amendment", amendment="a1")
    state = await cell.give(session, "put-draft", item=draft, version=2 if amends else 1)
    await count(state.pending.id, votes[1], draft)
    await cell.give(session, "conclude", text="")
    state = await cell.give(session, "read-minutes")
    assert f"Tổ {group + 1} là một trong 3 tổ" in state.minutes_text
    assert "Tổ đảng thuộc Chi bộ bản Lớn họp" in state.minutes_text
    assert "Toàn văn đã thông qua" not in state.minutes_text
    await cell.give(session, "agree-minutes", minutes_hash=state.minutes_hash)
    await cell.give(session, "close")


@pytest.mark.slow(slice=4)
@pytest.mark.timeout(600)
async def test_round_with_a_late_group_has_its_true_figures_on_both_sides(pair: Pair) -> None:
    site, committee = pair
    desk = Desk(site.services)
    site.clock = committee.clock = lambda: desk.now
    for side in pair:
        side.services.rate_limiter.enforced = False  # the clock stands still
    await desk.administer()
    await desk("POST", "/api/admin/rulings", RULING)
    cell = await grouped_cell(desk, 90)
    draft = await cell.round_draft()
    await cell.save_resolution(draft.id, "Góp hai ngày công.")
    one, two, three = await cell.convene(draft.id)
    cell.become(5)
    assert await cell.choose_time(three, 1) == three

    async def report() -> None:
        await report_delivered(site)
        for side in pair:
            await Indexer(side.services).index()

    async def officer(path: str):
        async with await committee.officer() as client:
            fresh = sign_in.update().values(
                last_seen_at=desk.now, expires_at=desk.now + timedelta(days=1)
            )
            await committee.services.database.write(lambda conn: conn.execute(fresh).rowcount)
            return ok(await client.get(f"/api/officer/{path}"))

    async def check_month(met: int, attended: int, expected: int, sentence: str) -> dict:
        """Compares every place that counts November, and returns the round's summary."""
        own = (await cell.summary(two)).model_dump(mode="json")
        assert own == await officer(f"sessions/{one}/round")
        assert own["met"] == bool(met)
        assert sentence in str(await desk("GET", f"{CELL}/calendar", cell_id=cell.id))
        assert sentence in str(await officer("calendars"))
        listed = (await officer("periods/2026-11/figures"))["sessions"]
        assert {row["groups_awaited"] for row in listed} == {None if met else True}
        counted = [row["figures"]["attended"] for row in listed if row["round_groups"] == 3]
        assert sum(counted) == attended
        (body,), end = (await officer("own-bodies"))["bodies"], date(2026, 12, 31)
        for month, back in (("2026-11", 0), ("2026-12", 1)):  # in full, and as a trend
            loaded = await committee.services.database.read(load_months, body["id"], month, end)
            counts = loaded[back].counts(body["id"])
            assert (counts.met, counts.attended, counts.expected) == (met, attended, expected)
        year = await site.services.database.read(load_figures, cell.id, 2026, end)
        text = drafted_sections(year)["sessions"]
        assert ("10, 12" in text, "82/90" in text, year.resolutions) == (met, met, 0)
        return own

    await begin(cell, 0, one, 28, 1, "Ống đã cũ.")
    await begin(cell, 1, two, 25, 2, "Nên chờ mùa khô.")
    await finish(cell, 1, two, (10, 20))
    await finish(cell, 0, one, (20, 27))
    await report_delivered(site)
    (unindexed,) = (await officers_board(committee.services)).tiles
    assert (unindexed.has_reported, unindexed.groups_awaited) == (False, True)
    await report()
    # Member 9 has met with group 1, and now moves to the group that has not.
    cell.become(0)
    await cell.set_group(0, 3, *set(range(0, 90, 3)) - {9})
    await cell.set_group(2, 5, 9, *range(2, 90, 3))
    await begin(cell, 2, three, 29, 0, "Cần thêm bể.")
    await cell.give(three, "abandon", reason="Mất điện")
    await report()
    desk.now = EVENING + timedelta(days=5)

    summary = await check_month(0, 0, 0, "2/3 tổ đã báo cáo")
    assert summary["attendance"] == {"expected": 60, "attended": 53, "excused": 3, "kept_out": 0}
    assert [vote["approve"] for vote in summary["votes"]] == [None, None]
    (tile,) = (await officers_board(committee.services)).tiles
    assert (tile.has_reported, tile.groups_awaited) == (False, True)
    home = str(await desk("GET", f"{CELL}/month", cell_id=cell.id))
    for words in ("Tổ 3 chưa họp xong", "2/3 tổ đã họp xong", "Còn chờ Tổ 3", ") còn văn bản"):
        assert words in home
    assert "đầu tiên" not in home

    cell.become(5)
    again = await cell.choose_time(three, 27)
    await begin(cell, 2, again, 22, 0, "Làm trước Tết.")
    await finish(cell, 2, again, (15, 16), amends="Góp một ngày công.")
    await report()

    summary = await check_month(1, 82, 90, "Tháng 12/2026")
    assert "Tháng 11/2026" not in str(await officer("calendars"))  # the last group began in time
    assert summary["attendance"] == {"expected": 90, "attended": 82, "excused": 3, "kept_out": 0}
    assert summary["warnings"] == []
    votes = [([g["approve"] for g in v["groups"]], v["approve"]) for v in summary["votes"]]
    assert votes == [([20, 10, 15], 45), ([27, 20], None), ([16], None)]
    assert summary["votes"][0]["text"] == WATER
    assert "45/87 tán thành, cần 44: đủ" in summary["votes"][0]["sentence"]
    assert [(row["group"], row["text"]) for row in summary["opinions"]] == [
        ("Tổ 1", "Ống đã cũ."),
        ("Tổ 2", "Nên chờ mùa khô."),
        ("Tổ 3 (buổi dừng giữa chừng)", "Cần thêm bể."),
        ("Tổ 3", "Làm trước Tết."),
        ("Tổ 3", "Góp một ngày công."),
    ]
    for session, number in ((two, 1), (one, 2), (three, 3), (again, 4)):
        assert dict((await cell.state(session)).numbers) == {"minutes": number, "report": number}
        verdict = await officer(f"sessions/{session}/verdict")
        assert sentences(verdict, "broken") == ""
        for words in ("Cùng ngày", "Số văn bản", "cùng đợt", "Các tổ của đợt"):
            assert words not in sentences(verdict)
    assert (await officer(f"sessions/{one}"))["in_round"]

    # An officer who was granted one group's dossier gets nothing of the others.
    committee.clock = utc_now
    async with await committee.officer() as client:
        await standing(committee, "another", "session")
        granted = reading_grant.update().values(session_id=one)
        await committee.services.database.write(lambda conn: conn.execute(granted).rowcount)
        refused = await client.get(f"/api/officer/sessions/{one}/round")
    assert refused.json()["code"] == "round_of_others"
