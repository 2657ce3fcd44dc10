"""Browser tests of uploads that are previewed first: Office files, and PDFs with doubts."""

import re
import shutil
from collections.abc import Iterator

import pytest
import typst
from playwright.async_api import Browser, expect

from tests.e2e.screens import ARTEFACTS, PHONE, Screen, chromium
from tests.server.documents.papers import unseen_samples as unseen
from tests.server.documents.papers.office_samples import SECRET, ole_file, word_file, workbook
from tests.server.documents.papers.report import report_pdf
from tests.support.stack import Stack

pytestmark = [pytest.mark.browser, pytest.mark.timeout(600), pytest.mark.slow(slice=13)]
CONVERSION = 240_000  # ms, at low priority on a busy machine


@pytest.fixture
def stack(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Stack]:
    running = Stack(tmp_path_factory.mktemp("office"))
    running.start()
    yield running
    shutil.copy(running.full_log, ARTEFACTS / "supervisor-office.log")
    running.stop()


async def drafting(stack: Stack, browser: Browser) -> Screen:
    chung = await Screen.open(stack, browser, "Lò Văn Chung", PHONE)
    await chung.sign_in()
    await chung.go_to("Buổi họp")
    await chung.press("Soạn buổi họp mới")
    await chung.page.get_by_label("Địa điểm").fill("Nhà văn hóa bản Nà Lúa")
    await chung.press("Lưu bản nháp")
    return chung


async def offer(screen: Screen, name: str, data: bytes, button: str = "Xem trước") -> None:
    chooser = screen.page.locator("section[aria-labelledby=documents-title] input[type=file]")
    await chooser.set_input_files({"name": name, "mimeType": "", "buffer": data})
    await screen.press(button)


async def test_office_files_are_previewed_then_published_or_discarded(stack: Stack) -> None:
    async with chromium() as browser:
        chung = await drafting(stack, browser)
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


def pdf_with_pictured_passage() -> bytes:
    """Builds a typed page in which one paragraph is drawn as outlines, without any text."""
    passage = "Hộ nghèo và hộ có người ốm đau dài ngày được miễn khoản đóng góp làm đường. " * 3
    size = "#set text(size: 14pt)\n#set super(typographic: false)\n"
    page = "#set page(width: 16cm, height: auto, margin: 4pt)\n"
    drawn = typst.compile((size + page + passage).encode(), format="svg")
    assert isinstance(drawn, bytes)
    typed = "Mỗi hộ góp năm ngày công để làm xong đường vào bản trước mùa mưa năm nay. " * 8
    source = f"{size}{typed}\n\n#image(bytes(sys.inputs.drawn))\n\nGiao chi ủy thực hiện."
    source += "#footnote[Báo cáo chi bộ hằng tháng.]"
    return typst.compile(source.encode(), sys_inputs={"drawn": drawn.decode()})


async def test_pdf_is_previewed_only_if_it_has_unseen_words_or_a_doubt(stack: Stack) -> None:
    async with chromium() as browser:
        chung = await drafting(stack, browser)
        await offer(chung, "Báo cáo.pdf", report_pdf(), "Gửi tài liệu")
        listed = chung.page.get_by_role("link", name="Báo cáo", exact=True)
        await expect(listed).to_be_visible(timeout=CONVERSION)

        await offer(chung, "Kỷ luật.pdf", unseen.signed(unseen.OVER_NAME), "Gửi tài liệu")
        cleaned = chung.page.get_by_role("dialog")
        await expect(cleaned).to_contain_text("Dong chi […] bi nhac nho", timeout=CONVERSION)
        await expect(cleaned).to_contain_text("chữ bị bôi đen")
        await expect(cleaned).to_contain_text("không còn chữ ký số")
        await chung.look("unseen-preview")
        await chung.press("Không gửi")

        await offer(chung, "Làm đường.pdf", pdf_with_pictured_passage(), "Gửi tài liệu")
        preview, picture = chung.page.get_by_role("dialog"), chung.page.locator("[data-doubt] img")
        await expect(preview).to_contain_text("1 chỗ cần đối chiếu", timeout=CONVERSION)
        await chung.press("Xem chỗ 1")
        await expect(picture).to_have_js_property("naturalWidth", 780)
        await expect(picture).to_be_in_viewport()
        await chung.look("doubt-preview")
        await preview.get_by_role("button", name="Gửi tài liệu").click()
        await expect(preview).to_have_count(0)
        await chung.press("Làm đường")
        await chung.page.get_by_role("note").scroll_into_view_if_needed()
        await expect(picture).to_have_js_property("naturalWidth", 780)
        await chung.page.get_by_text("Báo cáo chi bộ hằng tháng.").scroll_into_view_if_needed()
        await chung.sees("Chú thích")
        await chung.look("doubt-reader")
        assert chung.complaints == []
