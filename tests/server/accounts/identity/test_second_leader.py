"""A leader who may hold another leader's account is not both people of a recovery."""

import pytest

from tests.server.accounts.bodies.province import refusal
from tests.server.accounts.identity.links import enrol_app, use, waiting
from tests.support.site import Browser
from tests.support.village import ADMINISTRATOR, DEPUTY, SECRETARY, Village, village

__all__ = ["village"]
YES = {"approve": True}
FIRST, SECOND, VICTIM = "0900000111", "0900000112", "0900000113"
NAMES = {FIRST: "Cà Văn Bình", SECOND: "Lường Thị Sen", VICTIM: "Vi Thị Duyên"}


async def entered(village: Village, phone: str) -> str:
    """Adds a member, and returns the URL of their roster entry."""
    village.clock.forward(minutes=1)
    administrator = await village.signed_in(ADMINISTRATOR)
    body = {"name": NAMES[phone], "phone": phone, "kind": "official"}
    added = await administrator.ok("POST", f"/api/cells/{village.cell_id}/members", body)
    village.members[phone] = added["id"]
    return f"/api/members/{added['id']}"


async def new_deputy(village: Village, phone: str, inviter: Browser) -> Browser:
    entry = await entered(village, phone)
    assert await use(village, (await inviter.ok("POST", f"{entry}/invitation"))["link"]) == 200
    deputy, _ = await enrol_app(village, phone)
    village.clock.forward(minutes=1)
    administrator = await village.signed_in(ADMINISTRATOR)
    await administrator.ok("PUT", f"{entry}/roles", {"roles": ["deputy"]})
    return deputy


async def approves(village: Village, verifier: Browser, approver: Browser) -> bool:
    victim = f"/api/members/{village.members[VICTIM]}"
    request = await (await waiting(village)).typed_by(verifier, victim)
    return (await approver("POST", request, YES)).is_success


async def named_dependent(village: Village, leader: Browser) -> list[str]:
    return (await leader.ok("GET", f"/api/cells/{village.cell_id}/access"))["dependent_leaders"]


@pytest.fixture
async def secretary(village: Village) -> Browser:
    await entered(village, VICTIM)
    return await village.signed_in(SECRETARY)


async def test_leaders_whom_an_administrator_invited_need_none(village: Village, secretary) -> None:
    village.clock.forward(minutes=1)
    administrator = await village.signed_in(ADMINISTRATOR)
    first = await new_deputy(village, FIRST, administrator)
    second = await new_deputy(village, SECOND, administrator)
    assert await approves(village, first, second)
    assert await named_dependent(village, secretary) == []


async def test_accounts_that_one_leader_opened_are_one_person(village: Village, secretary) -> None:
    first = await new_deputy(village, FIRST, secretary)
    second = await new_deputy(village, SECOND, secretary)
    for verifier, approver in ((secretary, first), (first, secretary), (first, second)):
        assert not await approves(village, verifier, approver)
    assert await approves(village, first, await village.signed_in(DEPUTY))
    assert sorted(await named_dependent(village, secretary)) == [NAMES[FIRST], NAMES[SECOND]]
    assert "chưa làm người thứ hai" in (await secretary("GET", "/api/me/notices")).text


async def test_administrator_stands_in_until_they_have_let_the_deputy_in(
    village: Village, secretary: Browser
) -> None:
    deputy = await new_deputy(village, FIRST, secretary)
    village.clock.forward(minutes=1)
    administrator = await village.signed_in(ADMINISTRATOR)
    await administrator.ok("PUT", f"/api/members/{village.members[DEPUTY]}/roles", {"roles": []})
    victim = f"/api/members/{village.members[VICTIM]}"
    facts = await secretary.ok("GET", f"{victim}/recovery")
    assert [person["name"] for person in facts["approvers"]] == ["Đinh Thị Vân"]
    assert facts["dependent"] == [NAMES[FIRST]]
    request = await (await waiting(village)).typed_by(secretary, victim)
    assert await refusal(deputy, "POST", request, YES) == "not_found"
    await administrator.ok("POST", request, YES)

    phone = await waiting(village)
    request = await phone.typed_by(administrator, f"/api/members/{village.members[FIRST]}")
    await secretary.ok("POST", request, YES)
    assert await use(village, (await phone.progress())["link"]) == 200
    deputy, _ = await enrol_app(village, FIRST)
    assert await named_dependent(village, secretary) == []
    assert await approves(village, secretary, deputy)


async def test_leader_gains_no_second_account_by_recovering_it(village: Village, secretary) -> None:
    phone = await waiting(village)
    request = await phone.typed_by(secretary, f"/api/members/{village.members[DEPUTY]}")
    village.clock.forward(minutes=1)
    await (await village.signed_in(ADMINISTRATOR)).ok("POST", request, YES)
    assert await use(village, (await phone.progress())["link"]) == 200
    deputy, _ = await enrol_app(village, DEPUTY)
    assert not await approves(village, secretary, deputy)
