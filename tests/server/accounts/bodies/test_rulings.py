"""How rulings pass down the tree of Party bodies in one installation."""

from datetime import timedelta
from typing import Any

import pytest

from server.base.times import vietnam_day
from server.store.accounts.rulings import RuleBook, rules_of_cell
from tests.server.accounts.bodies.province import BODIES, NHUNG, THA, Province, refusal
from tests.support.site import Browser

LENGTH = "session.min_minutes"


def ruling(
    province: Province, value: str, key: str = LENGTH, binding: bool = False
) -> dict[str, Any]:
    day = province.decided(9)["day"]
    document = {"issuer": "Cấp ủy", "number": "1-QĐ", "date": day, "effective_from": day}
    return {"settings": [{"key": key, "value": value}], "binding": binding, **document}


async def listed(browser: Browser, path: str = "/api/rules") -> Any:
    return next(rule for rule in (await browser.ok("GET", path))["rules"] if rule["key"] == LENGTH)


@pytest.mark.usefixtures("database_url")
async def test_commune_ruling_applies_to_own_cells_but_cannot_loosen_province_rule(
    province: Province,
) -> None:
    p, rulings = province, f"{BODIES}/{province.tha}/rulings"
    _, admin = await p.staff(p.tha, "body_administrator", "Lò Văn Quản", "0900000101")
    members = []
    for n, body in enumerate((await p.body("Đảng ủy Trường học", p.tha), p.nhung)):
        await p.member(await p.cell(f"Chi bộ {n}", body), "Lò Thị Mai", phone := f"091200000{n}")
        await p.person(phone, "Lò Thị Mai")
        members.append(await p.signed_in(phone))

    await admin.ok("POST", rulings, ruling(p, "60"))
    seen = [await listed(member) for member in members]
    assert [(row["value"], row["body_name"]) for row in seen] == [("60", THA), ("90", "")]
    assert not seen[1]["rulings"]

    await p.admin.ok("POST", "/api/admin/rulings", ruling(p, "100", binding=True))
    rule = await listed(members[0])
    assert (rule["value"], rule["limit"]["body_name"]) == ("100", "Tỉnh ủy Sông Mây")
    assert [row["yields"] for row in rule["rulings"]] == [False, True]
    assert await refusal(admin, "POST", rulings, ruling(p, "99")) == "ruling_looser"
    p.clock.forward(seconds=1)
    await admin.ok("POST", rulings, ruling(p, "110"))
    assert [(await listed(member))["value"] for member in members] == ["110", "100"]

    step_up = ruling(p, "5", "factor.step_up_minutes")
    assert await refusal(admin, "POST", rulings, step_up) == "rule_of_installation"
    withdrawal = f"{rulings}/{rule['rulings'][0]['id']}/withdraw"
    assert await refusal(admin, "POST", withdrawal, {"reason": "Bỏ đi"}) == "not_found"
    for other in (p.nhung, p.root):
        assert (
            await admin("POST", f"{BODIES}/{other}/rulings", ruling(p, "120"))
        ).status_code == 404


@pytest.mark.logs("bodies.reorganise")
async def test_moved_or_merged_body_gets_new_rules_from_effective_day(province: Province) -> None:
    p = province
    base = await p.body("Đảng ủy Trường học", p.tha)
    moved, merged = await p.cell("Chi bộ Một", base), await p.cell("Chi bộ Hai", p.tha)
    for body, minutes, binding in (
        (base, "60", False),
        (p.tha, "70", False),
        (p.nhung, "100", True),
    ):
        await p.admin.ok("POST", f"{BODIES}/{body}/rulings", ruling(p, minutes, binding=binding))
    await p.admin.ok("POST", f"{BODIES}/{base}/move", p.decided(2, parent_id=p.nhung))
    await p.admin.ok("POST", f"{BODIES}/{p.tha}/merge", p.decided(1, successor_id=p.nhung))

    def minutes_of(conn: Any, cell: str) -> list[int]:
        days = [vietnam_day(p.clock()) - timedelta(days=n) for n in (3, 2, 1)]
        rules = [rules_of_cell(conn, cell, day) for day in days]
        assert rules == [RuleBook(conn).of_cell(("", cell), day) for day in days]
        return [in_force.number(LENGTH) for in_force in rules]

    assert await p.services.database.read(minutes_of, moved) == [60, 100, 100]
    assert await p.services.database.read(minutes_of, merged) == [70, 70, 100]
    rule = await listed(p.admin, f"{BODIES}/{base}/rules")
    assert (rule["body_name"], rule["rulings"][-1]["yields"]) == (NHUNG, True)
