"""Attaches a document to the demo's session and reads it on a page."""

import re

from playwright.async_api import Locator, expect

from server.demo.headless import HeadlessMember
from tests.e2e.meeting import panel
from tests.e2e.screens import Screen
from tests.server.documents.papers.report import report_pdf
from tests.support.drive import PATIENCE

NAME = "Báo cáo tháng 11"
RETURN = "Về chỗ mọi người đang xem"


def paper(screen: Screen) -> Locator:
    return screen.page.get_by_role("document", name=NAME)


async def marks(screen: Screen, words: str) -> None:
    marked = paper(screen).locator("[aria-current]")
    await expect(marked).to_contain_text(words)
    await expect(marked).to_be_in_viewport()


async def attach_report(chair: HeadlessMember) -> str:
    """Attaches a PDF report to the first agenda item and returns the document's id."""
    answer = await chair.account.http.post(
        f"/api/sessions/{chair.session_id}/documents",
        files={"file": (f"{NAME}.pdf", report_pdf(), "application/pdf")},
        data={"late_reason": "Vừa viết xong.", "item_id": chair.view["items"][0]["item"]["id"]},
        headers={"x-csrf": chair.account.me["csrf"]},
    )
    answer.raise_for_status()
    await chair.until(lambda view: NAME in [row["name"] for row in view["documents"]], PATIENCE)
    return str(chair.view["documents"][-1]["id"])


async def reads_alone(sen: Screen) -> None:
    await expect(sen.page.get_by_role("heading", name="I. KẾT QUẢ")).to_be_visible()
    await expect(paper(sen).get_by_role("listitem").first).to_contain_text("1. Nước sạch.")
    await expect(sen.page.get_by_role("columnheader", name="Số hộ")).to_have_attribute(
        "colspan", "2"
    )
    await expect(paper(sen).get_by_role("listitem").first).to_have_css("font-size", "20px")
    await sen.look("paper-text")
    await sen.press("Tìm")
    await sen.page.get_by_role("searchbox").fill("neo don")
    await expect(sen.page.get_by_role("mark")).to_have_text("neo đơn")
    await expect(sen.page.get_by_role("mark")).to_be_in_viewport()
    await sen.picture("paper-found")
    await sen.press("Ảnh trang")
    await sen.page.wait_for_function("() => document.querySelector('img')?.naturalWidth > 0")
    await sen.look("paper-picture")
    await sen.press("Quay lại")
    await sen.sees("Đã đọc hết")


async def follows_browses_and_returns(sen: Screen, chair: Screen) -> None:
    await expect(paper(sen)).to_contain_text("BÁO CÁO THÁNG 11")  # without a press

    await paper(chair).get_by_text("Nước sạch.").click()
    await marks(sen, "Nước sạch.")
    await chair.picture("paper-shown-chair")
    await sen.picture("paper-shown-member")
    await chair.press("Sau")
    await marks(sen, "Sản xuất.")

    await paper(sen).evaluate("area => area.scrollTo(0, area.scrollHeight)")
    await expect(sen.button(RETURN)).to_be_visible()
    await chair.press("Trước")
    await expect(paper(sen).locator("[aria-current]")).to_contain_text("Nước sạch.")
    await expect(paper(sen).get_by_text("Lò Văn Chung")).to_be_in_viewport()
    await sen.picture("paper-browsing")
    await sen.press(RETURN)
    await marks(sen, "Nước sạch.")
    await expect(sen.button(RETURN)).to_have_count(0)
    await sen.look("paper-shown")
    await chair.look("paper-leading")

    await chair.press("Thôi chiếu")
    await expect(paper(sen)).to_have_count(0)
    papers = await panel(chair, "Tài liệu")
    await chair.picture("paper-panel")
    await papers.get_by_role("button", name=re.compile(f"^Chiếu.*{NAME}")).click()
    await expect(paper(sen)).to_be_visible()
