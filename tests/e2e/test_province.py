"""Three installations: a session's report reaches the commune, and its summary the province."""

from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from datetime import UTC, datetime, timedelta

import pytest

from server.demo.headless import Account, HeadlessMember
from server.store.database import Connection
from server.store.tables.people import cell, member, role
from tests.e2e.screens import DESKTOP, PHONE, chromium
from tests.e2e.seating import seated
from tests.server.oversight.monthly_summaries.pdf_text import text_of
from tests.server.oversight.monthly_summaries.reports import PASSWORD, officer_of
from tests.support.drive import give, press_next, run_session, start_roll_call
from tests.support.installations import Installation, enrol, ok, pair_committees
from tests.support.peers import cell_side, committee, province
from tests.support.waiting import until

__all__ = ["cell_side", "committee", "province"]
pytestmark = [pytest.mark.browser, pytest.mark.timeout(600)]
CELL, NAMES = "Chi bộ bản Thử", ("Lò Văn An", "Cà Thị Ban", "Vì Văn Đôi")
ASSESSMENT = "Chi bộ bản Thử họp đủ, bàn kỹ việc làm đường."


@asynccontextmanager
async def members_of(site: Installation) -> AsyncIterator[list[Account]]:
    """Creates a cell and yields its three signed-in members, the secretary first."""
    now, write, accounts = datetime.now(UTC), site.services.database.write, []
    await write(lambda conn: conn.execute(cell.insert().values(id="c", name=CELL, created_at=now)))

    def enter(conn: Connection, account_id: str, name: str) -> None:
        who = {"id": account_id, "account_id": account_id, "name": name, "phone": account_id[:9]}
        conn.execute(member.insert().values(**who, cell_id="c", kind="official", created_at=now))
        held = role.c.account_id == account_id
        leads = role.update().where(held).values(cell_id="c")
        conn.execute(leads if name == NAMES[0] else role.delete().where(held))

    async with AsyncExitStack() as stack:
        for name in NAMES:
            account = Account(site.url)
            await account.close()
            account.http = await stack.enter_async_context(await site.officer("secretary"))
            await write(enter, (await account.get("/api/me"))["account_id"], name)
            account.me = await account.get("/api/me")
            accounts.append(account)
        yield accounts


async def hold_session(accounts: list[Account], starts_at: datetime) -> None:
    """Runs a whole in-room session with one petition. In-room sessions need no recording."""
    item = {"kind": "discussion", "title": "Làm đường vào bản", "minutes": 90}
    draft = await accounts[0].post(
        "/api/cells/c/sessions",
        title="Sinh hoạt thường kỳ",
        starts_at=starts_at.isoformat(),
        place="Nhà văn hóa bản",
        mode="in_room",
        items=[item],
    )
    await accounts[0].post(f"/api/sessions/{draft['id']}/convene")
    chair, scribe = [await HeadlessMember(account, draft["id"]).join() for account in accounts[:2]]
    try:
        await start_roll_call(chair, scribe.view["me"])
        for person in [row["id"] for row in chair.view["people"]]:
            by = chair if person == scribe.view["me"] else scribe  # nobody enters themselves
            await give(by, "mark-in-room", person=person)
        await give(chair, "finish-roll-call")
        await give(chair, "approve-agenda")
        await press_next(chair)
        await give(scribe, "petition", text="Xin hỗ trợ xi măng")
        await run_session(chair, scribe, [])
    finally:
        for leader in (chair, scribe):
            await leader.leave()


async def test_report_reaches_commune_and_monthly_summary_reaches_province(
    cell_side: Installation, committee: Installation, province: Installation
):
    await enrol(cell_side, committee)
    await pair_committees(committee, province)
    at_commune, at_province = await officer_of(committee), await officer_of(province)
    async with cell_side.worker(), committee.worker(), chromium() as browser:
        above = await seated(browser, at_province, DESKTOP)
        await above.sees("Chưa có số liệu của 1")
        async with members_of(cell_side) as accounts:
            await hold_session(accounts, datetime.now(UTC) + timedelta(seconds=3))

        async def checked() -> bool:
            tiles = ok(await at_commune.get("/api/officer/board"))["tiles"]
            figures = f"/api/officer/sessions/{tiles[0]['session_id']}/figures"
            return tiles[0]["verdict"] and ok(await at_commune.get(figures))["sessions"]

        committee.services.rate_limiter.enforced = False
        await until(checked, 120)
        officer = await seated(browser, at_commune, PHONE)
        await officer.go_to("Báo cáo")
        await officer.sees("dự họp 3/3")
        await officer.press("Soạn báo cáo tháng")
        await officer.page.get_by_label("Đánh giá", exact=True).fill(ASSESSMENT)
        await officer.press("Lưu và xem trước")
        await officer.page.get_by_role("article").get_by_text(ASSESSMENT).wait_for()
        await officer.look("monthly-draft")
        await officer.press("Ký và gửi")
        await officer.page.get_by_label("Mật khẩu đăng nhập", exact=True).fill(PASSWORD)
        await officer.press("Ký")
        await officer.sees("Cấp trên đã nhận lúc")

        await above.page.reload()
        await above.sees("Đã có, số 01-BC/ĐU")
        await above.look("monthly-province")
        await above.press("Đảng ủy xã Thử")
        await above.sees(CELL)
        await above.look("monthly-commune")
        async with above.page.expect_download() as download:
            await above.press("Tải PDF đã ký")
        words = text_of((await (await download.value).path()).read_bytes())
        assert all(
            text in words for text in (ASSESSMENT, "3/3 lượt", "giao thông: 1", "Lò Thị Mai")
        )
        assert not any(name in words for name in NAMES)
        await above.page.get_by_role("link", name="Kiến nghị 1").click()
        await above.sees("Kiến nghị: Giao thông")
        assert await above.button("Xin xem hồ sơ").count() == 0, "the dossier stays at the commune"
        assert officer.troubles + officer.complaints + above.troubles + above.complaints == []
