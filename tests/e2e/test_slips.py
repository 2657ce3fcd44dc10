"""Browser tests of mistaken presses, unsaved input and controls on the smallest phones."""

import asyncio
import json
import re
from collections.abc import AsyncIterator, Iterator
from typing import Any

import pytest
from playwright.async_api import Locator, Page, Route, ViewportSize, expect

from tests.e2e.fictional import fictional_answers, settled, visitor, with_roles
from tests.e2e.screens import chromium, press_control

pytestmark = [pytest.mark.browser, pytest.mark.slow(slice=9)]

SMALLEST: ViewportSize = {"width": 320, "height": 568}
SIDEWAYS: ViewportSize = {"width": 740, "height": 360}
SHOWN = """(e, [wide, high]) => {
  const {left, top, right, bottom} = e.getBoundingClientRect();
  const met = document.elementFromPoint((left + right) / 2, (top + bottom) / 2);
  return top >= 0 && bottom <= high && right <= wide && (e.contains(met) || met.contains(e));
}"""


@pytest.fixture(scope="module")
def url() -> Iterator[str]:
    with fictional_answers() as address:
        yield address


@pytest.fixture
async def page(url: str) -> AsyncIterator[Page]:
    async with chromium() as browser, visitor(browser, url) as opened:
        yield opened


async def in_sight(*parts: Locator) -> None:
    """Asserts that each element is visible without scrolling and is not covered."""
    for part in parts:
        size = part.page.viewport_size
        assert size
        visible = await part.evaluate(SHOWN, [size["width"], size["height"]])
        assert visible, f"out of sight: {await part.inner_text()}"


def button(page: Page, name: str) -> Locator:
    return page.get_by_role("button", name=name, exact=True)


async def changed(page: Page, path: str, change: Any) -> None:
    """Applies `change` to the mock API's JSON response at `path`."""

    async def answer(route: Route) -> None:
        payload = await (await route.fetch()).json()
        change(payload)
        await route.fulfill(json=payload)

    await page.route(path, answer)


@pytest.mark.parametrize("size", [SMALLEST, SIDEWAYS])
async def test_ballot_question_and_timer_stay_visible_while_choosing(
    page: Page, size: ViewportSize
) -> None:
    await page.set_viewport_size(size)
    await page.goto("/phien/dang-vien-viec-dai/phong")
    await settled(page)
    choices = button(page, "Chọn ý kiến")
    if await choices.is_visible():
        await choices.click()
    for choice in ("Không tán thành", "Không có ý kiến"):
        await page.get_by_role("radio", name=choice).click()
        await settled(page)
        sheet = page.get_by_role("dialog")
        question = sheet.get_by_role("heading", name=re.compile("^Chi bộ thống nhất ưu tiên"))
        await in_sight(question, sheet.locator(".time"), button(page, f"Gửi: {choice}"))


async def test_changing_vote_can_be_cancelled(page: Page) -> None:
    await page.set_viewport_size(SMALLEST)
    await page.goto("/phien/dang-vien-da-bieu-quyet/phong")
    await button(page, "Xem phiếu của tôi").click()
    await button(page, "Đổi ý kiến").click()
    await expect(page.get_by_text("Phiếu “Tán thành” vẫn được tính.")).to_be_visible()
    await button(page, "Giữ phiếu này").click()
    await expect(button(page, "Đổi ý kiến")).to_be_visible()


@pytest.mark.parametrize("size", [SMALLEST, SIDEWAYS])
async def test_list_of_named_votes_shows_objection_button_without_scrolling(
    page: Page, size: ViewportSize
) -> None:
    await page.set_viewport_size(size)
    await page.goto("/phien/dang-vien-phieu-theo-ten/phong")
    await button(page, "Xem ý kiến từng đồng chí").click()
    await settled(page)
    await in_sight(button(page, "Đề nghị xem lại kết quả"))
    await button(page, "Đề nghị xem lại kết quả").click()
    await in_sight(page.get_by_role("textbox"), button(page, "Gửi đề nghị"))


async def test_list_of_named_votes_closes_when_vote_is_voided(page: Page) -> None:
    sockets = []

    def meet(socket: Any) -> None:
        socket.connect_to_server()
        sockets.append(socket)

    await page.route_web_socket(re.compile("/live"), meet)
    await page.goto("/phien/dang-vien-phieu-theo-ten/phong")
    await button(page, "Xem ý kiến từng đồng chí").click()
    await expect(page.get_by_role("dialog")).to_be_visible()
    answer = await page.request.get("/api/sessions/dang-vien-phieu-theo-ten/view")
    view = await answer.json()
    view["motions"][-1] |= {"state": "void", "void_reason": "Đếm nhầm"}
    again = view["motion"] | {"id": "m3", "attempt": 2, "state": "proposed", "ballots": []}
    view |= {"motion": again, "motions": [*view["motions"], again]}
    sockets[-1].send(json.dumps({"kind": "snapshot", "view": view, "headers": []}))
    await expect(page.get_by_role("dialog")).to_have_count(0)


async def test_latecomer_sees_session_is_in_progress(page: Page) -> None:
    await page.goto("/phien/dang-vien-vao-muon/vao")
    await expect(page.get_by_text("Đang họp từ 19:30")).to_be_visible()
    await expect(page.get_by_text("Bắt đầu")).to_have_count(0)


async def test_member_removed_from_session_gets_no_join_link(page: Page) -> None:
    def put_out(payload: dict[str, Any]) -> None:
        running = next(session for session in payload["sessions"] if session["stage"] == "items")
        payload["sessions"] = [running | {"removed": True}]

    await with_roles(page)
    await changed(page, "**/api/sessions", put_out)
    await page.goto("/")
    await expect(page.get_by_text("Đồng chí không dự buổi họp này nữa")).to_be_visible()
    await expect(page.get_by_role("link", name=re.compile("^Vào (họp|chủ trì)"))).to_have_count(0)


async def test_leaving_unsaved_session_draft_asks_for_confirmation(page: Page) -> None:
    await page.goto("/buoi-hop")
    await page.get_by_role("link", name="Soạn buổi họp mới").click()
    place = page.get_by_label("Địa điểm")
    await place.fill("Nhà văn hóa bản")
    await page.get_by_role("link", name="Văn bản", exact=True).click()
    await expect(button(page, "Ở lại để lưu")).to_be_focused()
    await page.keyboard.press("Enter")
    await expect(place).to_have_value("Nhà văn hóa bản")
    await page.go_back()
    await expect(page.get_by_role("dialog", name="Đồng chí chưa lưu")).to_be_visible()
    await button(page, "Bỏ, không lưu").click()
    await expect(page).to_have_url(re.compile("/buoi-hop$"))


async def test_issuing_sign_in_code_card_first_saves_edits_to_members_record(page: Page) -> None:
    sent = []

    async def take(route: Route) -> None:
        sent.append((route.request.method, (route.request.post_data_json or {}).get("name")))
        await route.fulfill(status=409, json={"code": "x", "message": "Thử thôi.", "params": {}})

    await page.route("**/api/members/**", take)
    await page.goto("/dang-vien")
    await page.get_by_role("main").get_by_label("Tìm").fill("luong  thi sen")
    await page.get_by_role("button", name=re.compile("^Sửa Lường Thị Sen")).click()
    await page.get_by_label("Họ và tên").fill("Lường Thị Sên")
    await page.get_by_role("dialog").get_by_role("button", name=re.compile("thẻ mã")).click()
    await expect(page.get_by_text("Thử thôi.")).to_be_visible()
    assert sent == [("PUT", "Lường Thị Sên")], "first what was written is saved"
    await page.keyboard.press("Escape")
    await expect(page.get_by_role("dialog", name="Đồng chí chưa lưu")).to_be_visible()


async def test_roster_warns_when_change_prevents_convened_session_from_opening(page: Page):
    touched = {"id": "da-trieu-tap", "title": "Họp tháng 12", "names": ["Vi Văn Mới"]}
    touched["starts_at"] = "2026-12-20T12:30:00Z"
    await changed(page, "**/members", lambda payload: payload.update(sessions_touched=[touched]))
    await page.goto("/dang-vien")
    warning = page.get_by_role("alert").filter(has_text="Vi Văn Mới")
    await expect(warning).to_contain_text("chưa khai mạc được")
    await warning.get_by_role("link", name="Mở buổi họp ấy").click()
    await expect(page).to_have_url(re.compile("/phien/da-trieu-tap$"))
    await page.goto("/dang-vien")
    await page.get_by_role("main").get_by_label("Tìm").fill("không ai tên thế")
    await expect(page.get_by_text("Không tìm thấy đồng chí nào")).to_be_visible()


async def test_console_shows_url_of_meeting_room_device_page(page: Page, url: str) -> None:
    await page.goto("/phien/cho-khai-mac/chu-tri")
    address = page.get_by_role("link", name=f"{url.removeprefix('http://')}/phong-hop")
    await expect(address).to_have_attribute("href", "/phong-hop")


@pytest.mark.parametrize("path", ["dang-vien-hop/phong", "thao-luan/chu-tri"])
async def test_chat_scrolls_to_newest_message_and_keeps_typed_text(page: Page, path: str) -> None:
    sockets: list[Any] = []

    def meet(socket: Any) -> None:
        socket.connect_to_server()
        sockets.append(socket)

    def receive(count: int) -> None:
        message = {"person": view["me"], "at": view["starts_at"]}
        chat = [message | {"text": f"Tin số {n + 1}."} for n in range(count)]
        shown = view | {"chat_allowed": True, "chat": chat, "may": [*view["may"], "say"]}
        sockets[-1].send(json.dumps({"kind": "snapshot", "view": shown, "headers": []}))

    sent: asyncio.Queue[Route] = asyncio.Queue()
    await page.route_web_socket(re.compile("/live"), meet)
    await page.route("**/commands/say", sent.put)
    if path.endswith("chu-tri"):
        await page.set_viewport_size({"width": 1280, "height": 800})
    await page.goto(f"/phien/{path}")
    await settled(page)
    view = await (await page.request.get(f"/api/sessions/{path.split('/')[0]}/view")).json()
    receive(25)
    field = page.get_by_label("Viết cho")
    await press_control(page, "Nhắn tin")
    await field.click()
    await expect(page.get_by_text("Tin số 25.")).to_be_in_viewport()
    receive(40)
    await expect(page.get_by_text("Tin số 40.")).to_be_in_viewport()

    await page.keyboard.insert_text("a" * 1003)
    await expect(field).to_have_value("a" * 1003)
    await expect(page.get_by_text("Thừa 3 ký tự")).to_be_visible()

    await field.fill("Tin đầu")
    await field.press("Enter")
    slow = await sent.get()
    await page.keyboard.type("Tin sau")
    await slow.fulfill(json={"seq": 1, "hash": "0" * 64})
    await expect(page.get_by_text("Tin đầu")).to_have_count(0)
    await page.keyboard.press("Escape")
    await press_control(page, "Nhắn tin")
    await expect(field).to_have_value("Tin sau")


async def test_member_edit_affecting_summons_needs_reason_before_saving(page: Page) -> None:
    sent: list[str] = []
    member = (await (await page.request.get("/api/cells/c1/members")).json())["members"][0]
    session = {"id": "s1", "title": "Họp tháng", "starts_at": "2026-12-03T12:30:00Z"}
    effects = {"sessions": [session | {"changes": ["một thay đổi"], "obstacle": ""}]}

    async def written(route: Route) -> None:
        sent.append(route.request.url.rsplit("/", 1)[1])
        await route.fulfill(json=member | (route.request.post_data_json or {}))

    await page.route("**/members/effects", lambda route: route.fulfill(json=effects))
    await page.route(re.compile("/api/(members/tv1|sessions/s1/amend)"), written)
    reason = page.get_by_label("Lý do sửa danh sách triệu tập")
    await page.goto("/dang-vien")
    await button(page, f"Sửa {member['name']}").click()
    await page.get_by_label("Họ và tên").fill("Lò Văn Trung")
    await reason.wait_for()
    await button(page, "Lưu").click()
    await expect(page.get_by_text("ghi lý do, ít nhất 3 ký tự")).to_be_visible()
    assert sent == []
    await reason.fill("Sửa theo căn cước")
    await button(page, "Lưu").click()
    await expect(page.get_by_role("dialog")).to_be_hidden()
    assert sent == ["tv1", "amend"]
    await button(page, f"Sửa {member['name']}").click()

    # The secretary's own transfer: somebody else must amend, so no reason is asked for.
    leaves = page.get_by_label("Ngày thôi sinh hoạt tại chi bộ")
    await leaves.fill("01/01/2099")
    await expect(page.get_by_text("Ngày này chưa đến.")).to_be_visible()
    await leaves.fill("01/01/2020")
    await expect(page.get_by_text("mời báo bí thư hoặc phó bí thư")).to_be_visible()
    await expect(reason).to_have_count(0)
    await button(page, "Lưu").click()
    await expect(page.get_by_role("heading", name="Tháng")).to_be_attached()
    assert sent[2:] == ["tv1"]
