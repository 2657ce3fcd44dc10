"""Roster changes proposed by votes and confirmed by leaders, handovers, and party groups."""

from dataclasses import replace
from datetime import date, timedelta
from typing import Any

import pytest

from server.base.errors import BadInput, Conflict, Forbidden, NotFound
from server.base.names import DEFAULT_INSTALLATION_NAME
from server.notebook.checklist.api import needs_attention
from server.store.accounts import permissions
from server.store.tables.people import cell as cell_table
from tests.server.notebook.roster.cell import DOCUMENT, TODAY, Cell
from tests.support.hall import hall, people

AT_FIRST = {"member1": ["secretary"], "member2": ["deputy"]}


async def proposals(cell: Cell) -> Any:
    return (await cell("GET", "roster-changes")).proposals


async def confirm(cell: Cell, proposal: Any, **more: Any) -> None:
    path = "roster-changes/{proposal_id}/confirm"
    await cell("POST", path, DOCUMENT | more, proposal_id=proposal.id)


@pytest.mark.logs("roster.confirm_change")
async def test_passed_vote_proposes_roster_change_that_needs_decision_document(cell: Cell) -> None:
    m = hall("admit_member", text="Kết nạp quần chúng Lò Thị Mai")
    m.openly(5)
    for decision, text in (
        ("admit_member", "Kết nạp quần chúng Lò Thị Đào"),
        ("admit_member", "Kết nạp quần chúng Lò Thị Mận"),
        ("recognise_official", "Công nhận đồng chí Lò Văn Ban."),
    ):
        m.give("p01", "propose-motion", item="i1", text=text, decision=decision).openly()
    await cell.held(m)
    admitted, refused, official = await proposals(cell)
    assert (admitted.text[-3:], official.member_id) == ("Đào", "member10")
    assert (await cell.member(10)).kind == "probationary"
    (line,) = await cell.desk.services.database.read(needs_attention, "cell1", TODAY.date())
    assert line.title == "3 thay đổi chờ ghi vào danh sách"

    for wrong in ({"date": "2026-01-01"}, {"number": ""}, {"member_id": "member3"}):
        with pytest.raises(BadInput):
            await confirm(cell, official, **wrong)
    await confirm(cell, official, on="2026-11-20")
    assert ((member := await cell.member(10)).kind, member.official_on) == (
        "official",
        date(2026, 11, 20),
    )
    cell.desk.now += timedelta(days=40)
    await cell.sign_in(1)
    await confirm(cell, admitted, name="Lò Thị Đào")
    with pytest.raises(Conflict, match="proposal_answered"):
        await confirm(cell, admitted, name="Lò Thị Đào")
    (new,) = [row for row in (await cell("GET", "members")).members if row.name == "Lò Thị Đào"]
    assert (new.kind, new.admitted_on) == ("probationary", TODAY.date())
    summary = await cell("GET", "reviews/{year}/summary", year="2026")
    assert "1 đồng chí được kết nạp; 1 đồng chí được công nhận" in summary.sections[2].text
    path, reason = "roster-changes/{proposal_id}/dismiss", {"reason": "Cấp trên không chuẩn y"}
    await cell("POST", path, reason, proposal_id=refused.id)
    after = await cell("GET", "roster-changes")
    assert after.proposals == []
    assert sorted(row.document[:8] for row in after.answered) == ["", "12-QĐ/ĐU", "12-QĐ/ĐU"]


async def test_confirmed_expulsion_ends_membership(cell: Cell) -> None:
    m = hall("expulsion", mode="in_room").board()
    m.propose("expulsion", "p04").on_paper([8, 1, 0])
    await cell.held(m)
    (proposal,) = await proposals(cell)
    await confirm(cell, proposal, member_id="member5")
    assert ((gone := await cell.member(4)).left_at, gone.left_reason) == (TODAY.date(), "expelled")


async def test_elected_leaders_get_roles_after_decision_document_and_second_approval(cell: Cell):
    m = (
        hall("elect_committee", kind="congress")
        .propose("committee", *people(2, 5), seats=3)
        .board()
    )
    m.on_paper([3], [9], [8], [7])
    m.propose("secretary", "p03", "p04").on_paper([2], [7])
    m.propose("deputy", "p05").on_paper([9, 0])
    await cell.held(m)
    secretary, deputy = await proposals(cell)
    assert (secretary.name, secretary.replaces) == ("Lò Văn Hoan", ["Lò Văn Chung"])
    await confirm(cell, secretary)
    assert (await proposals(cell))[0].waiting.deciders == ["Lò Văn Mến"]
    assert await cell.leaders() == AT_FIRST
    await cell.decide(2)
    await cell.sign_in(4)
    await confirm(cell, deputy)
    await cell.decide(2)
    assert await cell.leaders() == {"member4": ["secretary"], "member5": ["deputy"]}
    assert await proposals(cell) == []


@pytest.mark.logs("roster.hand_over")
async def test_secretary_hands_office_to_deputy_with_second_approval(cell: Cell) -> None:
    m = hall("ordinary")
    m.openly()
    m.give("p01", "give-task", person="p03", text="Sửa mương", due="2027-01-15")
    await cell.held(m)
    shown = await cell("GET", "handover")
    assert [task.text for task in shown.tasks] == ["Sửa mương"]
    assert {row.id for row in shown.successors} == {f"member{n}" for n in range(2, 10)}
    for n, code in ((1, "successor_needed"), (9, "cannot_sign_in"), (10, "successor_unfit")):
        with pytest.raises((BadInput, Conflict), match=code):
            await cell("POST", "handover", DOCUMENT | {"member_id": f"member{n}"})
    body = DOCUMENT | {"member_id": "member2"}
    cell.desk.principal = replace(cell.desk.principal, stepped_up_at=TODAY - timedelta(hours=1))
    with pytest.raises(Forbidden, match="step_up_needed"):
        await cell("POST", "handover", body)
    await cell.sign_in(1)
    await cell("POST", "handover", body)
    await cell("DELETE", "handover")
    assert (await cell("GET", "handover")).waiting is None
    await cell("POST", "handover", body)
    with pytest.raises(Forbidden, match="approval_own"):
        await cell.decide(1)
    await cell.decide(5)
    assert await cell.leaders() == {"member2": ["secretary"]}
    former = await cell.desk.services.database.read(permissions.session_relation, "s1", "account1")
    assert not former.leads


async def test_deputy_cannot_become_secretary_without_approval(cell: Cell) -> None:
    await cell.sign_in(2)
    await cell("POST", "handover", DOCUMENT | {"member_id": "member2"})
    assert (await cell("GET", "handover")).waiting.deciders == ["Lò Văn Chung"]
    await cell.decide(1, approve=False)
    assert await cell.leaders() == AT_FIRST


async def test_member_belongs_to_at_most_one_party_group(cell: Cell) -> None:
    first = {"name": "Tổ 1", "head_id": "member3", "member_ids": ["member4", "member10"]}
    (group,) = (await cell("POST", "groups", first)).groups
    second = {"name": "Tổ 2", "head_id": "member5", "member_ids": []}
    for wrong, code in (
        ({"name": "tổ 1"}, "group_exists"),
        ({"member_ids": ["member3"]}, "group_member_taken"),
        ({"head_id": "member10"}, "group_head_unfit"),
        ({"member_ids": ["nobody"]}, "participant_unknown"),
    ):
        with pytest.raises((BadInput, Conflict), match=code):
            await cell("POST", "groups", second | wrong)
    await cell.save(3, left_at="2026-11-01")
    (headless,) = (await cell("GET", "groups")).groups
    assert (headless.head_id, headless.member_ids) == ("", ["member10", "member4"])
    mended, path = first | {"head_id": "member4"}, "groups/{group_id}"
    with pytest.raises(Conflict, match="stale_revision"):
        await cell("PUT", path, mended | {"revision": group.revision}, group_id=group.id)
    with pytest.raises(NotFound):
        await cell("PUT", path, mended, group_id="another")
    (saved,) = (await cell("PUT", path, mended, group_id=group.id)).groups
    assert (saved.head_id, saved.member_ids) == ("member4", ["member10"])
    assert (await cell("DELETE", path, group_id=group.id)).groups == []


@pytest.mark.parametrize(
    ("stored", "proposed"), [(DEFAULT_INSTALLATION_NAME, ""), ("Đảng ủy xã", "Đảng ủy xã")]
)
async def test_forms_propose_only_a_committee_as_issuer(
    cell: Cell, stored: str, proposed: str
) -> None:
    rename = cell_table.update().values(committee=stored)
    await cell.desk.services.database.write(lambda conn: conn.execute(rename))
    assert (await cell("GET", "roster-changes")).issuer == proposed
    assert (await cell("GET", "handover")).issuer == proposed
    assert (await cell.desk("GET", "/api/cells")).cells[0].issuer == proposed
