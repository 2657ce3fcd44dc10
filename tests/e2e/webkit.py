"""Drives WebKitGTK through WebDriver, on a display of its own. Controls are found by name."""

import asyncio
import base64
import os
import signal
import subprocess
import time
from collections.abc import AsyncIterator, Iterator
from contextlib import ExitStack, asynccontextmanager, contextmanager, suppress
from pathlib import Path
from typing import Any

import httpx

from tests.e2e.screens import ARTEFACTS
from tests.support.drive import PATIENCE
from tests.support.ports import free_port

ARGUMENTS = [
    "--automation",
    "--enable-media-stream=true",
    "--enable-mock-capture-devices=true",
    "--enable-write-console-messages-to-stdout=true",
]
# Returns the named control once it is enabled, uncovered, and where it was at the last call.
FIND = """const [name] = arguments;
for (const control of document.querySelectorAll('a, button, input, textarea, [role]')) {
  if (control.matches('[role]:not(a, button, [role=radio], [role=checkbox])')) continue;
  const label = control.ariaLabel || (control.labels?.[0] ?? control).innerText || '';
  if (!label.replace(/\\s+/g, ' ').trim().startsWith(name)) continue;
  if (control.matches(':disabled, [aria-disabled=true]')) continue;
  const target = control.matches('[type=radio], [type=checkbox]') && control.labels[0] || control;
  target.scrollIntoView({ block: 'center', behavior: 'instant' });
  const { x, y, width, height } = target.getBoundingClientRect(), last = target.lastPlace;
  target.lastPlace = `${x} ${y}`;
  const top = document.elementFromPoint(x + width / 2, y + height / 2);
  if (last !== target.lastPlace || !target.contains(top)) continue;
  target.addEventListener('click', () => (window.pressed = true), { once: true });
  window.pressed = false;
  return target;
}"""


class WebDriverError(Exception):
    pass


class WebKit:
    """One browser window."""

    def __init__(self, http: httpx.AsyncClient, session: str) -> None:
        self._http, self._path = http, f"/session/{session}"

    async def command(self, path: str, **body: Any) -> Any:
        return _value(await self._http.post(f"{self._path}/{path}", json=body))

    async def evaluate(self, script: str, *arguments: Any) -> Any:
        return await self.command("execute/sync", script=script, args=arguments)

    async def until(self, script: str, *arguments: Any) -> Any:
        deadline = time.monotonic() + PATIENCE
        while not (found := await self.evaluate(script, *arguments)):
            if time.monotonic() > deadline:
                await self.picture("webkit-failed")
                shown = await self.evaluate("return document.body.innerText")
                raise AssertionError(f"waited for {arguments or script}; the page says:\n{shown}")
            await asyncio.sleep(0.2)
        return found

    async def sees(self, text: str) -> None:
        await self.until("return document.body.innerText.includes(arguments[0])", text)

    async def press(self, name: str) -> None:
        """Clicks with the mouse, and again only if the click missed a control that moved."""
        for _ in range(5):
            element = await self._find(name)
            with suppress(WebDriverError):
                await self.command(f"element/{element}/click")
            for _ in range(20):
                if await self.evaluate("return window.pressed !== false"):
                    return
                await asyncio.sleep(0.1)
        raise AssertionError(f"no click reached {name}")

    async def fill(self, name: str, text: str) -> None:
        await self.command(f"element/{await self._find(name)}/value", text=text)

    async def picture(self, name: str) -> None:
        png = base64.b64decode(_value(await self._http.get(f"{self._path}/screenshot")))
        ARTEFACTS.mkdir(parents=True, exist_ok=True)
        (ARTEFACTS / f"{name}.png").write_bytes(png)

    async def _find(self, name: str) -> str:
        (element,) = (await self.until(FIND, name)).values()
        return str(element)


def _value(response: httpx.Response) -> Any:
    if response.is_error:
        raise WebDriverError(response.text)
    return response.json()["value"]


@contextmanager
def _running(*command: str, **options: Any) -> Iterator[subprocess.Popen[bytes]]:
    with subprocess.Popen(command, start_new_session=True, **options) as process:
        try:
            yield process
        finally:
            os.killpg(process.pid, signal.SIGTERM)


@contextmanager
def _driver(home: Path) -> Iterator[str]:
    """Starts the display and the driver, and yields the driver's address."""
    with ExitStack() as running:
        xvfb = ("Xvfb", "-displayfd", "1", "-nolisten", "tcp", "-screen", "0", "600x1000x24")
        display = running.enter_context(_running(*xvfb, stdout=subprocess.PIPE)).stdout
        assert display is not None
        env = {
            "PATH": os.environ["PATH"],
            "HOME": str(home),
            "LANG": "C.UTF-8",
            "DISPLAY": f":{int(display.readline())}",
            "WEBKIT_DISABLE_COMPOSITING_MODE": "1",  # OpenGL without a graphics card is slow
        }
        port, log = free_port(), running.enter_context((home / "webkit.log").open("wb"))
        driver = ("WebKitWebDriver", "--host=127.0.0.1", f"--port={port}")
        running.enter_context(_running(*driver, env=env, stdout=log, stderr=log))
        yield f"http://127.0.0.1:{port}"


def _capabilities() -> dict[str, Any]:
    binary = max(Path("/usr/lib").glob("*/webkit*gtk-*/MiniBrowser"))
    return {"alwaysMatch": {"webkitgtk:browserOptions": {"binary": str(binary), "args": ARGUMENTS}}}


@asynccontextmanager
async def webkit(home: Path) -> AsyncIterator[WebKit]:
    """Opens the narrowest window that GTK allows. The console goes to `webkit.log` in `home`."""
    with _driver(home) as url:
        starting = httpx.AsyncHTTPTransport(retries=7)
        async with httpx.AsyncClient(base_url=url, transport=starting, timeout=PATIENCE) as http:
            session = _value(await http.post("/session", json={"capabilities": _capabilities()}))
            browser = WebKit(http, session["sessionId"])
            await browser.command("window/rect", width=450, height=900)
            yield browser
