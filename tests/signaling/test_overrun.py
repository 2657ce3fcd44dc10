"""Tests that an overloaded engine skips the work that would keep it behind."""

import asyncio
import socket
import time

import pytest

from signaling.sfu import media_path
from signaling.sfu.downtrack import DownTrack
from signaling.sfu.mux import SO_TIMESTAMPNS
from signaling.sfu.native import NativePort, NativeTransport, sockaddr
from signaling.sfu.send_history import SendHistory
from signaling.sfu.tracks import UpTrack
from signaling.sfu.uplink import Source, Uplink
from signaling.wire import rtcp, rtp
from signaling.work_queue import OVERDUE, WorkQueue

STALE = 0.25  # seconds, by the kernel's clock


@pytest.fixture
def client(native_library: None, setting_kept: None) -> NativeTransport:
    return NativeTransport(media_path.media(), pytest.fail, pytest.fail, unencrypted=True)


def read_late(client: NativeTransport, *datagrams: bytes) -> int:
    """Sends datagrams to a port that is read late, and returns how many fit its buffer."""
    with socket.socket(type=socket.SOCK_DGRAM) as sock:
        sock.setsockopt(socket.SOL_SOCKET, SO_TIMESTAMPNS, 1)
        sock.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 200_000)
        sock.bind(("127.0.0.1", 0))
        time.sleep(STALE)  # the kernel begins to stamp a moment after it was asked to
        port = NativePort(client.media)
        port.add(sockaddr(sock.getsockname()), client)
        for data in datagrams:
            sock.sendto(data, sock.getsockname())
        time.sleep(STALE)
        return sum(iter(lambda: port.receive(sock.fileno(), 1.0, pytest.fail), 0))


@pytest.mark.parametrize("count", [100, 2000])
def test_nearly_full_receive_buffer_drops_old_audio_except_for_recorder(client, count) -> None:
    track, uplink = UpTrack("TR_1", "audio", "opus", "", 48000, []), Uplink(1, pytest.fail, client)
    client.on_rtp = uplink.on_rtp
    uplink.configure([Source("0", track, 96, None, [7])], {})
    heard, recorded = [], []
    for got in (heard, recorded):
        taker = NativeTransport(client.media, pytest.fail, got.append, unencrypted=True)
        taker.state.records = got is recorded
        down = DownTrack(track, 8, taker, SendHistory())
        down.bind(96, {})
        down.set_target(track.layers[0])
    first, *more = (rtp.build(rtp.Packet(96, 0, n, n, 7, {}, b"sound")) for n in range(count))
    client.ingest(first, 0.9)
    came = 1 + read_late(client, *more)
    assert len(recorded) == came
    assert (heard == recorded) == (count == 100)
    assert heard[-50:] == recorded[-50:]


@pytest.mark.parametrize("records", [False, True])
def test_stale_rtcp_is_dropped_unless_sender_report_or_from_recorder(client, records: bool) -> None:
    seen = []
    client.on_rtcp = lambda data, now: seen.append(data)
    client.state.records = records
    clock, nack = rtcp.sender_report(1, 2, 3, 4, 5), rtcp.nack(1, 2, [7])
    assert read_late(client, clock, nack) == 2
    assert seen == ([clock, nack] if records else [clock])


@pytest.mark.parametrize("taken", [False, True])
def test_only_subscribed_video_is_nacked(client, taken: bool) -> None:
    sent = []
    track, uplink = UpTrack("TR_1", "video", "vp8", "", 90000, []), Uplink(1, sent.append, client)
    client.on_rtp = uplink.on_rtp
    uplink.configure([Source("0", track, 96, None, [7])], {})
    down = DownTrack(track, 8, lambda data: None, SendHistory())
    down.bind(96, {})
    down.set_target(track.layers[0] if taken else None)
    first, third = (rtp.build(rtp.Packet(96, 0, n, n, 7, {}, b"\x10\0" * 50)) for n in (65535, 1))
    client.ingest(first, 0.9)
    assert read_late(client, third) == 1
    uplink.tick(1.0, 0.05)
    nacked = [m.seqs for data in sent for m in rtcp.parse(data) if isinstance(m, rtcp.Nack)]
    assert nacked == ([(0,)] if taken else [])


def test_awaited_keyframe_is_forwarded_even_when_read_late(client) -> None:
    got = []
    track, uplink = UpTrack("TR_1", "video", "vp8", "", 90000, []), Uplink(1, pytest.fail, client)
    client.on_rtp = uplink.on_rtp
    uplink.configure([Source("0", track, 96, None, [7])], {})
    down = DownTrack(track, 8, got.append, SendHistory())
    down.bind(96, {})
    down.set_target(track.layers[0])
    frames = [bytes((0x10, n != 1)) * 50 for n in range(4)]
    first, *more = (rtp.build(rtp.Packet(96, 0, n, n, 7, {}, frames[n])) for n in range(4))
    client.ingest(first, 0.9)
    assert read_late(client, *more) == 3
    assert [rtp.parse(data).payload for data in got] == frames[1:]


def test_layer_switch_keeps_frame_order_when_read_late(client) -> None:
    got = []
    track = UpTrack("TR_1", "video", "vp8", "", 90000, ["q", "f"])
    uplink = Uplink(1, pytest.fail, client)
    client.on_rtp = uplink.on_rtp
    uplink.configure([Source("0", track, 96, None, [])], {rtp.RID: 2})
    down = DownTrack(track, 8, got.append, SendHistory())
    down.bind(96, {})

    def frames(n: int) -> list[bytes]:
        return [
            rtp.build(rtp.Packet(96, 0, n, n, ssrc, {2: rid}, bytes((0x10, n > 1, ssrc, n)) * 25))
            for ssrc, rid in ((7, b"q"), (9, b"f"))
        ]

    down.set_target(track.layers[1])
    for data in frames(0):
        client.ingest(data, 0.9)
    down.set_target(track.layers[0])
    assert read_late(client, *frames(1), *frames(2), *frames(3)) == 6
    assert [tuple(rtp.parse(data).payload[2:4]) for data in got] == [(9, 0), (7, 1), (7, 2), (7, 3)]


@pytest.mark.usefixtures("media_path")
def test_overrun_suppresses_nacks_and_slows_keyframe_requests() -> None:
    sent = []
    track, uplink = UpTrack("TR_1", "video", "vp8", "", 90000, []), Uplink(1, sent.append)
    uplink.configure([Source("0", track, 96, None, [7])], {})
    track.layers[0].needs_keyframe = True
    for n in range(101):
        uplink.overrun = n < 100
        uplink.on_rtp(rtp.build(rtp.Packet(96, 0, 2 * n, n, 7, {}, b"\x10\1" * 50)), n / 20)
        uplink.tick(n / 20, 0.05)
    feedback = [packet for data in sent for packet in rtcp.parse(data)]
    assert [packet.seqs for packet in feedback if isinstance(packet, rtcp.Nack)] == [(199,)]
    assert sum(isinstance(packet, rtcp.KeyframeRequest) for packet in feedback) == 3


async def test_overdue_signalling_work_runs_in_one_batch() -> None:
    now, done = 0.0, []
    work_queue = WorkQueue(lambda: now)
    for n in range(10):
        work_queue.add(lambda n=n: done.append(n))
    await asyncio.sleep(0)
    assert done == [0]
    now += OVERDUE
    work_queue.add(lambda: done.append("fresh"))
    await asyncio.sleep(0)
    assert done == list(range(10))
    await asyncio.sleep(0)
    assert done[10:] == ["fresh"]
