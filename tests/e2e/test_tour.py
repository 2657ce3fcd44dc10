"""Browser tests that follow the demo's guided tour in each role."""

import asyncio
from collections.abc import AsyncIterator, Iterator
from pathlib import Path

import pytest
from playwright.async_api import Locator, Page, expect

from server.demo import script
from tests.e2e.eyes import barriers
from tests.e2e.screens import DECODED, DESKTOP, LOUDNESS, PATIENCE, chromium
from tests.e2e.touring import Visitor
from tests.support.stack import Stack
from tests.support.waiting import until

pytestmark = [
    pytest.mark.real_time,
    pytest.mark.browser,
    pytest.mark.timeout(600),
    pytest.mark.slow(slice=14),
]

PICTURES = Path("artifacts/tour")
OTHER_ALTERATIONS = {"Change a ballot": "log", "Edit the minutes": "document"}
SMALL_PHONE = {"width": 360, "height": 740}
MAX_CHAIR_PRESSES = 14
MAX_MEMBER_PRESSES = 6
MAX_OFFICER_PRESSES = 8
# The loudest sample of the recording that plays, within a few seconds.
PLAYED_LOUDNESS = LOUDNESS.replace("e.srcObject", "e.captureStream()")
# The labels of the controls that the subtitles overlap.
COVERED_CONTROLS = """band => {
  const own = band.getBoundingClientRect();
  const overlaps = ({ left, right, top, bottom }) =>
    left < own.right && own.left < right && top < own.bottom && own.top < bottom;
  return [...document.querySelectorAll('button, a, input')]
    .filter(control => !band.parentElement.contains(control))
    .filter(control => overlaps(control.getBoundingClientRect()))
    .map(control => control.innerText);
}"""
DRAWN_GLOSS = "element => getComputedStyle(element, '::after').content"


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


def subtitles(page: Page) -> Locator:
    return page.get_by_role("group", name="Demo subtitles")


async def expect_subtitle(page: Page, line: script.Line) -> None:
    """Waits for the line in both languages, and checks that it fits and covers no control."""
    band = subtitles(page)
    await expect(band).to_contain_text(line.en)
    shown = await band.text_content() or ""
    assert line.vi in shown
    assert line.speaker.name in shown
    assert await band.evaluate("band => band.scrollHeight <= band.clientHeight")
    assert await band.evaluate(COVERED_CONTROLS) == []


async def expect_gloss(within: Locator, vietnamese: str) -> None:
    english = script.GLOSSES[vietnamese]
    glossed = within.locator(f'[data-gloss*="{english}"]:visible').first
    assert english in await glossed.evaluate(DRAWN_GLOSS)


async def seek_to(page: Page, line: script.Line) -> None:
    """Moves the playback's slider to a second at the beginning of the line."""
    slider = page.locator("section.player").get_by_role("slider")
    await slider.fill("0")
    for _ in range(int(await slider.get_attribute("max") or 0) // 1000):
        await slider.press("ArrowRight")
        await asyncio.sleep(0.2)
        if line.en in (await subtitles(page).text_content() or ""):
            return
    pytest.fail(f"no position of the recording has the subtitle {line.en!r}")


async def test_officer_watches_the_sample_hears_it_again_and_cuts_the_objection(
    visitor: Visitor,
) -> None:
    page = visitor.page
    await visitor.start("officer")
    await visitor.follow_to("watching")
    await page.wait_for_function(f"() => ({DECODED})() > 20")
    await expect_subtitle(page, script.CALL_TO_VOTE)

    await visitor.follow_to("verdict")
    await expect(page.locator(".answer.tone-good")).to_have_count(3)
    await expect(visitor.strip).to_contain_text(
        f"adopted, with 11 of 20 for: “{script.GLOSSES[script.AMENDED_POINT]}”"
    )
    await expect_gloss(page.locator("body"), script.TITLE)
    assert await barriers(page) == []

    await visitor.follow_to("playingDebate")
    await expect_subtitle(page, script.SUPPORT)
    assert await page.evaluate(PLAYED_LOUDNESS) > 0.01
    await expect_subtitle(page, script.OBJECTION)
    await visitor.follow_to("playingVote")
    await visitor.follow_to("played")

    # The subtitles stay with the picture after a seek, and at another speed.
    player = page.locator("section.player")
    await player.locator(".play").click()
    await seek_to(page, script.SUPPORT)
    await expect(player.locator(".main")).to_contain_text(script.SUPPORTER.name)
    await player.get_by_role("button", name="Speed").click(click_count=3)
    await player.locator(".play").click()
    await expect_subtitle(page, script.OBJECTION)
    assert script.OBJECTOR.name in await player.locator(".main").inner_text()

    await visitor.follow_to("paper")
    await expect_gloss(page.get_by_role("dialog"), script.OBJECTION.vi)
    minutes = await page.get_by_role("dialog").inner_text()
    spoken_lines = [script.REPORT, script.SUPPORT, script.OBJECTION]
    assert sorted(spoken_lines, key=lambda line: minutes.index(line.vi)) == spoken_lines

    await visitor.follow_to("found")
    original = page.locator(".original h3")
    copy = page.locator(".copy h3")
    await expect(copy).to_contain_text("recording")
    await expect(page.locator(".copy blockquote del")).to_contain_text(script.OBJECTION.en)
    await expect(original).to_have_text("Unchanged")
    await page.screenshot(path=PICTURES / "recording.png")
    assert len(visitor.presses) <= MAX_OFFICER_PRESSES + 1, visitor.presses  # and one to watch

    for button, named in OTHER_ALTERATIONS.items():
        await page.locator("main").get_by_role("button", name=button).click()
        await expect(copy).to_contain_text(named)
        await expect(original).to_have_text("Unchanged")
        await page.screenshot(path=PICTURES / f"{named}.png")
    await visitor.follow_to("audited")
    assert await barriers(page) == []
    await page.get_by_role("button", name="Restore the copy").click()
    await expect(copy).to_have_text("Unchanged")
    await page.get_by_role("button", name="Tiếng Việt").click()
    await expect(copy).to_have_text("Nguyên vẹn")

    async def month_is_filled() -> bool:
        await asyncio.sleep(1)
        board = await page.evaluate("fetch('/api/officer/board').then(answer => answer.json())")
        states = {tile["state"] for tile in board["tiles"]}
        to_review = sum(tile["to_review"] for tile in board["waiting"])
        return states == {"late", "returned", "due", "reported"} and to_review == 1

    await until(month_is_filled, 90)


async def test_member_on_a_phone_follows_the_debate_and_defeats_the_draft(visitor: Visitor) -> None:
    page = visitor.page
    await page.set_viewport_size(SMALL_PHONE)
    visitor.choice = "Against"
    await visitor.start("member")
    await visitor.follow_to("report")
    await expect_subtitle(page, script.REPORT)
    await expect_subtitle(page, script.OBJECTION)

    await visitor.follow_to("readBallot")
    await expect_gloss(page.get_by_role("dialog"), script.AMENDED_POINT)
    await visitor.follow_to("send")
    # The button's name in the strip can be pressed too, even behind the modal ballot.
    await expect(visitor.strip.locator(".named")).to_contain_text("Against")
    name = await visitor.strip.locator(".named").bounding_box()
    await page.mouse.click(name["x"] + 5, name["y"] + 5)
    visitor.presses.append(await visitor.read_strip())

    await visitor.follow_to("rejected")
    await expect(visitor.strip).to_contain_text("10 for and 4 against; 11 needed")
    await page.reload()
    await visitor.follow_to("closed")
    assert len(visitor.presses) <= MAX_MEMBER_PRESSES, visitor.presses


async def test_chair_without_a_microphone_decides_the_vote_and_earns_three_green_answers(
    visitor: Visitor,
) -> None:
    page = visitor.page
    await visitor.start("chair")
    await visitor.follow_to("finish_roll_call")
    await page.wait_for_function(f"() => ({DECODED})() > 20")
    await expect_gloss(page.locator("header"), script.TITLE)

    await visitor.follow_to("agenda")
    await expect(visitor.strip).to_contain_text("For you, the demo presses Approve agenda")

    await visitor.follow_to("second_hand")
    band_without_line = await subtitles(page).bounding_box()
    await visitor.follow_to("speaking")
    await expect(visitor.strip).to_contain_text("Listen.")
    await expect(page.locator("[data-tour-target]")).to_have_count(0)
    await expect_subtitle(page, script.OBJECTION)
    assert await subtitles(page).bounding_box() == band_without_line

    await visitor.follow_to("take_amendment")
    assert await page.get_by_text("The recording has no audio").count() == 0
    await expect_gloss(page.locator("main"), script.MONEY_POINT)
    await expect_gloss(page.locator("main"), script.AMENDED_POINT)
    await visitor.follow_to("adopted")
    await expect(visitor.strip).to_contain_text("11 for and 3 against; 11 needed")

    await visitor.follow_to("signed")
    await expect(page.get_by_text("Signed:").first).to_contain_text("Resolution")
    assert visitor.presses[-1][0] == "sign"
    assert len(visitor.presses) <= MAX_CHAIR_PRESSES, visitor.presses

    session_id = page.url.split("/")[-2]
    await page.locator("[data-tour-target]").click()
    await page.wait_for_url(f"**/ho-so/{session_id}", timeout=5 * PATIENCE)
    await visitor.follow_to("ownVerdict")
    await expect(visitor.strip).to_contain_text("The demo added any signature or confirmation")
    await expect(page.locator(".answer.tone-good")).to_have_count(3)
