"""The headless client's RTP packetiser: turns an asset into timed packets. Pure.

Times are seconds since the client's media epoch, which all tracks share to stay in sync.
"""

import secrets
import struct
from bisect import bisect_left
from collections import OrderedDict
from collections.abc import Iterator

from signaling.client.assets import Asset
from signaling.client.negotiation import LEVEL_ID, SENT
from signaling.wire import rtcp, rtp

RESEND = 256  # packets kept for retransmission
SILENCE_FIRST = 5  # LiveKit announces a track only once a packet has come, muted or not
MAX_PAYLOAD = 1100  # leaves room for SRTP, TURN and a tunnel within 1,280 bytes
OPUS_SILENCE = b"\xf8\xff\xfe"


class Publication:
    """One published track; it survives reconnections, each of which calls `restart`.

    A live track has an asset without frames, and gets each frame through `packetise`.
    """

    def __init__(self, asset: Asset, source: str, *, muted: bool) -> None:
        self.asset = asset
        self.source = source
        self.muted = muted
        self.cid = secrets.token_hex(8)
        self.sid = ""
        self.ssrc = 0
        self.packets = 0
        self.octets = 0
        self._times = [f.time for f in asset.frames]
        self._base = secrets.randbits(31)
        self._sequence = secrets.randbelow(0x7FFF)
        self._picture_id = secrets.randbits(14)
        self._index: int | None = None
        self._lap = 0
        self._silence_left = 0
        self._sent: OrderedDict[int, bytes] = OrderedDict()
        self.restart()

    def restart(self) -> None:
        """Starts a new RTP stream, with a new SSRC, for a new connection."""
        self.ssrc = secrets.randbits(31) | 1
        self.sid = ""
        self.keyframe_wanted = True
        self.packets = self.octets = 0
        self._index = None
        self._silence_left = SILENCE_FIRST if self.muted and self.asset.kind == "audio" else 0
        self._sent.clear()

    def set_muted(self, muted: bool) -> None:
        self.muted = muted
        self.keyframe_wanted = True
        self._index = None

    def due(self, now: float) -> tuple[list[bytes], float | None]:
        """Returns the packets due at `now`, and when to call again (None while muted)."""
        if self._silence_left:
            self._silence_left -= 1
            stamp = self._base + int(now * self.asset.clock_rate)
            return [self._packet(stamp, True, OPUS_SILENCE, rtp.SILENT)], now + 0.02
        if self.muted or not self._times:
            return [], None
        if self._index is None:
            self._seek(now)
        packets: list[bytes] = []
        assert self._index is not None
        while (at := self._due_at()) <= now:
            frame = self.asset.frames[self._index]
            time = self._lap * self.asset.duration + frame.time
            packets += self.packetise(frame.data, time, frame.level)
            self._index += 1
            if self._index == len(self.asset.frames):
                self._index = 0
                self._lap += 1
        return packets, at

    def packetise(self, frame: bytes, time: int, level: int) -> list[bytes]:
        """Returns the packets of a VP8 frame or an Opus packet; `time` is in clock units."""
        stamp = self._base + time
        if self.asset.kind == "audio":
            return [self._packet(stamp, False, frame, level)]
        if not frame[0] & 1:
            self.keyframe_wanted = False
        self._picture_id = (self._picture_id + 1) & 0x7FFF
        pieces = split_vp8(frame, self._picture_id)
        return [self._packet(stamp, last, piece, None) for piece, last in pieces]

    def sender_report(self, now: float, ntp: int) -> bytes:
        stamp = (self._base + int(now * self.asset.clock_rate)) & 0xFFFFFFFF
        return rtcp.sender_report(self.ssrc, ntp, stamp, self.packets, self.octets)

    def resend(self, sequence: int) -> bytes | None:
        return self._sent.get(sequence)

    def _seek(self, now: float) -> None:
        units = int(now * self.asset.clock_rate)
        self._lap, within = divmod(units, self.asset.duration)
        index = bisect_left(self._times, within)
        while index < len(self._times) and not self.asset.frames[index].key:
            index += 1
        if index == len(self._times):
            index = 0
            self._lap += 1
        self._index = index

    def _due_at(self) -> float:
        assert self._index is not None
        units = self._lap * self.asset.duration + self._times[self._index]
        return units / self.asset.clock_rate

    def _packet(self, stamp: int, marker: bool, payload: bytes, level: int | None) -> bytes:
        self._sequence = (self._sequence + 1) & 0xFFFF
        number = SENT[self.asset.kind].payload_type
        extensions = {}
        if level is not None:
            voice = 0x80 if level < rtp.SILENT else 0
            extensions[LEVEL_ID] = bytes((voice | level,))
        mark = 0x80 if marker else 0
        stamp = stamp & 0xFFFFFFFF
        packet = rtp.build(
            rtp.Packet(number, mark, self._sequence, stamp, self.ssrc, extensions, payload)
        )
        self.packets += 1
        self.octets += len(payload)
        self._sent[self._sequence] = packet
        if len(self._sent) > RESEND:
            self._sent.popitem(last=False)
        return packet


def split_vp8(frame: bytes, picture_id: int) -> Iterator[tuple[bytes, bool]]:
    """Splits a VP8 frame into RTP payloads (RFC 7741 §4.2), flagging the last one."""
    pieces = -(-len(frame) // MAX_PAYLOAD)
    size = -(-len(frame) // pieces)
    for at in range(0, len(frame), size):
        start = 0x10 if at == 0 else 0
        descriptor = struct.pack("!BBH", 0x80 | start, 0x80, 0x8000 | picture_id & 0x7FFF)
        yield descriptor + frame[at : at + size], at + size >= len(frame)
