"""A simulated person's camera and microphone, which send to the media server in real time."""

import asyncio
import time
from collections.abc import Iterable
from itertools import chain, repeat
from random import Random

from server.demo.media import moving, next_speech
from server.demo.people import FictionalPerson
from signaling.client.assets import Asset, Frame
from signaling.client.client import HeadlessClient, Token
from signaling.client.interface import QuietHandler
from signaling.client.publication import OPUS_SILENCE, Publication
from signaling.shared.tasks import spawn
from signaling.wire.rtp import SILENT

OPUS_SECONDS = 0.02
SILENCE = Frame(0, True, SILENT, OPUS_SILENCE)
MAX_PAUSE = 25  # packets before a speech


class Devices:
    def __init__(self, url: str, token: Token, person: FictionalPerson) -> None:
        self._person = person
        self._random = Random()
        self._client = HeadlessClient(url, token, QuietHandler(), auto_subscribe=False)
        self._microphone = self._client.publish_live("microphone", muted=True)
        self._sending: dict[Publication, asyncio.Task[None]] = {}

    async def start(self, portrait: Asset | None) -> None:
        if portrait:
            camera = self._client.publish_live("camera", (portrait.width, portrait.height))
            interval = portrait.duration / portrait.clock_rate / len(portrait.frames)
            frames = moving(portrait, self._random)
            self._sending[camera] = spawn(self._send(camera, frames, interval))
        await self._client.start()

    async def stop(self) -> None:
        for task in self._sending.values():
            task.cancel()
        await self._client.stop()

    def set_speaking(self, speaks: bool) -> None:
        """Switches the microphone. Each time it is switched on, the person says one sentence."""
        microphone = self._microphone
        if speaks == (microphone in self._sending):
            return
        self._client.set_muted(microphone, not speaks)
        if speaks:
            pause = repeat(SILENCE, self._random.randrange(MAX_PAUSE))
            frames = chain(pause, next_speech(self._person), repeat(SILENCE))
            self._sending[microphone] = spawn(self._send(microphone, frames, OPUS_SECONDS))
        else:
            self._sending.pop(microphone).cancel()

    async def _send(self, track: Publication, frames: Iterable[Frame], interval: float) -> None:
        start = time.monotonic()
        for number, frame in enumerate(frames):
            due = start + number * interval
            if (wait := due - time.monotonic()) > 0:
                await asyncio.sleep(wait)
            if frame.key or track.packets:  # each connection begins with a keyframe
                self._client.send(track, frame.data, due, frame.level)
