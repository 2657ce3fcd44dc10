"""The idle lock of staff, the lifetime of sign-ins, and dormant accounts."""

from collections.abc import AsyncIterator
from pathlib import Path
from typing import Any

import pytest

from server.config import Config, ConfigError
from server.store.tables.accounts import audit
from tests.support.settings import settings
from tests.support.site import PASSWORD, Browser
from tests.support.village import ADMINISTRATOR, MEMBER, SECRETARY, Village, village

__all__ = ["village"]

STAFF, OFFICER = "/api/admin/staff", "0900000141"


@pytest.fixture
async def site(tmp_path: Path) -> AsyncIterator[Village]:
    made = Village(tmp_path)
    async with made.running():
        await made.settle()
        yield made


async def report(browser: Browser, idle: int | None = 0) -> Any:
    return (await browser.ok("POST", "/api/me/activity", {"idle_seconds": idle}))["seconds_left"]


async def logged(site: Village, pattern: str) -> list[str]:
    query = audit.select().where(audit.c.action.like(pattern)).order_by(audit.c.n)
    return await site.services.database.read(lambda conn: [r.action for r in conn.execute(query)])


@pytest.mark.usefixtures("database_url")
async def test_only_activity_postpones_the_lock_and_only_the_factor_lifts_it(village: Village):
    page = await village.signed_in(ADMINISTRATOR)
    assert await report(page) == 900
    village.clock.forward(minutes=10)
    assert await report(page, 60) == 840
    assert await report(page, 300) == 840  # another tab's older activity
    village.clock.forward(seconds=839)
    await page.ok("GET", STAFF)
    assert await report(page, None) == 1
    village.clock.forward(seconds=1)
    assert await report(page) == 0
    village.clock.forward(minutes=-5)
    await page("POST", "/api/me/factor", {"kind": "totp", "code": "wrong"})
    assert (await page("GET", STAFF)).json()["code"] == "sign_in_locked"

    await page.ok("POST", "/api/me/factor", {"kind": "totp", "code": village.code(ADMINISTRATOR)})
    await page.ok("GET", STAFF)
    village.clock.forward(minutes=15)
    assert (await page("GET", STAFF)).status_code == 403
    assert await logged(village, "%lock") == ["sign_in.lock", "sign_in.unlock", "sign_in.lock"]
    assert await logged(village, "failed.forbidden") == []
    for status in (200, 401):  # a locked page's requests do not keep the sign-in alive
        village.clock.forward(hours=7)
        assert (await page("GET", "/api/me")).status_code == status


async def test_members_and_programs_do_not_lock_but_a_reopened_page_does(site: Village):
    secretary, program = await site.signed_in(SECRETARY), await site.signed_in(ADMINISTRATOR)
    assert await report(secretary) is None
    site.clock.forward(hours=11)
    assert not (await secretary.ok("GET", "/api/me"))["locks_when_idle"]
    await secretary.ok("GET", "/api/me/approvals")
    await program.ok("GET", STAFF)
    assert await report(program) == 0


async def test_locked_member_on_the_staff_lists_only_their_own_cell(site: Village):
    await site.person(MEMBER, "Quàng Văn Thịnh", "administrator")
    page = await site.signed_in(MEMBER)
    await page.ok("POST", "/api/cells", {"name": "Chi bộ bản Mới", "committee": "Đảng ủy xã"})
    await report(page)
    site.clock.forward(minutes=15)
    assert [cell["id"] for cell in (await page.ok("GET", "/api/cells"))["cells"]] == [site.cell_id]
    assert (await page("POST", "/api/sign-in/totp")).json()["code"] == "sign_in_locked"


def test_setting_is_off_in_the_demo_and_refuses_short_periods(tmp_path: Path):
    assert Config.load(settings(tmp_path, CHIBO_DEMO="1")).staff_idle_minutes == 0
    with pytest.raises(ConfigError, match="từ 5 đến 720"):
        Config.load(settings(tmp_path, CHIBO_STAFF_IDLE_MINUTES="4"))


async def test_staff_are_dormant_45_days_after_their_last_use_or_appointment(village: Village):
    await village.person(OFFICER, "Lò Văn An", "officer")  # appointed a day ago
    await village.person(MEMBER, "Quàng Văn Thịnh", "officer")
    await (await village.signed_in(MEMBER)).ok("POST", "/api/sign-out")
    await village.signed_in(SECRETARY)
    village.clock.forward(days=42)
    await village.person(SECRETARY, "Lò Văn Chung", "officer")
    password = {"phone": OFFICER, "password": PASSWORD}
    await village.browser().ok("POST", "/api/sign-in/password", password)
    for expected in (set(), {OFFICER}, {OFFICER, MEMBER}):
        village.clock.forward(days=1)
        listed = await (await village.signed_in(ADMINISTRATOR)).ok("GET", STAFF)
        assert {one["phone"] for one in listed["people"] if one["dormant"]} == expected


@pytest.mark.logs("bodies.end_sign_ins")
async def test_administrator_signs_out_staff_but_no_member(site: Village):
    administrator = await site.signed_in(ADMINISTRATOR)
    for phone, statuses in ((OFFICER, (200, 401)), (MEMBER, (409, 200))):
        account_id = await site.person(phone, "Quàng Văn Thịnh", "officer")
        page = await site.signed_in(phone)
        ended = await administrator("DELETE", f"{STAFF}/{account_id}/sign-ins")
        assert (ended.status_code, (await page("GET", "/api/me")).status_code) == statuses
    assert await logged(site, "staff.%") == ["staff.sign_out"]
