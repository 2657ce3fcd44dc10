"""Simulated links with a rate, delay, jitter, loss and outages, and a viewer, in virtual time.

One camera with three layers of three temporal levels and one microphone come in perfectly; what
is under test is the way from our engine to one viewer and back.
"""

import heapq
import random
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from typing import Protocol

from signaling.sfu import media_path, red
from signaling.sfu.allocator import VideoPreference
from signaling.sfu.codecs import parse_vp8
from signaling.sfu.downlink import Downlink
from signaling.sfu.nack import NackTracker
from signaling.sfu.native import NativeTransport
from signaling.sfu.tracks import Layer, UpTrack
from signaling.sfu.twcc import Arrivals
from signaling.wire import rtcp, rtp

SIZES = ((320, 180), (640, 360), (1280, 720))
RATES = (150_000, 450_000, 1_700_000)  # bit/s of payload
FRAMES = 24  # a second; three temporal levels of 6, 6 and 12
PATTERN = (0, 2, 1, 2)
SYNC = (True, True, True, False)
KEYFRAME = 5  # times a usual frame
MTU = 1100
HEADERS = 44  # bytes of UDP, IP and SRTP around each packet
TO_PUBLISHER = 0.06  # seconds from a keyframe request to the keyframe
IDS = {rtp.TRANSPORT_CC: 3, rtp.AUDIO_LEVEL: 1, rtp.PLAYOUT_DELAY: 6}
PLAYOUT = 0.4  # seconds of jitter buffer that sound waits for a packet
RTX = 97  # the payload type of repeats, where they have a stream of their own
OPUS_20_MS = b"\x78"
GIVE_UP = 3.0  # seconds without a decodable picture until browsers ask for a keyframe


class World:
    """A discrete-event scheduler that runs actions in virtual time."""

    now: float

    def __init__(self) -> None:
        self.now = 100.0
        self._events: list[tuple[float, int, Callable[[], None]]] = []
        self._count = 0

    def at(self, when: float, action: Callable[[], None]) -> None:
        self._count += 1
        heapq.heappush(self._events, (max(when, self.now), self._count, action))

    def every(self, interval: float, action: Callable[[], None]) -> None:
        def again() -> None:
            action()
            self.at(self.now + interval, again)

        self.at(self.now + interval, again)

    def run(self, seconds: float) -> None:
        until = self.now + seconds
        while self._events and self._events[0][0] <= until:
            self.now, _, action = heapq.heappop(self._events)
            action()
        self.now = until


class Clock(Protocol):
    """A time source and scheduler: virtual in the simulator, real in the relay."""

    @property
    def now(self) -> float: ...
    def at(self, when: float, action: Callable[[], None]) -> None: ...


@dataclass
class Link:
    """One direction of a simulated network link.

    `rate` is in bit/s (None: unlimited). It drops packets beyond `depth` seconds of queue.
    """

    world: Clock
    chance: random.Random
    delay: float = 0.02
    rate: float | None = None
    depth: float = 0.5
    jitter: float = 0.0
    loss: float = 0.0
    burst: float = 1.0  # mean number of packets lost in a row
    down: bool = False
    longest_queue: float = 0.0
    octets: int = 0
    _busy: float = 0.0
    _last: float = 0.0
    _losing: bool = False

    @property
    def waiting(self) -> float:
        """Seconds that a packet put in now would have to queue."""
        return max(0.0, self._busy - self.world.now)

    def carry(self, size: int, action: Callable[[], None]) -> None:
        now = self.world.now
        if self.down or self._lost():
            return
        leaves = now
        if self.rate is not None:
            waiting = self.waiting
            self.longest_queue = max(self.longest_queue, waiting)
            if waiting > self.depth:
                return
            self._busy = leaves = max(now, self._busy) + size * 8 / self.rate
        self.octets += size
        arrives = leaves + self.delay + self.chance.random() * self.jitter
        self._last = arrives = max(self._last, arrives)  # the usual jitter keeps the order
        self.world.at(arrives, action)

    def _lost(self) -> bool:
        """Decides whether to drop a packet, by Gilbert's model with `loss` and mean `burst`."""
        if self._losing:
            self._losing = self.chance.random() >= 1 / self.burst
        else:
            begin = self.loss / (self.burst * (1 - self.loss)) if self.loss < 1 else 1.0
            self._losing = self.chance.random() < begin
        return self._losing


class Camera:
    """A simulated camera with three simulcast layers; those in `silent` send nothing."""

    def __init__(self, world: World, chance: random.Random, sid: str = "TR_v") -> None:
        self.world, self.chance = world, chance
        self.track = UpTrack(sid, "video", "vp8", "", 90000, ["q", "h", "f"])
        self.track.request_keyframes = self.request_keyframes
        self.silent: set[int] = set()
        self.periods: tuple[int, ...] = ()  # seconds between keyframes, if it ignores requests
        self._wanted = [True] * 3
        self._picture = [0] * 3
        self._tl0 = [0] * 3
        self._seq = [0] * 3
        self._place = [0] * 3
        for layer in self.track.layers:
            layer.reset(layer.index + 1)
        world.every(1 / FRAMES, self._frame)

    def request_keyframes(self, now: float) -> None:
        for layer in self.track.layers:
            if layer.keyframe_due(now):
                self.world.at(now + TO_PUBLISHER, lambda la=layer: self._want(la))  # type: ignore[misc]

    def _want(self, layer: Layer) -> None:
        self._wanted[layer.index] = True

    def _frame(self) -> None:
        self.request_keyframes(self.world.now)
        self.track.update(self.world.now)
        for layer in self.track.layers:
            if layer.index not in self.silent:
                self._send(layer, layer.index)

    def _send(self, layer: Layer, index: int) -> None:
        key, self._wanted[index] = self._wanted[index], False
        if self.periods:
            key = self._picture[index] % (self.periods[index] * FRAMES) == 0
        if key:
            self._place[index] = 0
        place = self._place[index] % 4
        level = PATTERN[place]
        self._place[index] += 1
        self._picture[index] += 1
        self._tl0[index] += level == 0
        weight = KEYFRAME if key else (1.6, 0, 0.8)[level] if level != 1 else 0.8
        size = int(RATES[index] / 8 / FRAMES * weight * self.chance.uniform(0.8, 1.2))
        stamp = int(self.world.now * 90000) & 0xFFFFFFFF
        count = max(1, -(-size // MTU))
        for part in range(count):
            descriptor = bytes(
                (
                    0x90 if part == 0 else 0x80,
                    0xE0,
                    0x80 | self._picture[index] >> 8 & 0x7F,
                    self._picture[index] & 0xFF,
                    self._tl0[index] & 0xFF,
                    level << 6 | (0x20 if SYNC[place] else 0),
                )
            )
            payload = descriptor + bytes((0 if key else 1, index)) + bytes(size // count)
            marker = 0x80 if part == count - 1 else 0
            packet = rtp.Packet(
                96, marker, self._seq[index] & 0xFFFF, stamp, index + 1, {}, payload
            )
            self._seq[index] += 1
            layer.receive(packet, self.world.now)


class Microphone:
    """A simulated microphone that sends numbered frames of `size` bytes; `level` is in -dBov."""

    def __init__(self, world: World, sid: str = "TR_a", first: int = 0) -> None:
        self.world = world
        self.track = UpTrack(sid, "audio", "opus", "", 48000, [])
        self.track.layers[0].reset(9)
        self.track.extension_ids = IDS
        self.sent: dict[int, float] = {}
        self.size = 80
        self.level = lambda: 25
        self._seq = first
        world.every(0.02, self._send)

    def _send(self) -> None:
        self._seq += 1
        self.sent[self._seq] = self.world.now
        payload = (OPUS_20_MS + self._seq.to_bytes(4, "big")).ljust(self.size, b"\0")
        level = {IDS[rtp.AUDIO_LEVEL]: bytes((self.level(),))}
        packet = rtp.Packet(111, 0, self._seq & 0xFFFF, self._seq * 960, 9, level, payload)
        self.track.layers[0].receive(packet, self.world.now)
        self.track.update(self.world.now)


def frame_numbers(payload: bytes) -> list[int]:
    """Returns the numbers of the Microphone frames in one Opus packet."""
    starts = range(payload[1] % 64 + 1, len(payload), payload[2]) if payload[0] & 3 else (1,)
    return [int.from_bytes(payload[at : at + 4], "big") for at in starts]


@dataclass
class _Frame:
    """A video frame being reassembled; `parts` are extended sequence numbers."""

    level: int
    tl0: int
    sync: bool
    due: float
    key: bool = False
    layer: int = -1
    first: int | None = None
    last: int | None = None
    parts: set[int] = field(default_factory=set)

    @property
    def whole(self) -> bool:
        if self.first is None or self.last is None:
            return False
        return len(self.parts) == self.last - self.first + 1


class Picture:
    """Decodes one video track as browsers do: in order of dependency, after the playout `delay`.

    An incomplete frame is skipped as soon as a later one that does not need it is due.
    """

    def __init__(self, world: World, start: float) -> None:
        self.world, self.start = world, start
        self.shown: Counter[int] = Counter()  # frames in each second since the start
        self.layers: list[tuple[float, int]] = []  # when which layer began to be seen
        self.delay = 0.0
        self._transit = float("inf")  # the shortest time from the camera to here
        self._frames: dict[int, _Frame] = {}
        self._newest = 0
        self._done: set[int] = set()
        self._tl0: int | None = None
        self._last_shown = start
        self._asked = start

    def add(self, seq: int, packet: rtp.Packet) -> None:
        vp8 = parse_vp8(packet.payload)
        assert vp8 is not None
        assert vp8.picture_id is not None
        assert vp8.tl0 is not None
        assert vp8.tid_byte is not None
        picture = rtp.unwrap(vp8.picture_id, self._newest, 15)
        self._newest = max(self._newest, picture)
        if picture in self._done:
            return
        if limits := packet.extensions.get(IDS[rtp.PLAYOUT_DELAY]):
            self.delay = (int.from_bytes(limits, "big") >> 12) / 100
        now, captured = self.world.now, packet.timestamp / 90000
        self._transit = min(self._transit, now - captured)
        due = min(now, captured + self._transit) + self.delay
        frame = self._frames.setdefault(
            picture, _Frame(vp8.tid_byte >> 6, vp8.tl0, bool(vp8.tid_byte & 0x20), due)
        )
        frame.parts.add(seq)
        if vp8.start:
            frame.first = seq
            frame.key = not packet.payload[vp8.size] & 1
            frame.layer = packet.payload[vp8.size + 1]
        if packet.marker:
            frame.last = seq
        if frame.whole and frame.due > now:
            self.world.at(frame.due, self._decode)
        elif frame.whole:
            self._decode()

    def _decode(self) -> None:
        for picture in sorted(self._frames):
            frame = self._frames[picture]
            if frame.whole and frame.due <= self.world.now and self._decodable(picture, frame):
                del self._frames[picture]
                self._show(picture, frame)
        for picture in [p for p in self._frames if p < self._newest - 200]:
            del self._frames[picture]

    def _decodable(self, picture: int, frame: _Frame) -> bool:
        if frame.key:
            return not self._done or picture > max(self._done)
        if self._tl0 is None or (self._done and picture < max(self._done)):
            return False
        if frame.level == 0:
            return frame.tl0 == self._tl0 + 1 & 0xFF
        return frame.tl0 == self._tl0 and (frame.sync or picture - 1 in self._done)

    def _show(self, picture: int, frame: _Frame) -> None:
        now = self.world.now
        self._done.add(picture)
        if len(self._done) > 500:
            self._done = {p for p in self._done if p > picture - 100}
        if frame.level == 0:
            self._tl0 = frame.tl0
        self.shown[int(now - self.start)] += 1
        self._last_shown = now
        if not self.layers or self.layers[-1][1] != frame.layer:
            self.layers.append((now - self.start, frame.layer))

    def keyframe_needed(self) -> bool:
        now = self.world.now
        needed = bool(self._frames) and now - self._last_shown > GIVE_UP
        if needed and now - self._asked > 1.0:
            self._asked = now
            return True
        return False


class Viewer:
    """A simulated subscriber that sends feedback, NACKs and receiver reports."""

    def __init__(self, world: World, answer: Callable[[bytes], None], feedback: bool) -> None:
        self.world = world
        self.start = world.now
        self.pictures: dict[int, Picture] = defaultdict(lambda: Picture(world, world.now))
        self.heard: dict[int, float] = {}
        self.repairs: dict[int, int] = {}  # the stream that each stream of repeats is for
        self.feedback = feedback
        self.nacks = True
        self._answer = answer
        self._arrivals = Arrivals()
        self._missing: dict[int, NackTracker] = defaultdict(NackTracker)
        self._counts: Counter[int] = Counter()
        self._first: dict[int, int] = {}
        self._reported: dict[int, tuple[int, int]] = {}
        self.round_trip = lambda: 0.1
        world.every(0.1, self._send_feedback)
        world.every(0.02, self._repair)
        world.every(1.0, self._report)

    def on_rtp(self, data: bytes) -> None:
        packet = rtp.parse(data)
        assert packet is not None
        now = self.world.now
        number = packet.extensions.get(IDS[rtp.TRANSPORT_CC])
        if number:
            self._arrivals.add(int.from_bytes(number, "big"), now)
        if packet.payload_type == RTX:
            repeated = rtp.unwrap_rtx(packet, self.repairs[packet.ssrc], 96)
            if repeated is None:
                return
            packet = repeated
        missing = self._missing[packet.ssrc]
        seq = rtp.unwrap(packet.seq, missing.highest or (1 << 16) + packet.seq)
        if not missing.received(seq):
            return
        self._first.setdefault(packet.ssrc, seq)
        self._counts[packet.ssrc] += 1
        if not packet.payload:
            return
        if packet.payload_type == 111:
            self._hear(packet.payload)
        elif packet.payload_type == 63 and (unpacked := red.unpack(packet.payload)):
            self._hear(unpacked[1], *(block.data for block in unpacked[0]))
        else:
            self.pictures[packet.ssrc].add(seq, packet)

    def _hear(self, *payloads: bytes) -> None:
        for payload in payloads:
            for number in frame_numbers(payload):
                self.heard.setdefault(number, self.world.now)

    def _send_feedback(self) -> None:
        if self.feedback:
            for body in self._arrivals.feedback():
                self._answer(rtcp.transport_feedback(1, 1, body))
        for ssrc, picture in self.pictures.items():
            if picture.keyframe_needed():
                self._answer(rtcp.pli(1, ssrc))

    def _repair(self) -> None:
        for ssrc, missing in self._missing.items():
            seqs = missing.due(self.world.now, self.round_trip())
            if seqs and self.nacks:
                self._answer(rtcp.nack(1, ssrc, [seq & 0xFFFF for seq in seqs]))

    def _report(self) -> None:
        blocks = []
        for ssrc, missing in self._missing.items():
            expected = (missing.highest or 0) - self._first.get(ssrc, 0) + 1
            before = self._reported.get(ssrc, (0, 0))
            fresh, got = expected - before[0], self._counts[ssrc] - before[1]
            self._reported[ssrc] = (expected, self._counts[ssrc])
            lost = max(0.0, 1 - got / fresh) if fresh > 0 else 0.0
            blocks.append(rtcp.report_block(ssrc, lost, 0, 0, 0, 0, 0.0))
        if blocks:
            self._answer(rtcp.receiver_report(1, blocks))


class Call:
    """A simulated call: cameras and a microphone sent through our Downlink to one viewer."""

    def __init__(
        self, seed: int = 1, cameras: int = 1, feedback: bool = True, rtx: bool = False
    ) -> None:
        self.world = World()
        chance = random.Random(seed)
        self.down = Link(self.world, random.Random(chance.random()))
        self.up = Link(self.world, random.Random(chance.random()))
        self.microphone = Microphone(self.world)
        self.cameras = [Camera(self.world, chance, f"TR_{n}") for n in range(cameras)]
        self.viewer = Viewer(self.world, self._to_engine, feedback)
        self.viewer.round_trip = lambda: self.down.delay + self.down.waiting + self.up.delay
        media = media_path.media()
        self._native = media and NativeTransport(media, self._to_viewer, self._to_viewer, True)
        if self._native:
            self._native.on_rtcp = self._on_rtcp
        self.read_by_python = 0  # packets of RTCP
        self.downlink = Downlink(self._native or self._to_viewer, lambda data: None)
        self.paused: list[tuple[float, str, bool]] = []
        self.downlink.on_paused = lambda sid, paused: self.paused.append((self.time, sid, paused))
        self.ssrcs = []
        for track in (self.microphone.track, *(camera.track for camera in self.cameras)):
            down = self.downlink.add(track, SIZES if track.kind == "video" else ())
            ids = IDS if feedback else {}
            if track.kind == "video":
                self.downlink.bind(track.sid, 96, ids, rtx=RTX if rtx else None)
                self.viewer.repairs[down.rtx_ssrc] = down.ssrc
                self.ssrcs.append(down.ssrc)
            else:
                self.downlink.bind(track.sid, 111, ids)
        self.downlink.ready = True
        self.start = self.world.now
        self.queues: list[float] = []
        self.world.every(0.05, self._tick)

    @property
    def time(self) -> float:
        return self.world.now - self.start

    def _tick(self) -> None:
        for camera in self.cameras:
            for layer in camera.track.layers:
                layer.steady_rate(self.world.now)  # as the publisher's uplink does
        self.downlink.tick(self.world.now)

    def _to_viewer(self, data: bytes) -> None:
        self.down.carry(len(data) + HEADERS, lambda: self.viewer.on_rtp(data))

    def _to_engine(self, data: bytes) -> None:
        self.up.carry(len(data) + HEADERS, lambda: self._receive(data))

    def _receive(self, data: bytes) -> None:
        (self._native.ingest if self._native else self._on_rtcp)(data, self.world.now)

    def _on_rtcp(self, data: bytes, now: float) -> None:
        self.read_by_python += 1
        for item in rtcp.parse(data):
            self.downlink.on_rtcp(item, now)

    def run(self, seconds: float) -> None:
        self.world.run(seconds)

    def set_preference(self, preference: VideoPreference, camera: int = 0) -> None:
        self.downlink.set_preference(f"TR_{camera}", preference)

    # What a user notices

    def picture(self, camera: int = 0) -> Picture:
        return self.viewer.pictures[self.ssrcs[camera]]

    def frames(self, first: float, last: float, camera: int = 0) -> float:
        """Returns the mean frame rate shown between two whole seconds of the call."""
        shown = self.picture(camera).shown
        return sum(shown[second] for second in range(int(first), int(last))) / (last - first)

    def freeze(self, first: float, last: float, camera: int = 0) -> int:
        """Counts the whole seconds in the interval in which no frame was shown."""
        shown = self.picture(camera).shown
        return sum(not shown[second] for second in range(int(first), int(last)))

    def layer(self, camera: int = 0) -> int:
        layers = self.picture(camera).layers
        return layers[-1][1] if layers else -1

    def changes(self, first: float, last: float, camera: int = 0) -> int:
        return sum(first <= at < last for at, _ in self.picture(camera).layers)

    def reached(self, layer: int, after: float, camera: int = 0) -> float:
        """Returns the seconds from `after` until the layer was shown, or infinity if never."""
        seen = -1
        for at, index in self.picture(camera).layers:
            if at <= after:
                seen = index
            elif index >= layer:
                return at - after
        return 0.0 if seen >= layer else float("inf")

    def sound_lost(self, first: float, last: float) -> float:
        """Returns the fraction of audio frames that were lost or too late for the jitter buffer."""
        begin, end = self.start + first, self.start + last
        sent = {n: at for n, at in self.microphone.sent.items() if begin <= at < end}
        quickest = min(
            (self.viewer.heard[n] - at for n, at in sent.items() if n in self.viewer.heard),
            default=0.0,
        )
        bad = sum(
            n not in self.viewer.heard or self.viewer.heard[n] - at - quickest > PLAYOUT
            for n, at in sent.items()
        )
        return bad / len(sent)


def timeline(call: Call, seconds: Iterable[int]) -> str:
    """Formats the number of frames shown in each second, for failure messages."""
    shown = call.picture().shown
    return " ".join(f"{second}:{shown[second]}" for second in seconds)
