"""A cell's leaders enter whom they like as a member; that gives them no power over the account."""

import pytest

from tests.server.accounts.identity.links import enrol_app, use
from tests.support.site import Browser
from tests.support.village import ADMINISTRATOR, DEPUTY, MEMBER, SECRETARY, Village

STRANGER = "0900000177"
NAMES = {ADMINISTRATOR: "Đinh Thị Vân", DEPUTY: "Hà Thị Mến", MEMBER: "Quàng Văn Thịnh"}


@pytest.fixture
async def hostile(village: Village) -> Browser:
    """The secretary of a cell that has nothing to do with the village's."""
    administrator = await village.signed_in(ADMINISTRATOR)
    cell = {"name": "Chi bộ bản Khác", "committee": "Đảng ủy xã Mường Tha"}
    cell_id = (await administrator.ok("POST", "/api/cells", cell))["id"]
    body = {"name": "Vàng A Lạ", "phone": STRANGER, "kind": "official"}
    member = await administrator.ok("POST", f"/api/cells/{cell_id}/members", body)
    path = f"/api/members/{member['id']}/roles"
    await administrator.ok("PUT", path, {"roles": ["secretary"]})
    await village.person(STRANGER, "Vàng A Lạ")
    village.clock.forward(seconds=90)
    browser = await village.signed_in(STRANGER)
    browser.cell_id = cell_id  # type: ignore[attr-defined]
    return browser


async def entered(hostile: Browser, phone: str) -> str:
    """The member that the hostile secretary makes of somebody else's account."""
    body = {"name": NAMES[phone], "phone": phone, "kind": "official"}
    path = f"/api/cells/{hostile.cell_id}/members"  # type: ignore[attr-defined]
    return str((await hostile.ok("POST", path, body))["id"])


async def test_no_password_for_somebody_of_another_cell(village: Village, hostile: Browser) -> None:
    """Who was invited and has not come yet, or has just been reset, must not be forestalled."""
    mine = await entered(hostile, MEMBER)
    refused = await hostile("POST", f"/api/members/{mine}/invitation")
    assert refused.status_code == 403, "took over the account: " + refused.text
    own = await village.signed_in(SECRETARY)
    link = (await own.ok("POST", f"/api/members/{village.members[MEMBER]}/invitation"))["link"]
    assert await use(village, link) == 200
    browser, _ = await enrol_app(village, MEMBER)
    assert (await browser.ok("GET", "/api/me"))["cell_id"] == village.cell_id


@pytest.mark.parametrize("phone", [DEPUTY, ADMINISTRATOR])
async def test_no_second_factor_for_who_is_somebody_elsewhere(
    village: Village, hostile: Browser, phone: str
) -> None:
    mine = await entered(hostile, phone)
    assert (await hostile("POST", f"/api/members/{mine}/card")).status_code == 403


async def test_a_refused_invitation_does_not_tell_another_cell_who_has_a_password(
    hostile: Browser,
) -> None:
    for phone in (MEMBER, DEPUTY):  # without a password, and with one
        answer = await hostile("POST", f"/api/members/{await entered(hostile, phone)}/invitation")
        assert (answer.status_code, answer.json()["code"]) == (403, "account_elsewhere")


async def test_no_reset_for_somebody_of_another_cell(village: Village, hostile: Browser) -> None:
    mine = await entered(hostile, DEPUTY)
    answer = await hostile("POST", f"/api/members/{mine}/reset", {"reason": "Mất điện thoại"})
    assert answer.status_code == 403


@pytest.mark.parametrize("phone", [DEPUTY, ADMINISTRATOR])
async def test_no_other_phone_for_an_account_of_others(
    village: Village, hostile: Browser, phone: str
) -> None:
    """The phone is what people sign in with: changed, it would shut them out."""
    mine = await entered(hostile, phone)
    body = {"name": NAMES[phone], "phone": "0900000199", "kind": "official"}
    corrected = await hostile.ok("PUT", f"/api/members/{mine}", body)
    village.clock.forward(seconds=60)
    owner = await (await village.signed_in(phone)).ok("GET", "/api/me")  # as ever
    assert corrected["account_id"] not in (None, owner["account_id"])
    # What concerns this cell alone is theirs to change.
    await hostile.ok("PUT", f"/api/members/{mine}", {**body, "phone": phone, "exempt": True})


async def test_who_has_left_is_no_longer_theirs(village: Village) -> None:
    secretary = await village.signed_in(SECRETARY)
    path = f"/api/members/{village.members[MEMBER]}"
    today = village.clock().date().isoformat()
    body = {"name": NAMES[MEMBER], "phone": MEMBER, "kind": "official"}
    await secretary.ok("PUT", path, {**body, "left_at": today})
    assert (await secretary("POST", f"{path}/card")).status_code == 403
    assert (await secretary("POST", f"{path}/invitation")).status_code == 403


async def test_a_leader_who_asked_for_a_reset_cannot_end_it_alone(village: Village) -> None:
    """The new password's link goes to the administrator, who hands it to the member."""
    secretary = await village.signed_in(SECRETARY)
    path = f"/api/members/{village.members[DEPUTY]}"
    reset = await secretary.ok("POST", f"{path}/reset", {"reason": "Mất điện thoại ở chợ"})
    village.clock.forward(minutes=1)
    administrator = await village.signed_in(ADMINISTRATOR)
    await administrator.ok("POST", f"/api/admin/resets/{reset['id']}/approve")
    refused = await secretary("POST", f"{path}/invitation")
    assert (refused.status_code, refused.json()["code"]) == (409, "has_password")
