"""A leader invites the cell's members together, and sees who can get in."""

from typing import Any

import pytest

from tests.server.ops.onboarding.inviting import NEW, office, send_all, settings, token_for, use
from tests.server.ops.onboarding.province import AN, BINH, CUC, DUNG, EM, LIST, NAMES, Province
from tests.support.post_office import PostOffice
from tests.support.site import Browser

__all__ = ["office", "settings"]


class Leader:
    """A signed-in leader of the first cell of the list."""

    def __init__(self, browser: Browser, cell_id: str) -> None:
        self.browser = browser
        self.path = f"/api/cells/{cell_id}"

    async def members(self) -> dict[str, Any]:
        access = await self.browser.ok("GET", f"{self.path}/access")
        return {member["phone"]: member for member in access["members"]}

    async def ask(self, way: str, *phones: str) -> Any:
        members = await self.members()
        body = {"way": way, "member_ids": [members[phone]["id"] for phone in phones]}
        return await self.browser("POST", f"{self.path}/invitations", body)

    async def invite(self, way: str, *phones: str) -> dict[str, Any]:
        answer = await self.ask(way, *phones)
        assert answer.is_success, answer.text
        return {made["phone"]: made for made in answer.json()["invitations"]}


async def leader(province: Province, phone: str) -> Leader:
    await province.person(phone, NAMES[phone])
    browser = await province.signed_in(phone)
    return Leader(browser, (await browser.ok("GET", "/api/me"))["cell_id"])


@pytest.fixture
async def secretary(province: Province) -> Leader:
    await province.imported(LIST)
    return await leader(province, AN)


def token(invitation: Any) -> str:
    return str(invitation["link"].partition("#")[2])


@pytest.mark.logs("onboarding.invite_members")
async def test_printed_sheet_signs_a_member_in_with_its_link_and_card(
    province: Province, secretary: Leader
) -> None:
    sheets = await secretary.invite("paper", AN, BINH, CUC, DUNG)
    assert set(sheets) == {BINH, CUC, DUNG}
    assert (await secretary.members())[CUC]["stage"] == "handed"
    member = province.browser()
    link = {"token": token(sheets[CUC]), "new_password": NEW, "card_code": sheets[CUC]["codes"][0]}
    await member.ok("POST", "/api/one-time-link/sign-in", link)
    await member.ok("GET", "/api/me")
    assert (await secretary.members())[CUC]["stage"] == "in"
    assert (await secretary.ask("paper", CUC)).json()["code"] == "nobody_to_invite"


async def test_printing_never_ends_a_sent_link(
    province: Province, secretary: Leader, office: PostOffice
) -> None:
    members = await secretary.members()
    path = f"/api/members/{members[BINH]['id']}/invitation"
    from_administrator = await province.administrator.ok("POST", path)
    by_zalo = (await secretary.invite("link", DUNG))[DUNG]
    by_email = (await secretary.invite("email", CUC))[CUC]
    await send_all(province)
    assert (by_zalo["codes"], by_email["codes"], by_email["link"]) == ([], [], None)

    sheets = await secretary.invite("paper", BINH, CUC, DUNG)
    assert [len(sheet["codes"]) for sheet in sheets.values()] == [30, 30, 30]
    assert sheets[BINH]["link"] is None
    assert sheets[DUNG]["link"] == by_zalo["link"]
    for sent in (token(from_administrator), token(by_zalo), token_for(office, "cuc")):
        assert await use(province, sent) == "ok"


async def test_leader_never_sees_a_link_that_another_leader_issued(
    province: Province, secretary: Leader
) -> None:
    deputy = await leader(province, BINH)
    first = (await secretary.invite("link", CUC))[CUC]
    assert (await deputy.invite("paper", CUC))[CUC]["link"] is None
    assert (await deputy.invite("link", CUC))[CUC]["link"] != first["link"]


async def test_nobody_is_invited_above_the_leader_or_in_another_cell(province: Province) -> None:
    await province.imported(LIST)
    deputy = await leader(province, BINH)
    stranger = await leader(province, EM)
    foreign = {"way": "paper", "member_ids": [(await deputy.members())[CUC]["id"]]}
    answers = [
        await stranger.browser("POST", f"{stranger.path}/invitations", foreign),
        *[await deputy.ask(way, AN) for way in ("paper", "link", "email")],
    ]
    assert {answer.json()["code"] for answer in answers} == {"nobody_to_invite"}
    assert {member["stage"] for member in (await deputy.members()).values()} == {"in", "uninvited"}


async def test_inviting_needs_a_fresh_factor(province: Province, secretary: Leader) -> None:
    province.clock.forward(minutes=11)
    assert (await secretary.ask("link", CUC)).json()["code"] == "step_up_needed"


async def test_quorum_counts_official_members_only(secretary: Leader) -> None:
    access = await secretary.browser.ok("GET", f"{secretary.path}/access")
    assert {one["phone"] for one in access["members"] if one["counts"]} == {AN, BINH, CUC}
    assert access["needed"] == 2
