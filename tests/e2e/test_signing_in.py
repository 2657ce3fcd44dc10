"""Browser tests of signing in with a passkey and from Zalo's in-app browser."""

import asyncio
import json
from collections.abc import AsyncIterator
from datetime import UTC, datetime
from pathlib import Path

import pytest
from playwright.async_api import expect

from server.accounts.identity.passwords import hash_blocking
from server.app import build_services
from server.config import Config
from server.store.accounts import accounts, people, rulings
from server.store.bodies.tree import own_body
from server.store.database import Connection, Database
from server.store.meeting import events
from server.store.schema import upgrade
from server.store.tables.bodies import RulingRow
from tests.e2e.screens import PATIENCE, chromium, picture, without_media
from tests.e2e.signing_in import NAME, PASSWORD, PHONE, UNLOCK, add_lock, give_password
from tests.support.live_session import SESSION, application, persons, recorder, settle
from tests.support.settings import settings
from tests.support.stack import ROOT

pytestmark = pytest.mark.slow(slice=10)


def invite(config: Config) -> None:
    """Creates an account with a password and no second factor, as an invitation link does."""

    def write(conn: Connection) -> None:
        people.create_account(conn, "sen", PHONE, NAME, datetime.now(UTC))
        accounts.set_password(conn, "sen", hash_blocking(PASSWORD))

    database = Database(config.database_url)
    upgrade(database)
    database.write_blocking(write)
    database.close()


@pytest.fixture
async def origin(tmp_path: Path) -> AsyncIterator[str]:
    """The URL of a running application that serves the built pages."""
    config = Config.load(settings(tmp_path, CHIBO_WEB_DIST=str(ROOT / "web/dist")))
    await asyncio.to_thread(invite, config)
    async with application(config) as address:
        yield f"http://localhost:{address.rsplit(':', 1)[1]}"


async def test_passkey_replaces_sign_in_code(origin: str) -> None:
    async with chromium() as browser:
        page = await browser.new_page(viewport={"width": 390, "height": 844})
        await add_lock(page)
        title = page.get_by_role("heading", level=1)
        for heading in ("Mở khóa máy thay cho mã", "Mở khóa để đăng nhập"):
            await page.context.clear_cookies()
            await give_password(page, f"{origin}/dang-nhap")
            await expect(title).to_have_text(heading, timeout=PATIENCE)
            await page.get_by_role("button", name=UNLOCK).click()
            await page.wait_for_url(f"{origin}/")


def allow_passkey_alone(conn: Connection) -> None:
    now = datetime.now(UTC)
    row = RulingRow(
        id="alone", body_id=own_body(conn), key="factor.passkey_alone", value=True, binding=False,
        issuer="Đảng ủy xã Thử", number="12-QĐ/ĐU", date=now.date(), effective_from=now.date(),
        account_id="account1", created_at=now,
    )  # fmt: skip
    rulings.create_ruling(conn, row)


async def test_passkey_alone_signs_in_and_the_roll_call_records_it(tmp_path: Path) -> None:
    config = Config.load(settings(tmp_path, CHIBO_WEB_DIST=str(ROOT / "web/dist")))
    tokens, services = await settle(config), build_services(config)
    await services.database.write(accounts.set_password, "account4", hash_blocking(PASSWORD))
    async with (
        application(config) as address,
        persons(services, tokens, address) as members,
        chromium() as browser,
    ):
        await services.database.write(allow_passkey_alone)
        origin = f"http://localhost:{address.rsplit(':', 1)[1]}"
        page = await browser.new_page(viewport={"width": 360, "height": 740})
        page.set_default_timeout(PATIENCE)
        await without_media(page.context, SESSION)
        await add_lock(page)
        await give_password(page, origin, "0900000004")
        await page.get_by_role("button", name=UNLOCK).click()
        await page.get_by_role("link", name="Vào họp").wait_for()
        await page.context.clear_cookies()

        await page.goto(f"{origin}/phien/{SESSION}/phong")
        unlock = page.get_by_role("button", name="Tôi là")
        await expect(unlock).to_be_in_viewport()
        await picture(page, "passkey-alone")
        await unlock.click()
        await page.get_by_role("group", name="Điều khiển").wait_for()
        with recorder(services):
            async with members["p01"].live(), members["p03"].live():
                await members["p01"].open_session()
                await members["p01"].give("name-secretary", person="p03")
                await members["p01"].give("start-roll-call")
                await page.get_by_role("button", name="Có mặt", exact=True).click()
                await page.get_by_text("Đã ghi nhận: đồng chí có mặt").wait_for()
        logged = await services.database.read(events.entries_after, SESSION, 0)
    alone = [entry.type for entry in logged if json.loads(entry.body)["data"].get("passkey_alone")]
    assert alone == ["device-certified", "checked-in"]


async def test_summons_link_reaches_room_within_two_presses(tmp_path: Path) -> None:
    config = Config.load(settings(tmp_path, CHIBO_WEB_DIST=str(ROOT / "web/dist")))
    await settle(config)
    database, phone = Database(config.database_url), "0900000004"
    await database.write(accounts.set_password, "account4", hash_blocking(PASSWORD))
    database.close()
    async with application(config) as address, chromium() as browser:
        origin = f"http://localhost:{address.rsplit(':', 1)[1]}"
        link = f"{origin}/phien/{SESSION}"
        page = await browser.new_page(viewport={"width": 360, "height": 740})
        page.set_default_timeout(PATIENCE)
        await add_lock(page)
        await give_password(page, origin, phone)  # an earlier visit, which records the passkey
        await page.get_by_role("button", name=UNLOCK).click()
        await page.get_by_role("link", name="Vào họp").wait_for()
        await page.add_init_script(
            "window.presses = 0; addEventListener('click', () => window.presses++, true)"
        )

        async def presses_to_the_room() -> int:
            await page.get_by_role("button", name="Tôi đã sẵn sàng").click()
            await page.get_by_role("group", name="Điều khiển").wait_for()
            return int(await page.evaluate("window.presses"))

        await page.goto(link)
        await page.get_by_role("link", name="Vào họp").click()
        assert await presses_to_the_room() == 2

        await page.context.clear_cookies()  # the sign-in has run out
        await page.goto(link)
        await page.get_by_label("Mật khẩu", exact=True).fill(PASSWORD)
        await page.get_by_role("button", name="Tôi là").click()  # the lock opens by itself
        assert await presses_to_the_room() == 2


async def test_sign_in_page_inside_zalo_offers_url_for_external_browser(origin: str) -> None:
    async with chromium() as browser:
        page = await browser.new_page(user_agent="Mozilla/5.0 (iPhone) AppleWebKit/605 Zalo iOS/5")
        await page.goto(f"{origin}/dang-nhap")
        leave = page.get_by_role("link", name="Mở bằng Safari")
        await expect(leave).to_be_visible(timeout=PATIENCE)
        await expect(page.get_by_role("textbox")).to_have_count(0)
        await picture(page, "inside-zalo")
        await leave.click()  # this browser, like some apps, ignores the address
        await expect(page.get_by_text(f"{origin}/dang-nhap")).to_be_visible()
        await page.get_by_role("button", name="tiếp tục ở đây").dispatch_event("click")
        await expect(page.get_by_label("Số điện thoại")).to_be_visible()


async def test_unsent_text_survives_a_reload_until_sending_or_sign_out(tmp_path: Path) -> None:
    config = Config.load(settings(tmp_path, CHIBO_WEB_DIST=str(ROOT / "web/dist")))
    tokens = await settle(config)
    async with application(config) as address, chromium() as browser:
        origin = f"http://localhost:{address.rsplit(':', 1)[1]}"
        page = await browser.new_page(base_url=origin)
        page.set_default_timeout(PATIENCE)
        await page.context.add_cookies([{"name": "chibo", "value": tokens["p04"], "url": origin}])
        field, words = page.get_by_label("Câu hỏi hoặc ý kiến"), "Đề nghị sửa mương"
        await page.goto("/y-kien")
        await field.fill(words)
        for _ in range(2):
            await page.reload()
            await expect(field).to_have_value(words)
        await page.get_by_role("button", name="Gửi bí thư").click()
        await expect(field).to_be_empty()
        assert words not in await page.evaluate("JSON.stringify(localStorage)")

        await field.fill(words)
        await page.goto("/tai-khoan", wait_until="networkidle")
        assert words in await page.evaluate("JSON.stringify(localStorage)")
        await page.evaluate("words => sessionStorage.setItem('roll', words)", words)
        await page.get_by_role("button", name="Đăng xuất", exact=True).click()
        await page.get_by_label("Số điện thoại").wait_for()
        assert words not in await page.evaluate("JSON.stringify([localStorage, sessionStorage])")
