"""Tests that native code, Python, and Python frame by frame all make the same recording."""

import ctypes
import itertools
import random
import struct
from collections.abc import Iterator
from dataclasses import replace

import pytest

from recording import clusters, frames, journal, vp8
from recording.journal import Unit
from recording.reorder import WAIT_NS
from recording.track import Append, Begin, Close, Effect, Gap, merge_appends
from signaling import native
from signaling.client.interface import feed, opus, rtp
from tests.recording import both_paths
from tests.recording.both_paths import EPOCH, LEVEL_ID, SECOND, recorded, recorder_of

pytestmark = pytest.mark.skipif(native.load() is None, reason="the native code is not built")

SOURCES = ("camera", "screen_share", "microphone")
DESCRIPTORS = (b"", b"\x80\x05", b"\xe0\x81\x02\x03\x40")  # after the first byte
FAULTS = (
    "lost", "twice", "late", "padding", "padded", "cut", "flipped", "junk", "marker",
    "outage", "restart", "time jumps", "time repeats", "stall",
)  # fmt: skip


def keyframe(width: int) -> bytes:
    return b"\x10\0\0\x9d\x01\x2a" + struct.pack("<HH", width, width // 2)


def pictures(chance: random.Random) -> Iterator[tuple[int, list[bytes]]]:
    """Yields each frame's milliseconds since the one before, and its payloads."""
    for n in itertools.count():
        width = (640, 640, 640, 160, 8, 320)[n // 60 % 6]  # layer switches, and blank frames
        parts = [chance.randbytes(chance.randrange(1, 90)) for _ in range(chance.randint(1, 3))]
        parts[0] = (b"\x11\0\0" if n % 15 else keyframe(width)) + parts[0]
        more = chance.choice(DESCRIPTORS)
        first = [bytes([0x80 * bool(more) | 0x10 * (at == 0)]) for at in range(len(parts))]
        yield 70, [byte + more + part for byte, part in zip(first, parts, strict=True)]


def speech(chance: random.Random) -> Iterator[tuple[int, list[bytes]]]:
    for n in itertools.count():
        toc = chance.choice((b"\x08", b"\x78", b"\xfc"))
        silent = n % 100 > 96  # DTX
        yield (410, [toc]) if silent else (20, [toc + chance.randbytes(chance.randrange(130))])


def sent(source: str, seed: int, trouble: float) -> list[list[feed.TimedPacket]]:
    """Returns 25 seconds of packets whose sequence numbers and timestamps wrap around.

    `trouble` is the probability of each fault per packet.
    """
    chance, packets, seq, ticks, now = random.Random(seed), [], 65_400, -200_000, EPOCH
    media, per_ms = (speech(chance), 48) if source == "microphone" else (pictures(chance), 90)
    while now < EPOCH + 25 * SECOND:
        ms, payloads = next(media)
        ticks, now = ticks + ms * per_ms, now + ms * 1_000_000
        for n, payload in enumerate(payloads, 1):
            fault = chance.choice(FAULTS) if chance.random() < trouble * len(FAULTS) else ""
            seq += {"outage": 2900, "restart": 3100}.get(fault, 1)
            jumps = {"outage": 40_000, "time jumps": 400_000, "time repeats": -ms * per_ms}
            ticks += jumps.get(fault, 0)
            now += 3 * SECOND // 2 * (fault == "stall")
            marker = 0x80 * ((n == len(payloads)) != (fault == "marker"))
            level = {LEVEL_ID: chance.randbytes(1)}
            packet = rtp.Packet(96, marker, seq & 0xFFFF, ticks & 0xFFFFFFFF, 1, level, payload)
            for data in damaged(packet, fault, chance):
                late = chance.randrange(2 * SECOND) if fault in ("late", "twice") else 0
                packets.append((data, now + late + chance.randrange(5_000_000)))
            seq += fault == "padding"
    packets.sort(key=lambda timed: timed[1])
    return [list(batch) for _, batch in itertools.groupby(packets, lambda p: 2 * p[1] // SECOND)]


def damaged(packet: rtp.Packet, fault: str, chance: random.Random) -> list[bytes]:
    data = rtp.build(packet)
    at = chance.randrange(min(len(data), 32))
    match fault:
        case "padding":
            empty = rtp.build(replace(packet, seq=packet.seq + 1 & 0xFFFF, payload=b"\0\2"))
            return [data, b"\xb0" + empty[1:]]
        case "padded":
            return [b"\xb0" + data[1:] + b"\0\0\3"]
        case "flipped" if at != 2:  # a number far ahead would make the rest of the stream late
            return [data[:at] + bytes([data[at] ^ 1 << chance.randrange(8)]) + data[at + 1 :]]
        case "junk":
            return [rtp.build(replace(packet, payload=chance.randbytes(at // 4)))]
    return {"lost": [], "twice": [data, data], "cut": [data[:at]]}.get(fault, [data])


def count(effects: list[Effect], kind: type) -> int:
    return sum(isinstance(effect, kind) for effect in effects)


@pytest.mark.parametrize("source", SOURCES)
def test_native_code_and_python_give_same_frames_gaps_and_clusters(source: str) -> None:
    effects = []
    for seed in range(8):
        effects += both_paths.same_recording(source, sent(source, seed, trouble=seed * 0.001))
    assert count(effects, Close) > 16
    assert count(effects, Gap) > 3
    assert any(effect.lost for effect in effects if isinstance(effect, Close))
    widths = {effect.head.width for effect in effects if isinstance(effect, Begin)}
    assert source == "microphone" or widths >= {160, 320, 640}


@pytest.mark.parametrize("source", SOURCES)
@pytest.mark.parametrize("seed", range(3))
def test_runs_give_same_recording_as_a_decision_for_each_frame(
    source: str, seed: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(frames.PythonReader, "take_run", lambda *_: None)
    batches = sent(source, seed, trouble=seed * 0.002)
    singly, in_runs = (recorded(recorder_of(source, c), batches)[0] for c in (False, True))
    assert merge_appends(in_runs) == merge_appends(singly)
    assert seed or count(in_runs, Append) < count(singly, Append) / 3


@pytest.mark.parametrize("in_c", [False, True])
def test_lasting_loss_delays_writing_by_one_wait_and_late_repairs_still_count(in_c: bool) -> None:
    """Of every ten packets, one is lost and one arrives just before its wait ends."""
    recorder, step = recorder_of("microphone", in_c), SECOND // 50
    arrivals = sorted((n * step + WAIT_NS * (n % 10 == 6), n) for n in range(500) if n % 10 != 3)
    written = list[Unit]()
    for at_ns, n in arrivals:
        packet = rtp.HEADER.pack(0x80, 111, n, n * 960, 1) + b"\xf8\0"
        for effect in recorder.packet(packet, EPOCH + at_ns):
            if isinstance(effect, Append):
                written += journal.records(effect.data, 0)[0]
        assert at_ns - (written[-1].ticks - written[0].ticks) // 960 * step <= WAIT_NS + 2 * step
    assert len(written) == len(arrivals)


@pytest.mark.parametrize("packets", [vp8.MAX_PARTS, vp8.MAX_PARTS + 1])
def test_frame_of_too_many_tiny_packets_is_dropped(packets: int) -> None:
    payloads = enumerate([b"\x10" + keyframe(640), *[b"\0\0"] * (packets - 1)], 1)
    batch = [(rtp.HEADER.pack(0x80, (n == packets) << 7, n, 0, 1) + p, EPOCH) for n, p in payloads]
    assert count(both_paths.same_recording("camera", [batch]), Begin) == (packets == vp8.MAX_PARTS)


def test_native_code_accepts_the_same_opus_packets() -> None:
    chance, packets = random.Random(1), []
    for n in range(3000):
        counts = [chance.randrange(4) << 6 | chance.randrange(4), *chance.choices((0, 1, 255), k=3)]
        size = chance.choice((1, 1, 256, 1274, 2550)) + chance.randrange(6)
        payload = (chance.randbytes(1) + bytes(counts[n % 2 :]) + bytes(size))[:size]
        packets.append(rtp.Packet(111, 0, n, 960 * n, 1, {}, payload))
    assert 500 < sum(bool(opus.samples(packet.payload)) for packet in packets) < 2500
    both_paths.same_recording("microphone", [[(rtp.build(packet), EPOCH) for packet in packets]])


def test_damaged_journal_gives_same_clusters() -> None:
    units = [Unit(1500 * n, n, True, b"\x78" + bytes(n)) for n in range(3)]
    records = journal.clock_bytes(0, 0).join(map(journal.unit_bytes, units))
    for at in range(len(records)):
        both_paths.same_clusters("audio", records[:at])
        both_paths.same_clusters("audio", records[:at] + b"\2" + records[at + 1 :])


def test_only_journals_beyond_the_native_limits_are_left_to_python(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    records = [journal.unit_bytes(Unit(9600 * n, n, True, b"\x78")) for n in range(400)]
    both_paths.same_clusters("video", b"".join(records))  # too many keyframes
    both_paths.same_clusters("audio", records[0] + records[-1])  # too long a pause
    monkeypatch.delattr(clusters, "from_units")
    with both_paths.path(native=True):
        assert clusters.from_records("audio", memoryview(b"".join(records[:60])), 960).items


@pytest.mark.parametrize("in_c", [False, True], ids=["python", "native"])
def test_batch_is_split_by_stream_in_order_and_refused_if_cut(in_c: bool) -> None:
    ssrcs = (0xFFFFFFFF, 0, 7)
    timed = [(rtp.build(rtp.Packet(96, 0, n, 0, ssrcs[n % 3], {}, bytes(n))), n) for n in range(9)]
    message = both_paths.message_of((data, at - 50) for data, at in timed)
    with both_paths.path(in_c):
        streams = feed.parse(message, 50).streams
        assert [list(streams[ssrc]) for ssrc in ssrcs] == [timed[n::3] for n in range(3)]
        assert (streams[7][-1], streams[7][1:]) == (timed[8], timed[5::3])
        for missing in range(1, 30):
            with pytest.raises(struct.error):
                feed.parse(message[:-missing], 0)


class MallocInfo(ctypes.Structure):
    _fields_ = (("before", ctypes.c_size_t * 7), ("used", ctypes.c_size_t * 3))


def allocated() -> int:
    """Returns the bytes in use on the C heap."""
    if (mallinfo := getattr(ctypes.CDLL(None), "mallinfo2", None)) is None:
        pytest.skip("needs glibc")
    mallinfo.restype = MallocInfo
    return mallinfo().used[0]


@pytest.mark.parametrize("endless", [False, True], ids=["lossy", "endless frame"])
def test_native_memory_stays_bounded_for_two_hours_and_is_freed(endless: bool) -> None:
    """Ten packets a second keep the test short, and still wrap the sequence numbers."""
    starts = (b"\x10" + keyframe(640), b"\0", b"\x10\x11\0\0", b"\0")
    order = list(range(600))
    if not endless:
        order[500:] = [*order[:501:-1], 599, 3]  # two lost, then reversed, repeated and late ones

    def packet(n: int) -> feed.TimedPacket:
        marker, frame, start = (0, 0, min(n, 1)) if endless else (n % 2 << 7, n // 2, n % 4)
        head = rtp.HEADER.pack(0x80, marker, n & 0xFFFF, frame * 18_000, 1)
        start = 2 if n % 100 and not start else start
        return head + starts[start] + bytes(1000), EPOCH + n * SECOND // 10

    before, peak, written = allocated(), 0, 0
    recorder = recorder_of("camera", native=True)
    for minute in range(120):
        written += count(recorder.packets_at_once([packet(600 * minute + n) for n in order]), Begin)
        peak = max(peak, allocated() - before)
    assert peak < (2 * vp8.LONGEST_FRAME if endless else 1 << 20)
    assert endless or written > 500
    recorder.packets_at_once([(packet(72_001 + n)[0], EPOCH) for n in range(2000)])  # all held
    del recorder
    assert allocated() - before < 1 << 20
