"""A room system's video: its camera from H.264 to VP8, and its display from VP8 to H.264.

Each direction transcodes on a thread of its own, so that the sound never waits for a picture.
When a thread falls behind, it encodes only the newest of the frames that it has decoded.
"""

import asyncio
import time
from collections.abc import Callable
from contextlib import suppress

import av
import numpy as np

from recording.reorder import Lost, ReorderBuffer
from recording.vp8 import PictureAssembler
from server.base.gateway_protocol import Screen
from server.gateway import screen as drawing
from server.gateway.media import h264
from server.gateway.media.codecs import FRAME_RATE, VideoDecoder, VideoEncoder
from server.gateway.media.room import CAMERA_SIZE, Room
from server.gateway.media.rtp_session import RtpSession
from signaling.wire import rtcp, rtp

CAMERA_BITRATE = 400_000
SPEAKER_SIZE = (640, 360)  # that of a member's camera, at a quarter of the cost of 720p
MIN_BITRATE = 128_000
MAX_BACKLOG = 30  # frames; more are dropped, and a keyframe is requested
REORDER_WAIT_NS = 80_000_000
REPAIR_WAIT_NS = 500_000_000  # for a member's packet, which the engine may have to ask for
CAMERA_OFF_AFTER = 3.0  # seconds without a picture
KEYFRAME_INTERVAL = 1.0  # least seconds between two requests, and between two answers
FIRST_KEYFRAMES = 3  # after a negotiation; a caller may miss the first and never ask
STILL_INTERVAL = 0.2  # seconds between two frames of a picture that does not move
BANNER_TOP = 656 / 720


class _Frames:
    """Encoded frames that wait for a transcoding thread."""

    def __init__(self) -> None:
        self.waiting: list[bytes] = []
        self._added = asyncio.Event()
        self._due = 0.0

    def add(self, frame: bytes) -> bool:
        """Returns False if the backlog was dropped."""
        self.waiting.append(frame)
        if len(self.waiting) > MAX_BACKLOG:
            self.waiting.clear()
        elif time.monotonic() >= self._due:
            self._added.set()
        return bool(self.waiting)

    async def take(self) -> list[bytes]:
        """Returns when a frame arrives that FRAME_RATE allows, or after STILL_INTERVAL."""
        with suppress(TimeoutError):
            async with asyncio.timeout(STILL_INTERVAL):
                await self._added.wait()
        self._added.clear()
        self._due = max(self._due + 1 / FRAME_RATE, time.monotonic())
        frames = self.waiting
        self.waiting = []
        return frames


class Camera:
    """Publishes the caller's picture in the room."""

    def __init__(self, caller: RtpSession, room: Room, ask_by_sip: Callable[[], None]) -> None:
        self._caller = caller
        self._room = room
        self._ask_by_sip = ask_by_sip
        self._reorder = ReorderBuffer(REORDER_WAIT_NS)
        self._assembler = h264.FrameAssembler()
        self._decoder = VideoDecoder("h264")
        self._encoder = VideoEncoder("libvpx", CAMERA_SIZE, CAMERA_BITRATE)
        self._frames = _Frames()
        self._source = (0, caller.stream)
        self._damaged = True
        self._asked_at = 0.0
        self._requests = 0

    def poll(self, now: float) -> None:
        now_ns = int(now * 1e9)
        items = list[rtp.Packet | Lost]()
        packets = self._caller.receive()
        for codec, packet in packets:
            if (source := (packet.ssrc, self._caller.stream)) != self._source:
                self._source = source
                self._reorder = ReorderBuffer(REORDER_WAIT_NS)
            packet.payload = packet.payload if codec == "h264" else b""
            items += self._reorder.push(packet, now_ns)
        items += self._reorder.expire(now_ns)
        if not self._room.joined:
            self._damaged = True
            return
        for item in items:
            kept = [self._frames.add(frame) for frame in self._assembler.feed(item)]
            self._damaged |= isinstance(item, Lost) or not all(kept)
        if packets and self._damaged and now - self._asked_at >= KEYFRAME_INTERVAL:
            self._asked_at = now
            self._requests = self._requests + 1
            # Some equipment negotiates requests by RTCP and then ignores them.
            if not self._caller.request_keyframe() or self._requests % 3 == 0:
                self._ask_by_sip()

    async def run(self) -> None:
        seen_at = 0.0
        while True:
            frames = await self._frames.take()
            now = time.monotonic()
            if frames:
                keyframe = self._room.camera_needs_keyframe
                if data := await asyncio.to_thread(self._transcode, frames, keyframe):
                    seen_at = now
                    self._room.send_picture(data, now)
            self._room.switch_camera(now - seen_at < CAMERA_OFF_AFTER)

    def _transcode(self, frames: list[bytes], keyframe: bool) -> bytes:
        pictures = [picture for picture in map(self._decoder.decode, frames) if picture]
        if not pictures:
            self._damaged = True
            return b""
        if any(picture.key_frame for picture in pictures):
            self._damaged = False
            self._requests = 0
        self._encoder.draw(pictures[-1])
        return self._encoder.encode(keyframe)


class Display:
    """Sends the caller the speaker's picture, or the application's card."""

    def __init__(self, caller: RtpSession, room: Room) -> None:
        self._caller = caller
        self._room = room
        self.screen = Screen()
        self.keyframe_wanted = True
        self._frames = _Frames()
        self._decoder = VideoDecoder("vp8")
        self._reorder = ReorderBuffer(REPAIR_WAIT_NS)
        self._assembler = PictureAssembler()
        self._track = self._person = ""
        self._share = 1.0  # of the negotiated bitrate
        self._encoder: VideoEncoder | None = None
        self._picture: av.VideoFrame | None = None
        self._pictured = ""  # the person in that picture
        self._drawn: object = None
        self._asked_at = 0.0
        room.on_picture = self._receive

    def poll(self, now: float) -> None:
        self._assemble(self._reorder.expire(int(now * 1e9)))
        for item in self._caller.receive_control():
            if isinstance(item, rtcp.KeyframeRequest):
                self.keyframe_wanted = True
            elif isinstance(item, rtcp.Report) and item.lost > 0.1:
                self._share = max(0.1, self._share * 0.7)
            elif isinstance(item, rtcp.Report) and item.lost < 0.02:
                self._share = min(1.0, self._share * 1.1)

    async def run(self) -> None:
        keyframe_at = 0.0
        unasked = FIRST_KEYFRAMES
        negotiated = self._caller.stream
        while True:
            frames = await self._frames.take()
            now = time.monotonic()
            stream = self._caller.stream
            person = self._person
            self._follow_speaker(now, stream is not None and stream.listens)
            if stream is not negotiated:
                negotiated = stream
                unasked = FIRST_KEYFRAMES
            if not stream or not stream.listens:
                continue
            size = h264.largest_size(stream.codec, FRAME_RATE)
            if self._track and self._picture and self._picture.width <= SPEAKER_SIZE[0]:
                size = min(size, SPEAKER_SIZE)
            bitrate = max(MIN_BITRATE, int(stream.bitrate * round(self._share, 1)))
            if not self._encoder or (self._encoder.size, self._encoder.bitrate) != (size, bitrate):
                self._encoder = VideoEncoder("libx264", size, bitrate)
            self.keyframe_wanted |= unasked > 0
            if keyframe := self.keyframe_wanted and now - keyframe_at >= KEYFRAME_INTERVAL:
                self.keyframe_wanted = False
                keyframe_at = now
                unasked = unasked - 1
            data = await asyncio.to_thread(self._compose, self._encoder, frames, person, keyframe)
            units = h264.payloads(data)
            for number, unit in enumerate(units, 1):
                self._caller.send(unit, now, marker=number == len(units))
                if number % 16 == 0:  # a whole keyframe at once overflows small buffers
                    await asyncio.sleep(0.005)

    def _follow_speaker(self, now: float, listens: bool) -> None:
        wanted = listens and self.screen.shows == "speaker"
        chosen = self._room.speakers.choose(self.screen.floor, now) if wanted else None
        track, self._person = chosen or ("", "")
        if track != self._track:
            self._track = track
            self._reorder = ReorderBuffer(REPAIR_WAIT_NS)
            self._assembler = PictureAssembler()
            self._room.watch(track)
        elif track and self._assembler.broken and now - self._asked_at >= KEYFRAME_INTERVAL:
            self._asked_at = now
            self._room.request_keyframe(track)

    def _receive(self, packet: rtp.Packet | None) -> None:
        if packet is None:
            self._reorder = ReorderBuffer(REPAIR_WAIT_NS)
            self._assembler = PictureAssembler()
        else:
            self._assemble(self._reorder.push(packet, time.monotonic_ns()))

    def _assemble(self, items: list[rtp.Packet | Lost]) -> None:
        for item in items:
            for picture in self._assembler.feed(item):
                self._assembler.broken |= not self._frames.add(picture.data)

    def _compose(
        self, encoder: VideoEncoder, frames: list[bytes], person: str, keyframe: bool
    ) -> bytes:
        for picture in filter(None, map(self._decoder.decode, frames)):
            self._picture = picture
            self._pictured = person
        if not self._track:
            self._picture = None
        screen = self.screen
        name = screen.names.get(self._pictured, "") if self._picture else None
        changed = self._drawn != (encoder, screen, name)
        self._drawn = (encoder, screen, name)
        if changed:
            image = drawing.card(screen) if name is None else drawing.banner(screen, name)
            drawn = av.VideoFrame.from_ndarray(np.asarray(image), "rgb24")
            encoder.draw(drawn, 0 if name is None else BANNER_TOP)
        if self._picture and (frames or changed):
            encoder.draw(self._picture, 0, BANNER_TOP)
        return encoder.encode(keyframe)
