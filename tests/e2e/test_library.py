"""Browser test of a notice's files: sending, finding and reading them."""

import pytest
import typst
from playwright.async_api import expect

from server.documents.papers import office
from server.documents.papers.jobs import PaperTextJob
from server.store.database import Connection
from server.store.tables.people import role
from tests.e2e.enrolling import enter_cell
from tests.e2e.screens import DESKTOP, PHONE, chromium
from tests.e2e.seating import seated
from tests.server.documents.papers.office_samples import word_file
from tests.support.correspondence import of_cell
from tests.support.installations import Pair
from tests.support.peers import cell_side, committee, pair

__all__ = ["cell_side", "committee", "pair"]
pytestmark = [pytest.mark.browser, pytest.mark.slow(slice=9)]


async def test_member_finds_and_reads_the_files_of_a_notice(pair: Pair, monkeypatch) -> None:
    below = pair[0]
    await below.services.database.write(enter_cell)
    clients = await of_cell(below, "secretary"), await of_cell(below, "member")
    await below.services.database.write(Connection.execute, role.delete().filter_by(role="member"))
    files = {
        "Kế hoạch.pdf": typst.compile("#lorem(200) #pagebreak() Nạo vét mương thủy lợi".encode()),
        "Báo cáo.docx": word_file("Chi bộ bàn việc làm đường."),
    }

    async def without_libreoffice(*_: object) -> None:
        raise office.CannotConvert("office_broken")

    monkeypatch.setattr(office, "convert", without_libreoffice)
    async with chromium() as browser:
        leader = await seated(browser, clients[0], DESKTOP)
        reader = await seated(browser, clients[1], PHONE)
        await leader.page.goto("/thong-bao/gui")
        await leader.press("Viết thông báo")
        await leader.page.get_by_label("Tiêu đề").fill("Học nghị quyết")
        for name, data in files.items():
            async with leader.page.expect_response("**/notice-*s", timeout=120_000):
                file = {"name": name, "mimeType": "application/octet-stream", "buffer": data}
                await leader.page.locator("[type=file]").set_input_files(file)
            await leader.sees("Kế hoạch.pdf")
        await leader.press("Kèm vào thông báo")
        await expect(leader.page.get_by_role("button", name="Bỏ tệp")).to_have_count(2)
        await leader.look("library-write")
        await leader.press("Gửi thông báo")
        await leader.sees("Đã gửi thông báo.")
        await PaperTextJob(below.services).run()

        await reader.page.goto("/thong-bao")
        await reader.page.get_by_text("Học nghị quyết").click()
        await reader.sees("Báo cáo")
        await reader.look("library-notice")
        await reader.page.goto("/tim-kiem")
        await reader.page.get_by_label("Từ cần tìm").fill("thuy loi")
        await reader.page.keyboard.press("Enter")
        async with reader.page.expect_response("**/read"):
            await reader.page.get_by_role("link", name="Học nghị quyết").click()
        await expect(reader.page.get_by_text("Nạo vét mương")).to_be_in_viewport()
        await reader.page.get_by_role("link", name="Quay lại").click()
        await expect(reader.page.get_by_role("link", name="Kế hoạch")).to_contain_text("1/2")
        await reader.look("library-papers")
        await leader.page.get_by_text("Học nghị quyết").click()
        await leader.look("library-sent")
        for screen in (leader, reader):
            assert screen.troubles + screen.complaints == []
