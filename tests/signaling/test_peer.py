"""DTLS, SRTP and data channels between two of our peers, over a wire inside the test."""

import time

import pytest
from OpenSSL import SSL

from signaling import flights
from signaling.sfu.mux import Mux
from signaling.sfu.peer import Peer
from signaling.wire import rtp
from tests.signaling.wire import Wire, connect, reach
from tests.support.waiting import until

pytestmark = pytest.mark.usefixtures("media_path")

DTLS_HANDSHAKE = 22  # the content type of a record


async def test_media_is_encrypted_and_replays_are_refused() -> None:
    server, client, to_client, _ = await connect()
    got: list[bytes] = []
    client.on_rtp = lambda data, now: got.append(data)
    packet = rtp.build(rtp.Packet(96, 0, 7, 9, 11, {}, b"picture"))
    server.send_rtp(packet)
    await until(lambda: got == [packet], 20)
    wire = next(data for data in to_client.seen if 127 < data[0] < 192)
    assert b"picture" not in wire
    to_client.deliver(wire)
    to_client.deliver(wire[:-1] + bytes((wire[-1] ^ 1,)))
    assert got == [packet]
    assert client.rejected == 2
    for peer in (server, client):
        await peer.close()


async def test_a_retransmission_is_accepted_by_a_receiver_that_missed_it() -> None:
    server, client, to_client, _ = await connect()
    got: list[bytes] = []
    client.on_rtp = lambda data, now: got.append(data)
    first, second = (rtp.build(rtp.Packet(96, 0, n, 9, 11, {}, b"p")) for n in (1, 2))
    to_client.lose = lambda data: True
    server.send_rtp(first)
    to_client.lose = lambda data: False
    server.send_rtp(second)
    server.send_rtp(first)
    await until(lambda: got == [second, first], 20)
    for peer in (server, client):
        await peer.close()


async def test_dtls_handshake_survives_packet_loss() -> None:
    lost: list[bytes] = []

    def lose(data: bytes) -> bool:
        if len(lost) == 2:
            return False
        lost.append(data)
        return True

    server, client, _, _ = await connect(lose)
    assert [data[0] for data in lost] == [DTLS_HANDSHAKE] * 2
    got: list[bytes] = []
    client.on_rtp = lambda data, now: got.append(data)
    packet = rtp.build(rtp.Packet(96, 0, 7, 9, 11, {}, b"picture"))
    server.send_rtp(packet)
    await until(lambda: got == [packet], 20)  # both derived the same keys
    for peer in (server, client):
        await peer.close()


async def test_early_resends_complete_handshake_without_openssl_timer(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(SSL.Connection, "DTLSv1_get_timeout", lambda self: None)
    seen: set[bytes] = set()

    def first_time(data: bytes) -> bool:
        known = data in seen
        seen.add(data)
        return not known

    server, client, to_client, to_server = await connect(first_time, first_time)
    assert len(to_client.seen) + len(to_server.seen) > len(seen) >= 4
    for peer in (server, client):
        await peer.close()


async def test_dtls_client_sends_media_before_servers_final_flight() -> None:
    server, client, to_client, to_server = await connect(
        lambda data: data[0] == flights.CHANGE_CIPHER, channels=("_reliable",)
    )
    assert client.connected
    got: list[bytes] = []
    server.on_rtp = lambda data, now: got.append(data)
    packet = rtp.build(rtp.Packet(96, 0, 7, 9, 11, {}, b"picture"))
    client.send_rtp(packet)
    await until(lambda: got == [packet], 20)
    assert not any(data[0] == flights.APPLICATION for data in to_server.seen)
    to_client.lose = lambda data: False
    await until(
        lambda: client.send_message("_reliable", b"up"), 20
    )  # that waits for DTLS as a whole
    for peer in (server, client):
        await peer.close()


async def test_data_channels_opened_by_us_carry_messages_both_ways() -> None:
    server, client, _, _ = await connect(channels=("_reliable", "_lossy"))
    got: list[tuple[str, bytes]] = []
    server.on_message = lambda label, data: got.append((label, data))
    client.on_message = lambda label, data: got.append((label, data))
    await until(lambda: client.send_message("_reliable", b"up"), 20)
    await until(lambda: ("_reliable", b"up") in got, 20)
    assert server.send_message("_reliable", b"down")
    await until(lambda: ("_reliable", b"down") in got, 20)
    assert not server.send_message("unknown", b"x")
    for peer in (server, client):
        await peer.close()


async def test_dtls_server_refuses_wrong_certificate() -> None:
    mux = Mux(time.monotonic)
    server, client = Peer(mux), Peer(mux)
    closed: list[Peer] = []
    server.on_closed = lambda: closed.append(server)
    server.start([("sha-256", ":".join(["00"] * 32))], client=False)
    client.start([server.fingerprint], client=True)
    reach(server, Wire(client))
    reach(client, Wire(server))
    await until(lambda: closed, 20)
    assert not server.connected
    for peer in (server, client):
        await peer.close()


async def test_dtls_client_never_connects_with_wrong_certificate() -> None:
    mux = Mux(time.monotonic)
    server, client = Peer(mux), Peer(mux)
    closed: list[Peer] = []
    connected: list[Peer] = []
    client.on_closed = lambda: closed.append(client)
    client.on_connected = lambda: connected.append(client)
    server.start([client.fingerprint], client=False)
    client.start([("sha-256", ":".join(["00"] * 32))], client=True)
    reach(server, Wire(client))
    reach(client, Wire(server))
    await until(lambda: closed, 20)
    assert not connected
    for peer in (server, client):
        await peer.close()


async def test_remote_dtls_close_is_detected() -> None:
    server, client, _, _ = await connect()
    gone: list[bool] = []
    server.on_closed = lambda: gone.append(True)
    await until(lambda: client.secured, 20)  # until then a goodbye would have no keys to go under
    await client.close()
    await until(lambda: gone, 20)
    await server.close()
