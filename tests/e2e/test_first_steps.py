"""Browser test of first-time setup, from the administrator's link to drafting a session."""

import re
from contextlib import AsyncExitStack
from pathlib import Path
from typing import Any

import pypdfium2
from playwright.async_api import Page, expect

from tests.e2e.first_steps import empty, enter, press, well_made
from tests.e2e.screens import ARTEFACTS, chromium, go_to


def steps(page: Page) -> Any:
    return page.get_by_role("region", name="Việc tiếp theo")


async def test_setup_steps_lead_from_empty_installation_to_first_session(tmp_path: Path) -> None:
    async with AsyncExitStack() as stack:
        cell, link = await stack.enter_async_context(empty(tmp_path / "cell"))
        above, its_link = await stack.enter_async_context(
            empty(tmp_path / "above", CHIBO_KIND="committee")
        )
        browser = await stack.enter_async_context(chromium())

        page = await enter(browser, cell, link, "Cầm Thị Vân", "0900000201")
        await expect(steps(page).get_by_role("listitem")).to_have_count(5)
        await well_made(page, "first-steps-administrator")
        await press(page, "Thêm")
        await page.get_by_label("Tên chi bộ").fill("Chi bộ bản Pú Nhung")
        await page.get_by_label("Cấp ủy cấp trên").fill("Đảng ủy xã Pú Nhung")
        await press(page, "Lưu", "Mở danh sách")
        await expect(page.get_by_role("heading", level=1)).to_have_text("Chi bộ bản Pú Nhung")
        await expect(page.get_by_role("link", name="Đảng phí")).to_have_count(0)
        await press(page, "Thêm đồng chí")
        await page.get_by_label("Họ và tên").fill("Lò Văn Chung")
        await page.get_by_label("Số điện thoại", exact=True).fill("0900000202")
        await press(page, "Lưu", "Chi bộ", "Ghi chức vụ", "Đổi chức vụ Lò Văn Chung")
        await page.get_by_label("Bí thư", exact=True).check()
        await press(page, "Lưu", "Đóng", "Tạo đường dẫn mời")
        invitation = await page.get_by_text("/mot-lan#").inner_text()
        await press(page, "Xong")

        other = await enter(browser, above, its_link, "Điêu Văn Phong", "0900000203")
        await expect(steps(other)).to_contain_text("Thêm cán bộ cấp trên")
        await press(other, "Thêm")
        await other.get_by_label("Họ và tên").fill("Điêu Chính Quyết")
        await other.get_by_label("Số điện thoại").fill("0900000204")
        await press(other, "Lưu")
        await expect(other.get_by_text("/mot-lan#")).to_be_visible()
        await press(other, "Xong")
        await press(other, "Ghép máy chủ", "Tạo mã ghép")
        code = await other.locator(".code").inner_text()
        await press(page, "Ghép máy chủ")
        await page.get_by_label("Địa chỉ máy chủ bên kia").fill(above)
        await page.get_by_label("Mã ghép bên kia đọc cho").fill(code)
        await press(page, "Ghép", "Đúng, xác nhận")
        await expect(page.get_by_text("Đã xác nhận")).to_be_visible()

        own = "#" + invitation.partition("#")[2]
        leader = await enter(browser, cell, own, "Lò Văn Chung", "0900000202")
        await expect(steps(leader).get_by_role("listitem")).to_have_count(4)
        await well_made(leader, "first-steps-secretary")
        await press(leader, "Ghi văn bản")
        await press(leader, "Thêm văn bản")
        await leader.get_by_label("Số văn bản").fill("12-CV/ĐU")
        await leader.get_by_label("Ngày ban hành").fill("01/01/2026")
        await leader.get_by_label("Có hiệu lực đến hết ngày").fill("31/12/2099")
        await leader.get_by_label("Có hiệu lực đến hết ngày").press("Enter")
        await expect(leader.get_by_role("listitem").filter(has_text="12-CV/ĐU")).to_be_visible()
        await press(leader, "Tháng này")
        await expect(steps(leader).get_by_role("listitem").first).to_have_class(re.compile("done"))
        await expect(steps(leader)).to_contain_text("Đã ghi 0, cần 1 đồng chí")
        await press(leader, "Đảng viên")
        await press(leader, "Sửa Lò Văn Chung", "Cấp thẻ mã")
        card = leader.get_by_role("dialog", name="Thẻ mã của đồng chí Lò Văn Chung")
        await expect(card.get_by_role("listitem")).to_have_count(30)
        codes = await card.locator("li b").all_inner_texts()
        (ARTEFACTS / "card.pdf").write_bytes(paper := await leader.pdf(prefer_css_page_size=True))
        (sheet,) = pypdfium2.PdfDocument(paper)
        printed = sheet.get_textpage().get_text_bounded().replace(" ", "")
        assert all(code in printed for code in codes)
        await press(leader, "Xong", "Tháng này", "Soạn buổi họp")
        await expect(leader.get_by_label("Tên buổi họp")).to_be_visible()

        # All is done, and the way is gone.
        await go_to(page, "Chi bộ")
        await expect(page.get_by_role("link", name="Danh sách đảng viên")).to_be_visible()
        await expect(steps(page)).to_have_count(0)
