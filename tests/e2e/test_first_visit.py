"""Browser tests of what a member's first visit downloads, and of what it shows meanwhile."""

import asyncio
from collections.abc import AsyncIterator, Iterator

import pytest
from playwright.async_api import Page, Route, expect

from tests.e2e.fictional import code_of, fictional_answers, settled, visitor
from tests.e2e.screens import chromium

pytestmark = [pytest.mark.browser, pytest.mark.timeout(300), pytest.mark.slow(slice=9)]

LIBRARY = "livekit-client.esm"
SUMMONS = "/phien/dang-vien-hop"
STEP = {"name": "Sen", "factors": [{"kind": "totp", "label": ""}], "enrol": False, "member": True}


@pytest.fixture(scope="module")
def url() -> Iterator[str]:
    with fictional_answers() as served:
        yield served


@pytest.fixture
async def page(url: str) -> AsyncIterator[Page]:
    async with chromium() as browser, visitor(browser, url) as opened:
        yield opened


def requests_of(page: Page) -> list[str]:
    """Returns a list that grows by the address of each request."""
    addresses: list[str] = []
    page.on("request", lambda request: addresses.append(request.url))
    return addresses


@pytest.mark.parametrize(("mode", "fetched"), [("online", True), ("in_room", False)])
async def test_summons_fetches_the_media_library_only_for_an_online_session(
    page: Page, mode: str, fetched: bool
) -> None:
    async def with_mode(route: Route) -> None:
        await route.fulfill(json=await (await route.fetch()).json() | {"mode": mode})

    await page.route("**/api/sessions/dang-vien-hop", with_mode)
    addresses = requests_of(page)
    await page.goto(SUMMONS)
    await expect(page.get_by_text("Chương trình").first).to_be_visible()
    await settled(page)
    assert any(code_of(LIBRARY).search(address) for address in addresses) == fetched


async def test_signing_in_overlaps_the_download_and_never_returns_to_the_form(page: Page) -> None:
    me = await (await page.request.get("/api/me")).json()
    await page.route("**/api/me", lambda route: route.fulfill(status=401, json={}))
    await page.route("**/api/sign-in/{password,step}", lambda route: route.fulfill(json=STEP))
    await page.route("**/api/sign-in/factor", lambda route: route.fulfill(json=me))
    held: list[Route] = []
    await page.route(code_of("entrance"), lambda route: held.append(route))
    async with page.expect_request(code_of(LIBRARY)):
        await page.goto(f"{SUMMONS}/vao")
    await page.get_by_label("Số điện thoại").fill("0900000104")
    await page.get_by_label("Mật khẩu", exact=True).fill("mat khau de thu 1")
    await page.get_by_role("button", name="Đăng nhập", exact=True).click()
    await page.get_by_label("Mã đăng nhập, 6").fill("123456")
    await page.get_by_role("button", name="Đăng nhập", exact=True).click()

    await expect(page.get_by_text("Trang đang tải chậm, đã nhận")).to_be_visible()
    await expect(page.get_by_text("Đã đăng nhập. Đang mở…")).to_be_visible()
    await expect(page.locator("input")).to_have_count(0)
    await held[0].continue_()
    await expect(page.get_by_role("button", name="Tôi đã sẵn sàng")).to_be_visible()
    await expect(page.get_by_text("Trang đang tải chậm")).to_have_count(0)


async def test_slow_line_downloads_no_typeface(url: str) -> None:
    async def slowly(route: Route) -> None:
        await asyncio.sleep(3)
        await route.continue_()

    async with chromium() as browser:
        page = await browser.new_page()  # a visitor's false clock hides how long downloads take
        await page.route(code_of("start"), slowly)
        addresses = requests_of(page)
        await page.goto(f"{url}/dang-nhap")
        await expect(page.get_by_label("Số điện thoại")).to_be_visible()
        await settled(page)
    assert [address for address in addresses if address.endswith(".woff2")] == []
