"""Browser test of reading a document alone and following the chair's presentation of it."""

import asyncio
import re
from contextlib import AsyncExitStack

import pytest
from playwright.async_api import expect

from tests.e2e.meeting import (
    CALM,
    CHAIR,
    DEPUTY,
    LOI,
    SECRETARY,
    SEN,
    THINH,
    WITHOUT_SCREEN,
    XUAN,
    panel,
)
from tests.e2e.papers import NAME, attach_report, marks, paper
from tests.e2e.screens import DESKTOP, PHONE, Screen, chromium
from tests.support.drive import everyone, join_headless, press_next
from tests.support.stack import Stack

pytestmark = [pytest.mark.browser, pytest.mark.timeout(600)]

RETURN = "Về chỗ cả chi bộ đang xem"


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


async def test_member_follows_presented_document_or_browses_and_returns(stack: Stack) -> None:
    async with AsyncExitStack() as leaving:
        names = (CHAIR, SECRETARY, DEPUTY, LOI, THINH, XUAN, *WITHOUT_SCREEN)
        members = await asyncio.gather(*(join_headless(stack, name, leaving) for name in names))
        leader, path = members[0], f"/phien/{members[0].session_id}"
        document = await attach_report(leader)
        browser = await leaving.enter_async_context(chromium(CALM))
        sen = await Screen.open(stack, browser, SEN, PHONE, f"{path}/tai-lieu/{document}")
        await sen.sign_in()
        await reads_alone(sen)

        chair = await Screen.open(stack, browser, CHAIR, DESKTOP, f"{path}/chu-tri")
        await chair.sign_in()
        await sen.enter_as_member()
        await press_next(leader)  # opens
        await press_next(leader, person=members[1].view["me"])
        await press_next(leader)  # calls the roll
        await everyone(members[1:], "check_in")
        await leader.check_in()
        await sen.press("Có mặt")
        while not leader.view["current_item"]:
            await press_next(leader)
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
        await press_next(leader)  # finishes the item
        await expect(paper(sen)).to_have_count(0)
        assert sen.troubles + chair.troubles + sen.complaints + chair.complaints == []
