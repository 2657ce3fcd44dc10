"""List imports and bulk invitations do not bypass the roster's access rules."""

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
    """Signs a leader in; returns the browser and the URL of their cell's roster."""
    await province.person(phone, NAMES[phone])
    browser = await province.signed_in(phone)
    (cell,) = (await browser.ok("GET", "/api/cells"))["cells"]
    return browser, f"/api/cells/{cell['id']}/members"


async def edit(browser: Browser, roster: str, phone: str, **changes: Any) -> Any:
    (member,) = (m for m in (await browser.ok("GET", roster))["members"] if m["phone"] == phone)
    body = {name: member[name] for name in ("name", "phone", "kind")} | changes
    return await browser("PUT", f"/api/members/{member['id']}", body)


def recipients(office: PostOffice) -> set[str]:
    return {str(mail["To"]).partition("@")[0] for mail in office.taken}


@pytest.mark.parametrize("whose", ["a member of another cell", "an officer"])
async def test_cell_cannot_redirect_outsiders_invitation_to_own_email(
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


async def test_deputy_cannot_change_secretarys_email_before_account_is_activated(
    province: Province,
) -> None:
    await province.imported(LIST)
    deputy, roster = await leader(province, BINH)
    refused = await edit(deputy, roster, AN, email="binh@example.org")
    assert refused.json().get("code") == "account_elsewhere"
    await province.person(AN, NAMES[AN])
    assert (await edit(deputy, roster, AN, email="an2@example.org")).status_code == 200


async def test_email_corrected_in_roster_revokes_earlier_invitation(
    province: Province, office: PostOffice
) -> None:
    await province.imported(LIST)
    secretary, roster = await leader(province, AN)
    await invite(province, "email")
    await send_all(province)
    await edit(secretary, roster, CUC, email="cuc2@example.org")
    assert await use(province, token_for(office, "cuc")) == "link_unknown"
    assert (await invite(province, "email"))["invited"] == 1


async def test_queued_invitation_is_not_sent_to_departed_member(
    province: Province, office: PostOffice
) -> None:
    await province.imported(LIST)
    secretary, roster = await leader(province, AN)
    await invite(province, "email")
    await edit(secretary, roster, CUC, left_at="2020-01-01", left_reason="died")
    await send_all(province)
    assert recipients(office) == {"binh"}


async def test_invitations_from_removed_administrator_expire_and_can_be_reissued(
    province: Province, office: PostOffice
) -> None:
    await province.imported(LIST)
    await invite(province, "email")
    await send_all(province)
    (former,) = (await province.administrator.ok("GET", "/api/admin/staff"))["people"]
    await province.person("0900000132", "Hà Thị Mến", "administrator")
    province.administrator = await province.signed_in("0900000132")
    role = f"/api/admin/staff/{former['account_id']}/roles/{former['roles'][0]['id']}"
    await province.administrator.ok("DELETE", role)
    assert await use(province, token_for(office, "cuc")) == "link_unknown"
    assert (await stages(province)).get("expired") == 3
    assert (await invite(province, "email"))["invited"] == 3


async def test_import_does_not_add_expelled_member_to_another_cell(province: Province) -> None:
    await province.imported(LIST)
    secretary, roster = await leader(province, AN)
    await edit(secretary, roster, CUC, left_at="2020-01-01", left_reason="expelled")
    elsewhere = LIST.replace("Mường Tha;Chi bộ 1;Vàng", "Nà Tấu;Chi bộ 1;Vàng")
    assert await province.imported(elsewhere) == {}


async def test_import_leaves_account_link_to_second_cell_awaiting_consent(province: Province):
    await province.imported(LIST)
    secretary, roster = await leader(province, AN)
    await secretary.ok("POST", roster, {"name": NAMES[GIANG], "phone": GIANG, "kind": "official"})
    row = next(row for row in LIST.splitlines() if GIANG in row)
    moved = LIST.replace(row, row.replace("Nà Tấu", "Mường Tha"))
    assert moved != LIST
    assert await province.imported(moved) == {}
    assert (await edit(secretary, roster, GIANG)).json()["account_waits"]


async def test_import_transfers_control_of_unused_account_to_new_cell(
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
