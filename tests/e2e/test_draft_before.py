"""Before the session: the secretary writes the draft; a member replies, reads and comments."""

import io
import re
from datetime import UTC, datetime, timedelta

import docx
import pytest
from PIL import Image
from playwright.async_api import expect

from server.demo.seed import put
from tests.e2e.meeting import CHAIR, SEN
from tests.e2e.screens import DESKTOP, PHONE, Screen, chromium
from tests.support.stack import Stack

pytestmark = [pytest.mark.browser, pytest.mark.timeout(400), pytest.mark.slow(slice=10)]

PIPE, LEVY = "Lắp xong 400 m ống nước.", "Mỗi đảng viên góp 500.000 đồng làm đường ống."
VISITS, COMMENT = "Thăm 6 hộ khó khăn.", "Nhiều hộ không có tiền, xin góp ngày công."
PASTED = f"""ĐẢNG BỘ XÃ MƯỜNG THA\tĐẢNG CỘNG SẢN VIỆT NAM
NGHỊ QUYẾT
Về nước sạch
1/ {PIPE}
2/ {LEVY}
Nhiệm vụ\tPhụ trách\tNgười thực hiện\tThời hạn
Mua ống nước\tLò Văn Chung\tĐ/c Mến\tThường xuyên
Nơi nhận:
- Lưu chi bộ.
"""
REPORT = {"kind": "report", "title": "Báo cáo tháng", "minutes": 90}


async def import_file_with_picture(chair: Screen) -> None:
    document, picture, data = docx.Document(), io.BytesIO(), io.BytesIO()
    Image.new("L", (300, 200)).save(picture, "PNG")
    document.add_paragraph("Điều 1. Mức góp theo bảng sau:")
    document.add_picture(picture)
    document.add_paragraph(f"Điều 2. {PIPE}")
    document.save(data)
    await chair.page.locator("input[type=file]").set_input_files(
        {"name": "nq.docx", "mimeType": "application/octet-stream", "buffer": data.getvalue()}
    )
    await expect(chair.page.locator(".part [data-doubt]")).to_have_count(1, timeout=240_000)
    await chair.sees("Có 1 chỗ cần so với bản gốc")
    await chair.sees("Đoạn 1 Điều 1 còn thiếu so với bản gốc")
    await chair.page.get_by_role("textbox", name="Điều 2").click()
    await chair.page.get_by_label("Số", exact=True).fill("Điều 3.")
    await expect(chair.page.get_by_role("textbox", name="Điều 3")).to_have_value(PIPE)
    await chair.look("draft-doubt")


async def write(chair: Screen) -> None:
    await chair.press("Soạn dự thảo")
    await chair.sees("Mẫu nghị quyết tháng")
    await chair.look("draft-start")
    await import_file_with_picture(chair)
    await chair.press("Lấy nội dung khác")
    await chair.press("Dán văn bản")
    await chair.page.get_by_label("Nội dung nghị quyết").fill(PASTED)
    await chair.press("Đưa vào dự thảo")
    assignee = chair.page.get_by_role("group", name="Việc 1", exact=True).get_by_role("combobox")
    await expect(assignee).to_have_value("")
    await chair.page.get_by_role("radio", name="Người thực hiện").check()
    await expect(assignee.locator(":checked")).to_have_text("Hà Thị Mến")
    second = chair.page.get_by_role("textbox", name="Điểm 2")
    await second.press("Control+End")
    await second.press("Enter")
    await chair.page.keyboard.type(VISITS)
    await chair.press("Lên")
    await chair.page.get_by_role("textbox", name="Điểm 1").click()
    await chair.press("Xóa")
    await chair.press("Lấy lại")
    chair.page.once("dialog", lambda question: question.accept())
    await chair.page.reload()
    for number, words in enumerate((PIPE, VISITS, LEVY), 1):
        await expect(chair.page.get_by_role("textbox", name=f"Điểm {number}")).to_have_value(words)
    await chair.sees("Lưu chi bộ")
    await chair.sees("được hiểu là đồng chí Hà Thị Mến")
    await chair.look("draft-imported")
    await chair.press("Lưu dự thảo")
    await chair.press("Về trang chuẩn bị")
    await chair.sees("Nghị quyết về nước sạch")
    await expect(chair.page.get_by_text("Mục 2", exact=True)).to_be_visible()  # on its card
    await chair.look("draft-prepared")


async def reply_read_and_comment(sen: Screen) -> None:
    red = sen.page.locator(".button.primary")
    await expect(red).to_have_text("Tôi sẽ dự")
    await sen.look("home-reply")
    await sen.press("Xin vắng")
    await sen.page.get_by_label("Lý do vắng").fill("Đi viện")
    await sen.press("Gửi báo vắng")
    await sen.sees("Đồng chí đã báo vắng: Đi viện")
    await expect(red).to_have_text("Đọc dự thảo nghị quyết")
    await sen.look("home-read")
    await red.click()
    await sen.page.get_by_text(LEVY).tap()
    await sen.page.get_by_label("Ý kiến của đồng chí").fill(COMMENT)
    await sen.sees("Chỉ bí thư, phó bí thư, chủ trì và thư ký thấy")
    await sen.look("draft-commenting")
    await sen.press("Gửi góp ý")
    await sen.sees("Góp ý của đồng chí")
    await sen.look("draft-read")
    await sen.press("Quay lại")
    await sen.sees("mời đọc và góp ý")
    await sen.look("summons-with-draft")
    await sen.go_to("Tháng này")
    await sen.sees("Dự thảo nghị quyết")
    await expect(red).to_have_count(0)


async def test_pasted_draft_resolution_is_commented_on_and_revised(stack: Stack) -> None:
    account = await stack.account(CHAIR)
    (today,) = (await account.get("/api/sessions"))["sessions"]
    starts = (datetime.now(UTC) + timedelta(days=8)).isoformat()
    body = {"title": "Sinh hoạt tháng sau", "place": "Nhà văn hóa bản", "mode": "hybrid"}
    cell = f"/api/cells/{today['cell_id']}/sessions"
    session = (await account.post(cell, **body, starts_at=starts, items=[REPORT]))["id"]
    path = f"/api/sessions/{session}"
    async with chromium() as browser:
        chair = await Screen.open(stack, browser, CHAIR, DESKTOP)
        sen = await Screen.open(stack, browser, SEN, PHONE)
        for screen in (chair, sen):
            await screen.sign_in()
        await expect(sen.page.locator(".button.primary")).to_have_text("Vào họp")
        await sen.look("home-join")
        await account.post(f"/api/sessions/{today['id']}/cancel", reason="Mưa lớn")
        await chair.page.goto(f"{chair.person.url.rstrip('/')}/phien/{session}/chuan-bi")
        await write(chair)
        await account.post(f"{path}/convene")
        await sen.page.reload()
        await reply_read_and_comment(sen)

        await chair.page.reload()
        await chair.sees(re.compile("Bản số 1 · 1 góp ý"))
        await chair.press("Sửa dự thảo")
        await chair.sees(COMMENT)
        await chair.page.get_by_role("textbox", name="Điểm 3").fill("Góp 2 ngày công.")
        text = (await account.get(f"{path}/drafts"))["drafts"][0]["text"]
        await put(account, f"{path}/drafts", text=text | {"title": "Nghị quyết tháng sau"})
        await chair.press("Lưu và gửi đảng viên")
        await chair.sees("Đã gộp phần người khác vừa sửa")
        await chair.sees("Bản số 3")
        await chair.look("draft-edited")

        await sen.page.reload()
        await sen.press("Đọc dự thảo nghị quyết")
        for words in ("Nghị quyết tháng sau", "Góp 2 ngày công.", f"Lúc góp ý là: “{LEVY}”"):
            await sen.sees(words)
        await sen.press("Rút lại")
        await expect(sen.page.get_by_text(COMMENT)).to_have_count(0)
        problems = [
            problem for screen in (chair, sen) for problem in screen.troubles + screen.complaints
        ]
        assert not problems, "\n".join(problems)
    await account.close()
