"""Browser test of uploading Office files, which are previewed before publishing."""

import re
import shutil
from collections.abc import Iterator

import pytest
from playwright.async_api import expect

from tests.e2e.screens import ARTEFACTS, PHONE, Screen, chromium
from tests.server.documents.papers.office_samples import SECRET, ole_file, word_file, workbook
from tests.support.stack import Stack

pytestmark = [pytest.mark.browser, pytest.mark.timeout(600)]
CONVERSION = 240_000  # ms, at low priority on a busy machine


@pytest.fixture
def stack(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Stack]:
    ARTEFACTS.mkdir(parents=True, exist_ok=True)
    running = Stack(tmp_path_factory.mktemp("office"))
    running.start()
    yield running
    shutil.copy(running.full_log, ARTEFACTS / "supervisor-office.log")
    running.stop()


async def offer(screen: Screen, name: str, data: bytes) -> None:
    chooser = screen.page.locator("section[aria-labelledby=documents-title] input[type=file]")
    await chooser.set_input_files({"name": name, "mimeType": "", "buffer": data})
    await screen.press("Xem trước")


async def test_office_files_are_previewed_then_published_or_discarded(stack: Stack) -> None:
    async with chromium() as browser:
        chung = await Screen.open(stack, browser, "Lò Văn Chung", PHONE)
        await chung.sign_in()
        await chung.go_to("Buổi họp")
        await chung.press("Soạn buổi họp mới")
        await chung.page.get_by_label("Địa điểm").fill("Nhà văn hóa bản Nà Lúa")
        await chung.press("Lưu bản nháp")
        preview = chung.page.get_by_role("dialog")

        await offer(chung, "Khóa.docx", ole_file({"EncryptedPackage": b""}))
        await expect(chung.page.get_by_role("alert")).to_contain_text(
            "mật khẩu", timeout=CONVERSION
        )

        await offer(chung, "Đảng phí.xlsx", workbook())
        await chung.sees("Đang xử lý tài liệu")
        await expect(preview).to_contain_text("Lò Văn An", timeout=CONVERSION)
        await expect(preview).to_contain_text("trang tính ẩn")
        await chung.look("office-sheet")
        async with chung.page.expect_response("**/api/previews/*"):
            await chung.press("Không gửi")
        assert not list(stack.data.rglob("preview.json"))

        await offer(chung, "Báo cáo tháng mười.docx", word_file())
        await expect(preview).to_contain_text("Mỗi người góp năm nghìn đồng.", timeout=CONVERSION)
        left_out = "Đã bỏ: nhận xét bên lề; chữ đã xóa khi sửa bản thảo; chữ ẩn"
        await expect(preview).to_contain_text(left_out)
        await expect(preview).not_to_contain_text(SECRET)
        await expect(preview.get_by_role("button", name="Gửi tài liệu")).to_be_in_viewport(ratio=1)
        await chung.look("office-preview")
        await preview.get_by_role("button", name="Ảnh trang").click()
        await expect(preview.get_by_role("img", name=re.compile("Báo cáo"))).to_have_js_property(
            "naturalWidth", 780
        )
        await chung.look("office-preview-page")
        await preview.get_by_role("button", name="Gửi tài liệu").click()
        await expect(preview).to_have_count(0)
        await chung.look("office-published")
        await expect(chung.button("Đảng phí")).to_have_count(0)
        await chung.press("Báo cáo tháng mười")
        await chung.sees("Đảng viên gương mẫu")
        assert chung.complaints == []
