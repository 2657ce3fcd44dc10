"""Adding a person to a cell's roster gives its leaders no control of the account."""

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
    """Adds another cell's person to the hostile cell's roster; returns the member id."""
    body = {"name": NAMES[phone], "phone": phone, "kind": "official"}
    path = f"/api/cells/{hostile.cell_id}/members"  # type: ignore[attr-defined]
    return str((await hostile.ok("POST", path, body))["id"])


async def test_secretary_cannot_invite_member_of_other_cell(village: Village, hostile: Browser):
    """An account that has no password yet must not be claimed by another cell first."""
    mine = await entered(hostile, MEMBER)
    refused = await hostile("POST", f"/api/members/{mine}/invitation")
    assert refused.status_code == 403, "took over the account: " + refused.text
    own = await village.signed_in(SECRETARY)
    link = (await own.ok("POST", f"/api/members/{village.members[MEMBER]}/invitation"))["link"]
    assert await use(village, link) == 200
    browser, _ = await enrol_app(village, MEMBER)
    assert (await browser.ok("GET", "/api/me"))["cell_id"] == village.cell_id


@pytest.mark.parametrize("phone", [DEPUTY, ADMINISTRATOR])
async def test_secretary_cannot_issue_code_card_for_outside_account(
    village: Village, hostile: Browser, phone: str
) -> None:
    mine = await entered(hostile, phone)
    assert (await hostile("POST", f"/api/members/{mine}/card")).status_code == 403


async def test_refused_invitation_does_not_reveal_whether_password_exists(hostile: Browser):
    for phone in (MEMBER, DEPUTY):  # without a password, and with one
        answer = await hostile("POST", f"/api/members/{await entered(hostile, phone)}/invitation")
        assert (answer.status_code, answer.json()["code"]) == (403, "account_elsewhere")


async def test_secretary_cannot_reset_account_of_other_cell(village: Village, hostile: Browser):
    mine = await entered(hostile, DEPUTY)
    answer = await hostile("POST", f"/api/members/{mine}/reset", {"reason": "Mất điện thoại"})
    assert answer.status_code == 403


@pytest.mark.parametrize("phone", [DEPUTY, ADMINISTRATOR])
async def test_secretary_cannot_change_phone_of_outside_account(
    village: Village, hostile: Browser, phone: str
) -> None:
    """The phone number is the sign-in name, so a change would lock the owner out."""
    mine = await entered(hostile, phone)
    body = {"name": NAMES[phone], "phone": "0900000199", "kind": "official"}
    corrected = await hostile.ok("PUT", f"/api/members/{mine}", body)
    village.clock.forward(seconds=60)
    owner = await (await village.signed_in(phone)).ok("GET", "/api/me")  # as ever
    assert corrected["account_id"] not in (None, owner["account_id"])
    # What concerns this cell alone is theirs to change.
    await hostile.ok("PUT", f"/api/members/{mine}", {**body, "phone": phone, "exempt": True})


async def test_secretary_cannot_issue_credentials_for_departed_member(village: Village) -> None:
    secretary = await village.signed_in(SECRETARY)
    path = f"/api/members/{village.members[MEMBER]}"
    today = village.clock().date().isoformat()
    body = {"name": NAMES[MEMBER], "phone": MEMBER, "kind": "official"}
    await secretary.ok("PUT", path, {**body, "left_at": today})
    assert (await secretary("POST", f"{path}/card")).status_code == 403
    assert (await secretary("POST", f"{path}/invitation")).status_code == 403


async def test_reset_requester_cannot_obtain_password_link(village: Village) -> None:
    """The new password's link goes to the administrator, who hands it to the member."""
    secretary = await village.signed_in(SECRETARY)
    path = f"/api/members/{village.members[DEPUTY]}"
    reset = await secretary.ok("POST", f"{path}/reset", {"reason": "Mất điện thoại ở chợ"})
    village.clock.forward(minutes=1)
    administrator = await village.signed_in(ADMINISTRATOR)
    await administrator.ok("POST", f"/api/admin/resets/{reset['id']}/approve")
    refused = await secretary("POST", f"{path}/invitation")
    assert (refused.status_code, refused.json()["code"]) == (409, "has_password")
