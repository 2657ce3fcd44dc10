"""Browser test of what an officer sees while a recovery holds a member's phone."""

import pytest
from playwright.async_api import expect

from server.oversight.enrolment.devices import hold_after_recovery
from tests.e2e.screens import PHONE, chromium
from tests.e2e.seating import seated
from tests.server.oversight.confirmations.members import Phone, registered, visitor
from tests.support.correspondence import exchange
from tests.support.installations import Pair
from tests.support.peers import cell_side, committee, pair
from tests.support.register import with_members

__all__ = ["cell_side", "committee", "pair"]
pytestmark = [pytest.mark.browser, pytest.mark.slow(slice=10)]


async def test_first_page_leads_to_the_held_phone_until_it_is_settled(pair: Pair) -> None:
    below, above = pair
    await with_members(below)
    await exchange(below)
    await registered(above, count=3)
    async with chromium() as browser, await above.officer() as client, visitor(above) as http:
        await Phone(http, 1).enrolled(client)
        await above.services.database.write(hold_after_recovery, "r1", above.services.clock())
        await Phone(http, 1).enrolled(client)

        officer = await seated(browser, client, PHONE)
        await officer.page.goto("/cap-tren")
        link = officer.page.get_by_role("link", name="1 đồng chí được cấp lại tài khoản")
        await expect(link).to_have_count(1)
        await officer.sees("Đã xong 1/3")
        await officer.look("recovery-on-first-page")
        await link.click()
        await officer.sees("1 xong, 1 máy chờ xem, 2 chưa đăng ký")
        await officer.page.get_by_role("checkbox").check()
        await officer.press("Xác nhận 1 máy")
        await officer.sees("1 xong, 0 máy chờ xem")
        await officer.page.go_back()
        await officer.sees("Đã xong 1/3")
        await expect(link).to_have_count(0)
