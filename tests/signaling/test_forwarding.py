"""Tests forwarding SRTP media from a publisher to subscribers over real sockets."""

import asyncio
import time
from collections.abc import AsyncIterator

import pytest

from signaling.sfu.downlink import Downlink
from signaling.sfu.mux import Mux, UdpPath
from signaling.sfu.tcp import TcpServer
from signaling.sfu.tracks import UpTrack
from signaling.sfu.uplink import Source, Uplink
from signaling.wire import rtcp, rtp
from tests.signaling.srtp_clients import Member
from tests.support.ipv6 import LOOPBACKS
from tests.support.waiting import until

pytestmark = [pytest.mark.real_time, pytest.mark.usefixtures("media_path")]
PICTURE = b"\x90\x80\x05\x00picture"


class Hall:
    """A real media port with one camera publisher, to which tests add subscribers."""

    def __init__(self, host: str) -> None:
        self.host = host
        self.mux = Mux(time.monotonic)
        self.port = self.mux.bind(host, 0)
        self.participants: list[Member] = []
        self.camera = UpTrack("TR_v", "video", "vp8", "", 90000, [])
        self.publisher = Member(self.mux, host, self.port)
        peer = self.publisher.peer
        self.uplink = Uplink(peer.ssrc, peer.send_rtcp, peer.native)
        self.uplink.configure([Source("0", self.camera, 96, 97, [10], {})], {rtp.TRANSPORT_CC: 3})
        peer.on_rtp = self.uplink.on_rtp
        self.seq = 0

    async def arrive(self, participant: Member) -> None:
        self.participants.append(participant)
        participant.check()
        await until(lambda: participant.peer.ice.path is not None, 20)
        participant.begin()

    async def subscriber(self) -> tuple[Member, Downlink]:
        participant = Member(self.mux, self.host, self.port)
        await self.arrive(participant)
        return participant, self.take(participant)

    def take(self, participant: Member) -> Downlink:
        downlink = Downlink(participant.peer.send_rtp, participant.peer.send_rtcp)
        downlink.add(self.camera, ())
        downlink.bind("TR_v", 100, {rtp.TRANSPORT_CC: 5})
        downlink.ready = True
        downlink.choose(time.monotonic())
        return downlink

    def publish(self, count: int, payload: bytes = PICTURE) -> None:
        for _ in range(count):
            self.seq += 1
            extensions = {3: self.seq.to_bytes(2, "big")}
            self.publisher.send(
                rtp.build(rtp.Packet(96, 0x80, self.seq, 7, 10, extensions, payload))
            )


@pytest.fixture(params=LOOPBACKS)
async def hall(request: pytest.FixtureRequest) -> AsyncIterator[Hall]:
    room = Hall(request.param)
    await room.arrive(room.publisher)
    yield room
    for participant in room.participants:
        await participant.close()
    room.mux.close()


async def gathered(participant: Member, count: int) -> list[rtp.Packet]:
    received: list[bytes] = []

    def enough() -> bool:
        received.extend(participant.received())
        return len(received) >= count

    await until(enough, 20)
    packets = [rtp.parse(data) for data in received]
    return [packet for packet in packets if packet is not None]


async def test_every_subscriber_gets_every_packet(hall: Hall) -> None:
    taken = [await hall.subscriber() for _ in range(5)]
    for _ in range(10):
        hall.publish(20)
        await asyncio.sleep(0.01)
    for participant, downlink in taken:
        packets = await gathered(participant, 200)
        down = downlink.get("TR_v")
        assert down is not None
        assert [packet.seq for packet in packets] == list(range(1, 201))
        assert {packet.ssrc for packet in packets} == {down.ssrc}
        numbers = [int.from_bytes(packet.extensions[5], "big") for packet in packets]
        assert numbers == list(range(200))
        assert participant.peer.sent_bytes > 200 * len(PICTURE)
        assert downlink.get("TR_v").packets == 200  # type: ignore[union-attr]
    assert hall.camera.layers[0].last_packet is not None
    assert hall.uplink.tracks == [hall.camera]


async def test_retransmitted_srtp_packet_is_identical_and_decrypts(hall: Hall):
    participant, downlink = await hall.subscriber()
    hall.publish(10)
    kept: list[bytes] = []
    await until(lambda: kept.extend(participant.received(lambda data: data)) or len(kept) == 10, 20)
    lost = kept.pop(3)
    for data in kept:
        participant.rx.unprotect(data)
    down = downlink.get("TR_v")
    assert down is not None
    downlink.on_rtcp(rtcp.Nack(down.ssrc, (4,)), time.monotonic())
    again: list[bytes] = []
    await until(lambda: again.extend(participant.received(lambda data: data)) or again, 20)
    assert again == [lost]
    packet = rtp.parse(participant.rx.unprotect(again[0]))
    assert packet is not None
    assert packet.seq == 4


async def test_forged_and_replayed_packets_are_counted_and_dropped(hall: Hall) -> None:
    participant, _ = await hall.subscriber()
    hall.publish(1)
    await gathered(participant, 1)
    packet = rtp.build(rtp.Packet(96, 0x80, 2, 7, 10, {}, PICTURE))
    protected = hall.publisher.tx.protect(packet)
    hall.publisher.sock.send(protected[:-1] + bytes((protected[-1] ^ 1,)))
    for _ in range(2):
        hall.publisher.sock.send(protected)
    assert [item.seq for item in await gathered(participant, 1)] == [2]
    await until(lambda: hall.publisher.peer.rejected == 2, 20)
    await asyncio.sleep(0.05)
    assert not participant.received()


async def test_media_follows_subscribers_new_address_and_stops_after_close(hall: Hall):
    participant, _ = await hall.subscriber()
    hall.publish(1)
    await gathered(participant, 1)
    before, path = participant.sock, participant.peer.ice.path
    participant.sock = before.__class__(before.family, before.type)
    participant.sock.setblocking(False)
    participant.sock.connect((hall.host, hall.port))
    participant.check()
    await until(lambda: participant.peer.ice.path is not path, 20)
    hall.publish(1)
    assert [packet.seq for packet in await gathered(participant, 1)] == [2]
    with pytest.raises(BlockingIOError):
        before.recv(100)
    before.close()
    await participant.peer.close()
    hall.publish(2)
    await asyncio.sleep(0.05)
    assert not participant.received()


async def test_tcp_subscriber_receives_all_packets(hall: Hall) -> None:
    server = TcpServer(hall.mux, time.monotonic)
    port = await server.bind(hall.host, 0)
    participant = Member(hall.mux, hall.host, hall.port)
    reader, writer = await asyncio.open_connection(hall.host, port)

    def framed(data: bytes) -> bytes:
        return len(data).to_bytes(2, "big") + data

    check: list[bytes] = []
    participant.sock.close()
    participant.sock = type("", (), {"send": check.append, "close": lambda self: None})()
    participant.check()
    writer.write(framed(check[0]))
    await until(lambda: participant.peer.ice.path is not None, 20)
    assert not isinstance(participant.peer.ice.path, UdpPath)
    hall.participants.append(participant)
    participant.begin()
    hall.take(participant)
    hall.publish(30)
    seqs = []
    while len(seqs) < 30:
        size = int.from_bytes(await asyncio.wait_for(reader.readexactly(2), 20), "big")
        data = await reader.readexactly(size)
        if data[0] > 127:
            packet = rtp.parse(participant.rx.unprotect(data))
            assert packet is not None
            seqs.append(packet.seq)
    assert seqs == list(range(1, 31))
    writer.close()
    server.close()


async def test_muting_stops_forwarding_immediately(hall: Hall) -> None:
    participant, _ = await hall.subscriber()
    hall.publish(5)
    await gathered(participant, 5)
    hall.camera.set_muted(True, time.monotonic())
    before = hall.camera.layers[0].last_packet
    hall.publish(5)
    await until(lambda: hall.camera.layers[0].last_packet != before, 20)
    await asyncio.sleep(0.05)
    assert not participant.received()
