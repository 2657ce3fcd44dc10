"""An administrator cannot use a fake cell to gain access to a real cell in use."""

from dataclasses import dataclass
from typing import Any

import pytest

from tests.server.accounts.bodies.province import refusal
from tests.server.ops.onboarding.province import AN, CUC, EM, HEAD, LIST, NAMES, Province
from tests.support.site import Browser

MEMBER = {"name": NAMES[CUC], "phone": CUC, "kind": "official"}
LEFT = {"left_at": "2020-01-01"}
HELPER = {"name": "Lò Văn Giả", "phone": "0933000001", "kind": "official"}


@dataclass
class Cells:
    """Roster URLs of a real and a fake cell; the administrator controls `accomplice`."""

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
        for row in (await admin.ok("GET", roster))["members"]:
            rosters[row["phone"]], entries[row["phone"]] = roster, f"/api/members/{row['id']}"
    for phone in (AN, EM):
        await admin.ok("POST", f"{entries[phone]}/invitation")
    await province.hold_session(AN)
    for phone in (CUC, EM):
        await province.person(phone, NAMES[phone])
    return Cells(rosters[AN], rosters[EM], await province.signed_in(EM), entries)


async def take_out(province: Province, cells: Cells) -> str:
    """Moves a member from the real cell to the fake one; returns the new entry's URL."""
    await province.administrator.ok("PUT", cells.entries[CUC], MEMBER | LEFT)
    return f"/api/members/{(await province.administrator.ok('POST', cells.invented, MEMBER))['id']}"


async def names_in(province: Province, roster: str) -> set[str]:
    listed = (await province.administrator.ok("GET", roster))["members"]
    return {member["name"] for member in listed if not member["left_at"]}


@pytest.mark.parametrize("number", [CUC, "0933000002"])
async def test_readmitting_account_reset_elsewhere_needs_cell_approval(
    province: Province, cells: Cells, number: str
) -> None:
    admin, entry = province.administrator, await take_out(province, cells)
    reset = await cells.accomplice.ok("POST", f"{entry}/reset", {"reason": "Mất máy"})
    await admin.ok("POST", f"/api/admin/resets/{reset['id']}/approve")
    person = MEMBER | {"phone": number}
    await admin.ok("PUT", entry, person | LEFT)

    await province.imported(f"{HEAD}\nXã Mường Tha;Chi bộ 1;{NAMES[CUC]};{number};;;CT")
    assert NAMES[CUC] not in await names_in(province, cells.real)
    assert len(await province.decide(AN, approve=False)) == 1
    assert await refusal(admin, "PUT", cells.entries[CUC], person) == "return_waits"
    assert len(await province.decide(AN, approve=False)) == 1
    assert await refusal(admin, "POST", cells.real, person) == "return_waits"
    assert NAMES[CUC] not in await names_in(province, cells.real)
    (subject,) = await province.decide(AN)
    assert NAMES[CUC] in subject
    assert NAMES[CUC] in await names_in(province, cells.real)


async def test_readmission_needs_approval_while_other_cell_could_reset_account(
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


async def test_role_for_account_invited_through_fake_cell_needs_approval(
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
