"""Which cell controls a shared account, and that each refusal names a working remedy."""

from pathlib import Path

import httpx
import pytest

from server.accounts.identity import access_grants as grants
from tests.server.accounts.bodies.province import BODIES, refusal
from tests.server.accounts.identity.communes import LOST, SEN, Cell, Communes, communes, decide
from tests.server.accounts.identity.links import use
from tests.support.member_lists import upload
from tests.support.site import Browser

__all__ = ["communes"]
OFFICER = {"name": SEN["name"], "phone": SEN["phone"], "role": "officer"}
WAYS_IN = [grant for grant in grants.PRIVILEGE_GRANTS if grant.power not in (None, "own")]


async def attempt(
    grant: grants.PrivilegeGrant, who: Browser, cell: Cell, **ids: str
) -> httpx.Response:
    number = {"name": SEN["name"], "phone": "0900000199"}
    bodies = {grants.NUMBER: SEN | number, grants.STAFF_NUMBER: number}
    bodies |= dict.fromkeys((grants.ASKED, grants.STAFF_ASKED), LOST)
    if grant is grants.RECOVERY_ASKED:
        code = (await who.ok("POST", "/api/recovery"))["code"]
        bodies[grant] = {"code": code, "verified_by": "call"}
    member_id = Path(cell.entry).name
    bodies[grants.CELL_INVITATIONS] = {"member_ids": [member_id], "way": "paper"}
    method, path = grant.route.format(member_id=member_id, cell_id=cell.id, **ids).split()
    return await who(method, path, bodies.get(grant))


def test_only_grants_that_open_no_account_need_no_authority_over_it() -> None:
    personal = (g for g in grants.PRIVILEGE_GRANTS if g.to in (grants.MEMBER, grants.SELF))
    names = {grant.name for grant in personal if not grant.power}
    checked_by_route = {"recovery"}  # see test_helping_back_in.py
    assert names == {"entry", "return", "role", "telephone_code", *checked_by_route}


@pytest.mark.parametrize("tie", ["former", "guest", "older guest"])
async def test_other_commune_cannot_issue_credentials_for_account(communes: Communes, tie: str):
    a, home = communes.a, communes.b
    if tie == "former":
        await a.add()
        await a.dismiss()
    account_id = (await home.add())["account_id"]
    if tie != "former":
        await a.add(temporary="here")
        await decide(home.secretary)
        await a.secretary.ok("PUT", a.entry, SEN)  # no longer temporary, by its own word
    if tie == "older guest":
        await home.dismiss()
        home = communes.c
        await home.add()
    cards = {"way": "card", "as_of": communes.clock().isoformat()}
    await a.administrator.ok("POST", f"{BODIES}/{communes.tha}/invitations", cards)
    reset_id = (await home.secretary.ok("POST", f"{home.entry}/reset", LOST))["id"]
    for grant in WAYS_IN:
        for who in (a.secretary, a.administrator):
            answer = await attempt(grant, who, a, account_id=account_id, reset_id=reset_id)
            assert answer.status_code in (403, 404, 409), grant.route
    for grant in (grant for grant in WAYS_IN if "{member_id}" in grant.route):
        helpers = communes.named_in(await attempt(grant, a.secretary, a))
        assert home.secretary in helpers
        for helper in helpers:
            assert (await attempt(grant, helper, home)).status_code == 200, grant.route


@pytest.mark.logs("people.delete_member")
@pytest.mark.usefixtures("database_url")
async def test_cell_listing_member_without_consent_cannot_issue_credentials_later(
    communes: Communes,
) -> None:
    a, b, c = communes.a, communes.b, communes.c
    sen = await communes.enrolled_in(b)
    assert (await a.add())["account_waits"]
    notices = (await b.secretary("GET", "/api/me/notices")).text
    assert "Chi bộ A" in notices
    await a.secretary.ok("POST", f"{a.entry}/account-request")
    assert (await b.secretary("GET", "/api/me/notices")).text == notices
    await b.dismiss()
    await a.secretary.ok("POST", f"{a.entry}/account-request")
    await a.secretary.ok("DELETE", a.entry)
    await a.add()
    assert (await a.card()).status_code == 403
    await c.add()
    (helper,) = communes.named_in(await c.card())
    await decide(helper)
    assert (await c.card()).status_code == 200
    assert await refusal(a.secretary, "POST", f"{a.entry}/reset", LOST) == "account_elsewhere"
    assert await communes.opened_by(sen) == "bc"
    assert (await sen.ok("GET", "/api/me"))["cell_id"] == c.id


async def test_members_approved_return_voids_resets_issued_by_other_commune(communes: Communes):
    a, b = communes.a, communes.b
    await communes.enrolled_in(b)
    await b.dismiss()
    await a.add()
    await decide(a.secretary)
    link = await a.reset()
    earlier = await a.secretary.ok("POST", f"{a.entry}/reset", LOST)
    assert await refusal(communes.admin, "PUT", b.entry, SEN) == "return_waits"
    await decide(b.secretary)

    assert await use(communes, link) == 400
    for refused in (
        await communes.admin("POST", f"/api/admin/resets/{earlier['id']}/approve"),
        await communes.admin("POST", f"{b.entry}/invitation"),
        await a.secretary("POST", f"{a.entry}/reset", LOST),
    ):
        assert communes.named_in(refused) == [b.secretary]
    assert await communes.opened_by(await communes.come_in(await b.reset())) == "b"


async def test_former_cell_needs_members_consent_to_issue_credentials_again(communes: Communes):
    a, b = communes.a, communes.b
    sen = await communes.enrolled_in(a)
    await a.dismiss()
    await b.add()
    await a.add()
    assert communes.named_in(await a.card()) == [b.secretary]
    await decide(sen)
    assert (await a.card()).status_code == 200


@pytest.mark.parametrize("way", ["earlier link", "reset", "card"])
@pytest.mark.logs("people.request_account")
async def test_credentials_from_home_cell_open_host_cell_only_after_its_approval(
    communes: Communes, way: str
) -> None:
    a, b = communes.a, communes.b
    await a.add()
    link = await a.invitation()
    await b.add(temporary="here")
    (helper,) = communes.named_in(await b.card())
    await decide(helper)
    holder = await communes.come_in(link)
    if way != "earlier link":
        await decide(b.secretary)
    if way == "reset":
        holder = await communes.come_in(await a.reset())
    if way == "card":
        assert (await a.card()).status_code == 200
    assert await communes.opened_by(holder) == "a"
    (request,) = (await b.secretary.ok("GET", "/api/me/approvals"))["approvals"]
    for outsider in (holder, a.secretary, a.administrator, communes.admin):
        await refusal(outsider, "POST", f"/api/me/approvals/{request['id']}", {"approve": True})
    await decide(b.secretary, approve=False)
    assert await communes.opened_by(holder) == "a"
    await b.secretary.ok("POST", f"{b.entry}/account-request")
    await decide(b.secretary)
    assert await communes.opened_by(holder) == "ab"


async def test_impostor_account_with_members_phone_cannot_read_their_cell(communes: Communes):
    impostor, b = await communes.enrolled_in(communes.a), communes.b
    await b.add()
    await decide(impostor)
    assert await communes.opened_by(impostor) == "a"
    assert await communes.opened_by(await communes.come_in(await b.reset())) == "b"
    assert (await impostor("GET", "/api/me")).status_code == 401


async def test_cell_can_create_separate_account_when_phones_owner_denies_consent(
    communes: Communes,
) -> None:
    impostor, b = await communes.enrolled_in(communes.a), communes.b
    await b.add()
    await decide(impostor, approve=False)
    number = (await b.secretary.ok("PUT", b.entry, SEN | {"phone": ""}))["phone"]
    assert await communes.opened_by(await communes.come_in(await b.invitation(), number)) == "b"
    assert await communes.opened_by(impostor) == "a"


async def test_transfer_revokes_unused_links_and_code_cards(communes: Communes) -> None:
    a, b = communes.a, communes.b
    await a.add()
    await a.card()
    link = (await communes.admin.ok("POST", f"{a.entry}/invitation"))["link"]
    await a.dismiss()
    assert not (await b.add())["has_factor"]
    assert await use(communes, link) == 400


@pytest.mark.logs(
    "bodies.add_staff",
    "identity.approve_reset",
    "identity.confirm_totp",
    "identity.give_factor",
    "identity.give_password",
    "identity.invite",
    "identity.issue_card",
    "identity.request_reset",
    "identity.sign_in_by_link",
    "people.change_member",
    "people.create_member",
    "people.decide",
)
async def test_new_cell_can_reset_transferred_members_account(communes: Communes):
    a, b = communes.a, communes.b
    await communes.enrolled_in(a)
    await a.dismiss()
    await b.add()
    sen = await communes.come_in(await b.reset())
    assert (await b.card()).status_code == 200
    assert await communes.opened_by(sen) == "b"
    await decide(a.secretary)
    assert await communes.opened_by(sen) == "ab"


@pytest.mark.parametrize("why", ["expelled", "dissolved", "only a guest"])
async def test_account_without_managing_cell_transfers_if_administrator_consents(
    communes: Communes, why: str
) -> None:
    a, b = communes.a, communes.b
    await a.add()
    await b.add(temporary="here" if why == "only a guest" else "none")
    if why == "dissolved":
        leader = (await a.secretary.ok("GET", "/api/me"))["member_id"]
        await communes.admin.ok("PUT", f"/api/members/{leader}/roles", {"roles": []})
    elif why == "expelled":
        await a.dismiss(why)
    else:
        await decide(a.secretary)
        await a.dismiss()
    assert a.administrator in communes.named_in(await b.card())
    await b.secretary.ok("POST", f"{b.entry}/account-request")
    assert (await b.card()).status_code == 403
    await decide(a.administrator)
    assert (await b.card()).status_code == 200


async def test_new_cell_can_issue_card_for_admin_added_member_once_old_cell_is_left(
    communes: Communes,
) -> None:
    b, c = communes.b, communes.c
    await b.add()
    entered = await c.administrator.ok("POST", f"/api/cells/{c.id}/members", SEN)
    c.entry = f"/api/members/{entered['id']}"
    assert (await c.card()).status_code == 403
    await b.dismiss()
    assert (await c.card()).status_code == 200


@pytest.mark.usefixtures("database_url")
async def test_csv_import_of_existing_account_needs_consent(communes: Communes) -> None:
    sen, a = await communes.enrolled_in(communes.b), communes.a
    pasted = f"Họ và tên;Số điện thoại;Loại\n{SEN['name']};{SEN['phone']};CT"
    for effect in ("members", "unchanged"):
        assert await upload(communes, a.secretary, a.id, pasted) == {effect: 1}
    assert len((await sen.ok("GET", "/api/me/record"))["records"]) == 1
    await decide(sen, approve=False)


async def test_officer_role_for_cell_managed_account_needs_approval(communes: Communes) -> None:
    a = communes.a
    await communes.enrolled_in(a)
    adding = f"{BODIES}/{communes.nhung}/staff"
    (helper,) = communes.named_in(await communes.b.administrator("POST", adding, OFFICER))
    assert (await helper.ok("POST", adding, OFFICER))["awaits_approval"]
    await decide(communes.b.administrator)

    assert communes.named_in(await a.card()) == [a.secretary]
    reset = await a.secretary.ok("POST", f"{a.entry}/reset", LOST)
    approving = f"/api/admin/resets/{reset['id']}/approve"
    assert await refusal(a.administrator, "POST", approving) == "not_found"
    await communes.come_in((await communes.admin.ok("POST", approving))["link"])


async def test_officer_appointment_revokes_link_and_card_issued_by_cell(communes: Communes) -> None:
    await communes.a.add()
    link = await communes.a.invitation()
    await communes.a.card()
    await communes.admin.ok("POST", f"{BODIES}/{communes.nhung}/staff", OFFICER)
    assert await use(communes, link) == 400
    assert not (await communes.admin.ok("PUT", communes.a.entry, SEN))["has_factor"]


async def test_cell_needs_officers_consent_to_request_reset_of_their_account(communes: Communes):
    a = communes.a
    _, officer = await communes.staff(communes.nhung, **OFFICER)
    await a.add()
    assert await refusal(a.secretary, "POST", f"{a.entry}/reset", LOST) == "account_elsewhere"
    await decide(officer)
    await a.secretary.ok("POST", f"{a.entry}/reset", LOST)


async def test_password_reset_needs_approval_of_other_cell_that_member_leads(communes: Communes):
    b, c = communes.b, communes.c
    sen = await communes.enrolled_in(b)
    await communes.admin.ok("PUT", f"{b.entry}/roles", {"roles": ["deputy"]})
    await c.add()
    await decide(sen)
    link = await c.reset()
    assert await use(communes, link) == 409
    await decide(b.secretary)
    assert await communes.opened_by(await communes.come_in(link)) == "bc"


async def test_password_reset_of_sole_leader_needs_deputy_appointed_first(communes: Communes):
    a = communes.a
    sen = await communes.enrolled_in(a)
    secretary = f"/api/members/{(await a.secretary.ok('GET', '/api/me'))['member_id']}"
    refused = await communes.admin("POST", f"{secretary}/invitation")
    assert a.administrator in communes.named_in(refused)
    await a.administrator.ok("PUT", f"{a.entry}/roles", {"roles": ["deputy"]})
    await sen.ok("POST", f"{secretary}/reset", LOST)


@pytest.mark.parametrize("transferred", [False, True])
async def test_correcting_pending_roster_entry_leaves_namesake_account_unchanged(
    communes: Communes, transferred: bool
) -> None:
    a, b, number = communes.a, communes.b, "0900000199"
    namesake = await communes.enrolled_in(a)
    if transferred:
        await a.dismiss()
    await b.add()
    for change in ({"phone": number}, {"name": "Lường Thị Mai"}):
        who = b.secretary if transferred else communes.admin
        assert await refusal(who, "PUT", b.entry, SEN | change) == "account_waits_unchanged"
    if transferred:
        await b.secretary.ok("PUT", b.entry, SEN | {"phone": ""})
    await b.secretary.ok("PUT", b.entry, SEN | {"phone": number})
    assert await communes.opened_by(await communes.come_in(await b.invitation(), number)) == "b"
    assert (await namesake.ok("GET", "/api/me"))["phone"] == SEN["phone"]
    assert not (await namesake.ok("GET", "/api/me/approvals"))["approvals"]
    assert await communes.opened_by(namesake) == "a"


async def test_phone_corrected_to_existing_account_needs_owner_consent(communes: Communes) -> None:
    a, b, mistyped = communes.a, communes.b, "0900000199"
    sen = await communes.enrolled_in(a)
    await b.add(phone=mistyped)
    link = await b.invitation()
    await b.secretary.ok("PUT", b.entry, SEN)
    assert await use(communes, link) == 400
    await decide(sen)
    assert await communes.opened_by(sen) == "a"
    await decide(b.secretary)
    assert await communes.opened_by(sen) == "ab"
    await communes.c.add(name="Lường Thị Mai", phone=mistyped)


async def test_transferred_member_is_told_who_must_confirm_account(communes: Communes) -> None:
    sen, b = await communes.enrolled_in(communes.a), communes.b
    await communes.a.dismiss()
    await b.administrator.ok("POST", f"/api/cells/{b.id}/members", SEN)
    assert "gọi đồng chí Lò Văn Bình" in (await sen("GET", "/api/me/notices")).text
