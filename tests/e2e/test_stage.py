"""Browser tests of the room's main video area: layout, view switch and shortcuts."""

import re
from collections.abc import AsyncIterator, Iterator
from typing import Any

import pytest
from playwright.async_api import Page, Route, expect

from tests.e2e.fictional import PHONE, Session, fictional_answers, settled, visitor
from tests.e2e.screens import DESKTOP, chromium, press_control, unfold_notices

pytestmark = [pytest.mark.browser, pytest.mark.timeout(300), pytest.mark.slow(slice=9)]

SIDEWAYS = {"width": 740, "height": 360}
# The share of the screen at which a finger meets the speaker's tile, and nothing above it.
SPEAKER = """() => {
  let met = 0, all = 0;
  for (let x = 2; x < innerWidth; x += 4)
    for (let y = 2; y < innerHeight; y += 4, all++)
      met += !!document.elementFromPoint(x, y).closest('.tile.speaker');
  return met / all;
}"""
ROWS = """row => new Set([...row.querySelectorAll('button')].map(button => {
  const {top, bottom, right} = button.getBoundingClientRect();
  return right > innerWidth ? NaN : Math.round((top + bottom) / 8);
})).size"""
# WebKit's rule for picture-in-picture. `prepared` counts videos loaded outside the document.
ONLY_DURING_A_PRESS = """{
  const video = HTMLVideoElement.prototype, { requestPictureInPicture } = video;
  video.requestPictureInPicture = function () {
    if (window.event?.type === 'keydown') return requestPictureInPicture.call(this);
    return Promise.reject(new DOMException('', 'NotAllowedError'));
  };
  const create = document.createElement.bind(document);
  window.prepared = 0;
  document.createElement = (...given) => Object.assign(create(...given), {
    onloadedmetadata() { if (!this.isConnected) prepared++; },
  });
}"""
# The colour at a corner of what the floating window shows.
FLOATING = """() => {
  const video = document.pictureInPictureElement;
  if (!video?.videoWidth) return null;
  const pen = new OffscreenCanvas(8, 8).getContext('2d');
  pen.drawImage(video, 0, 0, 8, 8);
  const [red, green] = pen.getImageData(0, 0, 1, 1).data;
  return red > 3 * green ? 'red' : 'dark';
}"""


@pytest.fixture(scope="module")
def url() -> Iterator[str]:
    with fictional_answers() as served:
        yield served


@pytest.fixture
async def page(url: str) -> AsyncIterator[Page]:
    async with chromium() as browser, visitor(browser, url) as opened:
        yield opened


async def test_speaker_video_keeps_two_fifths_of_phone_screen(page: Page) -> None:
    await page.goto("/phien/dang-vien-thao-luan-tiep/phong")
    await settled(page)
    await expect(page.get_by_role("alert")).to_be_in_viewport(ratio=1)
    for name in ("Việc mới", "Nội dung", "Thôi xin"):
        await expect(page.get_by_role("button", name=name)).to_be_in_viewport(ratio=1)
    share = await page.evaluate(SPEAKER)
    print(f"the speaker has {share:.1%} of the screen")
    assert share >= 0.4
    await page.get_by_role("button", name="Nội dung").click()
    await expect(page.get_by_role("heading", name="Đã thông qua")).to_be_in_viewport()

    for size in (PHONE, SIDEWAYS, DESKTOP, {"width": 320, "height": 640}):
        await page.set_viewport_size(size)
        await settled(page)
        assert await page.get_by_role("group", name="Điều khiển").evaluate(ROWS) == 1, size


async def test_manual_view_choice_lasts_until_next_session_step(page: Page) -> None:
    await page.set_viewport_size(DESKTOP)
    session = Session(page)
    await session.enter("dang-vien-hop")
    result, speaker = page.get_by_role("heading", name="Đã thông qua"), page.locator(".speaker")
    await expect(speaker).to_contain_text("Quàng Văn Thịnh")
    await expect(page.get_by_role("region", name="xin phát biểu")).to_contain_text("Lường Thị Sen")

    await session.move_to("dang-vien-sau-ket-qua")
    await expect(result).to_be_visible()
    await expect(page.locator(".tile", has_text="Tôi")).to_be_visible()
    await page.get_by_role("button", name="Mọi người").click()
    await session.move_to("dang-vien-sau-ket-qua", lambda view: view.update(chat_allowed=True))
    await expect(page.get_by_role("button", name="Nhắn tin")).to_be_visible()
    await expect(result).to_be_hidden()

    await page.get_by_role("button", name="Nội dung").click()
    await session.move_to("dang-vien-thao-luan-tiep")
    await expect(speaker).to_contain_text("Quàng Văn Thịnh")
    await expect(result).to_be_hidden()


async def test_keyboard_shortcuts_work_except_while_typing(page: Page) -> None:
    await page.set_viewport_size(DESKTOP)
    await page.goto("/phien/dang-vien-thao-luan-tiep/phong")
    await settled(page)
    result = page.get_by_role("heading", name="Đã thông qua")
    for keys in ("n", "Control+Alt+n", "Shift+Alt+n"):
        await page.keyboard.press(keys)
        await expect(result).to_be_hidden()
    await page.keyboard.press("Alt+n")
    await expect(result).to_be_visible()
    await page.get_by_role("button", name="Giữ to hình Lường Thị Sen").click()
    await expect(page.locator(".speaker")).to_contain_text("Lường Thị Sen")

    await page.get_by_role("button", name="Nhắn tin").click()
    await page.get_by_role("textbox").press("Alt+n")
    await page.keyboard.press("Escape")
    await expect(page.get_by_role("dialog")).to_have_count(0)
    await expect(result).to_be_hidden()

    await page.keyboard.press("Alt+k")
    await expect(page.get_by_role("dialog", name="Phím tắt")).to_contain_text("Alt + A Tiếng")
    await page.keyboard.press("Escape")
    await page.keyboard.press("Alt+l")
    await page.wait_for_function("document.fullscreenElement === document.documentElement")
    await page.get_by_role("button", name="Toàn màn hình", pressed=True).click()
    await page.wait_for_function("!document.fullscreenElement")


async def test_picture_in_picture_turns_red_for_roll_call_and_vote(page: Page) -> None:
    await page.set_viewport_size(DESKTOP)
    session = Session(page)
    await session.enter("dang-vien-hop")
    await press_control(page, "Cửa sổ nổi")
    for scene, colour in (
        ("dang-vien-hop", "dark"),
        ("dang-vien-vao-muon", "red"),
        ("dang-vien-hop", "dark"),
        ("dang-vien-bieu-quyet", "red"),
    ):
        await session.move_to(scene)
        await page.wait_for_function(f"({FLOATING})() === '{colour}'")


async def test_picture_in_picture_is_requested_during_the_press(page: Page) -> None:
    await page.add_init_script(ONLY_DURING_A_PRESS)
    await page.set_viewport_size(DESKTOP)
    await Session(page).enter("dang-vien-hop")
    for opened in range(2):
        await page.wait_for_function(f"() => window.prepared > {opened}")
        await page.keyboard.press("Alt+p")
        await page.wait_for_function(f"() => ({FLOATING})() === 'dark'")
        await page.keyboard.press("Alt+p")
        await page.wait_for_function("() => !document.pictureInPictureElement")


async def test_picture_in_picture_button_is_hidden_when_unsupported(page: Page) -> None:
    await page.add_init_script("delete Document.prototype.pictureInPictureEnabled")
    await page.goto("/phien/dang-vien-hop/phong")
    await page.get_by_role("button", name="Thêm").click()
    await expect(page.get_by_role("button", name="Toàn màn hình")).to_be_visible()
    await expect(page.get_by_role("button", name="Cửa sổ nổi")).to_have_count(0)


async def test_roll_call_marks_each_face_and_keeps_the_absent_reachable(page: Page) -> None:
    await page.set_viewport_size(DESKTOP)
    await Session(page).enter("diem-danh-truc-tuyen", "chu-tri")
    faces = page.get_by_role("region", name="Mọi người trong buổi họp")
    await expect(faces.get_by_role("figure").filter(has_text="có mặt")).to_have_count(12)
    await expect(faces.get_by_role("figure").filter(has_text="Chưa")).to_have_count(2)
    await expect(page.get_by_role("button", name="Cử làm thư ký")).to_have_count(0)

    await faces.get_by_role("button", name="Thao tác với Lầu A Páo").click()
    actions = page.get_by_role("dialog", name="Lầu A Páo", exact=True)
    await expect(actions).to_contain_text(re.compile("đã vào, chưa điểm danh", re.I))
    await actions.get_by_role("button", name="Vắng có lý do").click()
    await expect(actions).to_have_count(0)
    await page.keyboard.press("Escape")
    await expect(page.get_by_role("dialog")).to_have_count(0)

    await faces.get_by_role("button", name="12/20 có mặt").click()
    await expect(page.get_by_role("heading", name="Chưa vào")).to_be_in_viewport()


async def test_end_turn_names_its_speaker_and_a_late_press_does_nothing(page: Page) -> None:
    ended: list[str] = []

    async def note_command(route: Route) -> None:
        ended.append((route.request.post_data_json or {})["person"])
        await route.fallback()

    await page.route("**/commands/end-floor", note_command)
    await page.set_viewport_size(DESKTOP)
    session = Session(page)
    await session.enter("phat-bieu", "chu-tri")
    end_turn = page.locator(".speaker").get_by_role("button", name="Kết thúc lượt")
    await end_turn.hover()
    await page.clock.pause_at(await page.evaluate("Date.now() / 1000 + 5"))

    await session.move_to("phat-bieu", lambda view: view["floor"].update(person="p03"))
    await expect(page.locator(".speaker")).to_contain_text("Lường Thị Sen")
    await page.mouse.down()
    await page.mouse.up()
    await session.move_to("phat-bieu", lambda view: view.update(floor=None))
    await expect(end_turn).to_have_count(0)
    await page.mouse.down()
    await page.mouse.up()
    await page.clock.resume()
    await expect(page.get_by_role("dialog")).to_have_count(0)

    await session.move_to("phat-bieu")
    async with page.expect_response("**/commands/end-floor"):
        await end_turn.click()
    assert ended == ["p02"]


async def test_end_turn_stays_when_all_faces_are_shown(page: Page) -> None:
    await page.set_viewport_size({"width": 1024, "height": 768})
    await Session(page).enter("phat-bieu", "chu-tri")
    await page.get_by_role("button", name=re.compile(r"^\+\d+")).click()
    await expect(page.locator(".speaker")).to_have_count(0)
    await expect(page.locator("[data-control=end-turn]")).to_be_in_viewport(ratio=1)


async def test_guest_has_a_tile_in_every_layout(page: Page) -> None:
    def admit_guest(view: dict[str, Any]) -> None:
        guest = {"id": "g1", "name": "Điêu Chính Quyết (thú y xã)", "place": "remote"}
        guest["short_name"] = "Quyết"
        view["guest_people"] = [view["people"][0] | guest]

    session = Session(page)
    await session.enter("phat-bieu", "chu-tri")
    guest_tile = page.get_by_role("figure").filter(has_text="Quyết, khách")
    for size, scene in ((PHONE, "phat-bieu"), (DESKTOP, "phat-bieu"), (DESKTOP, "sua-du-thao")):
        await page.set_viewport_size(size)
        await session.move_to(scene, admit_guest)
        await settled(page)
        await expect(guest_tile).to_be_in_viewport()


async def test_silent_roll_call_is_reported_with_a_button(page: Page) -> None:
    await page.set_viewport_size(DESKTOP)
    session = Session(page)
    await session.enter("diem-danh-truc-tuyen", "chu-tri")
    await session.move_to(
        "diem-danh-truc-tuyen",
        lambda view: view["recorder"].update(media=["picture"], silent_step="roll_call"),
    )
    repair = page.get_by_role("button", name="Bật tiếng của tôi")
    await unfold_notices(page, page.get_by_text("Điểm danh chưa có tiếng."))
    await expect(repair).to_be_visible()
    await expect(page.get_by_role("banner").get_by_role("status")).to_have_text("Đang ghi")
