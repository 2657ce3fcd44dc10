"""Tests that packets sent in batches (UDP segmentation offload) arrive unchanged."""

import random
import socket
from collections.abc import Iterator
from contextlib import ExitStack
from typing import Any

import pytest

from signaling import native
from signaling.sfu.mux import sockaddr
from signaling.sfu.native import NativeMedia, NativeTransport
from signaling.sfu.native_fanout import NativeFanout, NativeOutlet
from signaling.sfu.send_history import SendHistory
from signaling.wire.rtp import Packet
from tests.support.ipv6 import LOOPBACKS

PAYLOAD_TYPE = 96


@pytest.fixture
def media() -> Iterator[NativeMedia]:
    module = native.load()
    if module is None:
        pytest.skip("the native media path could not be built here")
    library = NativeMedia(module)
    # In place of libsrtp: the text as it is.
    same = library.ffi.callback("int(void *, void *, int *)", lambda session, packet, size: 0)
    pointer = int(library.ffi.cast("uintptr_t", same))
    library.use_srtp(pointer, pointer, pointer)
    yield library
    del same


class Viewer:
    """A subscriber to one stream, with its own UDP socket."""

    def __init__(self, media: NativeMedia, ours: socket.socket, host: str) -> None:
        self.socket = socket.socket(socket.AF_INET6 if ":" in host else socket.AF_INET, ours.type)
        self.socket.bind((host, 0))
        self.socket.settimeout(20)
        self.handed: list[bytes] = []
        self.transport = NativeTransport(media, self.handed.append, self.handed.append)
        self.transport.open(1, 0)
        self.transport.route(ours.fileno(), sockaddr(self.socket.getsockname()))
        self.outlet = NativeOutlet(media, 7, 1024, self.transport, SendHistory())
        self.outlet.configure(PAYLOAD_TYPE, [], 0, 0)

    def received(self, count: int) -> list[bytes]:
        return [self.socket.recv(2048)[12:] for _ in range(count)]


def _sent(media: NativeMedia, viewers: list[Viewer], sizes: list[int]) -> list[bytes]:
    """Sends payloads of these sizes to all viewers in one batch, and returns them."""
    chance = random.Random(str(sizes))
    fanout = NativeFanout(media, "h264", 90_000, 1024)
    payloads = [chance.randbytes(size) for size in sizes]
    for viewer in viewers:
        fanout.add(viewer.outlet)
    media.batching = True
    for seq, payload in enumerate(payloads, 1 << 16):
        packet = Packet(PAYLOAD_TYPE, 0, seq & 0xFFFF, 1000, 5, {}, payload)
        if seq == 1 << 16:
            for viewer in viewers:
                viewer.outlet.enter(fanout, packet, seq, 0, None)
        fanout.forward(packet, seq, None, 1.0)
    media.batching = False
    media.flush()
    return payloads


@pytest.fixture(params=LOOPBACKS)
def host(request: pytest.FixtureRequest) -> Any:
    return request.param


@pytest.mark.parametrize("segmenting", [1, 0])
@pytest.mark.parametrize(
    "sizes",
    [
        [500] * 5,
        [800, 800, 801, 801, 120, 90, 90, 1100],
        [1, 1400, 1, 1400, 1400, 3],
        [900] * 70,  # more than may leave in one piece
        list(range(100, 1300, 20)),
    ],
)
def test_every_viewer_gets_every_packet_in_order(
    media: NativeMedia, host: str, sizes: list[int], segmenting: int
) -> None:
    media.lib.media_segment(media.handle, segmenting)
    with ExitStack() as stack:
        family = socket.AF_INET6 if ":" in host else socket.AF_INET
        ours = stack.enter_context(socket.socket(family, socket.SOCK_DGRAM))
        viewers = [Viewer(media, ours, host) for _ in range(3)]
        for viewer in viewers:
            stack.enter_context(viewer.socket)
        payloads = _sent(media, viewers, sizes)
        for viewer in viewers:
            assert viewer.received(len(sizes)) == payloads
    assert media.lib.media_dropped(media.handle) == 0


def test_packets_are_sent_singly_when_kernel_refuses_segmentation(media: NativeMedia) -> None:
    with ExitStack() as stack:
        ours = stack.enter_context(socket.socket(socket.AF_INET, socket.SOCK_DGRAM))
        # Without checksums there is nothing to cut with: Linux refuses it.
        ours.setsockopt(socket.SOL_SOCKET, 11, 1)  # SO_NO_CHECK
        viewer = Viewer(media, ours, "127.0.0.1")
        stack.enter_context(viewer.socket)
        for _ in range(20):
            fanout_sizes = [700, 700, 700]
            assert _sent(media, [viewer], fanout_sizes) == viewer.received(3)


def test_address_change_during_batch_applies_to_later_packets(media: NativeMedia) -> None:
    with ExitStack() as stack:
        ours = stack.enter_context(socket.socket(socket.AF_INET, socket.SOCK_DGRAM))
        viewer, other = (Viewer(media, ours, "127.0.0.1") for _ in range(2))
        stack.enter_context(viewer.socket)
        stack.enter_context(other.socket)
        media.batching = True
        first = _queued(media, viewer, b"a" * 300)
        viewer.transport.route(ours.fileno(), sockaddr(other.socket.getsockname()))
        second = _queued(media, viewer, b"b" * 300)
        media.batching = False
        media.flush()
        assert viewer.received(1) == [first]
        assert other.received(1) == [second]


def _queued(media: NativeMedia, viewer: Viewer, payload: bytes) -> bytes:
    fanout = NativeFanout(media, "h264", 90_000, 64)
    packet = Packet(PAYLOAD_TYPE, 0, 0, 1000, 5, {}, payload)
    viewer.outlet.enter(fanout, packet, 1 << 16, 0, None)
    viewer.outlet.forward(packet, 1 << 16, None, 1.0)
    return payload
