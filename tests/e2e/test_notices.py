"""Browser test of notices to members and their opinions, with typed HTML kept as text."""

import pytest
from playwright.async_api import expect

from server.store.database import Connection
from server.store.tables.people import member, role
from tests.e2e.display_modes import in_every_mode
from tests.e2e.enrolling import enrol, enter_cell, phone
from tests.e2e.screens import DESKTOP, PHONE, Screen, chromium
from tests.e2e.seating import seated
from tests.support.correspondence import CELL, exchange, of_cell
from tests.support.installations import Pair, ok, send_once
from tests.support.peers import cell_side, committee, pair
from tests.support.register import synchronise

__all__ = ["cell_side", "committee", "pair"]
pytestmark = [pytest.mark.browser, pytest.mark.slow(slice=10)]
TYPED = "Dọn mương <b>sáng</b> Chủ nhật"


async def fill(screen: Screen, label: str, text: str) -> None:
    await screen.page.get_by_label(label, exact=True).fill(text)


async def test_member_gets_notices_and_replies_from_secretary_and_committee(pair: Pair) -> None:
    below, above = pair
    await below.services.database.write(enter_cell)
    clients = await of_cell(below, "secretary"), await of_cell(below, "member")
    rename = member.update().filter_by(name="").values(name="Lò Văn Chung")
    await below.services.database.write(Connection.execute, rename)
    await below.services.database.write(Connection.execute, role.delete().filter_by(role="member"))
    await synchronise(below)
    await exchange(below)
    async with chromium() as browser, await above.officer() as client:
        leader, reader = [await seated(browser, user, PHONE) for user in clients]
        officer = await seated(browser, client, DESKTOP)

        await leader.page.goto("/thong-bao/gui")
        await officer.page.goto("/cap-tren/y-kien")
        for sender, title in ((leader, TYPED), (officer, "Học nghị quyết")):
            await sender.press("Viết thông báo")
            await fill(sender, "Tiêu đề", title)
            await fill(sender, "Nội dung", "Tập trung lúc 7 giờ.\nMang theo cuốc.")
            await sender.press("Gửi thông báo")
            await sender.sees("Đã gửi thông báo.")
        await exchange(below)
        await reader.page.goto("/")
        await reader.sees(TYPED)
        await reader.look("notices-home")
        await reader.page.get_by_text("Học nghị quyết").click()
        await reader.sees("Mang theo cuốc.")
        await reader.look("notices-open")
        await send_once(below.services, "notice_readers")
        await officer.page.get_by_text("Học nghị quyết").click()
        await officer.sees("1/7 đã đọc")
        await leader.page.get_by_text(TYPED).click()
        await leader.press("Nhắc người chưa đọc")
        await leader.sees("Đã nhắc lúc")
        await leader.look("notices-sent")
        await leader.press("Viết thông báo")
        leader.complaints += await in_every_mode(leader.page, "thong-bao")

        await reader.page.goto("/y-kien")
        await fill(reader, "Câu hỏi hoặc ý kiến gửi bí thư", TYPED)
        await reader.press("Gửi bí thư")
        await reader.sees("Đang chờ trả lời")
        await leader.page.goto("/y-kien")
        await leader.press("Trả lời")
        await fill(leader, "Câu trả lời", "Chi ủy nhất trí.")
        await leader.press("Gửi trả lời")
        await leader.sees("Không có ý kiến nào chờ trả lời.")
        await reader.page.reload()
        await reader.sees("Chi ủy nhất trí.")
        await reader.look("opinions-own")

        page = await reader.page.get_by_role("link", name="Gửi thẳng cấp trên").get_attribute(
            "href"
        )
        assert page == f"{above.url}/gop-y"
        own = await phone(browser)
        await own.page.goto(page)
        await own.sees("Máy này chưa đăng ký với cấp trên")
        await own.look("opinions-stranger")
        first = ok(await client.get(f"{CELL}/enrolments"))["members"][0]
        invitation = f"{CELL}/members/{first['member_id']}/invitation"
        (card,) = ok(await client.post(invitation, json={"way": "officer"}))["cards"]
        await own.page.goto(f"{above.url}/dang-ky#{card['code']}")
        await enrol(own, first["name"])
        await own.page.goto(page)
        await fill(own, "Câu hỏi hoặc ý kiến", f"{TYPED} \n\n\nxin hỏi")
        await own.press("Gửi cấp trên")
        await own.sees("Đang chờ trả lời")
        await officer.page.goto("/cap-tren/hop-thu")
        await officer.page.get_by_role("link", name="Ý kiến của đảng viên").click()
        await expect(officer.page.get_by_role("dialog")).to_contain_text(TYPED)
        await fill(officer, "Câu trả lời", "Đảng ủy sẽ kiểm tra.")
        await officer.look("opinions-officer")
        await officer.press("Gửi trả lời")
        await officer.sees("Đã gửi trả lời.")
        await own.page.reload()
        await own.sees("Đảng ủy sẽ kiểm tra.")
        await own.look("opinions-committee")
        for screen in (leader, reader, officer, own):
            assert screen.troubles + screen.complaints == []
