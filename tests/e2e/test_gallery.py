"""Checks the screens of the mock API: phone and desktop, large text, both themes."""

import asyncio
import re
from collections.abc import Awaitable, Callable

import pytest
from playwright.async_api import Browser, Page, ViewportSize, expect
from playwright.async_api import TimeoutError as Unfinished

from tests.e2e.display_modes import DESK, ZOOMED, large, on_a_desk, on_a_phone
from tests.e2e.eyes import flaws, out_of_reach
from tests.e2e.fictional import PHONE, Session, fictional_answers, settled, visitor
from tests.e2e.gallery import AT_ONCE, SCREENS
from tests.e2e.screens import ARTEFACTS, DRAWN, chromium, on_top, picture

pytestmark = [pytest.mark.browser, pytest.mark.timeout(900), pytest.mark.slow(slice=9)]

SMALLEST: ViewportSize = {"width": 320, "height": 640}
# A phone whose owner asked the browser for letters half as large again.
LARGE_LETTERS = "--blink-settings=defaultFontSize=24"
# Of these the last press opens a dialog or a sheet.
SHEETS = {
    "de-nghi-sua",
    "ban-truoc",
    "thiet-bi",
    "bien-nhan",
    "cho-xem",
    "cham-diem",
    "ly-do-vang",
    "xem-viec",
    "thu-ky-ket-thuc",
    "phieu-theo-ten",
    "bi-dinh-chi",
}


async def opened(page: Page, label: str | re.Pattern[str], sheet: bool) -> None:
    """Presses a button or tab and waits for its lazily loaded panel or dialog."""
    top = on_top(page)
    button = top.get_by_role("button", name=label)
    await button.or_(top.get_by_role("tab", name=label)).first.click()
    if sheet:
        await page.locator("dialog[open]").wait_for()
    await settled(page)


OF_MEMBERS = {name for name, (path, *_) in SCREENS.items() if path.endswith("/phong")}


@pytest.mark.slow(slice=1)
@pytest.mark.parametrize(
    ("look", "names", "more"),
    [
        (on_a_phone, OF_MEMBERS, ()),
        (on_a_phone, SCREENS.keys() - OF_MEMBERS, ()),
        pytest.param(on_a_desk, SCREENS.keys(), (), marks=pytest.mark.slow(slice=2)),
        pytest.param(large, SCREENS.keys(), (LARGE_LETTERS,), marks=pytest.mark.slow(slice=3)),
    ],
    ids=["members-phone", "others-phone", "desk", "large"],
)
async def test_every_screen_fits_and_every_button_can_be_pressed(
    look: Callable[[Page, str], Awaitable[list[str]]], names: set[str], more: tuple[str, ...]
) -> None:
    ARTEFACTS.mkdir(parents=True, exist_ok=True)
    problems: list[str] = []
    free = asyncio.Semaphore(AT_ONCE)

    async def visit(browser: Browser, url: str, name: str, path: str, *presses: str) -> None:
        async with free, visitor(browser, url) as page:
            page.on("pageerror", lambda error: problems.append(f"{name}: {error}"))
            try:
                await page.goto(path)
                await settled(page)
                for label in presses:
                    await opened(page, label, name in SHEETS and label == presses[-1])
                problems.extend(await look(page, name))
            except Unfinished as error:  # the findings on all other screens are still wanted
                problems.append(f"{name}: {error}")

    with fictional_answers() as url:
        async with chromium(*more) as browser:
            await asyncio.gather(*(visit(browser, url, n, *SCREENS[n]) for n in sorted(names)))
    assert not problems, "\n".join(problems)


# What opens a dialog or a sheet in which nothing has been done yet.
OPENERS = {
    "nguoi-du": ("/phien/dang-vien-hop/phong", "Danh sách"),
    "tai-lieu": ("/phien/dang-vien-hop/phong", "Tài liệu"),
    "roi-hop": ("/phien/dang-vien-hop/phong", "Rời họp"),
    "viec-khac": ("/phien/thao-luan/chu-tri", "Việc khác"),
    "neu-noi-dung": ("/phien/thao-luan/chu-tri", "Việc khác", "Nêu nội dung biểu quyết"),
    "dang-vien": ("/dang-vien", "Sửa Lường Thị Sen"),
    "tra-lai": ("/ho-so/s1", "Trả lại để bổ sung"),
}


async def test_escape_closes_every_dialog_except_open_ballot() -> None:
    left: list[str] = []
    free = asyncio.Semaphore(AT_ONCE)

    async def visit(browser: Browser, url: str, name: str, path: str, *presses: str) -> None:
        async with free, visitor(browser, url) as page:
            await page.set_viewport_size(DESK)
            await page.goto(path)
            await settled(page)
            for label in presses:
                await opened(page, re.compile(f"^{label}"), label == presses[-1])
            await page.keyboard.press("Escape")
            try:
                await expect(page.locator("dialog[open]")).to_have_count(0)
            except AssertionError:
                left.append(f"{name}: it stays")

    with fictional_answers() as url:
        async with chromium() as browser:
            await asyncio.gather(*(visit(browser, url, n, *way) for n, way in OPENERS.items()))
            async with visitor(browser, url) as page:
                await page.goto("/phien/dang-vien-bieu-quyet/phong")
                await page.locator("dialog[open]").wait_for()
                await page.keyboard.press("Escape")
                await settled(page)
                assert await page.locator("dialog[open]").count(), "the vote was left undecided"
    assert not left, "\n".join(left)


async def test_landscape_phone_shows_speaker_and_controls() -> None:
    with fictional_answers() as url:
        async with chromium() as browser, visitor(browser, url) as page:
            await page.set_viewport_size({"width": 740, "height": 360})
            await page.goto("/phien/dang-vien-hop/phong")
            await settled(page)
            for name in ("Thôi xin", "Thêm"):
                button = page.get_by_role("button", name=re.compile(f"^{name}")).last
                await expect(button).to_be_in_viewport(ratio=1)
            await expect(page.get_by_text("Đang phát biểu")).to_be_in_viewport(ratio=1)


async def test_back_button_closes_dialog_then_asks_before_leaving_meeting() -> None:
    with fictional_answers() as url:
        async with chromium() as browser, visitor(browser, url) as page:
            await page.set_viewport_size(PHONE)
            room = "/phien/dang-vien-hop/phong"
            await page.goto(room)
            await opened(page, "Thêm", sheet=True)
            await opened(page, re.compile("^Danh sách"), sheet=True)
            await page.go_back()
            await expect(page.locator("dialog[open]")).to_have_count(0)
            await page.go_back()
            await page.get_by_role("dialog", name="Rời họp").get_by_text("Ở lại").click()
            await expect(page.locator("dialog[open]")).to_have_count(0)
            assert page.url.endswith(room)


# Which of the choices can be seen whole.
IN_SIGHT = """() => [...document.querySelectorAll('[role=radio]')].filter(each => {
  const {top, bottom, height} = each.getBoundingClientRect();
  return height && top >= 0 && bottom <= innerHeight;
}).length"""


@pytest.mark.parametrize("more", [(), (LARGE_LETTERS,)])
async def test_ballot_on_small_screen_shows_all_three_choices_or_button_to_them(
    more: tuple[str, ...],
) -> None:
    with fictional_answers() as url:
        async with chromium(*more) as browser:
            for size in (ZOOMED, PHONE, SMALLEST, SMALLEST | {"height": 400}):
                async with visitor(browser, url) as page:
                    await page.set_viewport_size(size)
                    await page.goto("/phien/dang-vien-bieu-quyet/phong")
                    await page.locator("dialog[open]").wait_for()
                    await settled(page)
                    if not await page.evaluate(IN_SIGHT):
                        assert await page.get_by_role("radio").count() == 0, size
                        leads = page.get_by_role("button", name="Chọn ý kiến")
                        await expect(leads).to_be_in_viewport(ratio=1)
                        await leads.click()
                        await page.get_by_role("radio").first.wait_for()
                    await page.evaluate(DRAWN)
                    assert await page.evaluate(IN_SIGHT) == 3, size


PLACES = """() => [...document.querySelectorAll('dialog .choice button')]
  .map(each => JSON.stringify(each.getBoundingClientRect()))"""


@pytest.mark.parametrize("scene", ["dang-vien-bieu-quyet", "dang-vien-phieu-du-thao"])
async def test_ballot_says_who_sees_vote_and_buttons_do_not_shift(scene: str) -> None:
    with fictional_answers() as url:
        async with chromium() as browser, visitor(browser, url) as page:
            await page.goto(f"/phien/{scene}/phong")
            await page.get_by_role("radio").first.wait_for()
            await settled(page)
            before = await page.evaluate(PLACES)
            assert len(before) == 4
            for choice in await page.get_by_role("radio").all():
                await choice.click()
                await expect(page.get_by_text("thì mọi người thấy")).to_be_in_viewport(ratio=1)
                assert await page.evaluate(PLACES) == before


async def test_ballot_offers_no_choices_when_draft_differs_from_motion() -> None:
    with fictional_answers() as url:
        async with chromium() as browser, visitor(browser, url) as page:
            session = Session(page)
            await session.enter("dang-vien-du-thao")
            await session.move_to(
                "dang-vien-phieu-du-thao", lambda view: view["drafts"][0].update(title="Khác")
            )
            ballot = page.get_by_role("dialog")
            await expect(ballot.get_by_text("khác bản đưa ra biểu quyết")).to_be_visible()
            await expect(ballot.get_by_role("radio")).to_have_count(0)
            await ballot.get_by_role("button", name="Đóng").click()
            await expect(ballot).to_have_count(0)


async def test_chosen_theme_applies_from_first_paint_but_not_in_print() -> None:
    dark, light = "rgb(27, 25, 22)", "rgb(251, 248, 242)"
    with fictional_answers() as url:
        async with chromium() as browser, visitor(browser, url) as page:
            body = page.locator("body")
            await page.goto("/tai-khoan")
            await expect(body).to_have_css("background-color", light)
            await page.get_by_label("Màu nền").select_option(label="Nền tối")
            await expect(body).to_have_css("background-color", dark)
            await page.emulate_media(media="print")
            await expect(body).to_have_css("background-color", light)
            await page.emulate_media(media="screen", color_scheme="dark")
            await page.get_by_label("Màu nền").select_option(label="Nền sáng")
            for module in await page.locator("script[type=module]").all():
                await page.route(f"**{await module.get_attribute('src')}", lambda way: way.abort())
            await page.reload()
            await expect(page.locator("#app")).to_be_empty()
            await expect(page.locator("html")).to_have_attribute("data-theme", "light")


# How much of the motion can be read now, and whether something says that it goes on.
SHOWN = """() => {
  const matter = document.querySelector('dialog h1');
  const {top, bottom, height} = matter.getBoundingClientRect();
  const at = y => document.elementFromPoint(matter.getBoundingClientRect().x + 9, y);
  if (!height) return 'nothing';
  if (matter.contains(at(top + 9)) && matter.contains(at(bottom - 9))) return 'all';
  const body = matter.closest('.body').getBoundingClientRect();
  return at(body.bottom - 9).textContent.startsWith('…') ? 'goes on' : 'cut';
}"""


@pytest.mark.parametrize("letters", ["100%", "140%", "200%"])
async def test_long_motion_on_ballot_is_never_truncated_without_indication(letters: str) -> None:
    """Enlarges the root font size, which triggers no media query."""
    with fictional_answers() as url:
        async with chromium() as browser:
            for size in (PHONE, SMALLEST, DESK):
                async with visitor(browser, url) as page:
                    await page.set_viewport_size(size)
                    await page.goto("/phien/dang-vien-viec-dai/phong")
                    await page.locator("dialog[open]").wait_for()
                    await page.add_style_tag(content=f"html {{ font-size: {letters} }}")
                    await settled(page)
                    first = await page.evaluate(SHOWN)
                    assert first in ("all", "goes on"), size
                    leads = page.get_by_role("button", name="Chọn ý kiến")
                    if await leads.count():
                        await leads.click()
                    else:
                        assert first == "all", size
                    await page.get_by_role("radio").first.click()
                    await settled(page)
                    assert await page.evaluate(SHOWN) in ("all", "nothing"), size
                    if await page.evaluate(SHOWN) == "nothing":
                        await page.get_by_role("button", name="Đọc lại việc cần").click()
                        await leads.wait_for()


async def test_accepting_altered_or_unchecked_dossier_shows_warning() -> None:
    """The primary button offers to return the dossier or to listen, never to accept."""
    with fictional_answers() as url:
        async with chromium() as browser:
            for size in (PHONE, DESK):
                for session, word, first in (
                    ("khong-toan-ven", "Hồ sơ: Có chỗ sai lệch", "Trả lại để bổ sung"),
                    ("chua-kiem-het", "Hồ sơ: Chưa kiểm được hết", "Nghe các điểm chính (3 phút)"),
                ):
                    async with visitor(browser, url) as page:
                        await page.set_viewport_size(size)
                        await page.goto(f"/ho-so/{session}")
                        await settled(page)
                        await expect(page.locator(".button.primary")).to_have_text(first)
                        await expect(page.get_by_text("Nguyên vẹn", exact=True)).to_have_count(0)
                        await page.get_by_role("tab", name="Bản ghi").click()
                        await opened(page, "Mở bản ghi", sheet=True)
                        await opened(page, "Xét báo cáo của chi bộ", sheet=False)
                        await expect(page.locator(".button.primary")).to_have_text(first)
                        await opened(page, "Chấp nhận hồ sơ", sheet=True)
                        dialog = page.get_by_role("dialog")
                        await expect(dialog.get_by_text(word)).to_be_visible()
                        await expect(dialog.get_by_role("listitem").first).to_be_visible()
                        await expect(dialog.locator(".primary")).to_have_text("Vẫn chấp nhận")
                        assert not [*await flaws(page), *await out_of_reach(page)]
                        await picture(page, f"g-{session}-{size['width']}")


# What a member reads above the one button of the moment.
MOMENTS = {
    "dang-vien-vao-muon": "Đồng chí chưa được tính là có mặt.",
    "dang-vien-vao-muon-bieu-quyet": "Đồng chí chưa được tính là có mặt.",
    "dang-vien-doc-bien-ban": "Thư ký đang đọc biên bản.",
    "dang-vien-da-nhat-tri": "Biên bản đã được thông qua. Chờ chủ trì bế mạc.",
}


async def test_member_status_line_matches_session_stage() -> None:
    with fictional_answers() as url:
        async with chromium() as browser:
            for session, status in MOMENTS.items():
                async with visitor(browser, url) as page:
                    await page.goto(f"/phien/{session}/phong")
                    await expect(page.locator(".foot .status")).to_have_text(status)


async def test_reading_minutes_status_disappears_once_minutes_are_agreed() -> None:
    with fictional_answers() as url:
        async with chromium() as browser, visitor(browser, url) as page:
            await page.goto("/phien/da-nhat-tri/thu-ky")
            await expect(page.get_by_text("Chờ chủ trì bế mạc")).to_be_visible()
            await expect(page.get_by_text(re.compile("đang đọc", re.I))).to_have_count(0)
            await page.goto("/phien/dang-vien-da-nhat-tri/phong")
            await expect(page.get_by_text("Đã thông qua biên bản")).to_be_visible()
            await expect(page.get_by_text(re.compile("đang đọc", re.I))).to_have_count(0)


async def test_notes_can_be_added_to_any_item_while_minutes_are_read() -> None:
    with fictional_answers() as url:
        async with chromium() as browser, visitor(browser, url) as page:
            await page.goto("/phien/doc-bien-ban/thu-ky")
            await opened(page, "Thêm việc khác", sheet=True)
            await opened(page, "Biên bản", sheet=False)
            places = page.get_by_label("Ghi cho mục")
            await expect(places.get_by_role("option")).to_have_count(8)
            for place in range(8):
                await places.select_option(index=place)
                await expect(page.get_by_role("textbox", name="Nội dung ghi chép")).to_be_editable()


async def test_room_labels_official_members_present_apart_from_total_present() -> None:
    with fictional_answers() as url:
        async with chromium() as browser, visitor(browser, url) as page:
            await page.goto("/phien/dang-vien-hop/phong")
            await page.set_viewport_size(DESK)
            await expect(page.get_by_text("Chính thức có mặt 12")).to_be_visible()
            people = page.get_by_role("button", name=re.compile("^Danh sách"))
            count = re.search(r"(\d+) có mặt", await people.inner_text())
            assert count, "those who may not vote are counted too"
            await people.click()
            await expect(page.get_by_text(f"Có mặt: {count[1]}")).to_be_visible()
