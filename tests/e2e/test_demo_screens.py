"""Browser tests of what the demo shows at a URL: its past year, its sample and today's session."""

import asyncio
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta

import pytest
from playwright.async_api import Browser, Page, Response, expect
from playwright.async_api import TimeoutError as Unfinished

from server.base.times import VIETNAM
from server.demo import short_session
from server.demo.client import poll
from server.demo.neighbours import NEIGHBOURS
from server.demo.seed import CELL, items
from tests.e2e.demo_gallery import ADMINISTRATOR, OFFICER, SCREENS, SECRETARY
from tests.e2e.demo_visits import account_of, page_of
from tests.e2e.display_modes import in_every_mode
from tests.e2e.fictional import settled
from tests.e2e.gallery import AT_ONCE
from tests.e2e.screens import DESKTOP, chromium, on_top
from tests.e2e.translator import assert_translation_is_undone
from tests.support.stack import Stack

pytestmark = [pytest.mark.browser, pytest.mark.timeout(900), pytest.mark.slow(slice=17)]

SAMPLE_HELD = b"Ready. Open"
MEMBER_LIST = """Chi bộ,Họ và tên,Số điện thoại,Loại,Chức vụ,Dân tộc
Chi bộ bản Nà Lầu,Lò Văn Hặc,0900000201,Chính thức,Bí thư liên thôn,Thái
Chi bộ bản Nà Lầu,Cà Thị Ban,0900000202,Dự bị,,Thái
"""
# Each address below /cap-tren, the place that it marks, and a text of its content.
OFFICER_ADDRESSES = {
    "": ("Tháng này", "chi bộ đã báo cáo"),
    "/lich": ("Tháng này", "Lịch sinh hoạt"),
    "/chi-bo": ("Chi bộ", "Chi bộ bản Nà Lúa"),
    "/chi-bo/{cell}?phan=dang-vien": ("Chi bộ", "do chi bộ khai"),
    "/chi-bo/{cell}": ("Chi bộ", "Sinh hoạt thường kỳ"),
    "/so-lieu?ky={year}": ("Báo cáo", "Tải bảng Excel"),
    "/tong-hop?thang={month}": ("Báo cáo", "Tháng {month_shown}"),
    "/tong-hop/{body}?thang={month}": ("Báo cáo", "Tháng {month_shown}"),
    "/tong-hop/{body}/cells?thang={month}": ("Báo cáo", "Tháng {month_shown}"),
    "/bao-cao/{body}?thang={month}": ("Báo cáo", "tháng {month_shown}"),
    "/y-kien": ("Hộp thư", "Viết thông báo"),
}


@pytest.fixture(scope="module")
def demo(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Stack]:
    """The demo once its sample session has a verdict. It goes on signing the past months."""
    stack = Stack(tmp_path_factory.mktemp("demo"))
    stack.program += ("--tour",)
    try:
        stack.start()
        stack.wait(lambda: SAMPLE_HELD in stack.log.read_bytes(), 420)
        yield stack
    finally:
        stack.stop()


async def path_values(demo: Stack) -> dict[str, str]:
    """Finds the ids and dates that the paths name. The dates are those of the last past month."""
    async with account_of(demo, SECRETARY) as secretary, account_of(demo, OFFICER) as officer:
        sessions = (await secretary.get("/api/sessions"))["sessions"]
        sample = next(one for one in sessions if one["title"] == short_session.TITLE)
        convened = next(one for one in sessions if one["stage"] == "convened")
        path = f"/api/sessions/{convened['id']}"
        past = max(one["starts_at"] for one in sessions if one["mode"] == "in_room")
        held = datetime.fromisoformat(past).astimezone(VIETNAM)
        register = await poll(
            lambda: officer.get("/api/officer/register"),
            lambda listed: len(listed["cells"]) > len(NEIGHBOURS),
        )
        cell = next(one for one in register["cells"] if one["name"] == CELL["name"])
        return {
            "sample": sample["id"],
            "convened": convened["id"],
            "paper": (await secretary.get(path))["documents"][0]["id"],
            "item": (await secretary.get(f"{path}/drafts"))["drafts"][0]["item_id"],
            "year": f"{held:%Y}",
            "month": f"{held:%Y-%m}",
            "month_shown": f"{held:%m/%Y}",
            "cell": f"{cell['peer_id']}/{cell['cell_id']}",
            "body": (await officer.get("/api/officer/own-bodies"))["bodies"][0]["id"],
        }


async def add_draft_session(demo: Stack) -> str:
    starts = datetime.now(UTC) + timedelta(days=30)
    async with account_of(demo, SECRETARY) as secretary:
        draft = await secretary.post(
            f"/api/cells/{secretary.me['cell_id']}/sessions",
            title="Sinh hoạt chuyên đề về chuyển đổi số trong nông nghiệp",
            starts_at=starts.isoformat(),
            place="Nhà văn hóa bản",
            mode="hybrid",
            items=items(starts.date())[:4],
        )
    return str(draft["id"])


async def start_onboarding(demo: Stack) -> None:
    """Adds a member who is not invited yet, and has a list checked."""
    async with account_of(demo, ADMINISTRATOR) as admin:
        cell = await admin.post("/api/cells", **CELL | {"name": "Chi bộ bản Pú Nhung", "code": ""})
        member = {"name": "Vì Văn Đôi", "phone": "0900000203", "kind": "official"}
        await admin.post(f"/api/cells/{cell['id']}/members", **member)
        files = {"file": ("Danh sách đảng viên.csv", MEMBER_LIST.encode())}
        await admin.request("POST", "/api/admin/list", files=files)


async def show(page: Page, path: str, text: str, *steps: str | tuple[str, str]) -> None:
    await page.goto(path)
    await settled(page)
    for step in steps:
        if isinstance(step, str):
            await on_top(page).get_by_role("button", name=step).first.click()
        else:
            await on_top(page).get_by_label(step[0]).fill(step[1])
    await expect(on_top(page).get_by_text(text).locator("visible=true").first).to_be_visible()


async def test_every_screen_fits_and_every_button_can_be_pressed(demo: Stack) -> None:
    values = await path_values(demo) | {"draft": await add_draft_session(demo)}
    await start_onboarding(demo)
    problems: list[str] = []
    free = asyncio.Semaphore(AT_ONCE)

    async def visit(browser: Browser, name: str) -> None:
        person, path, text, *steps = SCREENS[name]

        def note_refusal(response: Response) -> None:
            if person and response.status >= 400:
                problems.append(f"{name}: {response.status} from {response.url}")

        async with free, page_of(browser, demo, person) as page:
            page.on("pageerror", lambda error: problems.append(f"{name}: {error}"))
            page.on("response", note_refusal)
            try:
                await show(page, path.format_map(values), text, *steps)
                problems.extend(await in_every_mode(page, name))
                if path.startswith("/phien/"):
                    await assert_translation_is_undone(page)
            except (Unfinished, AssertionError) as error:  # the other findings are still wanted
                problems.append(f"{name}: {error}")

    async with chromium() as browser:
        await asyncio.gather(*(visit(browser, name) for name in SCREENS))
    assert not problems, "\n".join(problems)


async def test_officers_addresses_lead_to_their_place(demo: Stack) -> None:
    values = await path_values(demo)
    async with chromium() as browser, page_of(browser, demo, OFFICER) as page:
        await page.set_viewport_size(DESKTOP)
        marked = page.get_by_role("banner").locator("a[aria-current]")
        for address, (place, text) in OFFICER_ADDRESSES.items():
            await page.goto(f"/cap-tren{address.format_map(values)}")
            await expect(marked).to_contain_text(place)
            await expect(page.get_by_text(text.format_map(values)).first).to_be_visible()


async def test_members_record_is_corrected_where_it_is_read(demo: Stack) -> None:
    async with account_of(demo, SECRETARY) as secretary:
        listed = await secretary.get(f"/api/cells/{secretary.me['cell_id']}/members")
    async with chromium() as browser, page_of(browser, demo, SECRETARY) as page:
        await page.goto(f"/dang-vien/{listed['members'][-1]['id']}")
        await page.get_by_role("button", name="Sửa thông tin").click()
        await expect(page.get_by_role("dialog").get_by_label("Ngày vào Đảng")).to_be_editable()


async def test_only_changed_document_numbers_are_sent(demo: Stack) -> None:
    async with chromium() as browser, page_of(browser, demo, SECRETARY) as page:
        await page.goto("/van-ban")
        await page.get_by_role("link", name="Số văn bản").click()
        await page.get_by_label("Biên bản").fill("23")
        await expect(page.get_by_text("Số 24-BB/CB")).to_be_visible()
        async with page.expect_request(lambda request: request.method == "POST") as sent:
            await page.get_by_role("button", name="Lưu").click()
        assert (await sent.value).post_data_json == {"last": {"minutes": 23}}
