"""A member's page in Chromium or Firefox, driven with the few calls that both offer."""

import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

from tests.e2e.screens import chromium
from tests.interop.firefox import firefox
from tests.support.stack import Stack

SIGN_IN = """async ([phone, session, how]) => {
  const headers = { 'content-type': 'application/json' };
  await fetch('/api/demo/sign-in', { method: 'POST', headers, body: JSON.stringify({ phone }) });
  sessionStorage.setItem(`join:${session}`, JSON.stringify(how));
}"""


@asynccontextmanager
async def chromium_page(
    *flags: str, script: str = "", is_audible: bool = False
) -> AsyncIterator[Any]:
    async with chromium(*flags, is_audible=is_audible) as browser:
        page = await browser.new_page()
        if script:
            await page.add_init_script(script)
        yield page


@asynccontextmanager
async def firefox_page(script: str = "") -> AsyncIterator[Any]:
    async with firefox() as browser:
        await browser.send("script.addPreloadScript", functionDeclaration=f"() => {{ {script} }}")
        yield await browser.new_page()


async def enter_room(
    page: Any, stack: Stack, name: str, session_id: str, *, microphone: bool, pictures: bool
) -> None:
    how = {"camera": False, "microphone": microphone, "pictures": pictures}
    arguments = json.dumps([stack.people()[name].phone, session_id, how])
    await page.goto(stack.url)
    await page.evaluate(f"({SIGN_IN})({arguments})")
    await page.goto(f"{stack.url}/phien/{session_id}/phong")
