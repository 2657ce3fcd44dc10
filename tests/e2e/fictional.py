"""Serves the built pages against the mock API (`npm run mock`), without a server."""

import json
import os
import re
import subprocess
from collections.abc import AsyncIterator, Callable, Iterator
from contextlib import asynccontextmanager, contextmanager
from typing import Any

from playwright.async_api import Browser, Page, Route, ViewportSize, WebSocketRoute, expect

from tests.e2e.screens import DRAWN, PATIENCE, STILL
from tests.scenes.answers import write_answers
from tests.support.stack import ROOT

EVENING = "2026-12-03T20:31:12+07:00"
PHONE: ViewportSize = {"width": 360, "height": 740}
# How the device entered, so that the room opens without the look at camera and line.
ENTERED = """() => {
  const session = location.pathname.split('/')[2];
  sessionStorage.setItem(`join:${session}`, '{"camera":false,"microphone":false,"pictures":true}');
}"""


@contextmanager
def fictional_answers() -> Iterator[str]:
    """Runs the mock web server on a free port and yields its URL."""
    write_answers()
    command = "node node_modules/vite/bin/vite.js preview --config mock/vite.config.ts"
    process = subprocess.Popen(
        # Several tests run one each, which Vite refuses by default.
        [*command.split(), "--host", "127.0.0.1", "--port", "0", "--bypass-lock"],
        cwd=ROOT / "web",
        env=os.environ | {"NO_COLOR": "1"},
        stdout=subprocess.PIPE,
        text=True,
    )
    assert process.stdout is not None
    try:
        for line in process.stdout:
            if match := re.search(r"http://127\.0\.0\.1:\d+", line):
                yield match[0]
                return
        raise AssertionError("the pages are not served")
    finally:
        process.terminate()
        process.wait(60)


@asynccontextmanager
async def visitor(browser: Browser, url: str) -> AsyncIterator[Page]:
    context = await browser.new_context(
        base_url=url, locale="vi-VN", timezone_id="Asia/Ho_Chi_Minh", viewport=PHONE
    )
    await context.clock.install(time=EVENING)
    await context.add_init_script(f"({ENTERED})()")
    context.set_default_timeout(PATIENCE)
    yield await context.new_page()
    await context.close()


def code_of(component: str) -> re.Pattern[str]:
    """Matches the address of the built script that has this name."""
    chunks = json.loads((ROOT / "web/dist/.vite/manifest.json").read_text()).values()
    files = [chunk["file"] for chunk in chunks if chunk.get("name") == component]
    assert files, component
    return re.compile("|".join(files))


async def settled(page: Page) -> None:
    await page.wait_for_load_state("networkidle")
    await page.wait_for_selector("main:not([aria-busy=true])")
    await expect(page.get_by_text("Đang mở…")).to_have_count(0)
    await page.evaluate("document.fonts.ready")
    await page.wait_for_function(STILL)
    await page.evaluate(DRAWN)


async def with_roles(page: Page, *roles: dict[str, Any]) -> None:
    """Replaces the roles of the mock's user, a secretary. No roles means an ordinary member."""

    async def answer(route: Route) -> None:
        await route.fulfill(json=await (await route.fetch()).json() | {"roles": roles})

    await page.route("**/api/me", answer)


class Session:
    """Intercepts the page's live WebSocket, so a test can switch between mock scenes."""

    def __init__(self, page: Page) -> None:
        self.page = page
        self.socket: WebSocketRoute | None = None

    async def enter(self, scene: str, place: str = "phong") -> None:
        def connect(socket: WebSocketRoute) -> None:
            self.socket = socket
            socket.connect_to_server()

        await self.page.route_web_socket(re.compile("/live"), connect)
        await self.page.goto(f"/phien/{scene}/{place}")
        await settled(self.page)

    async def move_to(
        self, scene: str, change: Callable[[dict[str, Any]], None] = lambda _: None
    ) -> None:
        view = await (await self.page.request.get(f"/api/sessions/{scene}/view")).json()
        change(view)
        assert self.socket is not None
        self.socket.send(json.dumps({"kind": "snapshot", "view": view, "headers": []}))
