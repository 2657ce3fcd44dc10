"""Tests forwarding redundant audio (RED) to subscribers with and without RED support."""

import random

import pytest
from hypothesis import given
from hypothesis import strategies as st

from signaling.sfu import media_path
from signaling.sfu.downtrack import DownTrack
from signaling.sfu.native import NativeTransport
from signaling.sfu.red import Block, RedPolicy, pack, unpack
from signaling.sfu.send_history import SendHistory
from signaling.sfu.tracks import UpTrack
from signaling.sfu.uplink import Source, Uplink
from signaling.wire import rtcp, rtp

pytestmark = pytest.mark.usefixtures("media_path")

RED, OPUS, SSRC, STEP = 63, 111, 77, 960


def redundant(blocks: list[Block], data: bytes) -> bytes:
    heads = b"".join(
        (1 << 31 | OPUS << 24 | block.age << 10 | len(block.data)).to_bytes(4, "big")
        for block in blocks
    )
    return heads + bytes((OPUS,)) + b"".join(block.data for block in blocks) + data


class Speech:
    """Generates RED audio packets; `silence` advances time without packets, as DTX does."""

    def __init__(self, depth: int = 1) -> None:
        self.depth = depth
        self.seq, self.timestamp = 65_530, 0xFFFFFF00
        self.said: list[tuple[int, bytes]] = []

    def packet(self) -> rtp.Packet:
        data = f"opus {len(self.said)}".encode()
        blocks = [
            Block(self.timestamp - stamp, earlier)
            for stamp, earlier in self.said[-self.depth :]
            if 0 < self.timestamp - stamp < 1 << 14
        ]
        packet = rtp.Packet(
            RED,
            0,
            self.seq & 0xFFFF,
            self.timestamp & 0xFFFFFFFF,
            SSRC,
            {},
            redundant(blocks, data),
        )
        self.said.append((self.timestamp, data))
        self.seq += 1
        self.timestamp += STEP
        return packet

    def silence(self, packets: int) -> None:
        self.timestamp += packets * STEP


class Room:
    """A publisher's uplink and two subscribers: one takes redundancy, the other does not."""

    def __init__(self) -> None:
        self.asked: list[bytes] = []
        self.read_by_python = 0
        media = media_path.media()
        self.native = media and NativeTransport(media, self.asked.append, self.asked.append, True)
        if self.native:
            self.native.on_rtp = self.read
        self.uplink = Uplink(1, self.asked.append, self.native)
        self.track = UpTrack("TR_1", "audio", "opus", "", 48000, [])
        self.track.take_red(RED, OPUS)
        self.uplink.configure([Source("0", self.track, OPUS, None, [SSRC])], {})
        self.wire: dict[str, list[bytes]] = {"plain": [], "whole": []}
        for name, wire in self.wire.items():
            down = DownTrack(self.track, 4242, wire.append, SendHistory())
            down.bind(RED if name == "whole" else OPUS, {}, name == "whole")
            down.send_red = name == "whole"
            down.set_target(down.audio_layer)

    def hear(self, packet: rtp.Packet, now: float) -> None:
        (self.native.ingest if self.native else self.read)(rtp.build(packet), now)

    def read(self, data: bytes, now: float) -> None:
        self.read_by_python += 1
        self.uplink.on_rtp(data, now)

    def got(self, name: str) -> list[rtp.Packet]:
        return [packet for data in self.wire[name] if (packet := rtp.parse(data)) is not None]


def test_subscribers_get_red_or_plain_opus_as_negotiated() -> None:
    room, speech = Room(), Speech()
    sent = [speech.packet() for _ in range(5)]
    for index, packet in enumerate(sent):
        room.hear(packet, index * 0.02)
    assert room.read_by_python == (1 if room.native else 5)
    whole, plain = room.got("whole"), room.got("plain")
    assert [packet.payload for packet in whole] == [packet.payload for packet in sent]
    assert [packet.payload for packet in plain] == [data for _, data in speech.said]
    assert {packet.payload_type for packet in whole} == {RED}
    assert {packet.payload_type for packet in plain} == {OPUS}
    for packets in (whole, plain):
        # From the lower half, so that receivers guess SRTP's rollover counter right.
        assert [packet.seq for packet in packets] == [packet.seq & 0x7FFF for packet in sent]
        assert [packet.timestamp for packet in packets] == [packet.timestamp for packet in sent]


@pytest.mark.parametrize("depth", [1, 2])
def test_uplink_loss_is_recovered_from_red_for_plain_subscribers(depth: int) -> None:
    chance, room, speech = random.Random(depth), Room(), Speech(depth)
    expected: list[int] = []
    lost: list[int] = []
    for index in range(2000):
        if chance.random() < 0.05:
            speech.silence(chance.choice((3, 40)))  # the longer pause is too old to be repeated
        packet = speech.packet()
        if index and chance.random() < 0.2 * depth:
            lost.append(packet.timestamp)
            continue
        room.hear(packet, index * 0.02)
        repeated = unpack(packet.payload)
        assert repeated is not None
        repeats = {packet.timestamp - block.age & 0xFFFFFFFF for block in repeated[0]}
        expected += [stamp for stamp in lost if stamp in repeats] + [packet.timestamp]
        lost = []
    spoken = {stamp & 0xFFFFFFFF: data for stamp, data in speech.said}
    plain = room.got("plain")
    assert [packet.timestamp for packet in plain] == expected
    assert all(spoken[packet.timestamp] == packet.payload for packet in plain)
    order = {stamp: index for index, stamp in enumerate(spoken)}
    first = plain[0].seq
    assert all(packet.seq == first + order[packet.timestamp] & 0xFFFF for packet in plain)
    assert len(plain) > len(room.got("whole")) + 200


def test_packet_recovered_from_red_counts_as_loss_but_is_not_nacked() -> None:
    room, speech = Room(), Speech()
    for index in range(100):
        packet = speech.packet()
        if index % 10 != 5:
            room.hear(packet, index * 0.02)
    assert len(room.got("plain")) == 100
    room.uplink.tick(2.0, 0.05)
    assert room.track.loss == pytest.approx(0.1)
    assert not room.track.layers[0].missing


def test_loss_not_recovered_from_red_is_nacked_while_playable() -> None:
    room, speech = Room(), Speech()
    packets = [speech.packet() for _ in range(90)]
    for index, packet in enumerate(packets):
        if index in (10, 11, 80, 81):
            continue
        room.hear(packet, index * 0.02)
    room.uplink.tick(2.0, 0.05)
    nacks = [i.seqs for data in room.asked for i in rtcp.parse(data) if isinstance(i, rtcp.Nack)]
    assert nacks == [(packets[80].seq,)]  # the one after it stood in the next packet


@pytest.mark.parametrize("form", [RED, OPUS])
def test_probe_padding_leaves_no_gap_in_red_or_plain_audio(form: int) -> None:
    """Chromium's bandwidth probes use audio sequence numbers and the last payload type."""
    room, speech = Room(), Speech()
    for index in range(60):
        if index in (3, 4, 30):
            for _ in range(40):
                probe = rtp.Packet(
                    form, 0, speech.seq & 0xFFFF, speech.timestamp & 0xFFFFFFFF, SSRC, {}, b""
                )
                speech.seq += 1
                room.hear(probe, index * 0.02)
        packet = speech.packet()
        if index != 31:  # stands in the next one
            room.hear(packet, index * 0.02)
    for name, heard in (("plain", 60), ("whole", 59)):
        packets = room.got(name)
        assert len(packets) == heard
        first = packets[0].seq
        lost = {31} if name == "whole" else set()
        numbers = [number for number in range(60) if number not in lost]
        assert [packet.seq for packet in packets] == [first + n & 0xFFFF for n in numbers]
        assert all(packet.payload for packet in packets)
    assert [packet.payload for packet in room.got("plain")] == [data for _, data in speech.said]
    room.uplink.tick(1.2, 0.05)
    assert room.track.loss < 0.01
    assert not [i for data in room.asked for i in rtcp.parse(data) if isinstance(i, rtcp.Nack)]


def test_late_and_duplicate_red_packets_are_forwarded_once() -> None:
    room, speech = Room(), Speech()
    packets = [speech.packet() for _ in range(6)]
    for index in (0, 1, 3, 2, 2, 3, 4, 5):
        room.hear(packets[index], index * 0.02)
    plain = room.got("plain")
    assert [packet.payload for packet in plain] == [data for _, data in speech.said]
    assert len(room.got("whole")) == 6


def test_plain_opus_from_red_sender_reaches_all_subscribers() -> None:
    room, speech = Room(), Speech()
    room.hear(speech.packet(), 0.0)
    packet = speech.packet()
    packet.payload_type, packet.payload = OPUS, speech.said[-1][1]
    room.hear(packet, 0.02)
    assert room.got("plain")[-1].payload == speech.said[-1][1]
    last = room.got("whole")[-1]
    assert last.payload_type == RED
    assert unpack(last.payload) == ([], speech.said[-1][1])
    assert last.payload == pack(OPUS, speech.said[-1][1])


def test_muted_track_forwards_neither_red_nor_plain_audio() -> None:
    room, speech = Room(), Speech()
    room.hear(speech.packet(), 0.0)
    room.track.set_muted(True, 0.01)
    room.hear(speech.packet(), 0.02)
    assert [len(room.got(name)) for name in ("plain", "whole")] == [1, 1]
    room.track.set_muted(False, 0.03)
    room.hear(speech.packet(), 0.04)
    assert [len(room.got(name)) for name in ("plain", "whole")] == [2, 2]


def test_toggling_red_keeps_sequence_numbers_continuous() -> None:
    room, speech = Room(), Speech()
    room.wire["plain"].clear()
    down = DownTrack(room.track, 5, room.wire["plain"].append, SendHistory())
    down.bind(RED, {}, True)
    for index in range(30):
        down.send_red = 10 <= index < 20
        down.set_target(down.audio_layer)
        room.hear(speech.packet(), index * 0.02)
    mine = [packet for packet in room.got("plain") if packet.ssrc == 5]
    first = mine[0].seq
    assert [packet.seq for packet in mine] == [first + n & 0xFFFF for n in range(len(mine))]
    types = [packet.payload_type for packet in mine]
    assert types == [OPUS] * 11 + [RED] * 10 + [OPUS] * 10  # the eleventh goes out in both forms
    spoken = [data for _, data in speech.said]
    heard = [unpack(p.payload) if p.payload_type == RED else ([], p.payload) for p in mine]
    assert list(dict.fromkeys(parts[1] for parts in heard if parts)) == spoken
    room.wire["plain"].clear()
    down.on_nack((mine[5].seq, mine[15].seq, mine[-2].seq), 1.0)
    again = [packet.seq for packet in room.got("plain") if packet.ssrc == 5]
    assert again == [mine[-2].seq]  # never an old number under another type


def test_red_is_enabled_on_lossy_links_with_enough_bandwidth() -> None:
    repeating = RedPolicy()
    assert not repeating.update(0.02, None, 1.0)
    assert repeating.update(0.05, None, 2.0)
    assert repeating.update(0.02, 600_000, 11.0)
    assert repeating.update(0.0, None, 20.0)
    assert not repeating.update(0.0, None, 21.5)
    assert not repeating.update(0.3, 90_000, 22.0)


@given(st.binary(max_size=80), st.integers(0, 10), st.integers(0, 70))
def test_malformed_red_packets_are_forwarded_only_if_parseable(
    noise: bytes, repetitions: int, size: int
) -> None:
    for payload in (noise, redundant([Block(STEP, b"ab")] * repetitions, b"new")[:size]):
        room, speech = Room(), Speech()
        room.hear(speech.packet(), 0.0)
        packet = speech.packet()
        packet.payload = payload
        room.hear(packet, 0.02)
        parts = unpack(payload)
        assert [sent.payload for sent in room.got("whole")[1:]] == ([payload] if parts else [])
        assert b"".join(sent.payload for sent in room.got("plain")[1:]) == (parts or (0, b""))[1]


@given(st.lists(st.tuples(st.integers(0, 0x3FFF), st.binary(max_size=40)), max_size=4), st.binary())
def test_red_blocks_round_trip(blocks: list[tuple[int, bytes]], data: bytes) -> None:
    expected = [Block(age, repeated) for age, repeated in blocks]
    assert unpack(redundant(expected, data)) == (expected, data)
