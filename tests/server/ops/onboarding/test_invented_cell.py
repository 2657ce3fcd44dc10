"""A cell that an administrator invents gives them no way into a cell that has content."""

from dataclasses import dataclass
from typing import Any

import pytest

from tests.server.accounts.bodies.province import refusal
from tests.server.ops.onboarding.province import AN, CUC, EM, LIST, NAMES, Province
from tests.support.site import Browser

MEMBER = {"name": NAMES[CUC], "phone": CUC, "kind": "official"}
LEFT = {"left_at": "2020-01-01"}
HELPER = {"name": "Lò Văn Giả", "phone": "0933000001", "kind": "official"}


@dataclass
class Cells:
    """The rosters' paths. The administrator has held the link of `accomplice`, a secretary."""

    real: str
    invented: str
    accomplice: Browser
    entries: dict[str, str]  # each member's path, by number


@pytest.fixture
async def cells(province: Province) -> Cells:
    await province.imported(LIST)
    admin, rosters, entries = province.administrator, {}, {}
    for cell in (await admin.ok("GET", "/api/cells"))["cells"]:
        roster = f"/api/cells/{cell['id']}/members"
        for one in (await admin.ok("GET", roster))["members"]:
            rosters[one["phone"]], entries[one["phone"]] = roster, f"/api/members/{one['id']}"
    for phone in (AN, EM):
        await admin.ok("POST", f"{entries[phone]}/invitation")
    await province.hold_session(AN)
    for phone in (CUC, EM):
        await province.person(phone, NAMES[phone])
    return Cells(rosters[AN], rosters[EM], await province.signed_in(EM), entries)


async def take_out(province: Province, cells: Cells) -> str:
    """Returns the path of the member's entry in the invented cell."""
    await province.administrator.ok("PUT", cells.entries[CUC], MEMBER | LEFT)
    return f"/api/members/{(await province.administrator.ok('POST', cells.invented, MEMBER))['id']}"


async def names_in(province: Province, roster: str) -> set[str]:
    listed = (await province.administrator.ok("GET", roster))["members"]
    return {one["name"] for one in listed if not one["left_at"]}


@pytest.mark.parametrize("number", [CUC, "0933000002"])
async def test_the_return_of_a_reset_account_waits_for_the_cell(
    province: Province, cells: Cells, number: str
) -> None:
    admin, entry = province.administrator, await take_out(province, cells)
    reset = await cells.accomplice.ok("POST", f"{entry}/reset", {"reason": "Mất máy"})
    await admin.ok("POST", f"/api/admin/resets/{reset['id']}/approve")
    person = MEMBER | {"phone": number}
    await admin.ok("PUT", entry, person | LEFT)

    pasted = {"text": f"Họ và tên;Số điện thoại;Loại\n{NAMES[CUC]};{number};CT"}
    assert (await admin.ok("POST", f"{cells.real}/csv", pasted))["errors"] == 1
    assert await refusal(admin, "PUT", cells.entries[CUC], person) == "return_waits"
    assert len(await province.decide(AN, approve=False)) == 1
    assert await refusal(admin, "POST", cells.real, person) == "return_waits"
    assert NAMES[CUC] not in await names_in(province, cells.real)
    (subject,) = await province.decide(AN)
    assert NAMES[CUC] in subject
    assert NAMES[CUC] in await names_in(province, cells.real)


async def test_a_return_waits_while_the_reset_could_still_follow(
    province: Province, cells: Cells
) -> None:
    admin, own = province.administrator, cells.entries[CUC]
    await admin.ok("PUT", own, MEMBER | LEFT)
    await admin.ok("PUT", own, MEMBER)  # a slip is undone at once
    entry = await take_out(province, cells)
    assert await refusal(admin, "PUT", own, MEMBER) == "return_waits"
    await cells.accomplice.ok("POST", f"{entry}/reset", {"reason": "Mất máy"})
    await admin.ok("PUT", entry, MEMBER | LEFT)
    assert await refusal(admin, "PUT", own, MEMBER) == "return_waits"
    assert len(await province.decide(AN, approve=False)) == 1
    assert await province.imported(LIST) == {"proposals": 1}
    assert len(await province.decide(AN)) == 1
    assert NAMES[CUC] in await names_in(province, cells.real)


async def test_a_role_waits_for_an_account_that_an_invented_secretary_invited(
    province: Province, cells: Cells
) -> None:
    admin = province.administrator

    async def make_deputy(entry: str) -> Any:
        return (await admin.ok("PUT", f"{entry}/roles", {"roles": ["deputy"]}))["roles_waiting"]

    first = await admin.ok("POST", cells.invented, HELPER)
    await cells.accomplice.ok("POST", f"/api/members/{first['id']}/invitation")
    await province.person(HELPER["phone"], HELPER["name"])
    second = await admin.ok("POST", cells.real, HELPER)
    for leader in (EM, AN):  # one consents, the other confirms
        await province.decide(leader)
    assert await make_deputy(f"/api/members/{second['id']}") == ["deputy"]

    own = await admin.ok("POST", cells.real, HELPER | {"name": "Lò An", "phone": "0933000003"})
    province.clock.forward(seconds=31)
    secretary = await province.signed_in(AN)
    await secretary.ok("POST", f"/api/members/{own['id']}/invitation")
    assert await make_deputy(f"/api/members/{own['id']}") == []
