"""Browser test of first-time setup, from the administrator's link to drafting a session."""

import re
from contextlib import AsyncExitStack, closing
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pypdfium2
import pytest
from playwright.async_api import FilePayload, Page, expect

from server.app import build_services
from server.config import Config
from server.ops.backup.schedule import record_outcome
from server.store.database import Database
from tests.e2e.first_steps import empty, enter, press, well_made, work_on_list
from tests.e2e.screens import ARTEFACTS, PATIENCE, chromium
from tests.support.installations import send_once
from tests.support.settings import settings

pytestmark = [pytest.mark.browser, pytest.mark.timeout(600)]

LIST = """Chi bộ;Họ và tên;Số điện thoại;Chức vụ;Loại
Chi bộ bản Pú Nhung;Lò Văn Chung;0900000202;Bí thư;CT
Chi bộ bản Pú Nhung;Hà Thị Mến;0900000205;Phó bí thư;CT
Chi bộ bản Pú Nhung;Cà Văn Bình;0900000206;;CT
Chi bộ bản Pú Nhung;Lường Thị Sen;0900000207;;CT
Chi bộ bản Pú Nhung;Giàng A Páo;;;CT
Chi bộ bản Pú Nhung;Hà Thị Lan;0900000208;;DB"""


def steps(page: Page) -> Any:
    return page.get_by_role("region", name="Việc tiếp theo")


async def press_red(page: Page, name: str) -> None:
    """Presses the page's only red button, which must have this name."""
    red = page.locator(".button.primary:visible")
    await expect(red).to_have_text(name)
    await red.click()


async def shown_link(page: Page) -> str:
    link = await page.get_by_text("/mot-lan#").first.inner_text()
    return "#" + link.partition("#")[2]


async def import_list(page: Page, folder: Path) -> None:
    await expect(steps(page).locator("ol > li")).to_have_count(6)
    await expect(steps(page)).to_contain_text("Nhập danh sách trước")
    await well_made(page, "first-steps-administrator")
    file: FilePayload = {"name": "danh-sach.csv", "mimeType": "text/csv", "buffer": LIST.encode()}
    await page.get_by_label("Chọn tệp").set_input_files(file)
    await work_on_list(page, folder)
    await expect(steps(page)).to_contain_text("5 chính thức, 1 dự bị")
    await expect(steps(page)).to_contain_text("Hà Thị Mến")
    await well_made(page, "first-steps-list")
    await press_red(page, "Nhập danh sách")
    await work_on_list(page, folder)


async def pair(cell: Page, committee: Page, address: str) -> None:
    await press_red(committee, "Tạo mã ghép")
    code = await committee.locator(".code").inner_text()
    await cell.get_by_label("Địa chỉ máy chủ bên kia").fill(address)
    await cell.get_by_label("Mã ghép bên kia đọc cho").fill(code)
    await press_red(cell, "Ghép")
    await press(cell, "Đúng, xác nhận")
    await press_red(committee, "Hai mã đối chiếu khớp: xác nhận")
    await press(committee, "Đúng, xác nhận")


async def name_committee(page: Page) -> None:
    """No worker runs here, which would take the name from the committee."""
    await press_red(page, "Ghi tên")
    await page.get_by_role("button", name="Sửa").first.click()
    await page.get_by_label("Cấp ủy cấp trên").fill("Đảng ủy xã Pú Nhung")
    await press(page, "Lưu")
    await page.get_by_role("tab", name="Bắt đầu").click()


async def appoint(page: Page, button: str, name: str, phone: str) -> str:
    """Adds an officer or administrator, and returns their link."""
    await press(page, button)
    await page.get_by_label("Họ và tên").fill(name)
    await page.get_by_label("Số điện thoại").fill(phone)
    await press(page, "Lưu")
    await expect(steps(page)).to_contain_text(f"Gửi riêng cho đồng chí {name}")
    return await shown_link(page)


async def invite_members(leader: Page) -> str:
    """Sends one link through Zalo and prints the other invitations. Returns that link."""
    await press_red(leader, "Mời đảng viên")
    await expect(leader.get_by_text("Cần 3, còn thiếu 3")).to_be_visible()
    await press_red(leader, "Mời đồng chí Bình qua Zalo")
    link = await shown_link(leader)
    await well_made(leader, "who-is-in")
    await leader.set_viewport_size({"width": 360, "height": 740})
    red = await leader.locator(".button.primary:visible").bounding_box()
    assert red is not None
    assert red["width"] > 300
    await leader.evaluate("() => { window.print = () => { document.title = 'printed'; }; }")
    await press(leader, "In 3 lời mời kèm thẻ")
    await expect(leader).to_have_title("printed")
    paper = await leader.pdf(prefer_css_page_size=True)
    (ARTEFACTS / "invitations.pdf").write_bytes(paper)
    sheets = [sheet.get_textpage().get_text_bounded() for sheet in pypdfium2.PdfDocument(paper)]
    assert [len(re.findall(r"\d \d{3} \d{3}\s", sheet + " ")) >= 30 for sheet in sheets] == [
        True
    ] * 3
    await expect(leader.locator(".printed .qr svg")).to_have_count(3)
    await press_red(leader, "Về Tháng này")
    return link


async def enter_reasons(leader: Page) -> None:
    await press_red(leader, "Ghi lý do")
    for name in ("Lò Văn Chung", "Hà Thị Mến", "Cà Văn Bình", "Lường Thị Sen"):
        await leader.get_by_label(name, exact=True).select_option("work_far_from_home")
    await well_made(leader, "first-steps-reasons")
    await press(leader, "Lưu")
    await expect(steps(leader).get_by_role("listitem").nth(1)).to_have_class(re.compile("done"))
    await expect(leader.locator(".button.primary:visible")).to_have_text(
        re.compile("Chuẩn bị|Soạn")
    )


async def greet_committee(folder: Path) -> None:
    """Sends the first signed request, as the cell's worker would."""
    services = build_services(Config.load(settings(folder)))
    with closing(services.database):
        await send_once(services, "formats")


async def record_backup(folder: Path) -> None:
    with closing(Database(Config.load(settings(folder)).database_url)) as database:
        await database.write(record_outcome, "", datetime.now(UTC))


async def test_setup_steps_lead_from_empty_installation_to_first_session(tmp_path: Path) -> None:
    async with AsyncExitStack() as stack:
        cell, link = await stack.enter_async_context(empty(tmp_path / "cell"))
        above, its_link = await stack.enter_async_context(
            empty(tmp_path / "above", CHIBO_KIND="committee", CHIBO_NAME="Đảng ủy xã Pú Nhung")
        )
        browser = await stack.enter_async_context(chromium())

        page = await enter(browser, cell, link, "Cầm Thị Vân", "0900000201")
        other = await enter(browser, above, its_link, "Điêu Văn Phong", "0900000203")
        await import_list(page, tmp_path / "cell")
        await pair(page, other, above)
        await appoint(other, "Thêm cán bộ", "Điêu Chính Quyết", "0900000204")
        await well_made(other, "first-steps-committee")

        await expect(steps(page)).to_contain_text("Đang chờ cán bộ cấp trên xác nhận quy định")
        await name_committee(page)
        await expect(page.locator(".button.primary:visible")).to_have_text("Thêm người")
        await expect(steps(page)).to_contain_text("Chạy sudo chibo setup", timeout=PATIENCE)
        await press(page, "Mời đồng chí Lò Văn Chung")
        own = await shown_link(page)
        await well_made(page, "first-steps-leaders")
        await press(page, "Mời đồng chí Hà Thị Mến")
        await expect(steps(page)).to_contain_text("Gửi riêng cho đồng chí Hà Thị Mến")
        await enter(browser, cell, await shown_link(page), "Hà Thị Mến", "0900000205")
        leader = await enter(browser, cell, own, "Lò Văn Chung", "0900000202")
        await expect(steps(leader)).to_contain_text("Đang chờ cán bộ cấp trên gửi văn bản")
        await well_made(leader, "first-steps-secretary")
        link = await invite_members(leader)
        await enter_reasons(leader)
        await enter(browser, cell, link, "Cà Văn Bình", "0900000206")
        await press(leader, "Ai đã vào được?")
        row = leader.get_by_role("listitem").filter(has_text="Cà Văn Bình")
        await expect(row).to_contain_text(re.compile("Đã vào.*Chưa thử.*Đăng ký cấp trên: Chưa"))
        await well_made(leader, "who-is-in-later")
        await press(leader, "Giúp đảng viên vào lại")
        await expect(leader.get_by_role("dialog")).to_contain_text("Cà Văn Bình")

        await record_backup(tmp_path / "cell")
        await greet_committee(tmp_path / "cell")
        await page.reload()
        second = await appoint(page, "Thêm người", "Lò Thị Hoa", "0900000209")
        await enter(browser, cell, second, "Lò Thị Hoa", "0900000209")
        await expect(page.get_by_role("link", name="Danh sách đảng viên")).to_be_visible(
            timeout=PATIENCE
        )
        await expect(page.get_by_role("tab", name="Bắt đầu")).to_have_count(0)


def twenty_members(first: int) -> str:
    given = (
        "An Bình Cúc Dũng Em Giang Hoa Khoa Lan Minh Nga Oanh Phúc Quân Sơn Tâm Uyên Vân Xuân Yến"
    )
    family = "Lò Văn" if first else "Cà Văn"
    return "".join(
        f"\nChi bộ bản Pú Nhung;{family} {name};09120000{n:02};{'' if n else 'Bí thư'};CT"
        for n, name in enumerate(given.split(), first)
    )


async def import_twenty(page: Page, folder: Path, first: int) -> None:
    text = LIST.splitlines()[0] + twenty_members(first)
    file: FilePayload = {"name": "danh-sach.csv", "mimeType": "text/csv", "buffer": text.encode()}
    await page.get_by_label("Chọn tệp").set_input_files(file)
    await work_on_list(page, folder)
    await expect(page.get_by_role("main")).to_contain_text(re.compile(r"20\s*đảng viên mới"))
    await well_made(page, f"twenty-from-{first}")
    await press_red(page, "Nhập danh sách")
    await work_on_list(page, folder)


async def test_administrator_and_secretary_use_the_same_importer(tmp_path: Path) -> None:
    async with empty(tmp_path) as (cell, link), chromium() as browser:
        page = await enter(browser, cell, link, "Cầm Thị Vân", "0900000201")
        await import_twenty(page, tmp_path, first=0)
        await press(page, "Mời đồng chí Cà Văn An")
        leader = await enter(browser, cell, await shown_link(page), "Cà Văn An", "")
        await leader.goto(f"{cell}/dang-vien")
        await press(leader, "Nhập từ bảng tính")
        await import_twenty(leader, tmp_path, first=20)
        await press_red(leader, "Mời đăng nhập")
        await expect(leader.get_by_role("listitem").filter(has_text=" Văn ")).to_have_count(40)


async def test_unnamed_committee_is_not_offered_pairing(tmp_path: Path) -> None:
    async with empty(tmp_path, CHIBO_KIND="committee") as (above, link), chromium() as browser:
        page = await enter(browser, above, link, "Điêu Văn Phong", "0900000203")
        await expect(steps(page)).to_contain_text("Ghi tên cấp ủy trước")
        await expect(page.get_by_role("button", name="Tạo mã ghép")).to_have_count(0)
        await well_made(page, "first-steps-unnamed")
