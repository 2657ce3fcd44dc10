"""Redundant audio (RED, RFC 2198): each packet repeats the ones before it, which conceals loss.

A subscriber that negotiated RED gets it while its link loses packets. Everybody else gets plain
Opus, in which packets lost on the uplink are recovered from the redundant blocks that follow them.
"""

from dataclasses import dataclass
from typing import Protocol

from signaling.wire.rtp import Packet, unwrap

MAX_BLOCKS = 8  # redundant blocks in one packet; browsers send one or two
MAX_AGE = 0x3FFF  # of a block: 14 bits
MAX_SIZE = 0x3FF  # of a block: 10 bits
LOSSY = 0.03  # loss from which RED is sent
CLEAN = 0.01  # loss below which it stops
CLEAN_DURATION = 10.0  # seconds that a link must have been clean
MIN_BANDWIDTH = 150_000  # bit/s below which there is no room for RED


@dataclass(frozen=True, slots=True)
class Block:
    """An earlier audio frame repeated in a RED packet; `age` is its timestamp offset."""

    age: int
    data: bytes


def unpack(payload: bytes) -> tuple[list[Block], bytes] | None:
    """Splits a RED payload into redundant blocks and primary data; None if it is malformed."""
    heads: list[tuple[int, int]] = []
    offset = 0
    while True:
        if offset >= len(payload):
            return None
        if not payload[offset] & 0x80:
            offset += 1
            break
        if offset + 4 > len(payload) or len(heads) >= MAX_BLOCKS:
            return None
        head = int.from_bytes(payload[offset : offset + 4], "big")
        heads.append((head >> 10 & MAX_AGE, head & MAX_SIZE))
        offset += 4
    blocks = []
    for age, size in heads:
        blocks.append(Block(age, payload[offset : offset + size]))
        offset += size
    if offset > len(payload):
        return None
    return blocks, payload[offset:]


def pack(payload_type: int, data: bytes, block: Block | None = None) -> bytes:
    """Builds a RED payload from `data`, with `block` as redundancy if it fits a header."""
    primary = bytes((payload_type & 0x7F,))
    if block is None or not 0 < block.age <= MAX_AGE or len(block.data) > MAX_SIZE:
        return primary + data
    head = (0x80 | payload_type) << 24 | block.age << 10 | len(block.data)
    return head.to_bytes(4, "big") + primary + block.data + data


class RedPolicy:
    """Decides whether a subscriber gets RED: its link loses packets and has spare bandwidth."""

    def __init__(self) -> None:
        self.on = False
        self._lost_at = 0.0

    def update(self, loss: float, budget: float | None, now: float) -> bool:
        """Turns RED on or off by loss and budget (bit/s or None); returns whether it is on."""
        if loss > CLEAN:
            self._lost_at = now
        if budget is not None and budget < MIN_BANDWIDTH:
            self.on = False
        elif loss > LOSSY:
            self.on = True
        elif now - self._lost_at > CLEAN_DURATION:
            self.on = False
        return self.on


class Stream(Protocol):
    """The receiver of either the RED or the plain Opus form of an audio track."""

    ssrc: int | None

    @property
    def newest(self) -> tuple[int, int] | None: ...
    def reset(self, ssrc: int) -> None: ...
    def receive(self, packet: Packet, now: float) -> None: ...
    def recover(self, packet: Packet, now: float) -> None: ...


class RedStream[S: Stream]:
    """The two forms of one audio stream: `whole` (RED as it arrives) and `plain` (Opus).

    `payload_type` is that of the RED packets, `inner` that of the data in them.
    """

    def __init__(self, payload_type: int, inner: int, plain: S, whole: S) -> None:
        self.payload_type = payload_type
        self.inner = inner
        self.plain = plain
        self.whole = whole

    def receive(self, packet: Packet, now: float) -> None:
        """Passes a RED or plain packet, even a late one, to both forms of the stream."""
        if packet.ssrc != self.whole.ssrc:
            self.whole.reset(packet.ssrc)
        if not packet.payload:
            # Padding, which browsers send as a bandwidth probe, uses a sequence number of the
            # audio: it must leave no gap in either form.
            self.plain.receive(packet, now)
            self.whole.receive(packet, now)
            return
        if packet.payload_type != self.payload_type:
            self.plain.receive(packet, now)
            self.whole.receive(_with_payload(packet, pack(self.inner, packet.payload)), now)
            return
        contents = unpack(packet.payload)
        if contents is None:
            return
        blocks, data = contents
        self._recover(packet, blocks, now)
        self.plain.receive(_with_payload(packet, data), now)
        self.whole.receive(packet, now)

    def _recover(self, packet: Packet, blocks: list[Block], now: float) -> None:
        """Recovers the lost packets before this one from its redundant blocks."""
        if self.whole.newest is None:
            return
        highest, timestamp = self.whole.newest
        seq = unwrap(packet.seq, highest)
        gap = seq - highest - 1
        if gap <= 0:
            return
        new_blocks = [
            block
            for block in blocks
            if block.data
            and unwrap(packet.timestamp - block.age, timestamp, 32) > timestamp
            and block.age
        ]
        if len(new_blocks) > gap:
            # The blocks outnumber the missing packets, so their sequence numbers are unknown.
            return
        for number, block in enumerate(new_blocks, seq - len(new_blocks)):
            lost_packet = Packet(
                packet.payload_type,
                0,
                number & 0xFFFF,
                packet.timestamp - block.age & 0xFFFFFFFF,
                packet.ssrc,
                {},
                block.data,
            )
            self.plain.recover(lost_packet, now)


def _with_payload(packet: Packet, payload: bytes) -> Packet:
    return Packet(
        packet.payload_type,
        packet.marker,
        packet.seq,
        packet.timestamp,
        packet.ssrc,
        packet.extensions,
        payload,
    )
