"""A real call with its media process and a media engine, but without SIP and the application.

The test is the application, a scripted caller sends RTP, and members are headless clients.
"""

import asyncio
import re
import socket
import time
from base64 import b64decode, b64encode
from contextlib import AsyncExitStack, asynccontextmanager
from itertools import count
from random import Random

from aiortc.codecs.h264 import H264Encoder, h264_depayload
from pylibsrtp import Policy, Session
from websockets.asyncio.server import serve

from recording.audio import RATE, wav
from recording.vp8 import PictureAssembler
from server.base.gateway_protocol import CALL_REPORT, Admission, Hearing
from server.config import Config
from server.gateway.call import Call
from signaling.client.client import HeadlessClient
from signaling.client.interface import QuietHandler
from signaling.wire import rtcp, rtp
from tests.support.call_signals import Received, picture_loop, sound_loop, tone
from tests.support.media_engine import token
from tests.support.ports import free_port, free_port_range
from tests.support.settings import GATEWAY_ON, settings
from tests.support.waiting import until

CALLER_HERTZ, MEMBER_HERTZ, PROMPT_HERTZ, NOISE_HERTZ = 440, 1000, 2000, 300
PAYLOADS = {"pcmu": (0, 8000), "pcma": (8, 8000), "g722": (9, 8000), "opus": (96, 48000)}
KEY = bytes(range(30))


async def every_frame(send):
    """Calls `send` with the number of each 20 ms of the monotonic clock."""
    for number in count(int(time.monotonic() * 50)):
        await asyncio.sleep(number / 50 - time.monotonic())
        send(number)


class Line:
    """The caller's RTP socket for one kind. `loss` and `jitter` apply to what it sends."""

    def __init__(self, secure, on_packet):
        self.port, self.loss, self.jitter = free_port(), 0.0, 0.0
        self.keyframe_requests = 0
        self._on_packet, self._chance, self._sequence = on_packet, Random(1), count(65_400)
        self._out = Session(Policy(KEY, Policy.SSRC_ANY_OUTBOUND)) if secure else None
        self._in, self._loop, self._sent = None, asyncio.get_running_loop(), {}
        self._sockets = [socket.socket(type=socket.SOCK_DGRAM) for _ in range(2)]
        for offset, each in enumerate(self._sockets):
            each.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1 << 20)
            each.bind(("127.0.0.1", self.port + offset))

    def connect(self, section):
        self.gateway = "127.0.0.1", int(section.split()[1])
        if key := re.search(r"inline:(\S+)", section):
            self._in = Session(Policy(b64decode(key[1]), Policy.SSRC_ANY_INBOUND))
        self._loop.add_reader(self._sockets[0], self._read)
        self._loop.add_reader(self._sockets[1], self._read_control)

    def send(self, payload_type, timestamp, payload, marker=False):
        sequence = next(self._sequence) & 0xFFFF
        data = rtp.build(
            rtp.Packet(payload_type, marker << 7, sequence, timestamp % 2**32, 7, {}, payload)
        )
        self._sent[sequence % 1024] = data = self._out.protect(data) if self._out else data
        self._transmit(data)

    def close(self):
        for each in self._sockets:
            self._loop.remove_reader(each)
            each.close()

    def _transmit(self, data):
        if self._chance.random() >= self.loss:
            self._loop.call_later(self._chance.uniform(0, self.jitter), self._deliver, data)

    def _deliver(self, data):
        if self._sockets[0].fileno() >= 0:
            self._sockets[0].sendto(data, self.gateway)

    def _read(self):
        data = self._sockets[0].recv(2048)
        self._on_packet(rtp.parse(self._in.unprotect(data) if self._in else data))

    def _read_control(self):
        data = self._sockets[1].recv(2048)
        plain_data = self._in.unprotect_rtcp(data) if self._in else data
        for item in rtcp.parse(plain_data):
            self.keyframe_requests += isinstance(item, rtcp.KeyframeRequest)
            lost_sequences = item.seqs if isinstance(item, rtcp.Nack) else ()
            for sequence in lost_sequences:
                self._transmit(self._sent[sequence % 1024])


class Caller:
    """A telephone, or with a camera's `size` a room system."""

    def __init__(self, codec, size):
        self.received, self.silent = Received(codec, "h264"), False
        self._codec, self._frame = codec, b""
        self._sound = sound_loop(codec, CALLER_HERTZ)
        frames = picture_loop("libx264", *size, size[1] * 2000) if size else []
        units = map(H264Encoder._split_bitstream, frames)
        self._frames = [H264Encoder._packetize(unit, max_payload_size=1300) for unit in units]
        self.lines = [Line(bool(size), self._hear), *([Line(True, self._see)] if size else [])]

    def offer(self, direction="sendrecv"):
        number, clock = PAYLOADS[self._codec]
        crypto = f"a=crypto:1 AES_CM_128_HMAC_SHA1_80 inline:{b64encode(KEY).decode()}"
        lines = ["v=0", "c=IN IP4 127.0.0.1", f"a={direction}"]
        lines += [f"m=audio {self.lines[0].port} RTP/{'S' * bool(self._frames)}AVP {number} 101"]
        lines += [f"a=rtpmap:{number} {self._codec}/{clock}", "a=rtpmap:101 telephone-event/8000"]
        if self._frames:
            lines += [crypto, f"m=video {self.lines[1].port} RTP/SAVP 97", crypto]
            lines += ["a=rtpmap:97 H264/90000", "a=rtcp-fb:* nack", "a=rtcp-fb:* nack pli"]
            lines += ["a=fmtp:97 profile-level-id=42e01f;packetization-mode=1"]
        return "\r\n".join(lines)

    def send(self, number):
        if self.silent:
            return
        payload_type, clock = PAYLOADS[self._codec]
        self.lines[0].send(payload_type, number * clock // 50, self._sound[number % 100])
        if self._frames and number % 2 == 0:
            parts = self._frames[number % 100 // 2]
            for index, part in enumerate(parts, 1):
                self.lines[1].send(97, number * 1800, part, index == len(parts))

    async def press(self, keys):
        for key in keys:
            began, event = int(time.monotonic() * 8000), "0123456789*#".index(key)
            for step in (1, 2, 3, 3, 3):
                self.lines[0].send(101, began, bytes([event, 0x80 * (step == 3), step, 0]))
                await asyncio.sleep(0.02)

    def _hear(self, packet):
        self.received.sound.append((time.monotonic(), packet.payload))

    def _see(self, packet):
        self._frame += h264_depayload(packet.payload)
        if packet.marker:
            self.received.frames.append((time.monotonic(), self._frame))
            self._frame = b""


class Member(QuietHandler):
    """A member who speaks, with a camera if it has a `size`, and keeps what the caller sends."""

    def __init__(self, url, room, size):
        self.received, self._assembler, self.others = (
            Received("opus", "vp8"),
            PictureAssembler(),
            [],
        )
        self.client = HeadlessClient(url, token("member.1", room), self)
        self._sound = sound_loop("opus", MEMBER_HERTZ)
        self._frames = picture_loop("libvpx", *size, 450_000) if size else []
        self._microphone = self.client.publish_live("microphone")
        self._camera = self.client.publish_live("camera", size) if size else None

    def send(self, number):
        self.client.send(self._microphone, self._sound[number % 100], number / 50, 20)
        if self._camera and number % 2 == 0:
            self.client.send(self._camera, self._frames[number % 100 // 2], number / 50)

    async def read_often(self):
        while True:
            self.client.poll()
            await asyncio.sleep(0.004)

    def on_participants(self, participants):
        self.others = [each.identity for each in participants]

    def on_rtp(self, track, packet, arrival_ns):
        if track.participant_identity.startswith("listener"):
            return
        parsed, now = rtp.parse(packet), time.monotonic()
        if track.kind == "video":
            self.received.frames += [(now, each.data) for each in self._assembler.feed(parsed)]
        elif parsed.payload:
            self.received.sound.append((now, parsed.payload))


@asynccontextmanager
async def listeners(url, room, number):
    """Adds silent members whose microphones are open.

    Two send background noise throughout. The others send it every 400 ms, as Opus DTX does.
    """
    clients = [
        HeadlessClient(url, token(f"listener{n}.1", room), QuietHandler(), auto_subscribe=False)
        for n in range(number)
    ]
    microphones = [client.publish_live("microphone") for client in clients]
    noise = sound_loop("opus", NOISE_HERTZ, divisor=200)

    def send(frame):
        for n, (client, microphone) in enumerate(zip(clients, microphones, strict=True)):
            if n < 2 or (frame + n) % 20 == 0:
                client.send(microphone, noise[frame % 100], frame / 50, 60 + n % 10)

    async with AsyncExitStack() as leaving:
        for client in clients:
            await client.start()
            leaving.push_async_callback(client.stop)
        await until(lambda: all(client.publishing for client in clients), 90)
        leaving.callback(asyncio.create_task(every_frame(send)).cancel)
        yield


class Rig:
    def __init__(self, room, caller, member):
        self.room, self.caller, self.member = room, caller, member
        self.reports, self.socket, self.call, self.hung_up = [], None, None, False

    def hang_up(self):
        self.hung_up = True

    def request_keyframe(self):
        self.caller.lines[1].keyframe_requests += 1

    @property
    def pid(self):
        return self.call._process.pid

    @property
    def hearing(self):
        return [False, *(r.hearing for r in self.reports if isinstance(r, Hearing))][-1]

    async def serve(self, connection):
        self.socket = connection
        async for text in connection:
            self.reports.append(CALL_REPORT.validate_json(text))

    async def order(self, order):
        await self.socket.send(order.model_dump_json())

    async def admit(self, **switches):
        await self.order(Admission(token=token("caller.1", self.room), **switches))
        await until(lambda: self.hearing or self.hung_up, 90, "the call did not join")
        assert not self.hung_up


@asynccontextmanager
async def calling(folder, engine_url, codec, size=None):
    """Yields an answered call that is not yet admitted, and a member in the room."""
    (prompts := folder / "prompts").mkdir(exist_ok=True)
    (prompts / "beep").write_bytes(wav(tone(PROMPT_HERTZ, RATE, 1).tobytes()))
    member = Member(engine_url, folder.name, size and (size[0] // 2, size[1] // 2))
    rig, port = Rig(folder.name, Caller(codec, size), member), free_port()
    addresses = {
        "CHIBO_SIP_RTP_PORTS": free_port_range(100),
        "CHIBO_APP_URL": f"http://127.0.0.1:{port}",
        "LIVEKIT_INTERNAL_URL": engine_url.replace("ws:", "http:"),
    }
    config = Config.load(settings(folder, **GATEWAY_ON, **addresses))
    async with serve(rig.serve, "127.0.0.1", port), AsyncExitStack() as leaving:
        rig.call = Call(config, prompts, rig, "call", size and "system", secure=bool(size))
        leaving.push_async_callback(rig.call.close)
        sections = rig.call.answer(rig.caller.offer()).split("m=")[1:]
        for line, section in zip(rig.caller.lines, sections, strict=True):
            line.connect(section)
            leaving.callback(line.close)
        rig.call.start()
        await member.client.start()
        leaving.push_async_callback(member.client.stop)
        for work in (every_frame(rig.caller.send), every_frame(member.send), member.read_often()):
            leaving.callback(asyncio.create_task(work).cancel)
        await until(lambda: rig.hung_up or (rig.socket and rig.caller.received.sound), 120)
        assert not rig.hung_up
        yield rig
