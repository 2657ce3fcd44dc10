"""The idle lock in a browser: it hides a form, and gives it back with its refused request."""

from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from playwright.async_api import Page, Route, expect

from server.accounts.identity import codes
from server.accounts.identity.sign_in import add_factor
from server.config import Config
from server.store.tables.accounts import sign_in
from tests.e2e.eyes import barriers
from tests.e2e.screens import PATIENCE, chromium
from tests.support.live_session import inhabited
from tests.support.people import add_role
from tests.support.settings import settings

pytestmark = [pytest.mark.browser, pytest.mark.timeout(600)]
LOCKED = "Trang đã khóa vì lâu không dùng"


async def unlock(page: Page, code: str) -> None:
    await page.get_by_label("Mã đăng nhập, 6 số").fill(code)
    await page.get_by_role("button", name="Mở khóa").click()


async def test_lock_keeps_the_form_and_holds_in_a_second_tab(tmp_path: Path):
    config, now = Config.load(settings(tmp_path)), datetime.now(UTC)
    async with inhabited(config) as (people, services), chromium() as browser:
        write, secret = services.database.write, codes.new_secret()
        await write(add_role, "account1", "administrator", now)
        factor = (services.keys, "account1", "card1", "card", secret, now)
        await write(add_factor, *factor, confirmed=True, counter=0)
        url, context = f"http://{people['p01'].address}", await browser.new_context()
        context.set_default_timeout(PATIENCE)
        await context.add_cookies([{"name": "chibo", "value": people["p01"].token, "url": url}])
        page = await context.new_page()
        async with page.expect_response("**/api/me/activity"):
            await page.goto(f"{url}/quan-tri?phan=cells")
        await page.get_by_role("button", name="Thêm chi bộ").last.click()
        name = page.get_by_label("Tên chi bộ")
        await name.fill("Chi bộ bản Mới")
        await page.get_by_role("dialog").get_by_label("cấp trên").first.fill("Đảng ủy xã Thử")

        async def lock_first(route: Route) -> None:
            idle = sign_in.update().values(active_at=now - timedelta(hours=1), locked=True)
            await write(lambda conn: conn.execute(idle).close())
            await route.continue_()

        await page.route("**/api/cells", lock_first, times=1)
        await name.press("Enter")
        await page.get_by_text(LOCKED).wait_for()
        for _ in range(3):
            await page.keyboard.press("Escape")
        await page.get_by_text(LOCKED).click()
        await expect(name).to_be_hidden()
        await expect(name).to_have_value("Chi bộ bản Mới")
        assert await barriers(page) == []

        second = await context.new_page()
        await second.goto(f"{url}/quan-tri?phan=cells")
        await second.get_by_role("link", name="Về trang của chi bộ").click()
        await second.get_by_role("navigation", name="Các mục chính").wait_for()
        await second.go_back()
        await unlock(second, codes.card_codes(secret)[0])
        await second.get_by_role("button", name="Thêm chi bộ").last.wait_for()
        await page.get_by_text("Chi bộ bản Mới").first.wait_for()
