"""A visitor who follows the demo's guided tour."""

import asyncio

import pytest
from playwright.async_api import Page, expect

from tests.e2e.screens import PATIENCE

STRIP = """() => {
  const strip = document.querySelector('aside[data-step]');
  const ringed = document.querySelector('[data-tour-target]');
  const named = strip?.querySelector('.named')?.innerText;
  const label = ringed?.innerText.trim().split('\\n')[0];
  const pressable = named && named === label && !ringed.ariaDisabled;
  return [strip?.dataset.step, pressable ? named : ''];
}"""


class Visitor:
    def __init__(self, page: Page) -> None:
        self.page, self.presses = page, list[list[str]]()
        self.strip = page.locator("aside[data-step]")

    async def start(self, role: str) -> None:
        await self.page.get_by_role("link", name=f"Start as {role}").click()
        self.presses = [["start", role]]
        await self.strip.wait_for(timeout=5 * PATIENCE)

    async def follow_to(self, goal: str) -> None:
        """Presses each button that the tour highlights until the tour reaches step `goal`."""
        try:
            async with asyncio.timeout(180):
                while (shown := await self.page.evaluate(STRIP))[0] != goal:
                    await asyncio.sleep(0.4)  # reads the sentence
                    if shown[0] == "choose" and shown != self.presses[-1]:
                        await expect(self.page.locator("[data-tour-target]")).to_have_count(0)
                        await self.page.locator("dialog[open] .option").first.click()
                        self.presses.append(shown)
                    is_new = shown[1] and shown != self.presses[-1]
                    if is_new and shown == await self.page.evaluate(STRIP):
                        await self.page.locator("[data-tour-target]").click()
                        self.presses.append(shown)
        except TimeoutError:
            pytest.fail(f"stuck at {await self.strip.inner_text()!r} after {self.presses}")
