"""A member's browser, driven through page.js so that Chromium and Firefox take the same steps."""

import asyncio
import base64
import json
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from playwright.async_api import Error as PlaywrightError
from playwright.async_api import Playwright
from websockets.exceptions import ConnectionClosed

from tests.bench import speech
from tests.e2e.screens import ARGUMENTS, CHROMIUM
from tests.interop.firefox import firefox
from tests.support.loudspeaker import MICROPHONE, silent_loudspeaker
from tests.support.thin_link import Link

SCRIPT = Path(__file__).with_name("page.js").read_text("utf-8")
VIEWPORT = {"width": 360, "height": 740}
VOICE, CAMERA = "voice.wav", "camera.y4m"
POLL_SECONDS = 0.2
# Of a failed script or a closed browser: the first in Chromium, the others in Firefox.
PAGE_ERRORS = (PlaywrightError, AssertionError, ConnectionClosed)


@dataclass(frozen=True, slots=True)
class Phone:
    evaluate: Callable[[str], Awaitable[Any]]
    screenshot: Callable[[], Awaitable[dict[str, str]]]

    async def call(self, function: str, *arguments: object) -> Any:
        """Calls a function of page.js."""
        return await self.evaluate(f"bench.{function}(...{json.dumps(arguments)})")

    async def open(self, url: str) -> None:
        """Starts to load a page, without waiting for it."""
        await self.evaluate(f"void setTimeout(() => location.assign({json.dumps(url)}))")

    async def until(self, expression: str, seconds: float) -> None:
        async with asyncio.timeout(seconds):
            while True:
                with suppress(*PAGE_ERRORS):  # a page is being replaced
                    if await self.evaluate(expression):
                        return
                await asyncio.sleep(POLL_SECONDS)

    async def recorded(self, seconds: float) -> speech.Signal:
        """Returns what the browser plays during the next `seconds`."""
        await self.call("startRecording", speech.RATE)
        await asyncio.sleep(seconds)
        return speech.from_pcm(base64.b64decode(await self.call("stopRecording")))

    async def photograph(self, path: Path) -> None:
        with suppress(TimeoutError, *PAGE_ERRORS):
            shot = await asyncio.wait_for(self.screenshot(), 5)
            await asyncio.to_thread(path.write_bytes, base64.b64decode(shot["data"]))


@asynccontextmanager
async def chromium_phone(
    playwright: Playwright, profile: Path, key_hash: str, link: Link | None, slowdown: int = 1
) -> AsyncIterator[Phone]:
    """Starts Chromium on the member's side of `link`, or without one beside the server."""
    program = profile.with_suffix(".sh")
    command = " ".join([*(link.launcher if link else ()), CHROMIUM])
    program.write_text(f'#!/bin/sh\nexec {command} "$@"\n')
    program.chmod(0o700)
    context = await playwright.chromium.launch_persistent_context(
        profile,
        executable_path=program,
        args=[
            *ARGUMENTS,
            # Chromium caches nothing from a server whose certificate's errors it only ignores.
            f"--ignore-certificate-errors-spki-list={key_hash}",
            f"--use-file-for-fake-audio-capture={profile.with_name(VOICE)}",
            f"--use-file-for-fake-video-capture={profile.with_name(CAMERA)}",
        ],
        viewport=VIEWPORT,
        is_mobile=True,
        has_touch=True,
        locale="vi-VN",
        timezone_id="Asia/Ho_Chi_Minh",
        permissions=["camera", "microphone"],
    )
    try:
        await context.add_init_script(SCRIPT)
        page = context.pages[0]
        tools = await context.new_cdp_session(page)
        await tools.send("Emulation.setCPUThrottlingRate", {"rate": slowdown})
        # Playwright's own screenshot waits for the fonts.
        yield Phone(page.evaluate, lambda: tools.send("Page.captureScreenshot"))
    finally:
        with suppress(PlaywrightError):  # the signal that ends the run may have ended it too
            await context.close()


@asynccontextmanager
async def firefox_phone(folder: Path, link: Link) -> AsyncIterator[Phone]:
    """Starts Firefox with a new profile on the member's side of `link`."""
    preferences = {
        "media.audio_loopback_dev": MICROPHONE,
        "intl.accept_languages": "vi-VN",
        "network.manage-offline-status": False,  # the namespace has no default route
    }
    with silent_loudspeaker(folder, folder / VOICE):
        async with firefox(link, **preferences) as browser:
            await browser.send("script.addPreloadScript", functionDeclaration=f"() => {{{SCRIPT}}}")
            page = await browser.new_page()
            await browser.send("browsingContext.setViewport", context=page.id, viewport=VIEWPORT)
            yield Phone(
                page.evaluate,
                lambda: browser.send("browsingContext.captureScreenshot", context=page.id),
            )
