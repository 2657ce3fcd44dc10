"""Browser tests of the room from step to step: loading, focus, the menu and its badges."""

import re
from collections.abc import AsyncIterator, Iterator
from typing import Any

import pytest
from playwright.async_api import Page, Route, expect

from tests.e2e.fictional import Session, code_of, fictional_answers, settled, visitor
from tests.e2e.screens import chromium, press_control

pytestmark = [pytest.mark.browser, pytest.mark.timeout(300), pytest.mark.slow(slice=9)]


@pytest.fixture(scope="module")
def url() -> Iterator[str]:
    with fictional_answers() as served:
        yield served


@pytest.fixture
async def page(url: str) -> AsyncIterator[Page]:
    """A phone of 360 x 740 px with text at 150 %."""
    large = "--blink-settings=defaultFontSize=24"
    async with chromium(large) as browser, visitor(browser, url) as opened:
        yield opened


async def test_later_steps_show_without_another_download(page: Page) -> None:
    session = Session(page)
    async with page.expect_request(code_of("Ended")):  # the last one
        await session.enter("dang-vien-hop")
    await page.route("**/assets/*.{js,css}", lambda route: route.abort())
    for scene, text in (
        ("ket-qua", "Không thông qua"),
        ("du-thao", "Các bản trước"),
        ("phieu-du-thao", "Đọc toàn văn"),
    ):
        await session.move_to(f"dang-vien-{scene}")
        await expect(page.get_by_text(text).first).to_be_visible()


async def test_microphone_and_hand_stay_while_the_stage_loads(page: Page) -> None:
    held: dict[str, Route] = {}
    await page.route(code_of("stage"), lambda route: held.update(stage=route))
    await page.goto("/phien/dang-vien-hop/phong")
    for name in ("Bật tiếng", "Thôi xin"):
        await expect(page.get_by_role("button", name=name)).to_be_in_viewport(ratio=1)

    await expect(page.locator(".notice-slot")).to_contain_text("Trang đang tải chậm")
    await expect(page.get_by_text("Mời đồng chí chờ")).to_have_count(0)  # above the page
    async with page.expect_request("**/commands/withdraw-floor"):
        await page.get_by_role("button", name="Thôi xin").click()

    await held["stage"].continue_()
    await expect(page.get_by_role("button", name="Thêm")).to_be_in_viewport(ratio=1)
    await expect(page.get_by_text("Trang đang tải chậm")).to_have_count(0)


async def test_focus_follows_check_in_and_ballot(page: Page) -> None:
    session, focused = Session(page), page.locator(":focus")
    await session.enter("dang-vien-vao-muon")
    await page.get_by_role("button", name="Có mặt", exact=True).focus()
    await session.move_to("dang-vien-hop", lambda view: view.update(stage="roll_call"))
    await expect(focused).to_have_text("Đã ghi nhận: đồng chí có mặt")

    await session.move_to("dang-vien-viec-dai")
    await page.get_by_role("button", name="Chọn ý kiến").press("Enter")
    await expect(page.get_by_role("radiogroup")).to_be_focused()
    await page.keyboard.press("Tab")
    await page.keyboard.press("Enter")
    await page.get_by_role("button", name="Gửi: Tán thành").focus()
    await session.move_to("dang-vien-xong-viec-dai")
    await expect(focused).to_have_text(re.compile("^Đã ghi nhận"))
    await page.get_by_role("button", name="Về phòng họp").press("Enter")
    await expect(focused).to_have_text("Đã ghi nhận: Tán thành")


async def test_menu_fits_a_phone_and_counts_unread_messages_and_drafts(page: Page) -> None:
    def chat(view: dict[str, Any]) -> None:
        said = [{"person": one, "text": "Nghe rõ", "at": view["now"]} for one in ("p01", "p03")]
        view.update(chat_allowed=True, chat=said, documents=[])

    session, menu = Session(page), page.get_by_role("dialog", name="Thêm")
    await session.enter("dang-vien-thao-luan-tiep")
    await expect(page.get_by_text(re.compile(r"^Mục \d/\d"))).to_be_in_viewport()
    await session.move_to("dang-vien-thao-luan-tiep", chat)
    await page.get_by_role("button", name="Thêm 1 tin").click()  # the other one is her own
    await expect(menu.locator("h3")).to_have_text(["Buổi họp", "Cách xem", "Máy này"])
    assert await menu.evaluate("menu => menu.scrollHeight - menu.clientHeight") == 0
    await menu.get_by_role("button", name="Nhắn tin").click()
    await expect(page.get_by_role("log")).to_be_visible()
    await page.keyboard.press("Escape")
    await expect(page.get_by_role("button", name="Thêm", exact=True)).to_be_visible()

    await session.move_to("dang-vien-du-thao", chat)
    await press_control(page, "Tài liệu 1 bản")
    await page.get_by_role("button", name="Dự thảo:").click()
    await expect(page.get_by_role("dialog")).to_contain_text("Phân công thực hiện")


async def test_each_part_of_the_chairs_menu_fits_a_phone(page: Page) -> None:
    menu, overflow = page.get_by_role("dialog"), "menu => menu.scrollHeight - menu.clientHeight"
    await page.goto("/phien/phat-bieu/chu-tri")
    await settled(page)
    await page.get_by_role("button", name="Thêm việc khác").click()
    assert await menu.evaluate(overflow) == 0
    for part in ("Sửa, bổ sung", "Điều hành", "Máy này"):
        await menu.get_by_role("button", name=part).click()
        await expect(menu).to_have_accessible_name(part)
        assert await menu.evaluate(overflow) == 0, part
        await menu.get_by_role("button", name="Quay lại", exact=True).click()


async def test_invitation_form_follows_convening_if_asked_for(page: Page, url: str) -> None:
    convened = await (await page.request.get(f"{url}/api/sessions/da-trieu-tap")).json()
    draft = await (await page.request.get(f"{url}/api/sessions/soan-thao")).json()
    stored = draft | {"obstacles": []}

    async def convene(route: Route) -> None:
        stored.update(convened, id=draft["id"])
        await route.fulfill(json=stored)

    await page.route("**/api/sessions/soan-thao", lambda route: route.fulfill(json=stored))
    await page.route("**/convene", convene)
    await page.goto("/phien/soan-thao")
    await page.get_by_label("Mời khách ngay sau khi triệu tập").check()
    await page.get_by_role("button", name="Triệu tập").click()
    await page.get_by_role("dialog").get_by_role("button", name="Triệu tập").click()
    await page.get_by_role("dialog", name="Thêm khách").get_by_role("button", name="Thôi").click()
    await expect(page.get_by_role("dialog")).to_have_count(0)


async def test_layout_controls_keep_their_places(page: Page) -> None:
    async def places() -> list[object]:
        await settled(page)
        row = page.get_by_role("group", name="Điều khiển")
        names = ("Nội dung", "Mọi người")
        return [await row.get_by_role("button", name=name).bounding_box() for name in names]

    await page.set_viewport_size({"width": 1366, "height": 768})
    session = Session(page)
    await session.enter("dang-vien-hop")
    before = await places()
    await session.move_to("dang-vien-sau-ket-qua")
    await expect(page.get_by_role("heading", name="Đã thông qua")).to_be_visible()
    assert await places() == before


async def test_one_layout_is_selected_at_a_time(page: Page) -> None:
    await page.set_viewport_size({"width": 1366, "height": 768})
    await Session(page).enter("dang-vien-sau-ket-qua")
    layouts = page.get_by_role("group", name="Điều khiển").locator(".switch")
    for name in ("Mọi người", "Nội dung", "Mọi người"):
        await layouts.get_by_role("button", name=name).click()
        await expect(layouts.get_by_role("button", pressed=True)).to_have_text([name])


@pytest.mark.parametrize(
    ("path", "connections"), [("vao-muon/vao", 1), ("hop/vao", 0), ("hop/phong", 0)]
)
async def test_preview_does_not_connect_a_member_who_would_count_as_present(
    page: Page, path: str, connections: int
) -> None:
    await page.add_init_script("Storage.prototype.getItem = () => null")  # has not joined yet
    sockets = []
    page.on("websocket", lambda socket: sockets.append(socket.url))
    async with page.expect_request("**/device-test"):
        await page.goto(f"/phien/dang-vien-{path}")
    await expect(page.get_by_role("heading", level=1)).to_contain_text("Sinh hoạt")
    await settled(page)
    assert len([url for url in sockets if "/live" in url]) == connections
