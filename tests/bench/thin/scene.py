"""What the phases of a run share, and a log of what the member and the chair are shown."""

import asyncio
import os
import re
import time
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager, suppress
from dataclasses import dataclass, field
from typing import Any

from playwright.async_api import Playwright

from tests.bench import speech
from tests.bench.thin.cell import Cell
from tests.bench.thin.installation import Installation
from tests.bench.thin.phone import PAGE_ERRORS, Phone, chromium_phone, firefox_phone
from tests.bench.thin.plan import SLOWDOWN, Plan
from tests.support.thin_link import Link

Figures = dict[str, Any]
AUDIBLE = 0.001  # `totalAudioEnergy` of about one syllable


def note(*words: object) -> None:
    print(time.strftime("%X"), *words, flush=True)


@dataclass(slots=True)
class Scene:
    plan: Plan
    link: Link
    installation: Installation
    cell: Cell
    playwright: Playwright
    spoken: speech.Signal
    browser: AsyncExitStack  # closes the member's browser
    phone: Phone = field(init=False)
    disconnections: int = 0
    speaking_since: float = 0.0  # by the wall clock, as the recording counts

    async def start_browser(self) -> None:
        """Starts the member's browser. Chromium keeps its profile from an earlier start."""
        folder = self.plan.folder
        if self.plan.browser == "firefox":
            starting = firefox_phone(folder, self.link)
        else:
            slowdown = SLOWDOWN.get(self.plan.line, 1)
            key_hash = self.installation.key_hash
            starting = chromium_phone(
                self.playwright, folder / "member", key_hash, self.link, slowdown
            )
        self.phone = await self.browser.enter_async_context(starting)

    @asynccontextmanager
    async def metered(self) -> AsyncIterator[Figures]:
        """Yields figures that are filled at the end with what happened on the line meanwhile."""
        figures: Figures = {}
        begun, disconnections = time.monotonic(), self.disconnections
        traffic, counters = self.link.traffic(), await self.phone.call("counters")
        yield figures
        seconds = time.monotonic() - begun
        sizes = {
            name: now - before
            for (name, now), before in zip(
                self.link.traffic()._asdict().items(), traffic, strict=True
            )
        }
        sent = change(counters, await self.phone.call("counters"))
        sizes |= {"microphone": sent["audio"], "camera": sent["video"]}
        figures["kbit_s"] = {name: round(size / 125 / seconds) for name, size in sizes.items()}
        figures["audio_packets_s"] = round(sent["audio_packets"] / seconds, 1)
        figures["disconnections"] = self.disconnections - disconnections
        figures["new_media_connections"] = sent["connections"]
        figures["load"] = load()

    async def follow_chair(self) -> None:
        """Counts how often the chair sees the member lose the connection."""
        seen: Figures = {}

        def state() -> Figures:
            return {key: self.cell.row.get(key) for key in ("connected", "line", "camera")}

        while True:
            with suppress(TimeoutError):
                await self.cell.chair.until(lambda _: state() != seen, 60)
                self.disconnections += bool(seen.get("connected") and not state()["connected"])
                seen.update(state())
                note("the chair sees", seen)

    async def follow_member(self) -> None:
        """Logs the member's notices when more than a number in them changes."""
        told = ""
        while True:
            await asyncio.sleep(1)
            with suppress(*PAGE_ERRORS):
                text = await self.phone.call("told")
                if re.sub(r"\d", "", text) != told:
                    told = re.sub(r"\d", "", text)
                    note("the member reads:", text[:400])


def change(before: Figures, after: Figures) -> Figures:
    return {name: after[name] - before[name] for name in after}


def load() -> float:
    return round(os.getloadavg()[0], 1)
