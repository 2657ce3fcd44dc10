"""The confined process that carries one call's media. The call ends when the process exits.

It polls its sockets and handles sound in batches, because the first frame after waking costs far
more than the next. The caller still gets a packet every 20 ms.
"""

import asyncio
import gc
import os
import socket
import sys
import time
from collections import deque
from pathlib import Path

import uvloop

from server.base.gateway_protocol import Admission, HangUp, Hearing, Key, Said, Say, Screen
from server.gateway.media import messages
from server.gateway.media.codecs import MIX_RATE, AudioEncoder, read_sound
from server.gateway.media.dtmf import KeyEvents
from server.gateway.media.jitter import FRAMES_PER_SECOND
from server.gateway.media.messages import KeyframeWanted, Negotiated, Setup
from server.gateway.media.negotiation import EVENTS
from server.gateway.media.pictures import Camera, Display
from server.gateway.media.room import Room
from server.gateway.media.rtp_session import RtpSession
from server.gateway.media.sound import Microphone, Mixer
from signaling.shared.tasks import first_result

# Seconds without RTP or RTCP. An exchange that suppresses silence sends RTCP every five.
LOST_AFTER = 12
HANG_UP_AFTER = 30
HANG_UP_ON_HOLD_AFTER = 600
BATCH = 4  # frames
VIDEO_BATCH = 2  # pictures must be polled more often
REPORT_INTERVAL = 2.0  # seconds
CHECK_INTERVAL = 0.45  # seconds
MAX_CATCH_UP = 25  # frames that are sent late after the process had to wait


def _report(report: messages.Report) -> None:
    os.write(1, messages.as_line(report))


class CallMedia:
    def __init__(self, setup: Setup) -> None:
        self._prompts = Path(setup.prompts)
        self._sessions = {
            kind: RtpSession(socket.socket(fileno=media), socket.socket(fileno=control))
            for kind, (media, control) in setup.sockets.items()
        }
        self._audio = self._sessions["audio"]
        video = self._sessions.get("video")
        self._mixer = Mixer()
        self._keys = KeyEvents()
        self._microphone: Microphone | None = None
        self._encoder = AudioEncoder("pcma", MIX_RATE)
        self._room = Room(setup.engine_url, self._mixer, camera=video is not None)
        self._display = Display(video, self._room) if video else None
        camera = Camera(video, self._room, lambda: _report(KeyframeWanted())) if video else None
        self._video = [part for part in (camera, self._display) if part]
        self._unsent = deque[tuple[bytes, float]]()
        self._failure = ""
        self._saying: int | None = None
        self._hearing = False
        self._ending = False

    async def run(self, orders: asyncio.StreamReader) -> None:
        await first_result(
            self._follow_orders(orders), self._carry_media(), *(part.run() for part in self._video)
        )
        await self._room.apply(Admission())

    async def _follow_orders(self, orders: asyncio.StreamReader) -> None:
        async for line in orders:
            match order := messages.ORDER.validate_json(line):
                case Negotiated():
                    for kind, session in self._sessions.items():
                        session.configure(order.streams.get(kind))
                    if (codec := order.streams["audio"].codec.name) != self._encoder.name:
                        self._encoder = AudioEncoder(codec, MIX_RATE)
                        self._unsent.clear()
                case Admission():
                    await self._room.apply(order)
                case Say():
                    files = [self._prompts / code for code in order.prompts]
                    self._mixer.play([await asyncio.to_thread(read_sound, f) for f in files])
                    self._saying = order.id
                case Screen() if self._display:
                    self._display.screen = order
                case KeyframeWanted() if self._display:
                    self._display.keyframe_wanted = True
                case HangUp():
                    await self._room.apply(Admission())
                    self._ending = True

    async def _carry_media(self) -> None:
        """Carries the media until the call is silent, or has ended and played its prompts."""
        batch = VIDEO_BATCH if self._video else BATCH
        frame = 0
        reported_at = 0.0
        checked_at = 0.0
        while True:
            now = time.monotonic()
            frame = frame + batch
            if now * FRAMES_PER_SECOND - frame > MAX_CATCH_UP:
                frame = int(now * FRAMES_PER_SECOND)
            frame_time = frame / FRAMES_PER_SECOND
            await asyncio.sleep(frame_time - now)
            self._room.poll()
            self._from_caller(frame, batch)
            self._to_caller(frame, batch)
            for part in self._video:
                part.poll(frame_time)
            if now - reported_at >= REPORT_INTERVAL:
                reported_at = now
                self._send_reports()
            if now - checked_at >= CHECK_INTERVAL:
                checked_at = now
                if not self._check(frame_time):
                    return

    def _send_reports(self) -> None:
        for session in self._sessions.values():
            session.report()
        _report(Hearing(hearing=self._hearing))  # also serves as a heartbeat

    def _from_caller(self, last: int, count: int) -> None:
        # A new microphone for each turn, so that nothing from before it is heard.
        if self._room.is_microphone_on:
            self._microphone = self._microphone or Microphone()
        else:
            self._microphone = None
        microphone = self._microphone
        for codec, packet in self._audio.receive():
            if microphone:
                microphone.push(codec, packet)
            if codec == EVENTS and (key := self._keys.read(packet)):
                _report(Key(key=key))
                if microphone:
                    microphone.note_key()
        if microphone:
            for frame, (sound, level) in enumerate(microphone.pull(count), last - count + 1):
                self._room.send_sound(sound, level, frame / FRAMES_PER_SECOND)

    def _to_caller(self, first: int, count: int) -> None:
        if not self._audio.stream or not self._audio.stream.listens:
            return  # a prompt waits until the caller is back
        if self._saying is not None and not self._mixer.is_prompting:
            _report(Said(id=self._saying))
            self._saying = None
        packets = self._encoder.encode([self._mixer.pull() for _ in range(count)])
        now = time.monotonic()
        loop = asyncio.get_running_loop()
        for frame, packet in enumerate(packets, first):
            self._unsent.append((packet, frame / FRAMES_PER_SECOND))
            if frame > first:
                loop.call_later(frame / FRAMES_PER_SECOND - now, self._send_next)
        self._send_next()

    def _send_next(self) -> None:
        if self._unsent:
            self._audio.send(*self._unsent.popleft())

    def _check(self, now: float) -> bool:
        """Reports whether the caller hears the session. Returns False if the call is over."""
        self._audio.receive_control()
        listens = self._audio.stream is not None and self._audio.stream.listens
        silent = now - max(session.heard_at for session in self._sessions.values())
        if (hearing := listens and silent < LOST_AFTER and self._room.joined) != self._hearing:
            self._hearing = hearing
            _report(Hearing(hearing=hearing))
        if (failure := self._room.failure) and failure != self._failure:
            self._failure = failure
            _report(messages.JoinFailed(reason=failure))
        if self._ending and not (listens and self._mixer.is_prompting):
            return False
        return silent < (HANG_UP_AFTER if listens else HANG_UP_ON_HOLD_AFTER)


async def _run() -> None:
    orders = asyncio.StreamReader(messages.MAX_LINE)
    protocol = asyncio.StreamReaderProtocol(orders)
    await asyncio.get_running_loop().connect_read_pipe(lambda: protocol, sys.stdin)
    await CallMedia(Setup.model_validate_json(await orders.readline())).run(orders)


def main() -> None:
    gc.freeze()  # a full collection of the libraries' objects would interrupt the sound
    uvloop.run(_run())
