"""On a phone, a new privacy notice hides neither the own picture nor the button to join."""

import pytest
from playwright.async_api import expect

from server.base.texts import say
from tests.e2e.fictional import fictional_answers, visitor
from tests.e2e.screens import chromium, picture

pytestmark = [pytest.mark.browser, pytest.mark.slow(slice=10)]


async def test_picture_notice_and_join_button_show_without_scrolling() -> None:
    points = [{"title": f"{n}.", "text": say("privacy.destruction")} for n in range(5)]
    notice = {"cell_id": "c", "version": "1", "shown_at": None, "points": points}
    guest = {"stage": "out", "name": "Vũ Thị Thanh", "title": "Sinh hoạt chi bộ", "speaks": True}
    with fictional_answers() as url:
        async with (
            chromium() as browser,
            visitor(browser, url) as page,
        ):
            await page.route("**/api/guest", lambda way: way.fulfill(json=guest))
            await page.route("**/api/guest/privacy", lambda way: way.fulfill(json=notice))
            await page.route(
                "**/api/me/privacy", lambda way: way.fulfill(json={"notices": [notice]})
            )
            for name, path in (
                ("guest", "/du-hop#key"),
                ("member", "/phien/dang-vien-vao-muon/vao"),
            ):
                await page.goto(path)
                await expect(page.get_by_text("Những gì được ghi lại")).to_be_in_viewport()
                await picture(page, f"privacy-{name}")
                for part in ("main > .picture", ".button.primary"):
                    await expect(page.locator(part)).to_be_in_viewport(ratio=0.99)
