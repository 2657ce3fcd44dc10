"""A simulated person's camera and microphone, which send to the media server in real time."""

import asyncio
import time
from collections import deque
from collections.abc import Iterable, Iterator, Sequence
from random import Random

from server.demo.portraits import FRAME_SECONDS, moving
from server.demo.speech import LEAD_PACKETS, PACKET_SECONDS, TAIL_PACKETS, mouth_for
from signaling.client.assets import Asset, Frame
from signaling.client.client import HeadlessClient, Token
from signaling.client.interface import QuietHandler
from signaling.client.publication import OPUS_SILENCE, Publication
from signaling.shared.tasks import spawn
from signaling.wire.rtp import SILENT

SILENCE = Frame(0, True, SILENT, OPUS_SILENCE)


class Devices:
    def __init__(self, url: str, token: Token, portrait: Asset) -> None:
        self._portrait = portrait
        self._client = HeadlessClient(url, token, QuietHandler(), auto_subscribe=False)
        self._microphone = self._client.publish_live("microphone", muted=True)
        self._camera = self._client.publish_live("camera", (portrait.width, portrait.height))
        self._unsent_sound = deque[Frame]()
        self._stays_unmuted = False
        self._sending: dict[Publication, asyncio.Task[None]] = {}

    @property
    def is_unmuted(self) -> bool:
        return self._stays_unmuted or bool(self._unsent_sound)

    async def start(self) -> None:
        frames = moving(self._portrait, Random(), lambda: mouth_for(self._unsent_sound))
        self._sending[self._camera] = spawn(self._send(self._camera, frames, FRAME_SECONDS))
        await self._client.start()

    async def stop(self) -> None:
        for task in self._sending.values():
            task.cancel()
        await self._client.stop()

    async def restart_without_camera(self) -> None:
        self._client.set_muted(self._camera, True)
        await self._client.start()

    def say(self, sound: Sequence[Frame]) -> None:
        """Starts sending the sound, with the microphone on for a moment before and after it."""
        self._unsent_sound += [SILENCE] * LEAD_PACKETS
        self._unsent_sound += sound
        self._unsent_sound += [SILENCE] * TAIL_PACKETS
        self._unmute()

    def keep_unmuted(self, stays_unmuted: bool) -> None:
        """Sets whether the microphone stays on while there is nothing to say."""
        self._stays_unmuted = stays_unmuted
        if stays_unmuted:
            self._unmute()

    def _unmute(self) -> None:
        task = self._sending.get(self._microphone)
        if task is None or task.done():
            self._sending[self._microphone] = spawn(self._send_sound())

    async def _send_sound(self) -> None:
        self._client.set_muted(self._microphone, False)
        await self._send(self._microphone, self._sound(), PACKET_SECONDS)
        self._client.set_muted(self._microphone, True)

    def _sound(self) -> Iterator[Frame]:
        while self.is_unmuted:
            yield self._unsent_sound.popleft() if self._unsent_sound else SILENCE

    async def _send(self, track: Publication, frames: Iterable[Frame], interval: float) -> None:
        due = time.monotonic()
        for frame in frames:
            if frame.key or track.packets:  # each connection begins with a keyframe
                self._client.send(track, frame.data, due, frame.level)
            due += interval
            if (wait := due - time.monotonic()) > 0:
                await asyncio.sleep(wait)
