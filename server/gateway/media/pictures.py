"""A room system's video: its camera from H.264 to VP8, and its display from VP8 to H.264.

Each direction transcodes on a thread of its own, so that the sound never waits for a picture.
When a thread falls behind, it encodes only the newest of the frames that it has decoded.
"""

import asyncio
import time
from collections.abc import Callable, Sequence
from contextlib import suppress

import av
import numpy as np

from recording.reorder import Lost, ReorderBuffer
from recording.vp8 import PictureAssembler
from server.base.gateway_protocol import Screen
from server.gateway import screen as drawing
from server.gateway.media import h264
from server.gateway.media.codecs import FRAME_RATE, VideoDecoder, VideoEncoder
from server.gateway.media.messages import Stream
from server.gateway.media.room import CAMERA_SIZE, Room
from server.gateway.media.rtp_session import RtpSession
from signaling.wire import rtcp, rtp

CAMERA_BITRATE = 400_000  # bit/s
SPEAKER_SIZE = (640, 360)  # the size of a member's camera; it costs a quarter of 720p
MIN_BITRATE = 128_000
MAX_BACKLOG = 30  # frames; more are dropped, and a keyframe is requested
REORDER_WAIT_NS = 80_000_000
REPAIR_WAIT_NS = 500_000_000  # for a member's packet, which the engine may have to ask for
CAMERA_OFF_AFTER = 3.0  # seconds without a picture
KEYFRAME_INTERVAL = 1.0  # minimum seconds between keyframe requests, and between keyframes
# Keyframes sent unrequested after a negotiation. A caller may miss the first and never ask.
FIRST_KEYFRAMES = 3
STILL_INTERVAL = 0.2  # seconds between two frames of a picture that does not move
BANNER_TOP = 656 / 720  # where the name banner starts, as a fraction of the picture's height
# Some equipment negotiates keyframe requests by RTCP and then ignores them, so every third
# request is also sent by SIP.
SIP_REQUEST_PERIOD = 3
# The display's share of the negotiated bitrate follows the fraction of packets that are lost.
HIGH_LOSS = 0.1
LOW_LOSS = 0.02
SHARE_DECREASE = 0.7
SHARE_INCREASE = 1.1
MIN_SHARE = 0.1
# A whole keyframe sent at once overflows small buffers, so frames are sent in bursts.
BURST_PACKETS = 16
BURST_PAUSE = 0.005  # seconds


class _FrameQueue:
    """Encoded frames that wait for a transcoding thread."""

    def __init__(self) -> None:
        self.waiting: list[bytes] = []
        self._frame_ready = asyncio.Event()
        self._next_frame_at = 0.0

    def add(self, frame: bytes) -> bool:
        """Queues a frame. Returns False if the queue overflowed and was emptied."""
        self.waiting.append(frame)
        if len(self.waiting) > MAX_BACKLOG:
            self.waiting.clear()
        elif time.monotonic() >= self._next_frame_at:
            self._frame_ready.set()
        return bool(self.waiting)

    async def take(self) -> list[bytes]:
        """Returns when a frame arrives that FRAME_RATE allows, or after STILL_INTERVAL."""
        with suppress(TimeoutError):
            async with asyncio.timeout(STILL_INTERVAL):
                await self._frame_ready.wait()
        self._frame_ready.clear()
        self._next_frame_at = max(self._next_frame_at + 1 / FRAME_RATE, time.monotonic())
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
        self._frames = _FrameQueue()
        self._source = (0, caller.stream)
        self._needs_keyframe = True
        self._keyframe_requested_at = 0.0
        self._request_count = 0

    def poll(self, now: float) -> None:
        """Assembles the caller's packets into frames, and asks for a keyframe after a loss."""
        packets = self._caller.receive()
        items = self._put_in_order(packets, int(now * 1e9))
        if not self._room.joined:
            self._needs_keyframe = True
            return
        for item in items:
            for frame in self._assembler.feed(item):
                if not self._frames.add(frame):
                    self._needs_keyframe = True
            if isinstance(item, Lost):
                self._needs_keyframe = True
        if packets and self._needs_keyframe:
            self._request_keyframe(now)

    def _put_in_order(
        self, packets: Sequence[tuple[str, rtp.Packet]], now_ns: int
    ) -> list[rtp.Packet | Lost]:
        items = list[rtp.Packet | Lost]()
        for codec, packet in packets:
            if (source := (packet.ssrc, self._caller.stream)) != self._source:
                self._source = source
                self._reorder = ReorderBuffer(REORDER_WAIT_NS)
            if codec != "h264":
                packet.payload = b""  # only its sequence number is needed
            items += self._reorder.push(packet, now_ns)
        items += self._reorder.expire(now_ns)
        return items

    def _request_keyframe(self, now: float) -> None:
        if now - self._keyframe_requested_at < KEYFRAME_INTERVAL:
            return
        self._keyframe_requested_at = now
        self._request_count += 1
        was_sent_by_rtcp = self._caller.request_keyframe()
        if not was_sent_by_rtcp or self._request_count % SIP_REQUEST_PERIOD == 0:
            self._ask_by_sip()

    async def run(self) -> None:
        last_picture_at = 0.0
        while True:
            frames = await self._frames.take()
            now = time.monotonic()
            if frames:
                keyframe = self._room.camera_needs_keyframe
                if data := await asyncio.to_thread(self._transcode, frames, keyframe):
                    last_picture_at = now
                    self._room.send_picture(data, now)
            self._room.switch_camera(now - last_picture_at < CAMERA_OFF_AFTER)

    def _transcode(self, frames: list[bytes], keyframe: bool) -> bytes:
        pictures = [picture for picture in map(self._decoder.decode, frames) if picture]
        if not pictures:
            self._needs_keyframe = True
            return b""
        if any(picture.key_frame for picture in pictures):
            self._needs_keyframe = False
            self._request_count = 0
        self._encoder.draw(pictures[-1])
        return self._encoder.encode(keyframe)


class Display:
    """Sends the caller the speaker's picture, or the application's card."""

    def __init__(self, caller: RtpSession, room: Room) -> None:
        self._caller = caller
        self._room = room
        self.screen = Screen()
        self.keyframe_wanted = True
        self._frames = _FrameQueue()
        self._decoder = VideoDecoder("vp8")
        self._reorder = ReorderBuffer(REPAIR_WAIT_NS)
        self._assembler = PictureAssembler()
        self._track = ""  # empty while no speaker is shown
        self._person = ""
        self._bitrate_share = 1.0  # of the negotiated bitrate
        self._encoder: VideoEncoder | None = None
        self._picture: av.VideoFrame | None = None
        self._person_in_picture = ""
        self._last_drawing: object = None
        self._keyframe_requested_at = 0.0
        room.on_picture = self._receive

    def poll(self, now: float) -> None:
        self._assemble(self._reorder.expire(int(now * 1e9)))
        for item in self._caller.receive_control():
            if isinstance(item, rtcp.KeyframeRequest):
                self.keyframe_wanted = True
            elif isinstance(item, rtcp.Report) and item.lost > HIGH_LOSS:
                self._bitrate_share = max(MIN_SHARE, self._bitrate_share * SHARE_DECREASE)
            elif isinstance(item, rtcp.Report) and item.lost < LOW_LOSS:
                self._bitrate_share = min(1.0, self._bitrate_share * SHARE_INCREASE)

    async def run(self) -> None:
        keyframe_at = 0.0
        first_keyframes_left = FIRST_KEYFRAMES
        previous_stream = self._caller.stream
        while True:
            frames = await self._frames.take()
            now = time.monotonic()
            stream = self._caller.stream
            person = self._person
            self._follow_speaker(now, stream is not None and stream.listens)
            if stream is not previous_stream:
                previous_stream = stream
                first_keyframes_left = FIRST_KEYFRAMES
            if not stream or not stream.listens:
                continue
            encoder = self._encoder_for(stream)
            self.keyframe_wanted |= first_keyframes_left > 0
            is_keyframe = self.keyframe_wanted and now - keyframe_at >= KEYFRAME_INTERVAL
            if is_keyframe:
                self.keyframe_wanted = False
                keyframe_at = now
                first_keyframes_left -= 1
            data = await asyncio.to_thread(self._compose, encoder, frames, person, is_keyframe)
            await self._send_frame(data, now)

    def _encoder_for(self, stream: Stream) -> VideoEncoder:
        """Returns the encoder, which is replaced when the size or the bitrate has to change."""
        size = h264.largest_size(stream.codec, FRAME_RATE)
        if self._track and self._picture and self._picture.width <= SPEAKER_SIZE[0]:
            size = min(size, SPEAKER_SIZE)
        bitrate = max(MIN_BITRATE, int(stream.bitrate * round(self._bitrate_share, 1)))
        if not self._encoder or (self._encoder.size, self._encoder.bitrate) != (size, bitrate):
            self._encoder = VideoEncoder("libx264", size, bitrate)
        return self._encoder

    async def _send_frame(self, data: bytes, now: float) -> None:
        payloads = h264.payloads(data)
        for number, payload in enumerate(payloads, 1):
            self._caller.send(payload, now, marker=number == len(payloads))
            if number % BURST_PACKETS == 0:
                await asyncio.sleep(BURST_PAUSE)

    def _follow_speaker(self, now: float, listens: bool) -> None:
        shows_speaker = listens and self.screen.shows == "speaker"
        speaker = self._room.speakers.choose(self.screen.floor, now) if shows_speaker else None
        track, self._person = speaker or ("", "")
        if track != self._track:
            self._track = track
            self._reorder = ReorderBuffer(REPAIR_WAIT_NS)
            self._assembler = PictureAssembler()
            self._room.watch(track)
        elif (
            track
            and self._assembler.broken
            and now - self._keyframe_requested_at >= KEYFRAME_INTERVAL
        ):
            self._keyframe_requested_at = now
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
        """Encodes the speaker's newest picture above a banner, or the card if there is none."""
        for picture in filter(None, map(self._decoder.decode, frames)):
            self._picture = picture
            self._person_in_picture = person
        if not self._track:
            self._picture = None
        screen = self.screen
        name = screen.names.get(self._person_in_picture, "") if self._picture else None
        has_changed = self._last_drawing != (encoder, screen, name)
        self._last_drawing = (encoder, screen, name)
        if has_changed:
            image = drawing.card(screen) if name is None else drawing.banner(screen, name)
            background = av.VideoFrame.from_ndarray(np.asarray(image), "rgb24")
            encoder.draw(background, 0 if name is None else BANNER_TOP)
        if self._picture and (frames or has_changed):
            encoder.draw(self._picture, 0, BANNER_TOP)
        return encoder.encode(keyframe)
