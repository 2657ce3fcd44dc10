"""Tests that Python and native forwarding produce identical bytes from the same input."""

import random
import socket

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from signaling.sfu.native import NativePort, sockaddr
from signaling.sfu.pacing import Pacer
from signaling.wire import rtcp, rtp
from tests.signaling.forwarding_rig import PATHS, Camera, Engine

pytestmark = pytest.mark.slow


def ran(path: str, seed: int, steps: int = 400) -> Engine:
    """Plays a seeded random call with loss, reordering, layer switches and muting."""
    chance = random.Random(seed)
    engine = Engine(path)
    cameras = [Camera(chance, 10 + index, rid) for index, rid in enumerate("qhf")]
    delayed: list[bytes] = []
    audio_seq, cc, now = 65_000, 0, 10.0
    pacer = Pacer()
    for step in range(steps):
        now += chance.choice((0.001, 0.01, 0.033))
        packets: list[bytes] = []
        for camera in cameras:
            frame = camera.frame(chance.random() < 0.15, cc)
            cc = cc + len(frame) & 0xFFFF
            packets += frame
            if chance.random() < 0.01:
                camera.begin(chance.randrange(100, 200))
            if chance.random() < 0.01:
                camera.seq = camera.seq + chance.randrange(2000) & 0xFFFF
            if step % 50 == 10:
                report = rtcp.SenderReport(camera.ssrc, int(now * 2**32), camera.timestamp)
                engine.uplink.on_sender_report(report, now)
        level = {5: bytes((chance.randrange(256),))} if chance.random() < 0.9 else {}
        audio = rtp.Packet(111, 0, audio_seq & 0xFFFF, audio_seq * 960, 900, level, b"o" * 40)
        audio_seq += chance.choice((1, 1, 1, 1, 2))
        packets.append(rtp.build(audio))
        for data in packets:
            fate = chance.random()
            if fate < 0.05:
                continue
            if fate < 0.09:
                delayed.append(data)
                continue
            engine.feed(data, now)
            if fate < 0.11:
                engine.feed(data, now)
            if fate < 0.13:
                engine.feed(chance.randbytes(chance.randrange(80)), now)
            if delayed and fate > 0.9:
                engine.feed(as_repair(chance, delayed.pop(0)), now)
        for down in engine.downs:
            if (clock := down.take_report(now)) is not None:
                engine.out.append((-1, clock))
            if chance.random() < 0.03:
                down.set_target(chance.choice((None, *2 * down.source.layers)))
            if chance.random() < 0.3:
                last = max(0, down.outlet.state.last_seq)
                seqs = tuple(last - chance.randrange(300) & 0xFFFF for _ in range(3))
                down.on_nack(seqs, now)
            if chance.random() < 0.02:
                down.on_keyframe_request()
            if chance.random() < 0.02:
                down.temporal.wanted = chance.randrange(4)
            if chance.random() < 0.05:
                down.pad(500, now)
            if chance.random() < 0.02:
                down.pacer = None if down.pacer else pacer
        if chance.random() < (0.1 if engine.video.muted else 0.01):
            engine.video.set_muted(not engine.video.muted, now)
        if chance.random() < 0.1:
            pacer.rate = chance.choice((None, 100_000.0, 5_000_000.0))
        pacer.run(now)
        if step % 5 == 0:
            engine.uplink.tick(now, 0.05)
    engine.uplink.tick(now, 0.05)
    return engine


def as_repair(chance: random.Random, data: bytes) -> bytes:
    """Returns a late packet either unchanged or wrapped as an RTX retransmission."""
    packet = rtp.parse(data)
    if chance.random() < 0.5 or packet is None or packet.payload_type != 96:
        return data
    payload = packet.seq.to_bytes(2, "big") + packet.payload
    extensions = {1: b"v", 3: packet.extensions[2]}
    return rtp.build(
        rtp.Packet(97, 0, 1, packet.timestamp, packet.ssrc + 5000, extensions, payload)
    )


@pytest.mark.usefixtures("native_library", "setting_kept")
@pytest.mark.parametrize("seed", range(6))
def test_python_and_native_forwarding_send_identical_bytes(seed: int) -> None:
    python, native, ingest = (ran(path, seed) for path in PATHS)
    assert len(python.out) > 2000
    expected = python.figures(99.0)
    for other in (native, ingest):
        for mine, theirs in zip(python.out, other.out, strict=False):
            assert mine == theirs
        assert len(python.out) == len(other.out)
        assert python.feedback == other.feedback
        assert sorted(python.levels) == sorted(other.levels)
        assert expected == other.figures(99.0)


@pytest.mark.usefixtures("native_library", "setting_kept")
def test_sequence_number_is_never_reused_for_different_content() -> None:
    """Nonce reuse would leak an AEAD cipher's key. Header extensions count as content."""
    for seed in range(6, 9):
        for path in PATHS:
            seen: dict[tuple[int, int, int], bytes] = {}
            for number, data in ran(path, seed, 300).out:
                packet = rtp.parse(data)
                if number >= 0 and packet is not None:
                    key = (number, packet.ssrc, packet.seq)
                    assert seen.setdefault(key, data) == data


@pytest.mark.usefixtures("native_library", "setting_kept")
@pytest.mark.parametrize("seed", range(4))
def test_batched_receive_forwards_same_packets_as_single_receive(seed: int) -> None:
    python, native = Engine("python"), Engine("ingest")
    assert native.native is not None
    port = NativePort(native.native.media)
    with (
        socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as ours,
        socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as theirs,
    ):
        ours.bind(("127.0.0.1", 0))
        theirs.bind(("127.0.0.1", 0))
        port.add(sockaddr(theirs.getsockname()), native.native)
        chance, now = random.Random(seed), 10.0
        for packets in bursts(chance):
            now += 0.02
            for data in packets:
                theirs.sendto(data, ours.getsockname())
                python.feed(data, now)
            port.receive(ours.fileno(), now, lambda data, address: None)
            python.uplink.tick(now, 0.0)
            native.uplink.tick(now, 0.0)
    assert len(python.out) > 5000
    for number in {number for number, _ in python.out}:
        expected = [data for other, data in python.out if other == number]
        assert [data for other, data in native.out if other == number] == expected


def bursts(chance: random.Random) -> list[list[bytes]]:
    """Returns bursts of one publisher's video and audio packets, in order."""
    camera, batches, audio_seq = Camera(chance, 10, "q"), [], 65_000
    for burst in range(120):
        packets: list[bytes] = []
        for step in range(chance.randrange(1, 4)):
            packets += camera.frame(burst == step == 0, len(packets))
            for _ in range(chance.choice((0, 0, 1, 18))):
                audio = rtp.Packet(111, 0, audio_seq & 0xFFFF, audio_seq * 960, 900, {}, b"o" * 40)
                packets.append(rtp.build(audio))
                audio_seq += 1
        batches.append(packets)
    return batches


@pytest.mark.usefixtures("native_library", "setting_kept")
@settings(max_examples=120)
@given(st.lists(st.binary(max_size=120), min_size=1, max_size=8), st.integers(0, 2**32))
def test_python_and_native_forwarding_treat_malformed_packets_alike(noise: list[bytes], seed: int):
    chance = random.Random(seed)
    sent = []
    for path in PATHS:
        chance.seed(seed)
        engine = Engine(path)
        head = rtp.build(rtp.Packet(96, 0, 1, 1, 10, {1: b"v", 2: b"q"}, b"\x10\0picture"))
        engine.feed(head, 1.0)
        for index, body in enumerate(noise):
            engine.feed(body, 1.0)
            second = 96 | chance.choice((0, 0x80))
            first = chance.choice((0x80, 0x90, 0xA0, 0xB0, 0x93))
            fixed = rtp.HEADER.pack(first, second, index + 2, 1, 10)
            profile = chance.choice((b"\xbe\xde", b"\x10\0", b"\x10\x07", b""))
            words = chance.choice((b"\0\1", b"\0\2", b"\0\x09", b"\xff\xff", b""))
            engine.feed(fixed + profile + words + body, 1.1)
        sent.append((engine.out, engine.figures(2.0)))
    assert sent[0] == sent[1] == sent[2]
