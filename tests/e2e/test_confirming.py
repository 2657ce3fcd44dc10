"""Browser test of members confirming or disputing a closed session by emailed link."""

import re
from datetime import UTC, datetime

import pytest
from playwright.async_api import Browser, expect

from server.accounts.messages import timing
from server.federation.queries import register
from server.oversight.confirmations.asking import ask_members
from server.oversight.enrolment.devices import hold_after_recovery
from server.store.database import Connection
from server.store.tables.people import member
from tests.e2e.enrolling import held_number
from tests.e2e.screens import DESKTOP, PATIENCE, PHONE, Screen, chromium
from tests.e2e.seating import seated
from tests.server.oversight.confirmations.mailing import committee, office
from tests.server.oversight.confirmations.members import (
    MEMBERS,
    held,
    invitation,
    listed,
    registered,
)
from tests.support.installations import Pair, ok
from tests.support.peers import cell_side, pair
from tests.support.post_office import PostOffice
from tests.support.reported import delivered
from tests.support.waiting import until

__all__ = ["cell_side", "committee", "office", "pair"]
pytestmark = [pytest.mark.browser, pytest.mark.timeout(600)]
WORDS = "Tôi bị mời ra trước khi được biểu quyết."


def enter_members(conn: Connection) -> None:
    for n in range(1, 7):
        who = {"id": f"member{n}", "name": f"Đảng viên {n:02}", "email": f"{n}@example.vn"}
        rest = {"phone": f"10000{n}", "kind": "official" if n < 6 else "probationary"}
        joined = datetime.now(UTC)
        conn.execute(member.insert().values(**who, **rest, cell_id="cell1", created_at=joined))


async def phone(browser: Browser, url: str) -> Screen:
    context = await browser.new_context(viewport=PHONE, locale="vi-VN")
    context.set_default_timeout(PATIENCE)
    screen = Screen(None, None, context, await context.new_page())
    await screen.page.goto(url)
    return screen


async def test_members_confirm_and_dispute_session_from_emailed_links(
    pair: Pair, office: PostOffice, monkeypatch: pytest.MonkeyPatch
) -> None:
    cell, above = pair
    monkeypatch.setattr(timing, "QUIET_FROM", 24)
    monkeypatch.setattr(timing, "QUIET_UNTIL", 0)
    await cell.hold(held(cell))
    await cell.services.database.write(enter_members)

    async def all_mailed() -> bool:
        return len(office.taken) == 6

    async with cell.worker(), above.worker():
        await until(all_mailed, 120)
    links = {mail["To"][0]: re.findall(r"http\S+", mail.get_content())[0] for mail in office.taken}
    fourth = await above.services.database.read(
        register.find_member, "installation1", "cell1", "member4"
    )

    async with chromium() as browser, await above.officer() as client:
        invited = await client.post(f"{MEMBERS}/{fourth.id}/invitation", json={"way": "officer"})
        own = await phone(browser, ok(invited)["cards"][0]["link"])
        await own.press("Đăng ký máy này")
        await own.sees("Đã đăng ký xong")
        await own.page.goto(links["4"])
        for text in ("Thông qua Nghị quyết tháng 12", "Đồng chí không tán thành", "3/5 tán thành"):
            await own.sees(text)
        await own.sees("Có mặt 31/31 phút")
        await own.look("confirm-device")
        await own.page.set_viewport_size({"width": 360, "height": 400})  # less than the statement
        for answer in ("Đúng như vậy", "Có chỗ không đúng"):
            await expect(own.button(answer)).to_be_in_viewport(ratio=1)
        await own.page.set_viewport_size(PHONE)
        assert (await listed(client))[4]["answer"] is None
        await own.press("Đúng như vậy")
        await own.sees("Đã xác nhận")
        await own.page.goto(f"{above.url}/xac-nhan")  # no link is needed
        await own.sees("Đã xác nhận")
        await own.look("confirm-done")

        other = await phone(browser, links["4"])
        await other.sees("Đồng chí đã biểu quyết")
        await expect(other.page.get_by_text(re.compile("tán thành|Đã xác nhận"))).to_have_count(0)
        await other.look("confirm-link")
        await other.page.goto(links["5"])
        await other.sees("Đồng chí không được dự hết buổi họp")
        await other.press("Có chỗ không đúng")
        await other.press("Gửi cấp trên")  # by a slip
        await other.sees("Mời đồng chí chọn chỗ không đúng")
        assert (await listed(client))[5]["answer"] is None
        await other.page.get_by_label("Việc tôi dự họp").check()
        await other.page.get_by_label("Nói rõ thêm").fill(WORDS)
        await other.look("confirm-dispute")
        await other.press("Gửi cấp trên")
        await other.sees("Cấp trên đã nhận ý kiến")

        officer = await seated(browser, client, DESKTOP)
        task = officer.page.get_by_role("listitem").filter(has_text=re.compile("báo sai"))
        await task.get_by_role("link").first.click()
        await officer.sees(WORDS)
        await officer.sees("1 ý kiến báo sai chờ xét")
        await officer.press("Nhắc 4 đồng chí")  # also while a dispute is open
        await expect(officer.button("Nhắc 4 đồng chí")).to_have_attribute("aria-disabled", "true")
        await officer.page.get_by_text("Từng đồng chí: 2/6 đã trả lời").click()
        await officer.sees("Xác nhận trên máy riêng")
        await officer.page.get_by_text(WORDS).scroll_into_view_if_needed()
        await officer.look("confirm-officer")
        await officer.press("Yêu cầu giải trình")
        await officer.look("confirm-release")
        await officer.press("Gửi chi bộ")
        await officer.sees("Đã yêu cầu chi bộ giải trình")
        await officer.press("Kết luận")
        await officer.page.get_by_label("Sau khi xác minh").select_option("upheld")
        await officer.page.get_by_label("Đã xác minh thế nào").fill("Đã nghe lại bản ghi.")
        await officer.press("Ghi lại")
        await officer.sees("Ý kiến có cơ sở (officer)")
        # The member may also have been drawn for the sample above this list.
        await officer.page.get_by_role("button", name="Ghi câu trả lời Đảng viên 06").last.click()
        await officer.page.get_by_label("Đồng chí ấy trả lời").select_option("confirmed")
        await officer.look("confirm-call")
        await officer.press("Ghi lại")
        await officer.sees("Xác nhận khi cán bộ hỏi")

        await officer.page.goto("/cap-tren/chi-bo/installation1/cell1/dang-ky-may")
        await officer.press("Đảng viên 06")
        await officer.press("Gửi qua thư điện tử")
        await officer.sees("không gửi được SMS hay Zalo")  # before anything is typed
        await officer.look("enrol-contact")
        for screen in (own, other, officer):
            assert screen.troubles + screen.complaints == []


@pytest.mark.slow(slice=10)
async def test_phone_held_after_a_recovery_shows_the_ballot_once_checked(pair: Pair) -> None:
    cell, above = pair
    await delivered(pair, held(cell))
    await registered(above, 6)
    await ask_members(above.services)
    async with chromium() as browser, await above.officer() as client:
        own = await phone(browser, (await invitation(client, 4))["link"])
        await own.press("Đăng ký máy này")
        await own.sees("Đã đăng ký xong")
        await above.services.database.write(hold_after_recovery, "r4", datetime.now(UTC))
        await own.page.goto(f"{above.url}/xac-nhan")
        await own.sees("máy này chưa hiện nội dung phiếu")
        await expect(own.page.get_by_text("tán thành")).to_have_count(0)
        await own.look("confirm-recovered")
        await own.press("Đúng như vậy")
        number = await held_number(own)
        await own.look("confirm-recovered-held")

        officer = await seated(browser, client, DESKTOP)
        await officer.page.goto("/cap-tren/chi-bo/installation1/cell1/dang-ky-may")
        await officer.page.get_by_label(f"Đã xem máy của Đảng viên 04, số {number}").check()
        await officer.look("enrol-hall-recovered")
        await officer.press("Xác nhận 1 máy")
        await own.sees("Đồng chí không tán thành")
        await own.press("Đúng như vậy")
        await own.sees("Đã xác nhận")
        for screen in (own, officer):
            assert screen.troubles + screen.complaints == []
