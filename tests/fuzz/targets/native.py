"""The native media path: it must stay within its buffers, and send what the Python path sends.

The first byte says whether audio is redundant. Each step is a byte that chooses what the
subscribers do, then a packet.
"""

from functools import cache
from typing import Any

from cffi import FFI

from signaling import native
from signaling.sfu import stun
from signaling.sfu.media_path import NativeFeedback
from tests.fuzz import packets
from tests.signaling.forwarding_rig import Engine

MAX_PACKET = 1500
ffi = FFI()
ffi.cdef("""
    int packet_parse(void *, void *, int);
    int packet_load(void *, void *, int);
    int vp8_parse(void *, void *, int);
    int feedback_read(void *, void *, int);
    int reports_absorb(void *, void *, int, double);
    int consent_renew(void *, void *, int, double);
""")
PARSED = ffi.new("uint64_t[1024]")  # room for a packet_t or a vp8_t
CHECK = stun.request("engine:client", "password", bytes(12))


def seeds() -> list[bytes]:
    streams = [(False, stream) for stream in packets.video_streams()]
    streams += [(redundant, packets.audio_stream(redundant)) for redundant in (False, True)]
    return [
        bytes([redundant])
        + packets.join(
            bytes([action]) + packet
            for action, packet in enumerate(stream + packets.feedback(5000)[:3] + [CHECK])
        )
        for redundant, stream in streams
    ]


def run(data: bytes) -> bool:
    steps = [(step[0], step[1 : 1 + MAX_PACKET]) for step in packets.split(data[1:]) if step]
    in_python, in_c = (_play(path, data[:1] == b"\1", steps) for path in ("python", "ingest"))
    assert sorted(in_c.out) == sorted(in_python.out)
    _parse_exact_buffers(in_c, [packet for _, packet in steps])
    return bool(in_c.out)


def _play(path: str, redundant: bool, steps: list[tuple[int, bytes]]) -> Engine:
    engine, now = Engine(path, redundant), 10.0
    for choice, packet in steps:
        now += 0.01
        if len(packet) < 2 or not 64 <= packet[1] & 0x7F < 96:  # not RTCP
            engine.feed(packet, now)
        amount, action = divmod(choice, 8)
        down = engine.downs[amount % len(engine.downs)]
        match action:
            case 1:
                down.on_nack((down.outlet.state.last_seq - amount // 10 & 0xFFFF,), now)
            case 2:
                down.pad(500, now)
            case 3:
                down.temporal.wanted = amount // 10
            case 4:
                down.set_target(down.source.layers[(1 + amount // 10) % len(down.source.layers)])
            case 5:
                now += amount / 10
                engine.uplink.tick(now, 0.05)
            case 6:
                engine.video.set_muted(amount > 15, now)
    return engine


def _parse_exact_buffers(engine: Engine, inputs: list[bytes]) -> None:
    """Runs the native parsers on exact-size buffers, so that overreads are detected.

    The engine copies each packet into a larger buffer, which would hide them.
    """
    assert engine.native is not None
    feedback = NativeFeedback(engine.native.media, engine.logs[3], engine.native)
    feedback.gather(1.0, None)
    feedback.watch({down.ssrc: down.outlet for down in engine.downs})
    library = _library()
    check = stun.parse(CHECK)
    assert check is not None
    engine.native.answer_repeats(check, stun.success(check, "::1", 1, "password"), "password", 10.0)
    for data in inputs:
        size = len(data)
        buffer = ffi.new("uint8_t[]", size)
        ffi.memmove(buffer, data, size)
        for parse in (library.packet_parse, library.packet_load, library.vp8_parse):
            parse(PARSED, buffer, size)
        library.reports_absorb(engine.native.state, buffer, size, 11.0)
        list(feedback.take_reports(2, 11.0))
        if library.consent_renew(engine.native.state.consent, buffer, size, 11.0):
            repeat = stun.parse(data)
            assert repeat is not None
            assert repeat.is_signed_by("password")
        if size >= 12:
            library.feedback_read(feedback._one, buffer + 12, size - 12)


@cache
def _library() -> Any:
    return ffi.dlopen(str(native.library()))
