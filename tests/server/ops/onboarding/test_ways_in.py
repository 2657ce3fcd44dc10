"""Lists and their invitations let nobody in whom the roster would keep out."""

from typing import Any

import pytest

from tests.server.ops.onboarding.inviting import (
    invite,
    office,
    send_all,
    settings,
    stages,
    token_for,
    use,
)
from tests.server.ops.onboarding.province import AN, BINH, CUC, EM, GIANG, LIST, NAMES, Province
from tests.support.post_office import PostOffice
from tests.support.site import Browser

__all__ = ["office", "settings"]


async def leader(province: Province, phone: str) -> tuple[Browser, str]:
    """Signed in, and the path of their cell's roster."""
    await province.person(phone, NAMES[phone])
    browser = await province.signed_in(phone)
    (cell,) = (await browser.ok("GET", "/api/cells"))["cells"]
    return browser, f"/api/cells/{cell['id']}/members"


async def edit(browser: Browser, roster: str, phone: str, **changes: Any) -> Any:
    (member,) = (m for m in (await browser.ok("GET", roster))["members"] if m["phone"] == phone)
    body = {name: member[name] for name in ("name", "phone", "kind")} | changes
    return await browser("PUT", f"/api/members/{member['id']}", body)


def recipients(office: PostOffice) -> set[str]:
    return {str(one["To"]).partition("@")[0] for one in office.taken}


@pytest.mark.parametrize("whose", ["a member of another cell", "an officer"])
async def test_a_cell_cannot_have_anothers_invitation_sent_to_its_own_address(
    province: Province, office: PostOffice, whose: str
) -> None:
    await province.imported(LIST)
    person = {"name": NAMES[GIANG], "phone": GIANG}
    if whose == "an officer":
        person = {"name": "Điêu Chính Quyết", "phone": "0900000141"}
        adding = f"/api/admin/bodies/{await province.body_id()}/staff"
        await province.administrator.ok("POST", adding, person | {"role": "officer"})
    secretary, roster = await leader(province, AN)
    await secretary.ok("POST", roster, person | {"kind": "official", "email": "an@example.org"})
    await invite(province, "email")
    await send_all(province)
    assert recipients(office) == {"binh", "cuc"}


async def test_a_deputy_cannot_change_the_address_of_a_secretary_who_has_not_come_in(
    province: Province,
) -> None:
    await province.imported(LIST)
    deputy, roster = await leader(province, BINH)
    refused = await edit(deputy, roster, AN, email="binh@example.org")
    assert refused.json().get("code") == "account_elsewhere"
    await province.person(AN, NAMES[AN])
    assert (await edit(deputy, roster, AN, email="an2@example.org")).status_code == 200


async def test_an_address_corrected_in_the_roster_ends_the_link_for_the_wrong_one(
    province: Province, office: PostOffice
) -> None:
    await province.imported(LIST)
    secretary, roster = await leader(province, AN)
    await invite(province, "email")
    await send_all(province)
    await edit(secretary, roster, CUC, email="cuc2@example.org")
    assert await use(province, token_for(office, "cuc")) == "link_unknown"
    assert (await invite(province, "email"))["invited"] == 1


async def test_a_queued_invitation_does_not_go_to_somebody_who_has_left(
    province: Province, office: PostOffice
) -> None:
    await province.imported(LIST)
    secretary, roster = await leader(province, AN)
    await invite(province, "email")
    await edit(secretary, roster, CUC, left_at="2020-01-01", left_reason="died")
    await send_all(province)
    assert recipients(office) == {"binh"}


async def test_the_links_of_a_former_administrator_are_shown_as_expired_and_replaced(
    province: Province, office: PostOffice
) -> None:
    await province.imported(LIST)
    await invite(province, "email")
    await send_all(province)
    (former,) = (await province.administrator.ok("GET", "/api/admin/staff"))["people"]
    await province.person("0900000132", "Hà Thị Mến", "administrator")
    province.administrator = await province.signed_in("0900000132")
    held = f"/api/admin/staff/{former['account_id']}/roles/{former['roles'][0]['id']}"
    await province.administrator.ok("DELETE", held)
    assert await use(province, token_for(office, "cuc")) == "link_unknown"
    assert (await stages(province)).get("expired") == 3
    assert (await invite(province, "email"))["invited"] == 3


async def test_a_list_does_not_enter_an_expelled_member_in_another_cell(province: Province) -> None:
    await province.imported(LIST)
    secretary, roster = await leader(province, AN)
    await edit(secretary, roster, CUC, left_at="2020-01-01", left_reason="expelled")
    elsewhere = LIST.replace("Mường Tha;Chi bộ 1;Vàng", "Nà Tấu;Chi bộ 1;Vàng")
    assert await province.imported(elsewhere) == {}


async def test_a_list_leaves_an_entry_waiting_for_its_account(province: Province) -> None:
    await province.imported(LIST)
    secretary, roster = await leader(province, AN)
    await secretary.ok("POST", roster, {"name": NAMES[GIANG], "phone": GIANG, "kind": "official"})
    row = next(row for row in LIST.splitlines() if GIANG in row)
    moved = LIST.replace(row, row.replace("Nà Tấu", "Mường Tha"))
    assert moved != LIST
    assert await province.imported(moved) == {}
    assert (await edit(secretary, roster, GIANG)).json()["account_waits"]


async def test_a_list_moves_the_control_of_an_unused_account(
    province: Province, office: PostOffice
) -> None:
    await province.imported(LIST)
    await invite(province, "email")
    await send_all(province)
    await province.imported(LIST.replace("Mường Tha;Chi bộ 1;Vàng", "Nà Tấu;Chi bộ 1;Vàng"))
    assert await use(province, token_for(office, "cuc")) == "link_unknown"
    secretary, roster = await leader(province, EM)
    member = (await edit(secretary, roster, CUC)).json()
    await secretary.ok("POST", f"/api/members/{member['id']}/card")
