"""Granting oneself a role or access needs a second person's approval."""

from datetime import date
from typing import Any

import pytest

from server.store.accounts import assignments, people, permissions
from server.store.database import Connection
from server.store.tables.federation import told_cell
from server.store.tables.meeting import session
from server.store.tables.people import role
from tests.support.site import Browser
from tests.support.village import ADMINISTRATOR, MEMBER, SECRETARY, Village

APPROVALS, PUPPET = "/api/me/approvals", "0900000150"


@pytest.fixture
async def administrator(village: Village) -> Browser:
    """The administrator's browser, after the cell has held one session."""
    row = {
        "id": "s1",
        "cell_id": village.cell_id,
        "title": "Họp",
        "stage": "closed",
        "head_seq": 0,
    }
    row |= {"starts_at": village.clock(), "created_at": village.clock(), "mode": "online"}
    await village.services.database.write(lambda conn: conn.execute(session.insert().values(**row)))
    return await village.signed_in(ADMINISTRATOR)


@pytest.fixture
async def secretary(village: Village) -> Browser:
    return await village.signed_in(SECRETARY)


async def enter(village: Village, by: Browser, name: str, phone: str) -> str:
    body = {"name": name, "phone": phone, "kind": "official"}
    member = await by.ok("POST", f"/api/cells/{village.cell_id}/members", body)
    return f"/api/members/{member['id']}"


async def leads(village: Village, phone: str) -> bool:
    def read(conn: Connection) -> bool:
        account = people.account_by_phone(conn, phone)
        relation = account and permissions.session_relation(conn, "s1", account.id)
        return bool(relation and relation.leads)

    return await village.services.database.read(read)


async def told(browser: Browser) -> str:
    return " ".join(
        notice["text"] for notice in (await browser.ok("GET", "/api/me/notices"))["notices"]
    )


async def decide(by: Browser, approve: bool, asker: Browser | None = None) -> Any:
    (waiting,) = (await (asker or by).ok("GET", APPROVALS))["approvals"]
    return (await by("POST", f"{APPROVALS}/{waiting['id']}", {"approve": approve})).json()


async def use(village: Village, invitation: dict[str, Any]) -> Any:
    body = {"token": invitation["link"].split("#")[1], "new_password": "mat khau cua toi 2"}
    return (await village.browser()("POST", "/api/one-time-link/sign-in", body)).json()


async def test_administrator_needs_leader_consent_to_become_deputy(
    village: Village, administrator: Browser, secretary: Browser
) -> None:
    herself = await enter(village, administrator, "Đinh Thị Vân", ADMINISTRATOR)
    assert "tự ghi tên mình" in await told(secretary)
    for approve in (False, True):
        answer = await administrator.ok(
            "PUT", f"{herself}/roles", {"roles": ["administrator", "deputy"]}
        )
        assert (answer["roles"], answer["roles_waiting"]) == (["administrator"], ["deputy"])
        assert (await decide(administrator, True))["code"] == "approval_own"
        assert not await leads(village, ADMINISTRATOR)
        assert await decide(secretary, approve) == {"approvals": []}
        assert await leads(village, ADMINISTRATOR) is approve
    assert "hồ sơ của 1 buổi họp" in await told(secretary)


async def test_administrator_cannot_become_deputy_through_puppet_account(
    village: Village, administrator: Browser, secretary: Browser
) -> None:
    puppet = await enter(village, administrator, "Lò Thị Ảo", PUPPET)
    await use(village, await administrator.ok("POST", f"{puppet}/invitation"))
    assert "cấp đường dẫn đặt mật khẩu cho đồng chí Lò Thị Ảo" in await told(secretary)
    await administrator.ok("PUT", f"{puppet}/roles", {"roles": ["administrator", "deputy"]})
    assert not await leads(village, PUPPET)
    # The second account, now an administrator, can neither approve nor appoint the first.
    await village.person(PUPPET, "Lò Thị Ảo")
    second = await village.signed_in(PUPPET)
    herself = await enter(village, administrator, "Đinh Thị Vân", ADMINISTRATOR)
    await second.ok("PUT", f"{herself}/roles", {"roles": ["administrator", "deputy"]})
    assert (await decide(administrator, True, second))["code"] == "approval_own"
    assert not await leads(village, ADMINISTRATOR)


async def test_administrators_invitation_of_deputy_needs_leader_approval(
    village: Village, administrator: Browser, secretary: Browser
) -> None:
    puppet = await enter(village, administrator, "Lò Thị Ảo", PUPPET)
    await administrator.ok("PUT", f"{puppet}/roles", {"roles": ["deputy"]})
    for approve, outcome in ((False, "link_refused"), (True, None)):
        invitation = await administrator.ok("POST", f"{puppet}/invitation")
        assert invitation["awaits_approval"]
        assert (await use(village, invitation))["code"] == "link_waiting"
        await decide(secretary, approve)
        assert (await use(village, invitation)).get("code") == outcome


async def test_member_invited_by_cell_is_made_deputy_without_second_approval(
    village: Village, administrator: Browser, secretary: Browser
) -> None:
    member = f"/api/members/{village.members[MEMBER]}"
    await use(village, await secretary.ok("POST", f"{member}/invitation"))
    await administrator.ok("PUT", f"{member}/roles", {"roles": ["deputy"]})
    assert await leads(village, MEMBER)
    assert "Quàng Văn Thịnh nhiệm vụ phó bí thư" in await told(secretary)


@pytest.mark.usefixtures("database_url")
async def test_admins_invitations_and_appointments_need_approval_once_cell_has_dues(
    village: Village, secretary: Browser
) -> None:
    """Dues alone trigger the approval: the cell has held no session yet."""
    administrator = await village.signed_in(ADMINISTRATOR)
    paid = {"member_id": village.members[MEMBER], "month": 1, "before": "unpaid", "state": "paid"}
    await secretary.ok("POST", f"/api/cells/{village.cell_id}/dues/now", {"changes": [paid]})

    inviting = f"/api/members/{village.members[MEMBER]}/invitation"
    invitation = await administrator.ok("POST", inviting)
    assert (await use(village, invitation)).get("code") == "link_waiting"
    assert "Quàng Văn Thịnh, người đã có hồ sơ" in await told(secretary)
    assert "code" not in await use(village, await secretary.ok("POST", inviting))

    puppet = await enter(village, administrator, "Lò Thị Ảo", PUPPET)
    await use(village, await administrator.ok("POST", f"{puppet}/invitation"))
    answer = await administrator.ok("PUT", f"{puppet}/roles", {"roles": ["deputy"]})
    assert (answer["roles"], answer["roles_waiting"]) == ([], ["deputy"])


@pytest.mark.usefixtures("database_url")
async def test_officer_assigning_self_to_cell_needs_approval_of_other_officer(village: Village):
    alone = await village.signed_in(ADMINISTRATOR)
    herself = await enter(village, alone, "Đinh Thị Vân", ADMINISTRATOR)
    roles = {"roles": ["officer", "administrator"]}
    me = await alone.ok("PUT", f"{herself}/roles", roles)
    assert me["roles"] == roles["roles"]
    other = await village.person("0900000140", "Mùa A Phong", "officer")
    cell = {"peer_id": "peer1", "cell_id": "cell1"}
    database = village.services.database
    await database.write(
        lambda conn: conn.execute(told_cell.insert().values(**cell, name="Nà Lúa"))
    )
    await alone.ok("PUT", "/api/admin/followers", {**cell, "officers": [other]})
    for wanted in ([], [me["account_id"]]):  # every officer follows an unassigned cell
        answer = await alone.ok("PUT", "/api/admin/followers", {**cell, "officers": wanted})
        assert answer["awaits_approval"]
        village.clock.forward(seconds=1)
    assert list((await database.read(assignments.assigned, date.max))["peer1", "cell1"]) == [other]
    officer = await village.signed_in("0900000140")
    first, second = (await officer.ok("GET", APPROVALS))["approvals"]
    await officer.ok("POST", f"{APPROVALS}/{second['id']}", {"approve": True})
    assert list((await database.read(assignments.assigned, date.max))["peer1", "cell1"]) == [
        me["account_id"]
    ]
    late = await officer("POST", f"{APPROVALS}/{first['id']}", {"approve": True})
    assert late.json()["code"] == "approval_outdated"


async def test_approval_request_is_dropped_if_replaced_or_member_or_requester_leaves(
    village: Village, administrator: Browser, secretary: Browser
) -> None:
    async def waiting() -> int:
        return len((await secretary.ok("GET", APPROVALS))["approvals"])

    puppet = await enter(village, administrator, "Lò Thị Ảo", PUPPET)
    await use(village, await administrator.ok("POST", f"{puppet}/invitation"))
    await administrator.ok("PUT", f"{puppet}/roles", {"roles": ["deputy"]})
    assert await waiting() == 1
    body = {"name": "Lò Thị Ảo", "phone": PUPPET, "kind": "official"}
    for left_at in ("2020-01-01", None):  # leaves, and comes back
        await administrator.ok("PUT", puppet, body | {"left_at": left_at})
        assert await waiting() == 0

    mistake = await enter(village, administrator, "Lò Thị Nhầm", "0900000151")
    await administrator.ok("PUT", f"{mistake}/roles", {"roles": ["deputy"]})
    first, second = [await administrator.ok("POST", f"{mistake}/invitation") for _ in range(2)]
    assert await waiting() == 1
    await decide(secretary, True)
    assert (await use(village, first)).get("code") == "link_unknown"
    assert (await use(village, second)).get("code") is None

    await administrator.ok("PUT", f"{puppet}/roles", {"roles": ["deputy"]})
    assert await waiting() == 1
    ended = role.update().filter_by(role="administrator").values(ended_at=village.clock())
    await village.services.database.write(lambda conn: conn.execute(ended))
    assert await waiting() == 0
