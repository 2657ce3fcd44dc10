"""A person's browser that counts what the person has to do.

A press is a click, a tick, a choice from a list, opening a link and unlocking the device. A field
is a typed value. Choosing a file is both. Reading and waiting cost nothing.
"""

import re
from dataclasses import dataclass, field
from typing import Any, Self
from urllib.parse import urlsplit

from playwright.async_api import Browser, BrowserContext, FilePayload, Locator, Page, expect

from tests.e2e.screens import CLIPBOARD, PATIENCE, on_top
from tests.e2e.signing_in import LOCK

SMALL_PHONE = {"width": 360, "height": 740}
ZALO = "Mozilla/5.0 (Linux; Android 9; wv) Chrome/90.0 Mobile Safari/537.36 Zalo android/12"
Label = str | re.Pattern[str]


@dataclass(slots=True)
class Effort:
    presses: int = 0
    fields: int = 0


@dataclass(slots=True)
class Person:
    """One person at one device. What they do is added to `effort`, which a test may replace."""

    name: str
    browser: Browser
    context: BrowserContext
    page: Page
    has_lock: bool
    effort: Effort = field(default_factory=Effort)
    troubles: list[str] = field(default_factory=list)
    # By server, because both are called `localhost` here and would otherwise share passkeys.
    passkeys: dict[str, dict[str, Any]] = field(default_factory=dict)

    @classmethod
    async def at(cls, browser: Browser, name: str, size: Any, *, has_lock: bool = True) -> Self:
        is_phone = size == SMALL_PHONE
        context = await browser.new_context(
            viewport=size,
            locale="vi-VN",
            timezone_id="Asia/Ho_Chi_Minh",
            is_mobile=is_phone,
            has_touch=is_phone,
            permissions=["camera", "microphone", "screen-wake-lock", *CLIPBOARD],
        )
        await context.add_init_script("try { localStorage.setItem('capture', 'small') } catch {}")
        context.set_default_timeout(PATIENCE)
        return cls(name, browser, context, await context.new_page(), has_lock)

    async def open_link(self, link: str) -> None:
        self.effort.presses += 1
        await self._load(link)

    async def open_in_zalo(self, link: str) -> None:
        """Opens a link, or scans a code, in Zalo, and follows the page from there to Chrome."""
        self.effort.presses += 1
        async with await self.browser.new_context(
            viewport=self.page.viewport_size, locale="vi-VN", user_agent=ZALO
        ) as zalo:
            page = await zalo.new_page()
            await page.goto(link, timeout=PATIENCE)
            way_out = page.get_by_role("link", name="Mở bằng Chrome")
            intent = await way_out.get_attribute("href", timeout=PATIENCE) or ""
        await self.open_link(intent.rpartition("#Intent;")[0].replace("intent:", "https:", 1))

    async def put_away(self) -> None:
        """Closes the person's tabs."""
        for page in self.context.pages:
            await page.close()
        self.page = await self.context.new_page()

    async def _load(self, link: str) -> None:
        await self.put_away()
        await self._use(self.page, link)
        await self.page.goto(link)

    async def _use(self, page: Page, *links: str) -> None:
        """Makes `page` the person's tab, with their passkeys for the servers of `links`."""
        self.page = page
        page.on("pageerror", lambda error: self.troubles.append(f"{self.name}: {error}"))
        if not self.has_lock:
            return

        def note_unlocking(event: dict[str, Any]) -> None:
            self.effort.presses += 1
            passkey = event["credential"]
            self._passkeys_for(page.url)[passkey["credentialId"]] = passkey

        device = await self.context.new_cdp_session(page)
        device.on("WebAuthn.credentialAdded", note_unlocking)
        device.on("WebAuthn.credentialAsserted", note_unlocking)
        await device.send("WebAuthn.enable")
        lock = await device.send("WebAuthn.addVirtualAuthenticator", {"options": LOCK})
        for link in links:
            for passkey in self._passkeys_for(link).values():
                await device.send("WebAuthn.addCredential", lock | {"credential": passkey})
        prompt = page.get_by_role("dialog", name="Xác nhận lại là đồng chí")
        unlock = prompt.get_by_role("button", name="Mở khóa")
        await page.add_locator_handler(unlock, lambda: self.tap(unlock))

    def _passkeys_for(self, link: str) -> dict[str, Any]:
        return self.passkeys.setdefault(urlsplit(link).netloc, {})

    async def tap(self, control: Locator) -> None:
        self.effort.presses += 1
        await control.click()

    def button(self, label: Label) -> Locator:
        exact = isinstance(label, str)
        button = self.page.get_by_role("button", name=label, exact=exact)
        link = self.page.get_by_role("link", name=label, exact=exact)
        return on_top(self.page).locator(button.or_(link)).first

    async def press(self, label: Label) -> None:
        await self.tap(self.button(label))

    def red(self) -> Locator:
        return on_top(self.page).locator(".button.primary:not(.busy):visible")

    async def press_red(self, label: str) -> None:
        """Presses the only red button on the screen, whose text must match `label`."""
        await expect(self.red()).to_have_text([re.compile(label)])
        await self.tap(self.red())

    async def confirm_in_dialog(self, label: str) -> None:
        await self.page.get_by_role("dialog").wait_for()
        await self.press_red(label)

    async def press_into_new_tab(self, label: Label) -> None:
        async with self.context.expect_page() as opened:
            await self.press(label)
        page = await opened.value
        await page.wait_for_load_state()
        await self._use(page, page.url, self.page.url)  # the new tab may lead back

    async def type(self, label: str, text: str) -> None:
        self.effort.fields += 1
        await self.page.get_by_role("textbox", name=label).fill(text)

    async def choose(self, label: str, option: str) -> None:
        self.effort.presses += 1
        await self.page.get_by_role("combobox", name=label).select_option(label=option)

    async def choose_file(self, label: str, file: FilePayload) -> None:
        self.effort.presses += 1
        self.effort.fields += 1
        await self.page.get_by_label(label).set_input_files(file)

    async def sees(self, text: Label) -> None:
        await expect(self.page.get_by_text(text).locator("visible=true").first).to_be_visible()
