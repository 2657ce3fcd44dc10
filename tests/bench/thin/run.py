"""One run: sets up the installation, the cell and the member, and goes through the phases."""

import asyncio
import signal
import traceback
from collections.abc import Awaitable, Callable, Mapping
from contextlib import AsyncExitStack

from playwright.async_api import async_playwright

from server.demo.headless import ServerRefused
from tests.bench import speech
from tests.bench.thin import recorded, talking, visits
from tests.bench.thin.cell import Cell
from tests.bench.thin.installation import installed
from tests.bench.thin.phone import CAMERA, PAGE_ERRORS, VOICE
from tests.bench.thin.plan import LINES, Plan
from tests.bench.thin.scene import Figures, Scene, note
from tests.bench.thin.sound import make_voice
from tests.e2e.thin_line import write_film
from tests.support.thin_link import Link

STEPS: Mapping[str, Callable[[Scene], Awaitable[Figures]]] = {
    "first": visits.first,
    "later": visits.later,
    "listening": talking.listening,
    "speaking": talking.speaking,
    "ballot": talking.ballot,
    "widening": talking.widening,
    "recording": recorded.recording,
}


async def run(plan: Plan, link: Link) -> Figures:
    """Returns the figures of each phase. One that fails has only `failed`."""
    task = asyncio.current_task()
    assert task
    asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, task.cancel)
    spoken = make_voice(plan.speech, plan.folder / VOICE)
    write_film(plan.folder / CAMERA)
    async with AsyncExitStack() as leaving:
        enter = leaving.enter_async_context
        installation = await enter(installed(plan))
        cell = Cell(installation.url, leaving)
        await cell.gather(plan.folder / VOICE, len(spoken) // speech.RATE)
        playwright = await enter(async_playwright())
        browser = await enter(AsyncExitStack())
        scene = Scene(plan, link, installation, cell, playwright, spoken, browser)
        await scene.start_browser()
        for following in (scene.follow_chair(), scene.follow_member()):
            leaving.callback(asyncio.create_task(following).cancel)
        if "first" not in plan.phases:
            await visits.first(scene)
            await asyncio.sleep(talking.SETTLING_SECONDS)  # the page fetches what it had put off
        note("the line is now", plan.line)
        link.set(LINES[plan.line])
        return {name: await _measure(scene, name) for name in STEPS if name in plan.phases}


async def _measure(scene: Scene, name: str) -> Figures:
    note("phase", name)
    try:
        figures = await STEPS[name](scene)
    except (TimeoutError, ServerRefused, *PAGE_ERRORS) as error:
        traceback.print_exc()
        figures = {"failed": repr(error)[:300]}
    note(name, figures)
    await scene.phone.photograph(scene.plan.folder / f"{name}.png")
    return figures
