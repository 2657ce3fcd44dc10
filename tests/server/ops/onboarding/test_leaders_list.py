"""A leader uses the administrator's importer, for their own cell's members only."""

from dataclasses import dataclass
from typing import Any

import pytest

from server.ops.onboarding.stored_lists import handle_list
from server.store.tables.people import role
from tests.server.ops.onboarding.province import AN, CUC, EM, HEAD, LIST, Province
from tests.support.site import Browser

PLAIN = "Họ và tên;Số điện thoại;Loại"
NEWCOMER = "Mùa Thị Dợ;0912000020;DB"


@dataclass
class Leader:
    province: Province
    browser: Browser
    path: str

    async def check(self, text: str) -> Any:
        files = {"file": ("a.csv", text.encode())}
        return await self.work(await self.browser.ok("POST", self.path, files=files))

    async def confirm(self, checked: Any) -> Any:
        return await self.browser.ok("POST", f"{self.path}/import", {"id": checked["id"]})

    async def work(self, answer: Any) -> Any:
        services = self.province.services
        handle_list(services.database, services.keys, answer["latest"]["id"], self.province.clock())
        return (await self.browser.ok("GET", self.path))["latest"]


@pytest.fixture
async def leader(province: Province) -> Leader:
    await province.imported(LIST)
    await province.hold_session(AN)
    browser = await province.signed_in(AN)
    cell_id = (await browser.ok("GET", "/api/me"))["cell_id"]
    return Leader(province, browser, f"/api/cells/{cell_id}/list")


async def test_rows_take_effect_once_confirmed_and_only_once(leader: Leader) -> None:
    before = await leader.province.roster()
    text = f"{PLAIN}\n{NEWCOMER}\nMùa A Sử;0912000020;CT\nVàng Thị Cúc;{CUC};CT"
    checked = await leader.check(text)
    assert await leader.province.roster() == before
    assert (await leader.work(await leader.confirm(checked)))["state"] == "imported"
    added = await leader.province.roster() - before
    assert {name for _, name, *_ in added} == {"Mùa Thị Dợ", "Mùa A Sử"}
    counts = (await leader.check(text))["summary"]["counts"]
    assert {name: n for name, n in counts.items() if n} == {"unchanged": 3}


@pytest.mark.parametrize("phone", ["0912000077", ""])
async def test_member_with_another_number_is_not_added_again(leader: Leader, phone: str) -> None:
    before = await leader.province.roster()
    checked = await leader.check(f"{PLAIN}\nVàng Thị Cúc;{phone};CT\n{NEWCOMER}")
    assert any("cùng tên" in finding["text"] for finding in checked["summary"]["findings"])
    await leader.work(await leader.confirm(checked))
    assert {name for _, name, *_ in await leader.province.roster() ^ before} == {"Mùa Thị Dợ"}


async def test_namesake_beside_the_members_own_row_is_added(leader: Leader) -> None:
    checked = await leader.check(f"{PLAIN}\nVàng Thị Cúc;0912000077;CT\nVàng Thị Cúc;{CUC};CT")
    assert checked["summary"]["counts"]["members"] == 1


async def test_changed_address_is_previewed_and_its_member_told(leader: Leader) -> None:
    await leader.province.person(CUC, "Vàng Thị Cúc")
    checked = await leader.check(f"{PLAIN};E-mail\nVàng Thị Cúc;{CUC};CT;khac@example.vn")
    assert "địa chỉ e-mail" in checked["summary"]["findings"][0]["text"]
    await leader.work(await leader.confirm(checked))
    member = await leader.province.signed_in(CUC)
    assert "đã đổi địa chỉ e-mail" in (await member("GET", "/api/me/notices")).text


async def test_other_cells_bodies_and_offices_stay(leader: Leader) -> None:
    before = await leader.province.roster()
    checked = await leader.check(f"""{HEAD}
Xã Mường Tha;Chi bộ 1;Mùa Thị Dợ;0912000020;;Bí thư;CT
Xã Mường Tha;Chi bộ 2;Mùa A Sử;0912000021;;;CT
Xã Pú Nhung;Chi bộ 3;Tòng Thị Em;{EM};;Bí thư;CT""")
    done = await leader.work(await leader.confirm(checked))
    assert done["summary"]["counts"]["passed"] == 2
    assert await leader.province.roster() ^ before == {
        ("Mường Tha", "Mùa Thị Dợ", "0912000020", None)
    }


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        (f"Chi bộ;{PLAIN}\nChi bộ 2;{NEWCOMER}", "không có dòng nào của Chi bộ 1"),
        (LIST, "nhiều chi bộ cùng tên"),
        (f"{PLAIN}\n{NEWCOMER}\n{NEWCOMER}", "dòng 2"),
        (f"{PLAIN}\n{NEWCOMER}\nMùa A Sử;{EM};CT", EM),
    ],
)
async def test_list_with_an_error_writes_nothing(leader: Leader, text: str, reason: str) -> None:
    before = await leader.province.roster()
    checked = await leader.check(text)
    assert reason in checked["summary"]["findings"][0]["text"]
    refused = await leader.browser("POST", f"{leader.path}/import", {"id": checked["id"]})
    assert refused.json()["code"] == "list_unchecked"
    assert await leader.province.roster() == before


async def test_office_that_ended_meanwhile_imports_nothing(leader: Leader) -> None:
    province = leader.province
    queued = await leader.confirm(await leader.check(f"{PLAIN}\n{NEWCOMER}"))
    ending = role.update().filter_by(role="secretary").values(ended_at=province.clock())
    await province.services.database.write(lambda conn: conn.execute(ending).close())
    services = province.services
    handle_list(services.database, services.keys, queued["latest"]["id"], province.clock())
    assert "Mùa Thị Dợ" not in {name for _, name, *_ in await province.roster()}
