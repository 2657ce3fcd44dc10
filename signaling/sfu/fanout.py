"""Fans one incoming stream out to its subscribers: renumbering, extensions, retransmission.

signaling/native/fanout.c does the same in C; the two must agree to the byte. Each packet is kept
once, however many subscribers there are; for each subscriber only its numbers are stored.
"""

from collections.abc import Callable
from dataclasses import dataclass, replace
from typing import NamedTuple

from signaling.sfu import packet_errors
from signaling.sfu.codecs import Vp8Descriptor, Vp8Numbers
from signaling.sfu.send_history import SendHistory
from signaling.sfu.temporal import Temporal
from signaling.wire import opus, rtp
from signaling.wire.rtp import HEADER, Packet

KEEP = 4.0  # seconds a packet can be asked for again: a few round trips of the slowest links
MAX_PACKET = 1500  # bytes; larger RTP packets are not sent
SEGMENTS = 8  # changes of layer across which retransmission works
RATE_WINDOW = 1.0  # seconds over which a stream's bitrate is measured
OFFSETS = 64  # dropped packets remembered for renumbering late ones
HEAD = 20  # bytes counted for the RTP header and its extensions in congestion control
MAX_PASSED = 8  # header extensions copied per packet
PADDING = 224  # bytes of padding in one packet, a multiple of four below 256
KEPT_REPORTS = 4  # sender reports to which a receiver report may refer
MAX_JOINED = 1000  # bytes of Opus frames in a packet
KEYFRAMES = 1  # a value of `intercept`
EVERYTHING = 2  # a value of `intercept`


def follows(last: Packet, packet: Packet) -> bool:
    """Whether `packet` is the Opus frame right after `last`, and can share a packet with it."""
    return (
        opus.joinable(packet.payload)
        and packet.payload[0] == last.payload[0]
        and packet.timestamp == last.timestamp + opus.frame_samples(packet.payload) & 0xFFFFFFFF
    )


class CachedPacket(NamedTuple):
    seq: int
    at: float
    packet: Packet
    vp8: Vp8Descriptor | None


class Sent(NamedTuple):
    """The header values with which a packet was sent, kept for its retransmission.

    For padding `segment` is -1 and `seq` holds the timestamp.
    """

    wire: int
    seq: int
    segment: int
    send_time: int
    number: int
    descriptor: bytes
    frames: int = 1  # incoming packets, from `seq` on


class HeaderFields(NamedTuple):
    """The RTP header fields that are rewritten for each subscriber."""

    payload_type: int
    wire: int
    timestamp: int
    ssrc: int
    send_time: int
    number: int


class Segment(NamedTuple):
    """The source stream and timestamp offset that apply between two layer switches."""

    id: int
    fanout: PythonFanout
    generation: int
    time_offset: int

    def find(self, sent: Sent) -> CachedPacket | None:
        """Returns the cached incoming packet from which a sent one was made, if still there."""
        if self.id != sent.segment or self.generation != self.fanout.generation:
            return None
        return self.fanout.joined(sent.seq, sent.frames)


@dataclass(slots=True)
class Reports:
    """The RTCP state of one outlet, which native code keeps in the same form."""

    pending: int = 0  # the publisher's sender report (`ntp`, `rtp`) is not forwarded yet
    ntp: int = 0
    rtp: int = 0
    loss: float = 0.0
    round_trip: float = 0.0
    # The last sender reports forwarded, oldest first: the middle of their NTP time, and when.
    sent_ids: tuple[int, ...] = (0,) * KEPT_REPORTS
    sent_at: tuple[float, ...] = (0.0,) * KEPT_REPORTS


class PythonFanout:
    """Forwards one incoming stream to its subscribers, and keeps its statistics.

    `intercept` says which packets native code leaves to Python: the first of KEYFRAMES while
    somebody waits for one, or EVERYTHING. `paced` is the number of subscribers that `forward` does
    not serve. `size` packets are kept, a power of two.

    With `join_samples`, up to so many samples of Opus are `held` for the outlets that join. Call
    `release` before that setting or the outlets change, and before `skip` and `restart`.
    """

    __slots__ = (
        "_held_seq",
        "_held_size",
        "_mask",
        "_oldest",
        "_outlets",
        "_ring",
        "alive",
        "bitrate",
        "clock_at",
        "clock_ntp",
        "clock_rate",
        "clock_rtp",
        "first",
        "generation",
        "held",
        "highest",
        "intercept",
        "jitter",
        "join_samples",
        "last_packet",
        "level_id",
        "muted",
        "octets",
        "paced",
        "packets",
        "ssrc",
        "started",
        "timestamp",
        "transit",
        "window",
    )

    def __init__(self, codec: str, clock_rate: int, size: int) -> None:
        self.clock_rate = float(clock_rate)
        self.started = self.muted = self.intercept = self.paced = self.alive = 0
        self.ssrc = self.timestamp = self.clock_ntp = self.clock_rtp = 0
        self.highest = self.first = 1 << 16
        self.packets = self.octets = 0
        self.last_packet = self.window = self.clock_at = -1.0
        self.bitrate = self.jitter = self.transit = 0.0
        self.generation = self._oldest = 0
        self.join_samples = self.level_id = self.held = self._held_seq = self._held_size = 0
        self._mask = size - 1
        self._ring: list[CachedPacket | None] = [None] * size
        self._outlets: list[PythonOutlet] = []

    @property
    def state(self) -> PythonFanout:
        return self

    def add(self, outlet: PythonOutlet) -> None:
        self._outlets = [*self._outlets, outlet]

    def remove(self, outlet: PythonOutlet) -> None:
        self._outlets = [other for other in self._outlets if other is not outlet]

    def restart(self) -> None:
        """Clears the retransmission cache, because the stream restarts with new numbers."""
        self._ring = [None] * len(self._ring)
        self.generation += 1
        self._oldest = 0

    def forward(self, packet: Packet, seq: int, vp8: Vp8Descriptor | None, now: float) -> None:
        if not (self._outlets or self.paced):
            return
        if self.held and not self._continues(packet, seq):
            self.release(now)
        self._keep(CachedPacket(seq, now, packet, vp8))
        # The numbers after a late packet are in use, so it is sent alone.
        held = self.join_samples and seq == self.highest and opus.joinable(packet.payload)
        for outlet in self._outlets:
            try:
                if not (held and outlet.joins):
                    outlet.forward(packet, seq, vp8, now)
            except Exception as error:
                packet_errors.report(error)
        if held:
            self._hold(packet.payload, seq, now)

    def _continues(self, packet: Packet, seq: int) -> bool:
        last = self.kept(seq - 1)
        return (
            last is not None
            and seq == self._held_seq + self.held
            and follows(last.packet, packet)
            and self._held_size + len(packet.payload) <= MAX_JOINED
        )

    def _hold(self, frame: bytes, seq: int, now: float) -> None:
        if not self.held:
            self._held_seq = seq
            self._held_size = 0
        self.held += 1
        self._held_size += len(frame)
        if (self.held + 1) * opus.frame_samples(frame) > self.join_samples:
            self.release(now)

    def release(self, now: float) -> None:
        """Sends the held frames as one packet."""
        frames = self.held
        self.held = 0
        if frames and (cached := self.joined(self._held_seq, frames)) is not None:
            for outlet in self._outlets:
                try:
                    if outlet.joins:
                        outlet.forward_joined(cached.packet, cached.seq, frames, now)
                except Exception as error:
                    packet_errors.report(error)

    def joined(self, seq: int, frames: int) -> CachedPacket | None:
        """Returns so many cached packets from `seq` on as one, if all are still there."""
        parts = [part for n in range(frames) if (part := self.kept(seq + n)) is not None]
        if len(parts) < frames:
            return None
        payload = opus.join([part.packet.payload for part in parts])
        first = parts[0]
        extensions = dict(first.packet.extensions)
        if extensions.get(self.level_id):  # mixers leave out quiet packets: state the loudest level
            levels = filter(None, (part.packet.extensions.get(self.level_id) for part in parts))
            extensions[self.level_id] = min(levels, key=lambda level: level[0] & 0x7F)
        return first._replace(packet=replace(first.packet, extensions=extensions, payload=payload))

    def _keep(self, cached: CachedPacket) -> None:
        seq = cached.seq
        mask = self._mask
        before = self._ring[seq & mask]
        if before is not None and before.seq > seq:
            return  # arrived too late to be asked for
        self._ring[seq & mask] = cached
        self._oldest = max(self._oldest, seq - mask)
        while self._oldest < seq:
            old = self._ring[self._oldest & mask]
            if old is not None and old.seq == self._oldest:
                if cached.at - old.at <= KEEP:
                    return
                self._ring[self._oldest & mask] = None
            self._oldest += 1

    def kept(self, seq: int) -> CachedPacket | None:
        cached = self._ring[seq & self._mask]
        return cached if cached is not None and cached.seq == seq else None

    def skip(self, seq: int) -> None:
        for outlet in self._outlets:
            outlet.skip(seq)

    def take_levels(self) -> list[int]:
        return []  # they are reported packet by packet


class PythonOutlet:
    """Rewrites and sends one stream to one subscriber; `temporal` drops frames."""

    __slots__ = (
        "_abs_send_time",
        "_highest",
        "_log",
        "_offsets",
        "_passed",
        "_payload_type",
        "_ring",
        "_rtx_payload_type",
        "_rtx_seq",
        "_rtx_ssrc",
        "_segment",
        "_segments",
        "_send",
        "_ssrc",
        "_transport_cc",
        "_vp8",
        "joins",
        "last_sent",
        "last_seq",
        "last_time",
        "mid_frame",
        "octets",
        "packets",
        "playout_delay",
        "playout_id",
        "reports",
        "temporal",
        "time_offset",
    )

    def __init__(
        self, ssrc: int, size: int, send: Callable[[bytes], None], log: SendHistory
    ) -> None:
        self._ssrc = ssrc
        self._send = send
        self._log = log
        self._payload_type = self._rtx_payload_type = self._rtx_ssrc = self._rtx_seq = 0
        self._abs_send_time = self._transport_cc = 0
        self.playout_id = self.playout_delay = 0  # the extension's number if it is sent, its value
        self._passed: list[tuple[int, int]] = []
        self.last_seq = self._highest = -1
        self._offsets: list[tuple[int, int]] = []
        self.time_offset = self.last_time = self.mid_frame = self.joins = 0
        self.last_sent = 0.0
        self.packets = self.octets = 0
        self.temporal = Temporal()
        self.reports = Reports()
        self._vp8 = Vp8Numbers()
        self._segment = 0
        self._segments: list[Segment | None] = [None] * SEGMENTS
        self._ring: list[Sent | None] = [None] * size

    @property
    def state(self) -> PythonOutlet:
        return self

    def configure(
        self,
        payload_type: int,
        passed: list[tuple[int, int]],
        abs_send_time: int,
        transport_cc: int,
    ) -> None:
        """Sets payload type and extension ids; `passed` holds (outgoing, incoming) id pairs."""
        self._payload_type = payload_type
        self._passed = passed[:MAX_PASSED]
        self._abs_send_time = abs_send_time
        self._transport_cc = transport_cc

    def enable_rtx(self, ssrc: int, payload_type: int, first: int) -> None:
        """Sends retransmissions as RTX (RFC 4588), numbered from `first` on."""
        self._rtx_ssrc = ssrc
        self._rtx_payload_type = payload_type
        self._rtx_seq = first

    def enter(
        self,
        fanout: PythonFanout,
        packet: Packet,
        seq: int,
        time_offset: int,
        vp8: Vp8Descriptor | None,
    ) -> None:
        """Switches to `fanout` at this packet, keeping outgoing sequence numbers continuous."""
        self._offsets = [(seq, self.last_seq + 1 - seq)]
        self._highest = seq - 1
        self.time_offset = time_offset
        if vp8 is not None:
            self._vp8.enter(vp8)
            self.temporal.enter()
        self._segment = self._segment + 1 & 0xFFFF
        segment = Segment(self._segment, fanout, fanout.generation, time_offset)
        self._segments[self._segment % SEGMENTS] = segment

    def forget(self) -> None:
        """Clears the record of sent packets, so that none of them is retransmitted."""
        self._ring = [None] * len(self._ring)
        self.mid_frame = 0

    def forward_joined(self, packet: Packet, seq: int, frames: int, now: float) -> None:
        """Sends joined frames under the first one's number, and skips the others'."""
        self.forward(packet, seq, None, now, frames)
        self._highest += frames - 1
        self._shift(1 - frames)

    def forward(
        self, packet: Packet, seq: int, vp8: Vp8Descriptor | None, now: float, frames: int = 1
    ) -> None:
        size = len(packet.payload) - (vp8.size if vp8 is not None else 0)
        if vp8 is not None and not self.temporal.passes(vp8, size, now):
            self._vp8.drop(vp8)
            self.skip(seq)
            return
        offset = self._offset(seq)
        if offset is None:
            return
        wire = seq + offset & 0xFFFF
        timestamp = packet.timestamp + self.time_offset & 0xFFFFFFFF
        if seq > self._highest:
            self._highest = seq
            self.last_seq = seq + offset
            self.last_time = timestamp
            self.last_sent = now
            self.mid_frame = int(not packet.marker)
        send_time, number = self._stamp(len(packet.payload), now)
        descriptor = self._vp8.rewrite(packet.payload, vp8) if vp8 is not None else b""
        sent = Sent(wire, seq, self._segment, send_time, number, descriptor, frames)
        self._ring[wire & len(self._ring) - 1] = sent
        self.packets += 1
        self.octets += size
        label = HeaderFields(self._payload_type, wire, timestamp, self._ssrc, send_time, number)
        self._emit(self._head(packet, label) + descriptor + packet.payload[len(descriptor) :])

    def _emit(self, data: bytes) -> None:
        if len(data) <= MAX_PACKET:
            self._send(data)

    def _offset(self, seq: int) -> int | None:
        for start, offset in reversed(self._offsets):
            if seq >= start:
                return offset
        return None

    def _stamp(self, size: int, now: float) -> tuple[int, int]:
        """Returns abs-send-time (6.18 fixed point) and the next transport-wide number, or 0."""
        number = self._log.add(size + HEAD, now) if self._transport_cc else 0
        return int(now * 262144) & 0xFFFFFF, number

    def _head(self, packet: Packet, label: HeaderFields) -> bytes:
        items = []
        if self._transport_cc:
            items.append((self._transport_cc, label.number.to_bytes(2, "big")))
        if packet.extensions:
            for outgoing_id, incoming_id in self._passed:
                value = packet.extensions.get(incoming_id)
                if value:
                    items.append((outgoing_id, value))
        if self._abs_send_time:
            items.append((self._abs_send_time, label.send_time.to_bytes(3, "big")))
        if self.playout_id:
            items.append((self.playout_id, self.playout_delay.to_bytes(3, "big")))
        return self._written(0x80, packet.marker, label, items)

    def _written(
        self, first: int, marker: int, label: HeaderFields, items: list[tuple[int, bytes]]
    ) -> bytes:
        block = rtp.extension_block(items) if items else b""
        first |= 0x10 if block else 0
        second = marker | label.payload_type
        return HEADER.pack(first, second, label.wire, label.timestamp, label.ssrc) + block

    def skip(self, seq: int) -> None:
        """Renumbers later packets so that a dropped one leaves no gap in the sequence.

        Packets missing before it keep their numbers, which padding and the next layer must not use.
        """
        if seq > self._highest and self._offsets:
            self._highest = seq
            self._shift(-1)
            self.last_seq = seq + self._offsets[-1][1]

    def _shift(self, by: int) -> None:
        """Shifts the outgoing sequence numbers of all packets after the newest one."""
        start, offset = self._offsets[-1]
        if start > self._highest:
            self._offsets[-1] = (start, offset + by)
        else:
            self._offsets.append((self._highest + 1, offset + by))
            del self._offsets[:-OFFSETS]

    def pad(self, now: float) -> bool:
        """Sends one packet of padding. False in the middle of a picture or before any.

        Where RTX is agreed it goes there and uses up none of the picture's numbers.
        """
        if not self._offsets or (self.mid_frame and not self._rtx_payload_type):
            return False
        send_time, number = self._stamp(PADDING, now)
        if self._rtx_payload_type:
            label = self._rtx_label(self.last_time, send_time, number)
        else:
            self.last_seq += 1
            self._shift(1)
            wire = self.last_seq & 0xFFFF
            sent = Sent(wire, self.last_time, -1, send_time, number, b"")
            self._ring[wire & len(self._ring) - 1] = sent
            label = HeaderFields(
                self._payload_type, wire, self.last_time, self._ssrc, send_time, number
            )
        self._emit(self._padding(label))
        return True

    def _padding(self, label: HeaderFields) -> bytes:
        items = []
        if self._transport_cc:
            items.append((self._transport_cc, label.number.to_bytes(2, "big")))
        return self._written(0xA0, 0, label, items) + bytes(PADDING - 1) + bytes((PADDING,))

    def _rtx_label(self, timestamp: int, send_time: int, number: int) -> HeaderFields:
        seq = self._rtx_seq
        self._rtx_seq = self._rtx_seq + 1 & 0xFFFF
        return HeaderFields(
            self._rtx_payload_type, seq, timestamp, self._rtx_ssrc, send_time, number
        )

    def _find(self, wire: int) -> tuple[Sent, Segment | None, CachedPacket | None] | None:
        """Looks up a sent packet by its outgoing sequence number; None if it is not cached."""
        sent = self._ring[wire & len(self._ring) - 1]
        if sent is None or sent.wire != wire:
            return None
        if sent.segment < 0:
            return sent, None, None
        segment = self._segments[sent.segment % SEGMENTS]
        cached = segment.find(sent) if segment is not None else None
        return (sent, segment, cached) if cached is not None else None

    def number(self, wire: int) -> int | None:
        """Returns the transport-wide number with which packet `wire` was first sent, if known."""
        sent = self._ring[wire & len(self._ring) - 1]
        return sent.number if sent is not None and sent.wire == wire else None

    def kept(self, wire: int) -> int:
        """Returns the approximate size of retransmitting packet `wire`; -1 if it is not cached."""
        entry = self._find(wire)
        if entry is None:
            return -1
        cached = entry[2]
        return HEAD + (len(cached.packet.payload) if cached is not None else PADDING)

    def resend(self, wire: int, now: float) -> int | None:
        """Sends a packet once more: by RTX where agreed, else exactly as before.

        SRTP's AEAD ciphers must never see one number with two texts. Returns the transport-wide
        number if it went out under it again, -1 if by RTX, None if the packet is no longer kept.
        """
        entry = self._find(wire)
        if entry is None:
            return None
        sent, segment, cached = entry
        if segment is None or cached is None:
            label = HeaderFields(
                self._payload_type, wire, sent.seq, self._ssrc, sent.send_time, sent.number
            )
            self._emit(self._padding(label))
            return sent.number
        packet = cached.packet
        descriptor = sent.descriptor
        payload = descriptor + packet.payload[len(descriptor) :]
        timestamp = packet.timestamp + segment.time_offset & 0xFFFFFFFF
        if self._rtx_payload_type:
            label = self._rtx_label(timestamp, *self._stamp(len(payload) + 2, now))
            self._emit(self._head(packet, label) + wire.to_bytes(2, "big") + payload)
            return -1
        label = HeaderFields(
            self._payload_type, wire, timestamp, self._ssrc, sent.send_time, sent.number
        )
        self._emit(self._head(packet, label) + payload)
        return sent.number
