"""Bodies and cells change by dated decisions, and their history stays readable."""

from datetime import timedelta
from typing import Any

import pytest

from server.accounts.bodies.queries import names_on
from server.base.times import vietnam_day
from server.store.bodies.tree import body_of_cell
from server.store.database import Connection
from server.store.federation.peers import put_code
from server.store.tables.federation import peer, told_cell
from server.store.tables.oversight import inbox
from tests.server.accounts.bodies.province import BODIES, NHUNG, THA, Province, refusal


async def listed(province: Province) -> dict[str, Any]:
    return {body["id"]: body for body in (await province.admin.ok("GET", BODIES))["bodies"]}


async def committees(province: Province) -> dict[str, str]:
    cells = (await province.admin.ok("GET", "/api/cells"))["cells"]
    return {cell["id"]: cell["committee"] for cell in cells}


def own(*cells: str) -> list[dict[str, str]]:
    return [{"cell_id": cell_id} for cell_id in cells]


@pytest.mark.usefixtures("database_url")
async def test_invalid_body_tree_change_is_refused_without_effect(province: Province):
    root, tha, nhung, decided = province.root, province.tha, province.nhung, province.decided
    base = await province.body("Đảng ủy Công an xã", tha)
    moved, twin = await province.cell("Chi bộ 1", nhung), await province.cell("Chi bộ 2", tha)
    await province.cell("Chi bộ 2", nhung)
    await province.admin.ok("POST", f"{BODIES}/{tha}/cells", decided(5, cells=own(moved)))
    before = await listed(province), await committees(province)
    for code, method, path, body in (
        ("body_level_order", "POST", f"{tha}/bodies", {"level": "commune", "name": "Xã"}),
        ("body_level_order", "PUT", root, {"level": "commune", "name": "Tỉnh ủy"}),
        ("body_level_order", "POST", f"{tha}/move", decided(parent_id=base)),
        ("body_name_taken", "PUT", tha, {"level": "commune", "name": NHUNG.upper()}),
        ("stale_revision", "PUT", tha, {"level": "commune", "name": "Xã", "revision": "1"}),
        ("body_is_root", "POST", f"{root}/end", decided()),
        ("body_merge_unfit", "POST", f"{tha}/merge", decided(successor_id=tha)),
        ("body_not_empty", "POST", f"{tha}/end", decided()),
        ("body_in_use", "DELETE", tha, None),
        ("body_split_foreign", "POST", f"{nhung}/split", decided(name="Xã", cells=own(twin))),
        ("tree_day_unfit", "POST", f"{nhung}/cells", decided(-1, cells=own(moved))),
        ("tree_document_needed", "POST", f"{base}/end", decided(document=" ")),
        ("tree_change_too_early", "POST", f"{nhung}/cells", decided(6, cells=own(moved))),
        ("tree_change_too_early", "POST", f"{tha}/merge", decided(6, successor_id=nhung)),
        ("tree_cell_name_taken", "POST", f"{nhung}/cells", decided(cells=own(moved, twin))),
        ("tree_cell_name_taken", "POST", f"{tha}/merge", decided(successor_id=nhung)),
    ):
        assert await refusal(province.admin, method, f"{BODIES}/{path}", body) == code, path
    again = {"name": "Chi bộ 2", "body_id": tha}
    assert await refusal(province.admin, "POST", "/api/cells", again) == "cell_exists"
    assert (await listed(province), await committees(province)) == before
    await province.services.database.write(put_code, "unused", province.clock(), base)
    await province.admin.ok("DELETE", f"{BODIES}/{base}")
    assert base not in await listed(province)


@pytest.mark.usefixtures("database_url")
async def test_commune_history_survives_rename_merge_and_split(province: Province):
    admin, tha, nhung, decided = province.admin, province.tha, province.nhung, province.decided
    base = await province.body("Đảng ủy Công an xã", tha)
    cell, other = await province.cell("Chi bộ 1", tha), await province.cell("Chi bộ 2", nhung)
    secretary = await province.member(cell, "Lò Văn Chung", "0900000101")
    await admin.ok("PUT", f"/api/members/{secretary['id']}/roles", {"roles": ["secretary"]})
    officer, browser = await province.staff(tha, "officer", "Điêu Chính Quyết", "0900000141")

    renamed = "Đảng ủy phường Pú Nhung"
    await admin.ok("PUT", f"{BODIES}/{nhung}", decided(30, level="commune", name=renamed))
    await admin.ok("POST", f"{BODIES}/{tha}/merge", decided(20, successor_id=nhung))
    assert await committees(province) == {cell: renamed, other: renamed}
    assert [role["body_id"] for role in (await browser.ok("GET", "/api/me"))["roles"]] == [nhung]
    assert f"Sáp nhập {THA} vào {renamed}" in await province.told(officer)
    assert f"Chuyển Chi bộ 1 từ {THA}" in await province.told(secretary["account_id"])
    new = {"name": "Chi bộ 3", "body_id": tha}
    assert await refusal(admin, "POST", "/api/cells", new) == "body_has_ended"

    part = decided(10, name="Đảng ủy xã Nà Tấu", cells=own(cell), bodies=[base])
    await admin.ok("POST", f"{BODIES}/{nhung}/split", part)
    bodies = await listed(province)
    tau = bodies[base]["parent_id"]
    assert (bodies[tau]["name"], bodies[tau]["cells"]) == ("Đảng ủy xã Nà Tấu", 1)
    assert (bodies[tha]["successor_id"], bodies[nhung]["former_names"]) == (nhung, [NHUNG])
    (shown,) = (await admin.ok("GET", f"{BODIES}/{tau}"))["cells"]
    assert [change["subject"] for change in shown["history"]] == [
        f"Chuyển Chi bộ 1 từ {renamed} về Đảng ủy xã Nà Tấu",
        f"Chuyển Chi bộ 1 từ {THA} về {renamed}",
    ]
    read, today = province.services.database.read, vietnam_day(province.clock())
    past = [await read(body_of_cell, ("", cell), today - timedelta(n)) for n in (21, 20, 10)]
    assert past == [tha, nhung, tau]
    assert (await read(names_on, today - timedelta(31)))[nhung] == NHUNG

    keeper, its_browser = await province.staff(base, "body_administrator", "Hà Mến", "0900000142")
    await admin.ok("POST", f"{BODIES}/{base}/end", decided())
    assert await refusal(its_browser, "GET", BODIES) == "forbidden"
    assert "thôi nhiệm vụ" in await province.told(keeper)


@pytest.mark.usefixtures("database_url")
async def test_tree_change_that_widens_own_access_needs_approval(province: Province):
    admin, tha, nhung, now = province.admin, province.tha, province.nhung, province.clock()
    me = {"role": "officer", "name": "Mùa A Phong", "phone": "0900000100"}
    assert not (await admin.ok("POST", f"{BODIES}/{nhung}/staff", me))["awaits_approval"]
    _, losing = await province.staff(tha, "officer", "Điêu Chính Quyết", "0900000141")
    third = await province.body("Đảng ủy xã Nà Tấu")
    _, sibling = await province.staff(third, "officer", "Hà Thị Mến", "0900000142")

    def report(conn: Connection) -> None:
        keys = {"spki": "AAAA", "key_id": "k", "enrolled_at": now, "confirmed_at": now}
        conn.execute(peer.insert().values(id="p", kind="cell", body_id=tha, **keys))
        conn.execute(told_cell.insert().values(peer_id="p", cell_id="c", name="Chi bộ Nà Lúa"))
        stored = {"number": 1, "sha256": "", "blob": "", "receipt": "", "received_at": now}
        conn.execute(inbox.insert().values(peer_id="p", session_id="s", **stored))

    await province.services.database.write(report)
    move = province.decided(cells=[{"peer_id": "p", "cell_id": "c"}])
    assert (await admin.ok("POST", f"{BODIES}/{nhung}/cells", move))["awaits_approval"]
    assert (await listed(province))[tha]["cells"] == 1
    assert (await admin.ok("GET", f"{BODIES}/{nhung}"))["history"][0]["subject"].startswith("Lập")
    assert (await sibling.ok("GET", "/api/me/approvals"))["approvals"] == []
    (asked,) = (await losing.ok("GET", "/api/me/approvals"))["approvals"]
    assert asked["for_self"]
    decision = f"/api/me/approvals/{asked['id']}"
    assert await refusal(admin, "POST", decision, {"approve": True}) == "approval_own"
    await losing.ok("POST", decision, {"approve": True})
    assert (await listed(province))[nhung]["cells"] == 1

    assert not (await admin.ok("POST", f"{BODIES}/{tha}/cells", move))["awaits_approval"]
    merger = province.decided(successor_id=tha)
    assert (await admin.ok("POST", f"{BODIES}/{nhung}/merge", merger))["awaits_approval"]
    assert (await admin.ok("POST", f"{BODIES}/{tha}/staff", me))["awaits_approval"]
    province.clock.forward(minutes=11)
    assert await refusal(admin, "POST", f"{BODIES}/{third}/cells", move) == "step_up_needed"
