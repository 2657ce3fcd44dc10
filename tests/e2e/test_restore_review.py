"""Browser test of the way from the alarm to the confirmed review of a restore."""

from datetime import UTC, datetime
from pathlib import Path

import pytest
from playwright.async_api import expect

from server.config import Config
from server.ops.backup.copy_marker import mark_copy
from server.ops.backup.restored_copy import take_over
from server.store.federation import peers, restore_waits
from server.store.tables.accounts import sign_in
from tests.e2e.counting_board import seat
from tests.e2e.display_modes import in_every_mode
from tests.e2e.screens import chromium
from tests.support.live_session import inhabited
from tests.support.people import add_role
from tests.support.settings import settings

pytestmark = [pytest.mark.browser, pytest.mark.timeout(180), pytest.mark.slow(slice=11)]


async def test_administrator_confirms_the_review_without_a_silent_peer(tmp_path: Path):
    config, now = Config.load(settings(tmp_path)), datetime.now(UTC)
    async with inhabited(config) as (people, services), chromium() as browser:
        write = services.database.write
        await write(add_role, "account1", "administrator", now)
        silent = {"id": "off", "name": "Đảng ủy xã Thử", "kind": "cell", "key_id": "k"}
        await write(peers.put_peer, silent | {"enrolled_at": now, "confirmed_at": now})
        await write(mark_copy, now)
        take_over(config, now, allow_sign_in=True)
        await write(lambda conn: conn.execute(sign_in.update().values(revoked_at=None)))

        page = (await seat(browser, people["p01"])).page
        await page.goto(f"http://{people['p01'].address}/quan-tri/may-chu")
        await page.get_by_role("link", name="Rà soát khôi phục").click(timeout=60_000)
        confirm = page.get_by_role("button", name="Xác nhận đã rà soát")
        await confirm.click()
        await expect(page.get_by_text("giữ lại hồ sơ: Đảng ủy xã Thử")).to_be_visible(
            timeout=30_000
        )
        assert await in_every_mode(page, "ra-soat-khoi-phuc") == []
        await page.get_by_label("Không chờ").check()
        await confirm.click()
        await expect(page.get_by_text("không còn chờ rà soát")).to_be_visible(timeout=30_000)
        assert not await services.database.read(restore_waits.review_pending)
