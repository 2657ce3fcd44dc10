"""Browser tests of each role's navigation, session URLs and redirects."""

from collections.abc import AsyncIterator

import pypdfium2
import pytest
from playwright.async_api import Locator, Page, Route, expect

from tests.e2e.fictional import fictional_answers, settled, visitor, with_roles
from tests.e2e.screens import DESKTOP, chromium, from_menu, go_to

pytestmark = [pytest.mark.browser, pytest.mark.slow(slice=9)]

LEADER = ["Tháng này", "Buổi họp", "Đảng viên", "Văn bản", "Công việc"]
MEMBER = ["Tháng này", "Buổi họp", "Văn bản", "Công việc"]
OFFICER = ["Tháng này", "Chi bộ", "Báo cáo"]
REDIRECTS = {
    "/phien/da-trieu-tap/chuan-bi": "/phien/da-trieu-tap",
    "/phien/da-trieu-tap/sau-hop": "/phien/da-trieu-tap",
    "/phien/da-be-mac/sau-hop": "/phien/da-be-mac",
    "/quan-tri?phan=health": "/quan-tri/may-chu?phan=health",
}


@pytest.fixture
async def page() -> AsyncIterator[Page]:
    with fictional_answers() as url:
        async with chromium() as browser, visitor(browser, url) as page:
            yield page


def places(page: Page) -> Locator:
    return page.get_by_role("navigation", name="Các mục chính").get_by_role("link")


async def test_navigation_links_depend_on_selected_role_and_cell(page: Page) -> None:
    await with_roles(
        page,
        {"role": "deputy", "cell_id": "c2", "cell_name": "Chi bộ bản Pú Nhung"},
        {"role": "officer", "cell_id": None, "cell_name": None},
    )
    await page.goto("/van-ban")
    await expect(places(page)).to_have_text(MEMBER)
    await expect(places(page).last).to_be_in_viewport(ratio=1)
    await expect(page.get_by_role("link", name="Nghị quyết số 11-NQ/CB")).to_be_visible()

    await from_menu(page, "Phó bí thư")
    await expect(places(page)).to_have_text(LEADER)
    await go_to(page, "Văn bản")
    await page.reload()
    await expect(page.get_by_role("banner")).to_contain_text("Chi bộ bản Pú Nhung")
    await expect(page.get_by_text("Chưa có văn bản nào.")).to_be_visible()

    await page.set_viewport_size(DESKTOP)
    await from_menu(page, "Cán bộ cấp trên")
    await expect(places(page)).to_have_text(OFFICER)
    menu = page.get_by_role("button", name="Tài khoản và")
    await menu.press("Enter")
    await page.keyboard.press("Tab")
    await expect(page.get_by_role("link", name="Hồ sơ của tôi")).to_be_focused()
    await page.keyboard.press("Escape")
    await expect(menu).to_be_focused()
    await from_menu(page, "Tài khoản")
    await expect(page).to_have_url("/tai-khoan")
    await expect(places(page)).to_have_text(OFFICER)


async def test_notice_of_a_dispatch_opens_the_cell_that_it_names(page: Page) -> None:
    await with_roles(page, {"role": "deputy", "cell_id": "c2", "cell_name": "Chi bộ bản Pú Nhung"})
    await page.goto("/thong-bao/cap-tren?chi-bo=c2")
    await expect(page.get_by_role("banner")).to_contain_text("Chi bộ bản Pú Nhung")
    await expect(page.locator("main [aria-current]")).to_have_attribute(
        "href", "/thong-bao/cap-tren"
    )


async def test_session_url_shows_current_stage(page: Page) -> None:
    for asked, shown in REDIRECTS.items():
        await page.goto(asked)
        await expect(page).to_have_url(shown)
    await page.goto("/phien/soan-thao")
    await expect(page.get_by_label("Địa điểm")).to_be_editable()
    await page.goto("/phien/dang-vien-cho/chuan-bi")
    await expect(page).to_have_url("/phien/dang-vien-cho")
    await expect(page.get_by_role("link", name="Vào họp")).to_be_visible()
    await expect(page.get_by_role("link", name="Vào điều hành")).to_have_count(0)
    await page.goto("/phien/da-be-mac")
    await page.get_by_role("link", name="Cấp trên sẽ thấy").click()
    await expect(page.get_by_role("heading", name="Cấp trên sẽ thấy")).to_be_visible()
    await expect(places(page)).to_have_text(LEADER)


async def test_members_guide_prints_on_one_page(page: Page) -> None:
    await page.goto("/huong-dan/dang-vien")
    await expect(page.get_by_role("article").get_by_role("img")).to_have_count(3)
    await settled(page)
    margin = dict.fromkeys(("top", "right", "bottom", "left"), "15mm")
    sheets = pypdfium2.PdfDocument(await page.pdf(format="A4", margin=margin))
    assert len(sheets) == 1
    words = sheets[0].get_textpage().get_text_range()
    for needed in ("Đăng xuất", await page.evaluate("location.host"), "0900 000 199"):
        assert needed in words


async def test_tabs_and_room_button_fit_small_phone_with_large_text(page: Page):
    browser = await page.context.new_cdp_session(page)
    await browser.send("Page.setFontSizes", {"fontSizes": {"standard": 24}})
    await with_roles(page)
    await page.goto("/van-ban")
    await expect(places(page)).to_have_text(MEMBER)
    await settled(page)
    assert len(set(await places(page).evaluate_all("all => all.map(a => a.offsetTop)"))) == 1
    await page.goto("/phien/dang-vien-xem-tai-lieu/phong")
    await settled(page)
    await expect(page.get_by_role("button", name="Thôi xin")).to_be_in_viewport(ratio=1)


async def test_link_to_confirm_session_remains_after_reminder_is_dismissed(page: Page) -> None:
    url = "https://cap-tren.example/xac-nhan"
    pending = {"id": "s1", "title": "Tháng 11", "meets_at": "2026-11-03T12:30:00Z", "url": url}

    async def answer(route: Route) -> None:
        await route.fulfill(json=await (await route.fetch()).json() | {"confirmations": [pending]})

    await with_roles(page)
    await page.route("**/api/me/home", answer)
    await page.route("**/api/sessions", lambda route: route.fulfill(json={"sessions": []}))
    await page.goto("/")
    await page.get_by_role("button", name="Không nhắc nữa").click()
    link = page.get_by_role("link", name="Xác nhận với cấp trên")
    await expect(link).to_have_attribute("href", url)
