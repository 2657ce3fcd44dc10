"""An in-memory publisher and subscribers, using Python or native packet forwarding."""

import os
import random
from typing import Any

from signaling.sfu import media_path
from signaling.sfu.downtrack import DownTrack
from signaling.sfu.media_path import SETTING
from signaling.sfu.native import NativeTransport
from signaling.sfu.send_history import SendHistory
from signaling.sfu.tracks import UpTrack
from signaling.sfu.uplink import Source, Uplink
from signaling.wire import rtp

IDS = {
    rtp.MID: 1,
    rtp.RID: 2,
    rtp.REPAIRED_RID: 3,
    rtp.TRANSPORT_CC: 4,
    rtp.AUDIO_LEVEL: 5,
    rtp.DEPENDENCY: 7,
    rtp.ABS_CAPTURE_TIME: 8,
}
# What subscribers may have negotiated: small numbers, large ones that need the two-byte form.
WISHES: tuple[dict[str, int], ...] = (
    {},
    {rtp.ABS_SEND_TIME: 3},
    {rtp.ABS_SEND_TIME: 14, rtp.AUDIO_LEVEL: 1, rtp.ABS_CAPTURE_TIME: 2},
    {rtp.TRANSPORT_CC: 5, rtp.ABS_SEND_TIME: 3, rtp.DEPENDENCY: 9},
    {rtp.TRANSPORT_CC: 17, rtp.ABS_CAPTURE_TIME: 200, rtp.AUDIO_LEVEL: 255},
)
PATHS = ("python", "native", "ingest")


class Camera:
    """Generates one simulcast layer's RTP packets, with random extensions and truncation."""

    def __init__(self, chance: random.Random, ssrc: int, rid: str) -> None:
        self.chance = chance
        self.rid = rid
        self.begin(ssrc)

    def begin(self, ssrc: int) -> None:
        self.ssrc = ssrc
        self.seq = self.chance.randrange(1 << 16)
        self.timestamp = self.chance.randrange(1 << 32)
        self.picture = self.chance.randrange(1 << 15)
        self.tl0 = self.chance.randrange(256)
        self.level = 0
        self.form = self.chance.choice(("long", "short", "bare", "temporal"))

    def descriptor(self, start: bool) -> bytes:
        first = 0x10 if start else 0
        match self.form:
            case "long":
                return bytes((0x80 | first, 0xC0, 0x80 | self.picture >> 8, self.picture & 255)) + (
                    bytes((self.tl0,))
                )
            case "short":
                return bytes((0x80 | first, 0x80, self.picture & 0x7F))
            case "temporal":
                tid_byte = self.level << 6 | self.chance.choice((0, 0x20))
                if self.ssrc % 2:
                    return bytes((0x80 | first, 0x20, tid_byte))
                head = bytes((0x80 | first, 0xE0, 0x80 | self.picture >> 8, self.picture & 255))
                return head + bytes((self.tl0, tid_byte))
            case _:
                return bytes((first,))

    def frame(self, key: bool, cc: int) -> list[bytes]:
        chance, packets = self.chance, []
        self.level = 0 if key else chance.randrange(3)
        for index in range(chance.choice((1, 1, 2, 3))):
            payload = self.descriptor(index == 0) + (b"\0" if key else b"\1")
            payload += chance.randbytes(chance.randrange(60))
            extensions = {1: b"v", 2: self.rid.encode(), 4: (cc + index).to_bytes(2, "big")}
            if chance.random() < 0.3:
                extensions[6] = b"\1"
            if chance.random() < 0.3:
                extensions[7] = chance.randbytes(chance.choice((3, 16, 17, 40)))
            if chance.random() < 0.1:
                extensions[8] = chance.randbytes(8)
            if chance.random() < 0.05:
                payload = b"" if chance.random() < 0.7 else payload[:2]
            packets.append(
                rtp.build(
                    rtp.Packet(96, 0x80, self.seq, self.timestamp, self.ssrc, extensions, payload)
                )
            )
            self.seq = self.seq + 1 & 0xFFFF
        self.timestamp = self.timestamp + 3000 & 0xFFFFFFFF
        self.picture = self.picture + 1 & 0x7FFF
        self.tl0 = self.tl0 + 1 & 0xFF
        return packets


class Engine:
    """One publisher and its subscribers on a forwarding path. `out` collects sent packets."""

    def __init__(self, path: str, redundant: bool = False) -> None:
        os.environ[SETTING] = "0" if path == "python" else "1"
        self.out: list[tuple[int, bytes]] = []
        self.feedback: list[bytes] = []
        self.levels: list[int] = []
        self.video = UpTrack("TR_v", "video", "vp8", "", 90000, ["q", "h", "f"])
        self.audio = UpTrack("TR_a", "audio", "opus", "", 48000, [])
        if redundant:
            self.audio.take_red(63, 111)
        self.audio.on_level = lambda level, now: self.levels.append(level)
        self.native: NativeTransport | None = None
        media = media_path.media()
        if path == "ingest":
            assert media is not None
            self.native = NativeTransport(media, self._never, self._never, unencrypted=True)
        self.uplink = Uplink(7, self.feedback.append, self.native)
        if self.native is not None:
            self.native.on_rtp = self.uplink.on_rtp
        sources = [
            Source("v", self.video, 96, 97, [], {}),
            Source("a", self.audio, 111, None, [900], {}),
        ]
        self.uplink.configure(sources, IDS)
        self.logs = [SendHistory() for _ in WISHES]
        self.downs: list[DownTrack] = []
        for index, preference in enumerate(WISHES):
            for track in (self.video, self.audio):
                self.downs.append(self._down(track, preference, 2 * index))

    def _never(self, data: bytes) -> None:
        raise AssertionError("the publisher's transport sends no media")

    def _down(self, track: UpTrack, preference: dict[str, int], index: int) -> DownTrack:
        number = index + (track.kind == "audio")
        down = DownTrack(
            track,
            5000 + number,
            lambda data: self.out.append((number, data)),
            self.logs[index // 2],
        )
        down.bind(100 + index, preference)
        if index % 4 == 2:
            down.outlet.enable_rtx(7000 + number, 90 + index, 65_530)
            down.outlet.state.playout_id, down.outlet.state.playout_delay = 6, 0x0143E8
        down.set_target(track.layers[0])
        return down

    def feed(self, data: bytes, now: float) -> None:
        if self.native is not None:
            self.native.ingest(data, now)
        else:
            self.uplink.on_rtp(data, now)

    def figures(self, now: float) -> list[Any]:
        stats: list[Any] = [(log.counter[0], log.sizes, log.times) for log in self.logs]
        for track in (self.video, self.audio):
            for layer in track.layers:
                stats += [layer.ssrc, layer.bitrate, layer.last_packet, layer.report_block(now)]
        for down in self.downs:
            stats += [down.packets, down.octets, down.resent, down.temporal.shares]
        return stats
