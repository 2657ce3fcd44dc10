"""A member comes in by an invitation, and again the next month, on a small phone."""

import re
from base64 import b64decode
from collections.abc import AsyncIterator
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from playwright.async_api import Browser, Page, Route, expect

from server.accounts.identity import codes, sign_in
from server.accounts.identity.recovery import write_link
from server.app import build_services
from server.base.keys import new_id
from server.config import Config
from server.http.services import Services
from server.store.accounts import rulings
from server.store.bodies.tree import own_body
from server.store.caller import Actor
from server.store.database import Connection
from server.store.tables.bodies import RulingRow
from tests.e2e.eyes import barriers
from tests.e2e.first_steps import press
from tests.e2e.screens import PATIENCE, STILL, chromium, flaws_at, picture
from tests.e2e.signing_in import LOCK, PASSWORD, add_lock, choose_password
from tests.support.live_session import SESSION, application, settle
from tests.support.settings import settings
from tests.support.stack import ROOT

pytestmark = pytest.mark.slow(slice=10)
ACCOUNT = "account4"


@dataclass
class Cell:
    origin: str
    services: Services
    browser: Browser

    async def phone(self, *, lock: bool) -> Page:
        page = await self.browser.new_page(viewport={"width": 360, "height": 740})
        page.set_default_timeout(PATIENCE)
        if lock:
            await add_lock(page)
        return page

    async def link(
        self, purpose: str = "invitation", query: str = "", account: str = ACCOUNT
    ) -> str:
        now = datetime.now(UTC)
        token = self.services.keys.token()
        link = (account, purpose, token, now + timedelta(hours=1))
        await self.services.database.write(write_link, Actor(None, now, new_id), *link)
        return f"{self.origin}/mot-lan{query}#{token}"

    async def card(self) -> list[str]:
        secret = codes.new_secret()
        factor = (ACCOUNT, new_id(), "card", secret, datetime.now(UTC))
        await self.services.database.write(
            sign_in.add_factor, self.services.keys, *factor, confirmed=True, counter=0
        )
        return codes.card_codes(secret)

    async def rule_on_unlocking_alone(self, *, allowed: bool) -> None:
        def write(conn: Connection) -> None:
            now = datetime.now(UTC)
            ruling = RulingRow(
                id=new_id(),
                body_id=own_body(conn),
                key=sign_in.PASSKEY_ALONE,
                value=allowed,
                binding=False,
                issuer="Đảng ủy xã Thử",
                number="12-QĐ/ĐU",
                date=now.date(),
                effective_from=now.date(),
                account_id="account1",
                created_at=now,
            )
            rulings.create_ruling(conn, ruling)

        await self.services.database.write(write)


@pytest.fixture
async def cell(tmp_path: Path) -> AsyncIterator[Cell]:
    config = Config.load(settings(tmp_path, CHIBO_WEB_DIST=str(ROOT / "web/dist")))
    await settle(config)
    async with application(config) as address, chromium() as browser:
        origin = f"http://localhost:{address.rsplit(':', 1)[1]}"
        yield Cell(origin, build_services(config), browser)


async def shows(page: Page, text: str, name: str) -> None:
    """Waits for the text, and checks the screen's layout and that at most one button is red."""
    await page.get_by_text(text).first.wait_for()
    await picture(page, f"getting-in-{name}")
    assert await flaws_at(page, page.viewport_size) == []
    await page.wait_for_function(STILL)
    assert await barriers(page) == []
    assert await page.locator(".button.primary").count() <= 1


async def next_month(page: Page, cell: Cell) -> None:
    await page.context.clear_cookies()
    await page.goto(f"{cell.origin}/phien/{SESSION}")


async def test_member_only_unlocks_until_the_ruling_is_withdrawn(cell: Cell) -> None:
    await cell.rule_on_unlocking_alone(allowed=True)
    link = await cell.link()
    page = await cell.phone(lock=True)
    await page.goto(link)
    await shows(page, "Không cần mật khẩu", "unlock")
    await page.reload()
    await press(page, "Mở khóa để bắt đầu")
    await shows(page, "Lần sau chỉ cần mở khóa máy", "signed-in")

    await next_month(page, cell)
    await shows(page, "Tôi là", "remembered")
    await page.get_by_role("button", name="Tôi là").click()
    await page.get_by_role("button", name="Tôi đã sẵn sàng").wait_for()

    await cell.rule_on_unlocking_alone(allowed=False)
    await next_month(page, cell)
    await page.get_by_role("button", name="Tôi là").click()
    await page.get_by_text("Cần thêm mật khẩu").wait_for()
    await picture(page, "getting-in-first-password")
    await choose_password(page)
    await page.get_by_role("button", name="Tôi đã sẵn sàng").wait_for()
    await next_month(page, cell)
    await shows(page, "số đuôi 004", "remembered-password")

    await page.goto(link)
    await shows(page, "đã bấm nhận lời mời trên máy này", "spent-here")
    other = await cell.phone(lock=True)
    await other.goto(link)
    await shows(other, "Lời mời này không còn dùng được", "spent")
    await expect(other.get_by_role("textbox")).to_have_count(0)


@pytest.mark.parametrize("opens_again", [True, False], ids=["opens again", "presses again"])
async def test_member_gets_in_after_the_answer_was_lost(cell: Cell, opens_again: bool) -> None:
    async def lose_answer(route: Route) -> None:
        assert (await route.fetch()).ok
        await page.context.clear_cookies()
        await route.abort()

    await cell.rule_on_unlocking_alone(allowed=True)
    link = await cell.link(query=f"?ve=/phien/{SESSION}")
    page = await cell.phone(lock=True)
    await page.route("**/one-time-link/sign-in", lose_answer, times=1)
    await page.goto(link)
    await press(page, "Mở khóa để vào họp")
    await page.get_by_role("alert").wait_for()
    if opens_again:
        await page.goto("about:blank")
        await page.goto(link)
    else:
        await press(page, "Mở khóa để vào họp")
    await shows(page, "đã bấm nhận lời mời trên máy này", "answer-lost")
    await expect(page.get_by_text("chưa dùng lần nào")).to_have_count(0)
    await press(page, "Sang trang đăng nhập")
    await page.get_by_role("button", name="Tôi là").click()
    await page.get_by_role("button", name="Tôi đã sẵn sàng").wait_for()


async def test_password_from_before_the_ruling_is_never_asked_for(cell: Cell) -> None:
    page = await cell.phone(lock=True)
    await page.goto(await cell.link())
    await choose_password(page)
    await page.get_by_text("Đồng chí đã đăng nhập").wait_for()
    await page.goto("about:blank")
    await cell.rule_on_unlocking_alone(allowed=True)
    await next_month(page, cell)
    await page.get_by_role("button", name="Tôi là").click()
    await page.get_by_role("button", name="Tôi đã sẵn sàng").wait_for()


async def test_signed_in_member_passes_the_sign_in_page(cell: Cell) -> None:
    page = await cell.phone(lock=True)
    await page.goto(await cell.link())
    await choose_password(page)
    await page.get_by_text("Đồng chí đã đăng nhập").wait_for()
    await page.goto(f"{cell.origin}/dang-nhap")
    await page.wait_for_url(f"{cell.origin}/")


async def test_cautious_ruling_asks_for_one_password_and_promises_nothing(cell: Cell) -> None:
    page = await cell.phone(lock=True)
    await page.goto(await cell.link())
    await shows(page, "Sau đó, mở khóa máy", "password")
    await choose_password(page, "1234567890")
    await expect(page.get_by_role("alert")).to_contain_text("dễ đoán")
    await choose_password(page)
    await page.get_by_text("Đồng chí đã đăng nhập").wait_for()
    await expect(page.get_by_text("Lần sau chỉ cần mở khóa")).to_have_count(0)


async def test_phone_without_a_lock_uses_the_card_or_waits_for_a_new_one(cell: Cell) -> None:
    printed = await cell.card()
    page = await cell.phone(lock=False)
    await page.goto(await cell.link())
    await shows(page, "Mã số 1 trên thẻ", "card")
    await page.get_by_label("Mã số 1 trên thẻ").fill(printed[0])
    await choose_password(page)
    await page.get_by_text("Đồng chí đã đăng nhập").wait_for()

    await page.goto(await cell.link("recovery", f"?ve=/phien/{SESSION}"))
    await shows(page, "Các máy khác đã được đăng xuất", "recovered")
    await press(page, "Tôi không có thẻ")
    await choose_password(page, f"{PASSWORD} mới")
    await shows(page, "Còn một bước nữa", "no-card")
    await press(page, "Tôi đã nhận thẻ mã")
    await expect(page.get_by_role("alert")).to_contain_text("chưa có thẻ")
    issued = await cell.card()
    await page.reload()
    await shows(page, "Nhập mã số 1 trên thẻ", "new-card")
    await page.get_by_label("Mã đăng nhập, 6 số").fill(issued[0])
    await press(page, "Đăng nhập")
    await page.get_by_role("button", name="Tôi đã sẵn sàng").wait_for()


async def test_changing_the_language_keeps_the_typed_number(cell: Cell) -> None:
    page = await cell.phone(lock=False)
    await page.goto(cell.origin)
    await page.get_by_label("Số điện thoại").fill("0900000004")
    await shows(page, "Tôi không vào được", "stranger")
    await press(page, "English")
    await expect(page.get_by_label("Phone number")).to_have_value(re.compile(r"0900\s000\s004"))


async def test_link_that_was_used_meanwhile_creates_no_second_passkey(cell: Cell) -> None:
    """A second one would overwrite the first, on the same phone or one that syncs with it."""
    await cell.rule_on_unlocking_alone(allowed=True)
    link = await cell.link()
    late = await cell.phone(lock=False)
    device = await late.context.new_cdp_session(late)
    await device.send("WebAuthn.enable")
    authenticator = await device.send("WebAuthn.addVirtualAuthenticator", {"options": LOCK})
    await late.goto(link)
    await late.get_by_text("Không cần mật khẩu").wait_for()
    first = await cell.phone(lock=True)
    await first.goto(link)
    await press(first, "Mở khóa để bắt đầu")
    await first.get_by_text("Đồng chí đã đăng nhập").wait_for()

    await press(late, "Mở khóa để bắt đầu")
    await late.get_by_text("Lời mời này không còn dùng được").wait_for()
    assert (await device.send("WebAuthn.getCredentials", authenticator))["credentials"] == []


async def test_shared_phone_does_not_sign_in_the_other_member(cell: Cell) -> None:
    await cell.rule_on_unlocking_alone(allowed=True)
    page = await cell.phone(lock=False)
    device = await page.context.new_cdp_session(page)
    await device.send("WebAuthn.enable")
    authenticator = await device.send("WebAuthn.addVirtualAuthenticator", {"options": LOCK})
    for account in ("account5", ACCOUNT):
        await page.goto(await cell.link(account=account))
        await press(page, "Mở khóa để bắt đầu")
        await page.get_by_text("Lần sau chỉ cần mở khóa máy").wait_for()
    # A virtual authenticator shows no list to choose from, so only the other's passkey is left.
    held = (await device.send("WebAuthn.getCredentials", authenticator))["credentials"]
    own = next(one for one in held if b64decode(one["userHandle"]) == ACCOUNT.encode())
    removal = authenticator | {"credentialId": own["credentialId"]}
    await device.send("WebAuthn.removeCredential", removal)

    await next_month(page, cell)
    await page.get_by_role("button", name="Tôi là").click()
    await shows(page, "Khóa vừa chọn là của", "others-passkey")
    await press(page, "Người khác đăng nhập", "Vào bằng vân tay, khuôn mặt hoặc mã khóa máy")
    await page.get_by_role("button", name="Tôi đã sẵn sàng").wait_for()
