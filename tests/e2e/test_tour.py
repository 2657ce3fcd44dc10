"""Browser tests that follow the demo's guided tour in each role."""

import asyncio
from collections.abc import AsyncIterator, Iterator
from pathlib import Path

import pytest
from playwright.async_api import expect

from tests.e2e.eyes import barriers
from tests.e2e.screens import DECODED, DESKTOP, LOUDNESS, PATIENCE, PHONE, chromium
from tests.e2e.touring import Visitor
from tests.support.stack import Stack
from tests.support.waiting import until

pytestmark = [pytest.mark.browser, pytest.mark.timeout(600), pytest.mark.slow(slice=14)]

PICTURES = Path("artifacts/tour")
ALTERATIONS = {
    "Change a ballot": "log",
    "Cut a speech": "recording",
    "Edit the minutes": "document",
}
# The loudest sample of the recording that plays, within a few seconds.
PLAYED_LOUDNESS = LOUDNESS.replace("e.srcObject", "e.captureStream()")


@pytest.fixture(scope="module")
def demo(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Stack]:
    stack = Stack(tmp_path_factory.mktemp("tour"))
    stack.program += ("--tour",)
    try:
        stack.start()
        yield stack
    finally:
        stack.stop()
    assert "the task " not in stack.troubles()


@pytest.fixture
async def visitor(demo: Stack) -> AsyncIterator[Visitor]:
    async with chromium() as browser:
        page = await browser.new_page(viewport=DESKTOP, locale="en-US")
        page.set_default_timeout(PATIENCE)
        errors: list[Exception] = []
        page.on("pageerror", lambda error: errors.append(error))
        await page.goto(f"http://localhost:{demo.port}/")
        yield Visitor(page)
        assert errors == []


async def test_officer_tour_plays_the_vote_and_catches_three_alterations(visitor: Visitor) -> None:
    page = visitor.page
    await visitor.start("officer")
    await visitor.follow_to("verdict")
    await expect(page.locator(".answer.tone-good")).to_have_count(3)
    await expect(visitor.strip).to_contain_text("Record unchanged? Yes.")
    assert await barriers(page) == []

    await visitor.follow_to("playback")
    assert len(visitor.presses) <= 3
    await page.wait_for_function(
        "() => [...document.querySelectorAll('audio')].some(e => !e.paused && e.readyState > 2)"
    )
    # The first try may meet only the silent end of the report.
    assert max([await page.evaluate(PLAYED_LOUDNESS) for _ in range(2)]) > 0.01

    await visitor.follow_to("alter")
    original, copy = page.locator(".original h3"), page.locator(".copy h3")
    await expect(copy).to_have_text("Unchanged")
    for button, named in ALTERATIONS.items():
        await page.locator("main").get_by_role("button", name=button).click()
        await expect(copy).to_contain_text(named, timeout=PATIENCE)
        await expect(original).to_have_text("Unchanged")
        await page.screenshot(path=PICTURES / f"{named}.png")
    await visitor.follow_to("audited")
    assert await barriers(page) == []
    await page.get_by_role("button", name="Restore the copy").click()
    await expect(copy).to_have_text("Unchanged")
    await page.get_by_role("button", name="Tiếng Việt").click()
    await expect(copy).to_have_text("Nguyên vẹn", timeout=PATIENCE)

    async def month_is_filled() -> bool:
        await asyncio.sleep(1)
        board = await page.evaluate("fetch('/api/officer/board').then(answer => answer.json())")
        states = {tile["state"] for tile in board["tiles"]}
        to_review = sum(tile["to_review"] for tile in board["waiting"])
        return states == {"late", "returned", "due", "reported"} and to_review == 1

    await until(month_is_filled, 90)


async def test_member_tour_votes_within_six_presses_on_phone(visitor: Visitor) -> None:
    await visitor.page.set_viewport_size(PHONE)
    await visitor.start("member")
    await visitor.follow_to("receipt")
    await expect(visitor.page.get_by_role("dialog")).to_contain_text("Recorded")
    assert len(visitor.presses) <= 6

    # The button's name in the strip can be pressed too, even behind the modal receipt.
    name = await visitor.strip.locator(".named").bounding_box()
    await visitor.page.mouse.click(name["x"] + 5, name["y"] + 5)
    await expect(visitor.page.get_by_role("dialog")).to_be_hidden()

    await visitor.follow_to("adopted")
    await visitor.page.reload()
    await visitor.follow_to("floor")
    # The tour is left unfinished here. The next one must start all the same.


async def test_chair_tour_reaches_vote_result_in_twelve_clicks_and_signs(visitor: Visitor) -> None:
    page = visitor.page
    await visitor.start("chair")
    await visitor.follow_to("adopted")
    await page.wait_for_function(f"() => ({DECODED})() > 20")

    assert len(visitor.presses) <= 12, visitor.presses
    await expect(visitor.strip).to_contain_text("13 for and 1 against; 11 needed")
    await visitor.follow_to("signed")
    await expect(page.get_by_text("Signed:").first).to_contain_text("Resolution")

    session_id = page.url.split("/")[-2]
    await page.locator("[data-tour-target]").click()
    await page.wait_for_url(f"**/ho-so/{session_id}", timeout=5 * PATIENCE)
    await visitor.follow_to("ownVerdict")
    await expect(page.locator(".answer.tone-good")).to_have_count(3)
