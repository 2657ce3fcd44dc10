"""Browser test of confirming from the closing screen, on a phone that is held at first."""

import re

import httpx
import pytest
from playwright.async_api import Browser, expect

from server.federation.queries import register
from tests.e2e.enrolling import held_number
from tests.e2e.screens import DESKTOP, PHONE, Screen, chromium
from tests.e2e.seating import seated
from tests.server.documents.issuing.office import people_of
from tests.server.oversight.confirmations.members import MEMBERS, held
from tests.support.installations import SESSION, Pair, ok
from tests.support.peers import cell_side, committee, pair
from tests.support.register import synchronise

__all__ = ["cell_side", "committee", "pair"]
pytestmark = [pytest.mark.browser, pytest.mark.slow(slice=10)]
CONFIRM, DONE = "Xác nhận với cấp trên", "Xong, về trang chi bộ"


async def at_close(browser: Browser, pair: Pair, n: int) -> Screen:
    async with httpx.AsyncClient(base_url=pair[0].url, cookies={"chibo": f"p0{n}"}) as client:
        screen = await seated(browser, client, PHONE)
    await screen.page.goto(f"/phien/{SESSION}/phong")
    await screen.press("Tôi đã sẵn sàng")
    await screen.sees("Buổi họp đã bế mạc")
    return screen


async def to_committee(screen: Screen) -> Screen:
    async with screen.context.expect_page() as opened:
        await screen.press(CONFIRM)
    return Screen(None, None, screen.context, await opened.value)


async def card_link(pair: Pair, officer: httpx.AsyncClient, n: int) -> str:
    read = pair[1].services.database.read
    member = await read(register.find_member, "installation1", "cell1", f"member{n}")
    cards = ok(await officer.post(f"{MEMBERS}/{member.id}/invitation", json={"way": "card"}))
    return str(cards["cards"][0]["link"])


async def test_members_answer_from_the_closing_screen_and_look_alike_to_the_cell(
    pair: Pair,
) -> None:
    cell, above = pair
    await people_of(cell, held(cell))
    await synchronise(cell)
    async with chromium() as browser, await above.officer() as client:
        phones = {n: await at_close(browser, pair, n) for n in (2, 3, 4)}
        await expect(phones[4].page.locator(".button.primary")).to_have_text([CONFIRM])
        await phones[4].look("closing-result")
        stranger = await to_committee(phones[4])
        await stranger.sees("Máy này chưa đăng ký với cấp trên")
        await stranger.look("closing-not-enrolled")
        await stranger.page.close()

        for n, screen in phones.items():
            page = await screen.context.new_page()
            await page.goto(await card_link(pair, client, n))
            await page.get_by_role("button", name="Đăng ký máy này").click()
            await page.get_by_role("link", name="Xem buổi họp chờ xác nhận").wait_for()
            await page.close()

        confirming = await to_committee(phones[4])
        await confirming.sees("Đang chờ báo cáo của chi bộ")
        await confirming.look("closing-waiting")
        async with cell.worker(), above.worker():
            await confirming.sees("Đồng chí không tán thành")
        later = await confirming.button("Để sau").get_attribute("href")
        await confirming.press("Đúng như vậy")
        number = await held_number(confirming)
        await confirming.look("closing-held")

        disputing = await to_committee(phones[3])
        await disputing.press("Có chỗ không đúng")
        await disputing.page.get_by_label("Kết quả").check()
        await disputing.press("Gửi cấp trên")

        officer = await seated(browser, client, DESKTOP)
        await officer.page.goto(f"/ho-so/{SESSION}")
        await officer.button("Xem các máy đang chờ").wait_for()
        await officer.look("closing-verdict")
        await officer.press("Xem các máy đang chờ")
        await officer.page.get_by_label(re.compile(f"04, số {number}")).check()
        await officer.press("Xác nhận 1 máy")
        await officer.sees("1 xong, 2 máy chờ xem")
        await officer.page.go_back()
        await officer.sees("1/5 xác nhận")

        for screen, closing in ((confirming, phones[4]), (disputing, phones[3])):
            # The cell's server gets the same address from somebody who has not answered.
            await expect(screen.button(DONE)).to_have_attribute("href", f"{later}#da-tra-loi")
            await screen.press(DONE)
            await screen.sees("Đã trả lời cấp trên")
            await closing.sees("Đã trả lời cấp trên")
        await phones[4].look("closing-answered")
        await confirming.look("closing-returned")
        await confirming.press("Về trang chính")
        await confirming.button(CONFIRM).wait_for()
        await expect(confirming.page.get_by_text("Mời đồng chí xác nhận")).to_have_count(0)
        await phones[2].page.goto("/")
        await phones[2].sees("Mời đồng chí xác nhận")
        for screen in (confirming, disputing, officer, *phones.values()):
            assert screen.troubles + screen.complaints == []
