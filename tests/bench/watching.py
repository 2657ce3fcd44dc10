"""Measures video and audio quality at a Chromium viewer while its network changes."""

import asyncio
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from itertools import pairwise
from typing import Any

from playwright.async_api import Browser, Page

from tests.bench import speech
from tests.recording.recorder_rig import token
from tests.support.relay import Relay

WIDE = 640  # pixels of the full picture, so that two encoders leave a small machine time
ROUTE = 0.02  # seconds of delay each way
LOOK = 0.5  # seconds between samples
FLUENT = 10  # frames a second from which a picture counts as moving
SPEAKER, VIEWER = "lan", "minh"
VOICE = {
    "audioPreset": {"maxBitrate": 24_000},
    "dtx": True,
    "forceStereo": False,
}  # as our web client
PLAIN_SOUND = {"echoCancellation": False, "noiseSuppression": False, "autoGainControl": False}


@dataclass(frozen=True, slots=True)
class Phase:
    """A period of fixed network conditions; `loss` and `delay` apply in both directions.

    `rate` limits the downlink. With `returns`, the recovery time is measured.
    """

    name: str
    seconds: int
    rate: float | None = None
    loss: float = 0.0
    delay: float = ROUTE
    jitter: float = 0.0
    down: bool = False
    moves: bool = False
    returns: bool = False

    async def apply(self, line: Relay) -> None:
        line.down.rate, line.down.down, line.down.jitter = self.rate, self.down, self.jitter
        line.up.down = self.down
        for way in (line.down, line.up):
            way.loss, way.delay = self.loss, self.delay
        if self.moves:
            await line.move()


async def joined(
    browser: Browser, page_url: str, url: str, name: str, port: int = 0, tcp: bool = False
) -> Page:
    """Returns a page that joined the room through the relay at `port`; `tcp` also allows TCP."""
    page = await (await browser.new_context()).new_page()
    await page.goto(page_url)
    await page.evaluate("([p, t]) => { relayPort = p; keepTcp = t }", [port, tcp])
    size = {"width": WIDE, "height": WIDE * 9 // 16, "fps": 20}
    await page.evaluate(
        "a => join(...a)",
        [url, token(name, "lines"), {**size, "sound": PLAIN_SOUND, "voice": VOICE}],
    )
    return page


async def until_full(viewer: Page, seconds: float = 30) -> float:
    """Waits for full-size video and returns the seconds that took."""
    loop = asyncio.get_running_loop()
    began = loop.time()
    while loop.time() - began < seconds:
        if (await viewer.evaluate("who => noticed(who)", SPEAKER))["width"] >= WIDE:
            return round(loop.time() - began, 1)
        await asyncio.sleep(0.05)
    raise AssertionError("the full picture never came")


async def watch(
    viewer: Page, line: Relay, phases: Sequence[Phase], spoken: speech.Signal | None = None
) -> list[dict[str, Any]]:
    """Applies each phase and samples frame rate, video width and concealed audio.

    With `spoken`, the speaker's looped speech, it also measures intelligibility.
    """
    outcomes, ends = [], [0]
    if spoken is not None:
        await viewer.evaluate("a => listen(...a)", [SPEAKER, speech.RATE])
    before = await viewer.evaluate("who => noticed(who)", SPEAKER)
    for phase in phases:
        await phase.apply(line)
        samples: list[dict[str, Any]] = []
        for _ in range(round(phase.seconds / LOOK)):
            await asyncio.sleep(LOOK)
            now = await viewer.evaluate("who => noticed(who)", SPEAKER)
            samples.append(_difference(before, now))
            before = now
        outcome: dict[str, Any] = {"phase": phase.name, "samples": samples}
        if phase.returns:
            outcome["returned"] = returned(samples)
        if spoken is not None:
            ends.append(await viewer.evaluate("heard.length"))
        outcomes.append(outcome)
    if spoken is not None:
        # Not between phases: the relay runs on this loop, and would stand still meanwhile.
        heard = speech.from_pcm(bytes.fromhex(await viewer.evaluate("takeHeard()")))
        for outcome, (begin, end) in zip(outcomes, pairwise(ends), strict=True):
            understood = await asyncio.to_thread(speech.understood, spoken, heard[begin:end])
            outcome["stoi"] = None if understood is None else round(understood, 3)
    return outcomes


def _difference(before: Mapping[str, float], now: Mapping[str, float]) -> dict[str, Any]:
    span = now["at"] - before["at"]
    sound = max(1.0, now["samples"] - before["samples"])
    played = max(1.0, now["played"] - before["played"])
    return {
        "seconds": round(span, 2),
        "frames": round(max(0.0, now["frames"] - before["frames"]) / span, 1),
        "width": now["width"],
        "concealed": round(min(1.0, max(0.0, now["concealed"] - before["concealed"]) / sound), 3),
        "waited": round(max(0.0, now["waited"] - before["waited"]) / played, 2),
    }


def returned(samples: Sequence[Mapping[str, Any]]) -> float | None:
    """Returns the seconds until full-size video played steadily again, or None if never."""
    at = 0.0
    for sample, following in pairwise(samples):
        if all(s["width"] >= WIDE and s["frames"] >= FLUENT for s in (sample, following)):
            return round(at, 1)
        at += sample["seconds"]
    return None
