"""Browser test of an officer's search, finding, conclusion and permit for a cell."""

import re

import pytest

from tests.e2e.screens import DESKTOP, PHONE, Screen, chromium
from tests.e2e.seating import seated
from tests.server.documents.papers.office_samples import word_file
from tests.support.correspondence import exchange, of_cell, reported
from tests.support.installations import Pair
from tests.support.meeting import Meeting
from tests.support.peers import cell_side, committee, pair

__all__ = ["cell_side", "committee", "pair", "reported"]
pytestmark = [pytest.mark.browser, pytest.mark.timeout(600)]
CONVERTED = 400_000  # ms; an Office conversion gets only spare processor time


async def write(screen: Screen, act: str, text: str) -> None:
    await screen.press(act)
    await screen.page.get_by_label("Nội dung", exact=True).fill(text)
    await screen.press("Ký và gửi")
    await screen.page.get_by_role("listitem").filter(has_text=text).last.wait_for()


async def test_officers_finding_reaches_cell_and_reply_reaches_officer(
    pair: Pair, reported: Meeting
):
    async with chromium() as browser:
        officer = await seated(browser, await pair[1].officer(), DESKTOP)
        await officer.page.get_by_role("searchbox", name="Tìm kiếm").press("Enter")
        await officer.page.get_by_label("Từ cần tìm").fill("duong ong")
        await officer.press("Tìm")
        await officer.press(re.compile(r"^Chi bộ bản Thử"))
        await officer.page.get_by_role("tab", name="Tổng quan").click()
        await officer.sees("Dự họp 4/6 = 66,66%")
        point = officer.page.get_by_role("listitem").filter(has_text="Dự họp 4/6")
        await point.get_by_role("button", name="Nhận xét").click()
        await point.get_by_label("Nhận xét của đồng chí").fill("Vì sao vắng hai người?")
        await officer.press("Ký và gửi")
        await point.get_by_role("listitem").filter(has_text="Vì sao vắng hai người?").wait_for()
        secretary = await of_cell(pair[0], "secretary")
        await exchange(pair[0])
        leader = await seated(browser, secretary, PHONE)
        await leader.page.locator("a[href^='/thong-bao/cap-tren?']").click()
        await leader.sees("Dự họp 4/6 = 66,66%")
        await write(leader, "Giải trình", "Do mưa lũ.")
        await leader.look("desk-answer")
        await exchange(pair[0])
        await officer.page.goto("/cap-tren")
        await officer.press("Gửi xuống chi bộ")
        form = officer.page.get_by_role("dialog")
        await form.get_by_label("Loại").select_option("permit")
        await form.get_by_label("Số văn bản").fill("15-CV/ĐU")
        await form.get_by_label("Có giá trị đến hết ngày").fill("2099-12-31")
        await form.get_by_label("Chi bộ bản Thử").check()
        paper = {"name": "Công văn.docx", "mimeType": "", "buffer": word_file("Đồng ý cho họp.")}
        await form.get_by_label("Tệp kèm theo").set_input_files(paper)
        await officer.press("Ký và gửi")
        preview = officer.page.get_by_role("dialog", name="Xem trước: Công văn")
        await preview.get_by_text("Đồng ý cho họp.").wait_for(timeout=CONVERTED)
        await preview.get_by_role("button", name="Ký và gửi").click()
        await officer.sees("Đã ký. Máy chủ của chi bộ")
        await officer.press(re.compile(r"^Hộp thư"))
        await officer.press(re.compile("1 giải trình chờ kết luận"))
        await officer.sees("Do mưa lũ.")
        await write(officer, "Ký kết luận", "Đạt yêu cầu.")
        await officer.page.evaluate("document.cookie = 'chibo_language=en; path=/'")
        await officer.page.reload()
        point = officer.page.get_by_role("listitem").filter(has_text="Attendance was 4/6")
        await point.get_by_text("Do mưa lũ.").wait_for()
        await exchange(pair[0])
        await leader.page.reload()
        for text in ("Đạt yêu cầu.", "Đã kết luận", "Số 15-CV/ĐU"):
            await leader.sees(text)
        (enclosure,) = await pair[0].services.blobs.list_folder("enclosure")
        assert (await pair[0].services.blobs.get(enclosure)).startswith(b"%PDF")
        assert officer.troubles + leader.troubles + leader.complaints == []
