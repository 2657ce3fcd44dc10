"""Drives real browsers as users: pressing buttons and checking video and audio."""

import contextlib
import json
import os
import re
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any

from playwright.async_api import (
    Browser,
    BrowserContext,
    CDPSession,
    ConsoleMessage,
    Locator,
    Page,
    Response,
    async_playwright,
    expect,
)
from playwright.async_api import TimeoutError as Unfinished

from tests.e2e.eyes import barriers, flaws
from tests.e2e.signing_in import submit_password
from tests.support.chromium import LEAN
from tests.support.drive import RECORDER_BEHIND
from tests.support.stack import DemoPerson, Stack, next_codes

CHROMIUM = "/usr/bin/chromium"
ARGUMENTS = [
    "--no-sandbox",
    "--disable-gpu",
    *LEAN,
    "--disable-component-update",
    "--no-first-run",
    "--autoplay-policy=no-user-gesture-required",
    "--use-fake-ui-for-media-stream",
    "--use-fake-device-for-media-stream",
]
DESKTOP = {"width": 1366, "height": 768}
PHONE = {"width": 390, "height": 844}
NARROWEST = {"width": 320, "height": 640}
ARTEFACTS = Path("artifacts/screens")
CLIPBOARD = ("clipboard-read", "clipboard-write")
PATIENCE = 60_000  # ms; a guard: the machine may be busy
ADAPTING_SECONDS = 10
PAGE_FAILED = "The page failed:"  # the boundary in `App.svelte` only logs a page's errors
expect.set_options(timeout=PATIENCE)

DECODED = """() => [...document.querySelectorAll('video')]
  .filter(v => v.srcObject && v.srcObject.getVideoTracks().some(t => !t.label.startsWith('fake')))
  .reduce((sum, v) => sum + v.getVideoPlaybackQuality().totalVideoFrames, 0)"""
LOUDNESS = """async () => {
  const streams = [...document.querySelectorAll('audio, video')]
    .map(e => !e.paused && e.srcObject).filter(s => s && s.getAudioTracks().length);
  const context = new AudioContext();
  let loudest = 0;
  const meters = streams.map(s => {
    const analyser = context.createAnalyser();
    context.createMediaStreamSource(new MediaStream(s.getAudioTracks())).connect(analyser);
    return analyser;
  });
  const samples = new Float32Array(2048);
  for (let i = 0; i < 60; i++) {
    await new Promise(done => setTimeout(done, 50));
    for (const meter of meters) {
      meter.getFloatTimeDomainData(samples);
      loudest = Math.max(loudest, Math.max(...samples.map(Math.abs)));
    }
    if (loudest > 0.01) break;
  }
  await context.close();
  return loudest;
}"""

PREVIEWED = """{
  const read = Storage.prototype.getItem, on = '{"camera":true,"microphone":true,"pictures":true}';
  Storage.prototype.getItem = function (key) {
    const asked = /^join:/.test(key) && /(chu-tri|thu-ky)$/.test(location.pathname);
    return read.call(this, key) ?? (asked ? on : null);
  };
}"""

# The receipt is shown; on the chair's console the ballot closes instead.
VOTED = """() => {
  const sheet = document.querySelector('dialog[open]');
  return sheet ? sheet.innerText.includes('Đã ghi nhận') : location.pathname.endsWith('/chu-tri');
}"""

# The step can become blocked at any moment, and a press on it then only repeats the reason.
NOTE_PRESS = """() => addEventListener('click', () => {
  const step = document.querySelector('section[aria-label="Bước tiếp theo"] .step');
  window.pressedWhileBlocked = step?.classList.contains('blocked');
}, { capture: true, once: true })"""

# What follows from a new size has been laid out and drawn.
DRAWN = "() => new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))"
# Nothing fades or rises any more: half faded words have half their contrast.
STILL = "() => document.getAnimations().every(each => each.playState !== 'running')"


@asynccontextmanager
async def chromium(*more: str, is_audible: bool = False) -> AsyncIterator[Browser]:
    """Launches Chromium with `more` command-line arguments, which override the defaults."""
    async with async_playwright() as playwright:
        browser = await playwright.chromium.launch(
            executable_path=CHROMIUM,
            args=[*ARGUMENTS, *more],
            ignore_default_args=["--mute-audio"] if is_audible else [],
        )
        try:
            yield browser
        finally:
            await browser.close()


async def without_media(context: BrowserContext, session: str, here: bool = False) -> None:
    """Makes the context's pages enter the session's room directly, without video or audio."""
    await context.route("**/media-token", lambda _: None)  # stays unanswered
    how = json.dumps({"camera": False, "microphone": False, "pictures": False, "here": here})
    await context.add_init_script(f"sessionStorage.setItem('join:{session}', '{how}')")


async def picture(page: Page, name: str) -> None:
    """Keeps a screenshot as an artefact, except in CI, where nobody would look at it."""
    if not os.environ.get("CI"):
        await screenshot(page, name)


async def screenshot(page: Page, name: str) -> None:
    # Without a graphics card Chromium now and then gives no frame for one; it does if asked
    # again. What a person would notice is looked for by other means.
    for patience in (8_000, 8_000, 8_000, PATIENCE):
        with contextlib.suppress(Unfinished):
            await page.screenshot(path=ARTEFACTS / f"{name}.png", timeout=patience)
            return
    raise AssertionError(f"no picture of {name}")


async def flaws_at(page: Page, size: Any) -> list[str]:
    """Resizes the page, and returns the flaws that remain once scripts have adapted its layout."""
    await page.set_viewport_size(size)
    await page.evaluate("document.fonts.ready")
    await page.evaluate(DRAWN)
    deadline = time.monotonic() + ADAPTING_SECONDS
    while (problems := await flaws(page)) and time.monotonic() < deadline:
        await page.wait_for_timeout(200)
    return problems


async def press_control(page: Page, name: str) -> None:
    """Presses a room control, opening the overflow menu if the control is hidden there."""
    control = page.get_by_role("button", name=re.compile(f"^{name}")).first
    more = page.get_by_role("group", name="Điều khiển").get_by_role("button", name="Thêm")
    await control.or_(more).first.wait_for()
    if not await control.is_visible():
        await more.click()
    await control.click()


async def unfold_notices(page: Page, wanted: Locator) -> None:
    """Waits for `wanted`, and unfolds the notice slot if that is what hides it."""
    await expect(wanted.first).to_be_attached()
    slot = page.locator(".notice-slot", has=wanted)
    toggle = slot.locator("[aria-expanded=false]")
    if not await wanted.first.is_visible() and await toggle.count():
        await toggle.click()


async def go_to(page: Page, place: str) -> None:
    """Presses a navigation link in the top bar or a phone's tab bar."""
    places = page.get_by_role("navigation", name="Các mục chính")
    await places.get_by_role("link", name=place, exact=True).click()


async def from_menu(page: Page, name: str) -> None:
    """Presses an entry of the account menu."""
    await page.get_by_role("button", name="Tài khoản và").click()
    await page.locator("#account-menu").get_by_role("link", name=name).click()


class Screen:
    """One person at one browser."""

    def __init__(self, stack: Stack, person: DemoPerson, context: BrowserContext, page: Page):
        self.stack, self.person, self.context, self.page = stack, person, context, page
        self.troubles: list[str] = []
        self.complaints: list[str] = []  # of `look`
        self.line: CDPSession | None = None  # a worse one than the machine's
        page.on("pageerror", lambda error: self.troubles.append(str(error)))
        page.on("console", self._note_failed_page)

    def _note_failed_page(self, message: ConsoleMessage) -> None:
        if message.text.startswith(PAGE_FAILED):
            self.troubles.append(message.text)

    @classmethod
    async def open(
        cls,
        stack: Stack,
        browser: Browser,
        name: str,
        size: Any,
        path: str = "",
        *,
        previewed: bool = True,
    ) -> Screen:
        """Opens a browser for a demo person at their start page or at `path`.

        With `previewed`, a console opens as after its preview, with camera and microphone on.
        """
        phone = size == PHONE
        context = await browser.new_context(
            viewport=size,
            locale="vi-VN",
            timezone_id="Asia/Ho_Chi_Minh",
            is_mobile=phone,
            has_touch=phone,
            permissions=["camera", "microphone", "screen-wake-lock", *CLIPBOARD],
        )
        await context.add_init_script("try { localStorage.setItem('capture', 'small') } catch {}")
        if previewed:
            await context.add_init_script(PREVIEWED)
        context.set_default_timeout(PATIENCE)
        screen = cls(stack, stack.people()[name], context, await context.new_page())
        await screen.page.goto(screen.person.url.rstrip("/") + (path or "/"))
        return screen

    async def sign_in(self) -> None:
        page = self.page
        await submit_password(page, self.person.phone, self.person.password)
        me = await self._give_code("Đăng nhập", "**/api/sign-in/factor")
        if not me["recovery_codes_due"]:
            return
        await page.wait_for_url(lambda url: "/dang-nhap" not in url.partition("?")[0])
        if "/ma-du-phong" in page.url:  # nobody is asked on the way to a session
            await self.press("Để sau, trong mục Tài khoản")
            await page.wait_for_url(lambda url: "/ma-du-phong" not in url)

    async def prove(self) -> None:
        """Enters the second factor again in the dialog that asks for it."""
        await self._give_code("Xác nhận", "**/api/me/factor")

    async def _give_code(self, act: str, path: str) -> dict[str, Any]:
        """Enters the authenticator's code, and returns the server's answer."""
        code = self.page.get_by_label("Mã đăng nhập, 6 số")
        await code.wait_for()
        for _ in range(3):
            await code.fill(self.stack.code(self.person.name))
            async with self.page.expect_response(path) as answered:
                await self.press(act)
            response = await answered.value
            answer = await response.json()
            if response.ok:
                break
            assert answer["code"] == "wrong_code", answer  # this period's code was used already
            await next_codes()
        await expect(code).to_be_hidden()
        return answer

    async def press(self, name: str | re.Pattern[str]) -> None:
        await self.button(name).first.click()

    async def go_to(self, place: str) -> None:
        await go_to(self.page, place)

    async def is_at_home(self) -> None:
        home = self.page.get_by_role("link", name="Tháng này", exact=True)
        await expect(home).to_have_attribute("aria-current", "page")

    async def from_menu(self, name: str) -> None:
        await from_menu(self.page, name)

    async def press_control(self, name: str) -> None:
        await press_control(self.page, name)

    def button(self, name: str | re.Pattern[str]) -> Locator:
        exact = isinstance(name, str)
        return self.page.get_by_role("button", name=name, exact=exact).or_(
            self.page.get_by_role("link", name=name, exact=exact)
        )

    async def sees(self, text: str | re.Pattern[str]) -> None:
        wanted = self.page.get_by_text(text)
        await unfold_notices(self.page, wanted)
        with contextlib.suppress(AssertionError):  # a notice that arrives meanwhile folds this one
            await expect(wanted.first).to_be_visible(timeout=5_000)
            return
        await unfold_notices(self.page, wanted)
        await expect(wanted.first).to_be_visible()

    async def press_in_notice(self, name: str) -> None:
        label = self.page.get_by_text(name, exact=True)
        await unfold_notices(self.page, label)
        with contextlib.suppress(Unfinished):  # a notice that arrives meanwhile folds this one
            await self.button(name).first.click(timeout=15_000)
            return
        await unfold_notices(self.page, label)
        await self.press(name)

    async def enter_as_member(self) -> None:
        await self.press("Vào họp")
        await self.press("Tôi đã sẵn sàng")
        await self.page.get_by_role("region", name="Hình và nội dung buổi họp").wait_for()

    async def enter_as_chair(self) -> None:
        await self.press("Vào điều hành")

    async def vote(self, choice: str) -> None:
        """Chooses and sends on the vote sheet, and waits until the ballot is durable."""
        ballot = self.page.get_by_role("dialog")  # the sheet of names has such buttons too
        await ballot.get_by_role("radio", name=choice, exact=True).click()
        await self.press(f"Gửi: {choice}")
        await self.page.wait_for_function(VOTED)

    def step(self) -> Locator:
        """Locates the next-step button in the chair's step bar."""
        bar = self.step_bar()
        return bar.locator(".step").or_(bar.get_by_role("button").last).first

    async def press_step(self, person: str = "") -> str:
        """Presses the next lawful step and answers its dialog, if it asks. Returns its label.

        The recorder can fall behind between the look and the press. The step is then pressed
        again, as a person would. Any other refusal fails the test.
        """
        refusals: list[Response] = []

        def note(response: Response) -> None:
            if "/commands/" in response.url and not response.ok:
                refusals.append(response)

        self.page.on("response", note)
        try:
            return await self._press_step(person, refusals)
        finally:
            self.page.remove_listener("response", note)

    async def _press_step(self, person: str, refusals: list[Response]) -> str:
        button = self.step_bar().locator(".step")
        for _ in range(20):
            try:
                await expect(button).not_to_have_attribute("aria-disabled", "true")
            except AssertionError:
                raise AssertionError(await self.step_bar().inner_text()) from None
            label = (await button.inner_text()).strip()
            await self.page.evaluate(NOTE_PRESS)
            await button.click()
            if await self.page.evaluate("pressedWhileBlocked"):
                continue  # somebody's camera came on between the look and the press
            dialog = self.page.get_by_role("dialog")
            answered = await self._answered(label, "dialog[open]")
            if answered == "asked":
                if person:
                    await dialog.get_by_role("button", name=person).click()
                else:
                    await dialog.get_by_role("button").last.click()
                answered = await self._answered(label, "dialog[open] [role=alert]")
            if answered == "done":
                return label
            assert refusals, f"{label}: {await self.page.get_by_role('alert').all_inner_texts()}"
            refusal = await refusals[-1].json()
            assert refusal["code"] in RECORDER_BEHIND, f"{label} was refused: {refusal}"
            refusals.clear()
            if answered == "asked":  # and refused there
                await self.page.keyboard.press("Escape")
            await self.page.wait_for_timeout(1000)  # reads the reason, then presses again
        raise AssertionError(f"{label} was refused: {await self.step_bar().inner_text()}")

    def step_bar(self) -> Locator:
        return self.page.get_by_role("region", name="Bước tiếp theo")

    async def _answered(self, label: str, asks: str) -> str:
        """Waits for a press's outcome: `done`, `refused`, or `asked` if selector `asks` matches."""
        outcome = await self.page.wait_for_function(
            """([label, asks]) => {
              if (document.querySelector(asks)) return 'asked';
              if (document.querySelector('p.refused[role=alert]')) return 'refused';
              const bar = document.querySelector('section[aria-label="Bước tiếp theo"]');
              if (bar?.querySelector('.busy')) return '';
              return bar?.querySelector('.step')?.innerText.trim() !== label && 'done';
            }""",
            arg=[label, asks],
        )
        return str(await outcome.json_value())

    async def frames(self) -> int:
        """Returns the number of frames decoded so far in all remote videos."""
        return int(await self.page.evaluate(DECODED))

    async def sees_moving_pictures(self) -> None:
        before = await self.frames()
        grown = f"before => ({DECODED})() > before + 5"
        await self.page.wait_for_function(grown, arg=before)

    async def hears(self) -> float:
        """Waits for audible sound and returns its peak level. Fails if there is only silence."""
        heard = 0.0
        for _ in range(PATIENCE // 3000):
            heard = float(await self.page.evaluate(LOUDNESS))
            if heard > 0.01:
                return heard
        raise AssertionError(f"{self.person.name} hears nothing (loudest sample {heard})")

    async def picture(self, name: str) -> None:
        await picture(self.page, name)

    async def look(self, name: str) -> None:
        """Takes phone and desktop screenshots and records layout and accessibility problems."""
        original_size = self.page.viewport_size
        assert original_size is not None
        await self.page.wait_for_function(STILL)
        self.complaints += [f"{name}: {problem}" for problem in await barriers(self.page)]
        for size, word in ((PHONE, "phone"), (DESKTOP, "desktop"), (NARROWEST, "narrow")):
            problems = await flaws_at(self.page, size)
            self.complaints += [f"{name}-{word}: {problem}" for problem in problems]
            if size is not NARROWEST:
                await self.picture(f"{name}-{word}")
        await self.page.set_viewport_size(original_size)


def on_top(page: Page) -> Locator:
    """The open dialog, or else the page: below a dialog nothing can be pressed."""
    return page.locator("body, dialog[open]").last
