import random
import struct

import pytest
from hypothesis import given
from hypothesis import strategies as st

from signaling.sfu import media_path
from signaling.sfu.native import NativeTransport
from signaling.sfu.tracks import UpTrack
from signaling.sfu.twcc import MAX_PACKETS, MAX_STATUSES, REFERENCE, TICK, Arrivals, decode
from signaling.sfu.uplink import Source, Uplink
from signaling.wire import rtp


def read(body: bytes) -> dict[int, float | None]:
    """Decodes feedback into arrival times by sequence number; None marks a lost packet."""
    feedback = decode(body)
    assert feedback is not None
    assert len(body) % 4 == 0
    return {feedback.base + n & 0xFFFF: at for n, at in enumerate(feedback.arrivals)}


@given(st.integers(0, 65535), st.integers(0, 1000))
def test_every_arrival_and_every_loss_is_reported(start: int, seed: int) -> None:
    chance = random.Random(seed)
    arrivals, now, truth = Arrivals(), 100.0, {}
    for index in range(300):
        now += chance.choice((0.0, 0.001, 0.02, 0.2))
        if index in (0, 299) or chance.random() > 0.2:
            truth[start + index & 0xFFFF] = now
            arrivals.add(start + index & 0xFFFF, now)
    reported: dict[int, float | None] = {}
    for body in arrivals.feedback():
        reported |= read(body)
    assert len(reported) == 300
    for seq, at in reported.items():
        if seq in truth:
            assert at is not None
            assert abs(at - truth[seq]) < 2 * TICK
        else:
            assert at is None


@pytest.mark.parametrize("jump", [-10_000, 10_000])
def test_every_packet_after_a_jump_of_the_sequence_is_reported(jump: int) -> None:
    arrivals = Arrivals()
    arrivals.add(20_000, 1.0)
    arrivals.feedback()
    sent = range(20_000 + jump, 20_050 + jump)
    for seq in sent:
        arrivals.add(seq, 2.0)
    (body,) = arrivals.feedback()
    assert list(read(body)) == list(sent)


def test_feedback_for_burst_is_split_into_small_packets() -> None:
    arrivals = Arrivals()
    for seq in range(1000):
        arrivals.add(seq, 1.0 + seq / 1000)
    bodies = arrivals.feedback()
    assert len(bodies) == -(-1000 // MAX_PACKETS)
    assert max(map(len, bodies)) < 1200
    assert arrivals.feedback() == []


@given(st.lists(st.tuples(st.integers(0, 65535), st.floats(0, 1000)), max_size=80))
def test_arbitrary_sequence_numbers_give_feedback_of_bounded_size(items: list[tuple[int, float]]):
    arrivals = Arrivals()
    for seq, now in items:
        arrivals.add(seq, now)
    for body in arrivals.feedback():
        assert len(body) < 1300


def test_every_feedback_chunk_type_is_decoded() -> None:
    """Written by hand from the draft: a run of 2, one-bit statuses, two-bit statuses."""
    head = struct.pack("!HHI", 65534, 2 + 14 + 3, 100 << 8 | 7)
    one_bit = 0x8000 | 0b10_0000_0000_0001
    two_bit = 0xC000 | 1 << 12 | 3 << 10 | 2 << 8
    chunks = struct.pack("!HHH", 1 << 13 | 2, one_bit, two_bit)
    deltas = bytes((4, 8, 12, 16, 20)) + struct.pack("!h", -40)
    feedback = decode(head + chunks + deltas)
    assert feedback is not None
    assert (feedback.base, feedback.count) == (65534, 7)
    at = [100 * REFERENCE + ticks * TICK for ticks in (4, 12, 24, 40, 60, 20)]
    expected = [at[0], at[1], at[2], *[None] * 12, at[3], at[4], None, at[5]]
    assert feedback.arrivals == tuple(expected)


@given(st.binary(max_size=200))
def test_decoding_arbitrary_bytes_never_raises(body: bytes) -> None:
    feedback = decode(body)
    assert feedback is None or 0 < len(feedback.arrivals) <= MAX_STATUSES


def test_decode_returns_none_for_short_feedback_claiming_many_packets() -> None:
    runs = struct.pack("!HHHH", *[0x1FFF] * 4)
    assert decode(struct.pack("!HHI", 0, 65535, 0) + runs) is None
    assert decode(struct.pack("!HHI", 0, 4000, 0) + struct.pack("!H", 1 << 13 | 0x1FFF)) is None


@given(st.integers(0, 1000), st.integers(8, 400))
def test_decode_returns_none_for_truncated_feedback(seed: int, cut: int) -> None:
    chance, arrivals = random.Random(seed), Arrivals()
    for seq in range(300):
        if chance.random() > 0.1:
            arrivals.add(seq, 1.0 + seq * chance.choice((0.001, 0.1)))
    body = arrivals.feedback()[0].rstrip(b"\0")
    assert cut >= len(body) or decode(body[:cut]) is None


def test_native_and_python_arrival_feedback_agree(native_library, setting_kept) -> None:
    chance, python_arrivals, sent = random.Random(3), Arrivals(), []
    client = NativeTransport(media_path.media(), pytest.fail, pytest.fail, unencrypted=True)
    track, uplink = UpTrack("TR_1", "audio", "opus", "", 48000, []), Uplink(1, sent.append, client)
    client.on_rtp = uplink.on_rtp
    uplink.configure([Source("0", track, 96, None, [7])], {rtp.TRANSPORT_CC: 3})
    seq, number, now = 0, 60_000, 50.0
    for _ in range(800):
        for _ in range(chance.randrange(30)):
            seq, number = seq + 1, number + chance.choices((1, 3, -2), (100, 1, 1))[0]
            now += chance.choices((0.004, 0.1, -0.002), (100, 1, 1))[0]
            extensions = {3: (number & 0xFFFF).to_bytes(2)}
            client.ingest(rtp.build(rtp.Packet(96, 0, seq, seq, 7, extensions, b"x")), now)
            python_arrivals.add(number & 0xFFFF, now)
        sent.clear()
        uplink.tick(now := now + 0.2, 0.05)
        native_feedback = [data[12:] for data in sent if data[1] == 205]
        assert [decode(body) for body in native_feedback] == [
            decode(body) for body in python_arrivals.feedback()
        ]
    assert number > 0xFFFF
