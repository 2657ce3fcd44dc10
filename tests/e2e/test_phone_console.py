"""Browser tests of the chair's console on a phone, against the mock API."""

import pytest
from playwright.async_api import expect

from tests.e2e.fictional import PHONE, fictional_answers, settled, visitor
from tests.e2e.screens import chromium

pytestmark = [pytest.mark.browser, pytest.mark.timeout(300), pytest.mark.slow(slice=9)]
LANDSCAPE = {"width": 740, "height": 360}


async def test_next_step_microphone_hands_and_tally_stay_in_sight() -> None:
    with fictional_answers() as url:
        async with chromium() as browser, visitor(browser, url) as page:
            controls = page.get_by_role("group", name="Điều khiển")
            microphone = controls.get_by_role("button", name="Tiếng")
            hands = controls.get_by_role("button", name="Phát biểu")
            for scene, work in (
                ("bieu-quyet-truc-tuyen", page.locator(".tally")),
                ("nghe-bien-ban", page.locator("main").get_by_role("heading").first),
            ):
                await page.goto(f"/phien/{scene}/chu-tri")
                for size in (PHONE, LANDSCAPE):
                    await page.set_viewport_size(size)
                    await settled(page)
                    for part in (work, microphone, hands, page.locator(".button.primary")):
                        await expect(part).to_be_in_viewport(ratio=0.99)
                    await hands.click()
                    await expect(page.get_by_role("region", name="Phát biểu")).to_be_visible()
                    await expect(microphone).to_be_in_viewport(ratio=0.99)
                    await hands.click()
