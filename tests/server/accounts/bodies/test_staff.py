"""Staff accounts, which need no cell, and the limits of a body's administrator."""

from datetime import datetime
from typing import Any

import pytest
from sqlalchemy import select

from server.accounts.identity import access_grants
from server.store.database import Connection
from server.store.tables.accounts import audit
from server.store.tables.federation import peer
from server.store.tables.oversight import inbox
from tests.server.accounts.bodies.province import BODIES, THA, Province, refusal
from tests.server.accounts.identity.links import NEW, enrol_app, token_of
from tests.support.site import Browser

STAFF = "/api/admin/staff"
PERSON = {"name": "Điêu Chính Quyết", "phone": "0900000141"}
QUYET = PERSON | {"role": "officer"}


async def staff_by_name(browser: Browser) -> dict[str, Any]:
    return {person["name"]: person for person in (await browser.ok("GET", STAFF))["people"]}


async def enter(province: Province, link: str, phone: str) -> None:
    browser = province.browser()
    await browser.ok(
        "POST", "/api/one-time-link/sign-in", {"token": token_of(link), "new_password": NEW}
    )
    await browser.ok("POST", "/api/sign-in/password", {"phone": phone, "password": NEW})


@pytest.mark.logs(
    "bodies.change_person", "bodies.end_role", "bodies.invite", "bodies.request_reset"
)
async def test_officer_is_added_invited_has_password_reset_by_two_and_loses_role(
    province: Province,
) -> None:
    admin, adding = province.admin, f"{BODIES}/{province.tha}/staff"
    account = (await admin.ok("POST", adding, QUYET))["account_id"]
    path, lost = f"{STAFF}/{account}", {"reason": "Mất điện thoại"}
    misdirected = (await admin.ok("POST", f"{path}/invitation"))["link"]
    corrected = {"name": QUYET["name"], "phone": "0900000149"}
    await admin.ok("PUT", path, corrected)
    used = {"token": token_of(misdirected), "new_password": NEW}
    assert (
        await refusal(province.browser(), "POST", "/api/one-time-link/sign-in", used)
        == "link_unknown"
    )
    await enter(province, (await admin.ok("POST", f"{path}/invitation"))["link"], "0900000149")
    assert await refusal(admin, "POST", f"{path}/invitation") == "has_password"

    assert await refusal(admin, "POST", f"{path}/reset", lost) == "staff_reset_alone"
    _, colleague = await province.staff(province.tha, "officer", "Hà Thị Mến", "0900000142")
    await admin.ok("POST", f"{path}/reset", lost)
    assert (await admin.ok("GET", "/api/admin/resets"))["resets"] == []
    (request,) = (await colleague.ok("GET", "/api/me/approvals"))["approvals"]
    await colleague.ok("POST", f"/api/me/approvals/{request['id']}", {"approve": True})
    (reset,) = (await admin.ok("GET", "/api/admin/resets"))["resets"]
    done = await admin.ok("POST", f"/api/admin/resets/{reset['id']}/approve")
    assert (await staff_by_name(admin))[QUYET["name"]]["state"] == "reset"
    await enter(province, done["link"], "0900000149")
    notices = await province.told(account)
    assert all(words in notices for words in ("giao cho", "đổi số", "lần đầu", "Hà Thị Mến đồng ý"))

    people = await staff_by_name(admin)
    own, held = (people[name]["roles"][0]["id"] for name in ("Mùa A Phong", QUYET["name"]))
    last = f"{STAFF}/{province.admin_id}/roles/{own}"
    assert await refusal(admin, "DELETE", last) == "last_administrator"
    await admin.ok("DELETE", f"{path}/roles/{held}")
    assert QUYET["name"] not in await staff_by_name(admin)

    province.clock.forward(minutes=11)
    ids = {"body_id": province.tha, "account_id": people["Hà Thị Mến"]["account_id"]}
    for grant in access_grants.STAFF_GRANTS:
        assert await refusal(admin, *grant.route.format(**ids).split(), {}) == "step_up_needed"


async def agree(browser: Browser) -> dict[str, Any]:
    """Approves the only request that waits for this person, and returns it."""
    (request,) = (await browser.ok("GET", "/api/me/approvals"))["approvals"]
    await browser.ok("POST", f"/api/me/approvals/{request['id']}", {"approve": True})
    return request


async def test_officers_reset_names_who_requested_agreed_and_approved(province: Province) -> None:
    admin = province.admin
    owner_id, _ = await province.staff(province.tha, "officer", **PERSON)
    colleague_id, colleague = await province.staff(
        province.tha, "officer", "Hà Thị Mến", "0900000142"
    )
    await admin.ok("POST", f"{STAFF}/{owner_id}/reset", {"reason": "Mất điện thoại"})
    province.clock.forward(minutes=2)
    request = await agree(colleague)
    (waiting,) = (await admin.ok("GET", "/api/admin/resets"))["resets"]
    reset = await admin.ok("POST", f"/api/admin/resets/{waiting['id']}/approve")

    def logged(conn: Connection) -> set[tuple[str, str]]:
        concerns_reset = audit.c.action.like("reset.%") | audit.c.action.like("approval.%")
        rows = conn.execute(select(audit).where(concerns_reset))
        return {(row.action, row.account_id) for row in rows}

    assert await province.services.database.read(logged) == {
        ("approval.ask", province.admin_id),
        ("approval.give", colleague_id),
        ("reset.approve", province.admin_id),
    }
    people = "đồng chí Mùa A Phong đề nghị, đồng chí Hà Thị Mến đồng ý, đồng chí Mùa A Phong duyệt"
    assert people in await province.told(owner_id)
    assert people in await province.told(colleague_id)
    assert request["is_reset"]
    assert reset["requested_at"] == request["asked_at"]
    assert reset["requested_by"] == "Mùa A Phong"
    assert reset["agreed_by"] == "Hà Thị Mến"
    assert reset["approved_by_secretary"] == "Hà Thị Mến"
    assert reset["approved_by_administrator"] == "Mùa A Phong"


async def follow_link(province: Province, link: str, phone: str) -> Browser:
    """Sets a password with a one-time link, adds an authenticator app, and signs in."""
    await enter(province, link, phone)
    browser, _ = await enrol_app(province, phone)
    return browser


def receive_report(conn: Connection, body_id: str, now: datetime) -> None:
    keys = {"spki": "AAAA", "key_id": "k", "enrolled_at": now, "confirmed_at": now}
    conn.execute(peer.insert().values(id="p", kind="cell", body_id=body_id, **keys))
    stored = {"number": 1, "sha256": "", "blob": "", "receipt": "", "received_at": now}
    conn.execute(inbox.insert().values(peer_id="p", session_id="s", **stored))


@pytest.mark.parametrize("has_report", [False, True])
async def test_only_administrator_gets_the_only_officer_back_in(
    province: Province, has_report: bool
) -> None:
    """Follows "An officer who cannot sign in" in docs/operating/sign-ins.md."""
    admin = province.admin
    adding = f"{BODIES}/{province.root}/staff"
    lost = {"reason": "Mất điện thoại"}
    officer = f"{STAFF}/{(await admin.ok('POST', adding, QUYET))['account_id']}"
    first_link = (await admin.ok("POST", f"{officer}/invitation"))["link"]
    lost_device = await follow_link(province, first_link, QUYET["phone"])
    if has_report:
        await province.services.database.write(receive_report, province.root, province.clock())
    assert await refusal(admin, "POST", f"{officer}/reset", lost) == "staff_reset_alone"

    second = {"name": "Hà Thị Mến", "phone": "0900000142", "role": "officer"}
    inviting = f"{STAFF}/{(await admin.ok('POST', adding, second))['account_id']}/invitation"
    invitation = await admin.ok("POST", inviting)
    assert invitation["awaits_approval"] is has_report
    if has_report:
        (waiting,) = (await admin.ok("GET", "/api/me/approvals"))["approvals"]
        assert waiting["deciders"] == [QUYET["name"]]
        (role,) = (await staff_by_name(admin))[QUYET["name"]]["roles"]
        await admin.ok("DELETE", f"{officer}/roles/{role['id']}")
        invitation = await admin.ok("POST", inviting)
    colleague = await follow_link(province, invitation["link"], second["phone"])
    if has_report:
        assert (await admin.ok("POST", adding, QUYET))["awaits_approval"]
        await agree(colleague)

    await admin.ok("POST", f"{officer}/reset", lost)
    await agree(colleague)
    (reset,) = (await admin.ok("GET", "/api/admin/resets"))["resets"]
    approved = await admin.ok("POST", f"/api/admin/resets/{reset['id']}/approve")
    new_device = await follow_link(province, approved["link"], QUYET["phone"])
    roles = (await new_device.ok("GET", "/api/me"))["roles"]
    assert [held["role"] for held in roles] == ["officer"]
    assert (await lost_device("GET", "/api/me")).status_code == 401


async def test_member_appointed_officer_keeps_one_account(province: Province) -> None:
    admin, adding = province.admin, f"{BODIES}/{province.tha}/staff"
    member = await province.member(await province.cell("Chi bộ cơ quan", province.tha), **PERSON)
    assert (
        await refusal(admin, "POST", adding, QUYET | {"name": "Lò An"}) == "staff_phone_of_another"
    )
    assert (await admin.ok("POST", adding, QUYET))["account_id"] == member["account_id"]
    roles = f"/api/members/{member['id']}/roles"
    await admin.ok("PUT", roles, {"roles": ["officer"]})  # of the root, as before there were bodies
    listed = (await staff_by_name(admin))[QUYET["name"]]
    assert {role["body_id"] for role in listed["roles"]} == {province.tha, province.root}
    await admin.ok("PUT", roles, {"roles": []})
    (remaining,) = (await staff_by_name(admin))[QUYET["name"]]["roles"]
    assert remaining["body_name"] == THA


@pytest.mark.usefixtures("database_url")
async def test_staff_cannot_reset_member_account_without_the_cell(province: Province) -> None:
    admin, lost = province.admin, {"reason": "Mất điện thoại"}
    account, _ = await province.staff(province.tha, "officer", **PERSON)
    _, colleague = await province.staff(province.tha, "officer", "Hà Thị Mến", "0900000142")
    await admin.ok("POST", f"{STAFF}/{account}/reset", lost)
    await province.member(await province.cell("Chi bộ 1", province.tha), **PERSON)
    (asked,) = (await colleague.ok("GET", "/api/me/approvals"))["approvals"]
    decision = f"/api/me/approvals/{asked['id']}"
    assert await refusal(colleague, "POST", decision, {"approve": True}) == "staff_reset_by_cell"
    assert await refusal(admin, "POST", f"{STAFF}/{account}/reset", lost) == "staff_reset_by_cell"


@pytest.mark.usefixtures("database_url")
async def test_cell_is_notified_that_returning_member_had_password_reset(province: Province):
    admin, cell = province.admin, await province.cell("Chi bộ 1", province.tha)
    leader = await province.member(cell, "Lò Văn Chung", "0900000101")
    await admin.ok("PUT", f"/api/members/{leader['id']}/roles", {"roles": ["secretary"]})
    entry = f"/api/members/{(await province.member(cell, **PERSON))['id']}"
    await admin.ok("PUT", entry, PERSON | {"kind": "official", "left_at": "2020-01-01"})
    account, _ = await province.staff(province.tha, "officer", **PERSON)
    _, colleague = await province.staff(province.tha, "officer", "Hà Thị Mến", "0900000142")
    await admin.ok("POST", f"{STAFF}/{account}/reset", {"reason": "Mất điện thoại"})
    (asked,) = (await colleague.ok("GET", "/api/me/approvals"))["approvals"]
    await colleague.ok("POST", f"/api/me/approvals/{asked['id']}", {"approve": True})
    (reset,) = (await admin.ok("GET", "/api/admin/resets"))["resets"]
    await admin.ok("POST", f"/api/admin/resets/{reset['id']}/approve")
    await admin.ok("PUT", entry, PERSON | {"kind": "official"})
    assert "cấp lại mật khẩu" in await province.told(leader["account_id"])


@pytest.mark.usefixtures("database_url")
async def test_party_body_administrator_manages_only_own_subtree(province: Province) -> None:
    tha, nhung, decided = province.tha, province.nhung, province.decided
    base = await province.body("Đảng ủy Công an xã", tha)
    _, local = await province.staff(tha, "body_administrator", "Hà Thị Mến", "0900000142")
    far_officer, _ = await province.staff(nhung, "officer", "Vàng A Lạ", "0900000143")
    far = await province.cell("Chi bộ 1", nhung)
    stranger = await province.member(far, "Quàng Văn Thịnh", "0900000105")

    cell = await local.ok("POST", "/api/cells", {"name": "Chi bộ 1"})
    roster = f"/api/cells/{cell['id']}/members"
    assert cell["committee"] == THA

    async def enrol(name: str, phone: str) -> str:
        new = {"name": name, "phone": phone, "kind": "official"}
        return f"/api/members/{(await local.ok('POST', roster, new))['id']}"

    chung = await enrol("Lò Văn Chung", "0900000101")
    await local.ok("PUT", f"{chung}/roles", {"roles": ["secretary"]})
    await enter(province, (await local.ok("POST", f"{chung}/invitation"))["link"], "0900000101")
    await local.ok("POST", f"{BODIES}/{base}/cells", decided(cells=[{"cell_id": cell["id"]}]))
    guest, superior = await enrol("Quàng Văn Thịnh", "0900000105"), await enrol(**PERSON)
    await province.admin.ok("POST", f"{BODIES}/{province.root}/staff", QUYET)

    assert [row["id"] for row in (await local.ok("GET", BODIES))["bodies"]] == [tha, base]
    assert [row["id"] for row in (await local.ok("GET", "/api/cells"))["cells"]] == [cell["id"]]
    assert list(await staff_by_name(local)) == ["Hà Thị Mến"]
    renumbered = {"name": QUYET["name"], "phone": "0900000199", "kind": "official"}
    taken = decided(cells=[{"cell_id": far}])
    thinh = {"name": stranger["name"], "phone": stranger["phone"]}
    newcomer = {"role": "administrator", "name": "Lò An", "phone": "0900000198"}
    for code, method, path, body in (
        ("not_found", "GET", f"{BODIES}/{nhung}", None),
        ("not_found", "GET", f"{BODIES}/{province.root}", None),
        ("not_found", "GET", f"/api/cells/{far}/members", None),
        ("not_found", "PUT", f"/api/cells/{far}", {"name": "Chi bộ 9"}),
        ("not_found", "POST", f"/api/members/{stranger['id']}/invitation", None),
        ("not_found", "POST", f"{STAFF}/{far_officer}/reset", {"reason": "Mất máy"}),
        ("body_not_found", "POST", "/api/cells", {"name": "Chi bộ 9", "body_id": nhung}),
        ("body_not_found", "POST", f"{BODIES}/{base}/move", decided(parent_id=nhung)),
        ("tree_cell_not_found", "POST", f"{BODIES}/{tha}/cells", taken),
        ("body_decided_above", "POST", f"{BODIES}/{tha}/end", decided()),
        ("staff_installation_role", "POST", f"{BODIES}/{tha}/staff", newcomer),
        ("staff_installation_role", "PUT", f"{chung}/roles", {"roles": ["administrator"]}),
        ("staff_elsewhere", "POST", f"{BODIES}/{tha}/staff", QUYET),
        ("staff_elsewhere", "POST", f"{BODIES}/{tha}/staff", QUYET | thinh),
        ("account_elsewhere", "POST", f"{guest}/invitation", None),
        ("account_elsewhere", "POST", f"{superior}/invitation", None),
        ("account_elsewhere", "PUT", superior, renumbered),
        *(
            ("forbidden", "GET", f"/api/admin/{page}", None)
            for page in ("security-log", "peers", "alarms")
        ),
    ):
        assert await refusal(local, method, path, body) == code, path

    await province.person("0900000101", "Lò Văn Chung")
    secretary, lost = await province.signed_in("0900000101"), {"reason": "Mất điện thoại"}
    sen = await enrol("Lường Thị Sen", "0900000106")
    near, above = [await secretary.ok("POST", f"{entry}/reset", lost) for entry in (sen, superior)]
    listed = (await local.ok("GET", "/api/admin/resets"))["resets"]
    assert [reset["id"] for reset in listed] == [near["id"]]
    assert await refusal(local, "POST", f"/api/admin/resets/{above['id']}/approve") == "not_found"
    assert (await local.ok("POST", f"/api/admin/resets/{near['id']}/approve"))["link"]
