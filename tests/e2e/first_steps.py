"""An empty installation, and its first users' browsers."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, closing
from datetime import UTC, datetime
from pathlib import Path

from playwright.async_api import Browser, Page

from server.accounts.identity.installation import first_administrator_link
from server.base.keys import Keyring
from server.config import Config
from server.ops.onboarding.queries import list_imports
from server.ops.onboarding.stored_lists import handle_list
from server.store.database import Database
from server.store.schema import upgrade
from tests.e2e.eyes import barriers
from tests.e2e.screens import NARROWEST, PATIENCE, STILL, flaws_at, picture
from tests.e2e.signing_in import add_lock, choose_password
from tests.support.live_session import application
from tests.support.ports import free_port
from tests.support.settings import settings
from tests.support.stack import ROOT

DESK = {"width": 1280, "height": 800}
PASSWORD = "hoa ban trắng 1954"


@asynccontextmanager
async def empty(folder: Path, **env: str) -> AsyncIterator[tuple[str, str]]:
    """Starts a new installation. Yields its URL and the first administrator's link suffix."""
    port = free_port()
    origin = f"http://localhost:{port}"  # a paired installation calls the address that it is told
    env = {"CHIBO_WEB_DIST": str(ROOT / "web/dist"), "CHIBO_PUBLIC_URL": origin, **env}
    config = Config.load(settings(folder, **env))
    database = Database(config.database_url)
    await asyncio.to_thread(upgrade, database)
    async with application(config, port):
        keys = Keyring.open(config.keys_dir)
        link = await database.write(first_administrator_link, config, keys, datetime.now(UTC))
        database.close()
        assert link is not None
        yield origin, link.partition("/mot-lan")[2]


async def work_on_list(page: Page, folder: Path) -> None:
    """Checks or imports the list that the page has sent, as the worker would."""
    await page.get_by_text("Đang kiểm tra.").or_(page.get_by_text("Đang nhập.")).wait_for()
    config = Config.load(settings(folder))
    with closing(Database(config.database_url)) as database:
        due = await database.read(list_imports.next_due)
        assert due is not None
        keys = Keyring.open(config.keys_dir)
        await asyncio.to_thread(handle_list, database, keys, due.id, datetime.now(UTC))


async def new_device(browser: Browser) -> Page:
    page = await browser.new_page(viewport=DESK)
    page.set_default_timeout(PATIENCE)
    await add_lock(page)
    return page


async def enter(browser: Browser, origin: str, link: str, name: str, phone: str) -> Page:
    """Follows a one-time link and signs in. Staff pass their recovery codes on the way."""
    page = await set_up_account(browser, origin, link, name, phone)
    await page.wait_for_url(lambda url: "/mot-lan" not in url)
    if "/ma-du-phong" in page.url:
        await press(page, "Tôi đã chép xong")
    return page


async def set_up_account(browser: Browser, origin: str, link: str, name: str, phone: str) -> Page:
    """Follows a one-time link, sets the password and registers a virtual passkey."""
    page = await new_device(browser)
    await page.goto(f"{origin}/mot-lan{link}")
    if "dau-tien" in link:
        await page.get_by_label("Họ và tên").fill(name)
        await page.get_by_label("Số điện thoại").fill(phone)
    await choose_password(page, PASSWORD)
    return page


async def press(page: Page, *names: str) -> None:
    for name in names:
        button = page.get_by_role("button", name=name, exact=True)
        await button.or_(page.get_by_role("link", name=name, exact=True)).first.click()


async def well_made(page: Page, name: str) -> None:
    """Asserts that the page has no layout or accessibility problems at two screen sizes."""
    for size in (NARROWEST, DESK):
        problems = await flaws_at(page, size)
        await picture(page, f"{name}-{size['width']}")
        assert not problems, problems
    await page.wait_for_function(STILL)
    problems = await barriers(page)
    assert not problems, problems
