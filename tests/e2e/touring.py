"""A visitor who follows the demo's guided tour."""

import asyncio
from collections.abc import Awaitable, Callable

import pytest
from playwright.async_api import Error, Page, expect

from tests.e2e.screens import PATIENCE

# The tour's step, and the label of the button that it asks the visitor to press.
STRIP = """() => {
  const strip = document.querySelector('aside[data-step]');
  const ringed = document.querySelector('[data-tour-target]');
  const named = strip?.querySelector('.named')?.innerText;
  const label = ringed?.innerText.trim().split('\\n')[0];
  const pressable = named && named === label && !ringed.ariaDisabled && !strip.dataset.routine;
  return [strip?.dataset.step ?? '', pressable ? named : ''];
}"""


class Visitor:
    """Presses what the tour asks for, and lists its presses as pairs of step and label.

    `on_step` is awaited once whenever the tour shows another step, before any press.
    """

    def __init__(self, page: Page, on_step: Callable[[str], Awaitable[None]] | None = None) -> None:
        self.page = page
        self.on_step = on_step
        self.strip = page.locator("aside[data-step]")
        self.presses: list[list[str]] = []
        self.choice = "For"
        self.reading_seconds = 0.4
        self._step = ""

    async def start(self, role: str) -> None:
        await self.page.locator(f'a[href$="&tour={role}"]').first.click()
        self.presses = [["start", role]]
        await self.strip.wait_for(timeout=5 * PATIENCE)

    async def follow_to(self, goal: str) -> None:
        """Presses each button that the tour highlights until the tour reaches step `goal`."""
        try:
            async with asyncio.timeout(300):
                while (shown := await self.read_strip())[0] != goal:
                    await self._press_if_asked(shown)
        except TimeoutError:
            pytest.fail(f"stuck at {await self.strip.all_inner_texts()!r} after {self.presses}")

    async def read_strip(self) -> list[str]:
        try:
            shown: list[str] = await self.page.evaluate(STRIP)
        except Error as error:
            if "context was destroyed" not in error.message:
                raise
            return ["", ""]  # the tour is loading another page
        if shown[0] != self._step:
            self._step = shown[0]
            if self.on_step:
                await self.on_step(self._step)
        return shown

    async def _press_if_asked(self, shown: list[str]) -> None:
        step, label = shown
        if shown == self.presses[-1] or not (label or step == "choose"):
            await asyncio.sleep(0.2)
            return
        await asyncio.sleep(self.reading_seconds)
        if shown != await self.read_strip():
            return
        ringed = self.page.locator("[data-tour-target]")
        if step == "choose":
            await expect(ringed).to_have_count(0)  # the tour suggests no choice
            await self.page.get_by_role("radio", name=self.choice, exact=True).click()
        else:
            await ringed.click()
        self.presses.append(shown)
