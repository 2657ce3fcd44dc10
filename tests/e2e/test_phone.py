"""Browser tests of the member's room on a phone: room for the paper, and controls in reach."""

from collections.abc import AsyncIterator, Iterator
from typing import Any

import pytest
from playwright.async_api import Locator, Page, expect

from tests.e2e.fictional import PHONE, Session, fictional_answers, settled, visitor
from tests.e2e.screens import chromium, press_control

pytestmark = [pytest.mark.browser, pytest.mark.timeout(300)]

NOTCH = 59  # px at each side of an iPhone held sideways
# The share of the screen's height at which a finger meets the paper's text.
PAPER = """() => {
  let met = 0;
  for (let y = 0; y < innerHeight; y++)
    met += !!document.elementFromPoint(innerWidth / 2, y).closest('[role=document]');
  return met / innerHeight;
}"""
# The boxes of those elements that a finger meets without scrolling.
IN_REACH = """elements => elements.flatMap(element => {
  const {left, right, top, bottom} = element.getBoundingClientRect();
  const meets = y => element.contains(document.elementFromPoint((left + right) / 2, y));
  return meets(top + 2) && meets(bottom - 2) ? [{left, right, top}] : [];
})"""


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


def controls(page: Page) -> Locator:
    return page.get_by_role("group", name="Điều khiển").get_by_role("button")


async def check_controls(page: Page, hand: str, left: int = 0, right: int = PHONE["width"]) -> None:
    await settled(page)
    await expect(controls(page)).to_contain_text(["Tiếng", hand, "Hình", "Thêm"])
    boxes = await controls(page).evaluate_all(IN_REACH)
    assert [box["top"] for box in boxes] == [boxes[0]["top"]] * 4
    assert left <= boxes[0]["left"] < boxes[-1]["right"] <= right


async def test_paper_keeps_most_of_the_height_with_raised_hand_and_warnings(page: Page) -> None:
    session = Session(page)
    await session.enter("dang-vien-xem-tai-lieu")
    await session.move_to(
        "dang-vien-xem-tai-lieu", lambda view: view["recorder"].update(state="stopped")
    )
    waiting = page.get_by_text("ghi hình đang dừng")
    await expect(waiting).to_be_attached()
    await expect(page.get_by_role("alert")).to_contain_text("Đang kết nối lại")
    await expect(waiting).to_be_hidden()
    await check_controls(page, "Thôi xin")
    share = await page.evaluate(PAPER)
    print(f"the paper has {share:.1%} of the height")
    assert share >= 0.55

    await page.get_by_role("button", name="Xem đủ lời nhắc").click()
    await expect(waiting).to_be_visible()
    await check_controls(page, "Thôi xin")


async def test_controls_stay_in_reach_on_every_screen(page: Page) -> None:
    session = Session(page)
    await session.enter("dang-vien-hop")
    for name in ("Tài liệu", "Danh sách", "Chương trình", "Rời họp"):
        await press_control(page, name)
        await page.locator("dialog .sheet").wait_for()
        await check_controls(page, "Thôi xin")
        await page.keyboard.press("Escape")
        await expect(controls(page).last).to_be_focused()
    for scene, text, opens_sheet in (
        ("vao-muon", "chưa được tính là có mặt", False),
        ("ket-qua", "Không thông qua", False),
        ("phieu-theo-ten", "Xem ý kiến từng đồng chí", True),
        ("giai-lao", "Họp tiếp lúc", False),
        ("bieu-quyet", "Biểu quyết công khai", False),
    ):
        await session.move_to(f"dang-vien-{scene}", lambda view: view.update(queue=[]))
        await page.get_by_text(text).first.wait_for()
        await check_controls(page, "Xin phát biểu")
        if opens_sheet:
            await page.get_by_role("button", name=text).click()
            await page.get_by_role("dialog").wait_for()
            await check_controls(page, "Xin phát biểu")
            await page.keyboard.press("Escape")


async def test_member_asks_for_the_floor_and_speaks_from_the_open_ballot(page: Page) -> None:
    def give_floor(view: dict[str, Any]) -> None:
        since = view["motion"]["opened_at"]
        view["floor"] = {"person": view["me"], "since": since, "limit_seconds": 300}

    session = Session(page)
    await session.enter("dang-vien-bieu-quyet")
    async with page.expect_request("**/commands/ask-floor"):
        await press_control(page, "Xin phát biểu")
    await session.move_to("dang-vien-bieu-quyet", give_floor)
    await check_controls(page, "Đến lượt")
    await press_control(page, "Đến lượt")
    async with page.expect_request("**/commands/leave-floor"):
        await page.get_by_role("dialog", name="phát biểu").get_by_text("Tôi nói xong").click()
    await expect(page.get_by_text("Biểu quyết công khai")).to_be_visible()


async def test_secret_slip_shows_states_and_pauses_controls_until_it_is_left(page: Page) -> None:
    await page.goto("/phien/phieu-kin-gach-ten/phong")
    name = page.get_by_role("checkbox").first
    await expect(name).to_contain_text("Bầu")
    await name.click()
    await expect(name).to_contain_text("Đã gạch")
    await expect(controls(page)).to_have_count(0)
    await page.get_by_role("button", name="Để sau").click()
    await check_controls(page, "Xin phát biểu")
    await expect(page.get_by_role("button", name="Mở phiếu kín")).to_be_in_viewport(ratio=1)


async def test_notches_cover_neither_text_nor_controls_in_landscape(page: Page) -> None:
    await page.set_viewport_size({"width": 844, "height": 390})
    browser = await page.context.new_cdp_session(page)
    insets = {"left": NOTCH, "right": NOTCH, "bottom": 21}
    await browser.send("Emulation.setSafeAreaInsetsOverride", {"insets": insets})
    for scene, hand, text in (
        ("xem-tai-lieu", "Thôi xin", "[role=document]"),
        ("bieu-quyet", "Xin phát biểu", "dialog .body"),
    ):
        await page.goto(f"/phien/dang-vien-{scene}/phong")
        await check_controls(page, hand, NOTCH, 844 - NOTCH)
        [box] = await page.locator(text).evaluate_all(IN_REACH)
        assert NOTCH <= box["left"] < box["right"] <= 844 - NOTCH


async def test_button_that_leads_on_needs_no_scrolling(page: Page) -> None:
    async def check(name: str) -> None:
        await settled(page)
        assert await page.get_by_role("button", name=name).evaluate_all(IN_REACH), name

    await page.goto("/phien/phieu-kin-gach-ten/phong")
    await page.get_by_role("checkbox").first.wait_for()
    await check("Để sau")
    await check("Xem lại phiếu")
    assert await page.get_by_role("checkbox").evaluate_all(IN_REACH)
    for size in (PHONE, {"width": PHONE["height"], "height": PHONE["width"]}):
        await page.set_viewport_size(size)
        await page.goto("/phien/dang-vien-vao-muon/vao")
        await check("Tôi đã sẵn sàng")
        await page.goto("/phien/dang-vien-vao-muon/phong")
        await check("Có mặt")
        await page.goto("/phien/dang-vien-da-bieu-quyet/phong")
        await page.get_by_role("button", name="Xem phiếu của tôi").click()
        await check("Về phòng họp")


async def test_minutes_are_shown_without_a_press_while_they_are_read(page: Page) -> None:
    session = Session(page)
    await session.enter("dang-vien-hop")
    minutes = page.get_by_text("Hồi 19 giờ 30 ngày 03 tháng 12")
    await expect(minutes).to_have_count(0)
    await session.move_to("dang-vien-doc-bien-ban")
    await expect(minutes).to_be_in_viewport()


async def test_recess_counts_down_and_outlasts_its_planned_end(page: Page) -> None:
    session = Session(page)
    await session.enter("dang-vien-giai-lao")
    await expect(page.get_by_role("timer")).to_contain_text("Còn ")
    await session.move_to(
        "dang-vien-giai-lao", lambda view: view.update(now="2026-12-03T20:37:05+07:00")
    )
    await expect(page.get_by_role("timer")).to_contain_text("Đã quá 2 phút")
    await page.get_by_role("button", name="Đọc dự thảo").click()
    await expect(page.get_by_role("dialog").get_by_role("article")).to_be_visible()


async def test_guest_has_the_controls_of_a_member(page: Page) -> None:
    await page.goto("/du-hop#key")
    await page.get_by_role("button", name="Xin vào, tắt hình").click()
    await expect(page.get_by_text("Đang phát biểu: Quàng Văn Thịnh")).to_be_in_viewport()
    await check_controls(page, "Thôi xin")
    async with page.expect_request(lambda request: '"lower"' in (request.post_data or "")):
        await page.keyboard.press("Alt+Y")
    await settled(page)
    async with page.expect_request(lambda request: '"leave"' in (request.post_data or "")):
        await press_control(page, "Thôi dự họp")
