"""Tests the engine's UDP and TCP media ports with authenticated and unknown clients."""

import asyncio
import os
import socket
import time
from collections.abc import AsyncIterator

import pytest
from aioice import stun as reference

from signaling.sfu import media_path, polling, stun
from signaling.sfu.addresses import HOST_TCP, HOST_UDP
from signaling.sfu.ice import CONSENT, MAX_ADDRESSES, IceLite
from signaling.sfu.mux import Mux
from signaling.sfu.native import NativeTransport
from signaling.sfu.tcp import TcpServer
from tests.support.ipv6 import needs_ipv6
from tests.support.waiting import until

pytestmark = pytest.mark.usefixtures("media_path")

HOST = "127.0.0.1"


@pytest.fixture
async def mux() -> AsyncIterator[tuple[Mux, int]]:
    bound = Mux(time.monotonic)
    port = bound.bind(HOST, 0)
    yield bound, port
    bound.close()


class Client:
    """A UDP test client that sends to the media port and awaits single datagrams."""

    def __init__(self, port: int) -> None:
        self.sock = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        self.sock.setblocking(False)
        self.sock.bind((HOST, 0))
        self.port = port

    def send(self, data: bytes) -> None:
        self.sock.sendto(data, (HOST, self.port))

    async def receive(self, seconds: float = 20) -> bytes:
        loop = asyncio.get_running_loop()
        return await asyncio.wait_for(loop.sock_recv(self.sock, 2048), seconds)

    async def silence(self) -> None:
        with pytest.raises(TimeoutError):
            await self.receive(0.05)


def check(ufrag: str, password: str) -> bytes:
    return stun.request(f"{ufrag}:c", password, os.urandom(12))


def media_of(agent: IceLite) -> list[bytes]:
    """Returns a list that collects the media packets delivered to the ICE agent's peer."""
    got: list[bytes] = []
    agent.on_media = lambda data, now: got.append(data)
    media = media_path.media()
    if media is not None:
        agent.native = NativeTransport(media, got.append, got.append, unencrypted=True)
        agent.native.on_rtp = agent.on_media
    return got


@needs_ipv6
async def test_dual_stack_port_answers_ipv6_and_ipv4_clients() -> None:
    dual = Mux(time.monotonic)
    port = dual.bind("::", 0)
    agent = dual.new_agent()
    for family, host in ((socket.AF_INET6, "::1"), (socket.AF_INET, HOST)):
        with socket.socket(family, socket.SOCK_DGRAM) as sock:
            sock.setblocking(False)
            sock.bind((host, 0))
            sock.sendto(check(agent.ufrag, agent.password), (host, port))
            loop = asyncio.get_running_loop()
            data = await asyncio.wait_for(loop.sock_recv(sock, 2048), 20)
            seen = reference.parse_message(data).attributes["XOR-MAPPED-ADDRESS"]
            assert seen == sock.getsockname()[:2]
    dual.close()


async def test_authenticated_stun_check_returns_mapped_address(mux: tuple[Mux, int]):
    agent, client = mux[0].new_agent(), Client(mux[1])
    client.send(check(agent.ufrag, agent.password))
    answer = reference.parse_message(await client.receive())
    assert answer.attributes["XOR-MAPPED-ADDRESS"] == client.sock.getsockname()
    assert agent.reachable.is_set()


@pytest.mark.slow
@pytest.mark.parametrize("media_path", ["native"], indirect=True)
async def test_packet_arrival_time_comes_from_kernel_timestamp(mux: tuple[Mux, int]):
    agent, client = mux[0].new_agent(), Client(mux[1])
    got = media_of(agent)
    client.send(check(agent.ufrag, agent.password))
    await client.receive()
    await client.silence()  # the kernel begins to stamp a moment after it was asked to
    sent = time.monotonic()
    client.send(b"\x80" * 40)
    time.sleep(0.1)  # noqa: ASYNC251  # the engine has no processor
    await until(lambda: got, 20)
    assert 0.09 < agent.native.waited <= time.monotonic() - sent


async def test_media_is_accepted_only_from_authenticated_addresses(mux: tuple[Mux, int]) -> None:
    agent, client, stranger = mux[0].new_agent(), Client(mux[1]), Client(mux[1])
    got = media_of(agent)
    for data in (
        check(agent.ufrag, "wrong"),
        check("nobody", agent.password),
        b"\x80" * 40,
        b"\x16" * 40,
        b"",
        b"\x00\x01",
    ):
        stranger.send(data)
    await stranger.silence()
    assert not agent.reachable.is_set()
    client.send(check(agent.ufrag, agent.password))
    await client.receive()
    stranger.send(b"\x80" * 40)
    client.send(b"\x81" * 40)
    client.send(check(agent.ufrag, agent.password))
    await client.receive()
    assert got == [b"\x81" * 40]


async def test_media_follows_clients_new_address(mux: tuple[Mux, int]) -> None:
    agent, before, after = mux[0].new_agent(), Client(mux[1]), Client(mux[1])
    for client in (before, after):
        client.send(check(agent.ufrag, agent.password))
        await client.receive()
    assert agent.path is not None
    agent.path.send(b"media")
    assert await after.receive() == b"media"


async def test_ice_restart_keeps_previous_credentials_valid_but_not_older_ones(
    mux: tuple[Mux, int],
) -> None:
    agent, client = mux[0].new_agent(), Client(mux[1])
    credentials = [(agent.ufrag, agent.password)]
    for _ in range(2):
        agent.restart()
        mux[0].listen(agent)
        credentials.append((agent.ufrag, agent.password))
    client.send(check(*credentials[0]))
    await client.silence()
    for old_and_new in credentials[1:]:
        client.send(check(*old_and_new))
        await client.receive()


async def test_ice_agent_remembers_limited_number_of_client_addresses(mux: tuple[Mux, int]) -> None:
    agent = mux[0].new_agent()
    for _ in range(MAX_ADDRESSES + 5):
        client = Client(mux[1])
        client.send(check(agent.ufrag, agent.password))
        await client.receive()
        client.sock.close()
    assert len(agent.addresses) <= MAX_ADDRESSES


async def test_ice_consent_expires_when_checks_stop(mux: tuple[Mux, int]) -> None:
    agent = mux[0].new_agent()
    assert agent.check_consent(1e9)
    agent.checked(1, FakePath("udp"), parsed_check(agent), 100.0)
    assert agent.check_consent(100.0 + CONSENT)
    assert not agent.check_consent(100.1 + CONSENT)


async def test_ice_restart_gets_grace_period_after_consent_expires(mux: tuple[Mux, int]) -> None:
    agent, way, routes = mux[0].new_agent(), FakePath("udp"), []
    agent.on_path = routes.append
    agent.checked(1, way, parsed_check(agent), 0.0)
    agent.restart()
    assert agent.check_consent(CONSENT + 5)
    assert agent.path is None
    agent.checked(1, way, parsed_check(agent), CONSENT + 6)
    assert routes == [way, None, way]
    agent.restart()
    assert not agent.check_consent(3 * CONSENT)


class FakePath:
    """A fake network path that records what is sent over it."""

    def __init__(self, kind: str) -> None:
        self.preference = {"udp": HOST_UDP, "tcp": HOST_TCP}[kind]
        self.sent: list[bytes | memoryview] = []

    def send(self, data: bytes | memoryview) -> None:
        self.sent.append(data)


def parsed_check(agent: IceLite, nominate: bool = True, priority: int = 0) -> stun.Request:
    """Returns a new parsed STUN check with the agent's credentials."""
    data = stun.request(f"{agent.ufrag}:c", agent.password, os.urandom(12), nominate, priority)
    request = stun.parse(data)
    assert request is not None
    return request


def test_best_path_is_chosen_under_aggressive_nomination() -> None:
    """Firefox nominates each pair at its first check, then checks only the one it uses."""
    agent = IceLite(lambda agent: None)
    place = ("192.0.2.9", 5000)
    agent.note_relay(*place)
    udp, slow, tcp, relay = FakePath("udp"), FakePath("udp"), FakePath("tcp"), FakePath("udp")
    work_queue = [(place, relay, 9), ("tcp", tcp, 8), ("udp", udp, 7), ("slow", slow, 5)]
    for _ in range(2):
        for order, best in (
            (work_queue, [relay, tcp, udp, udp]),
            (work_queue[::-1], [slow, udp, udp, udp]),
        ):
            for (key, path, priority), expected in zip(order, best, strict=True):
                check = parsed_check(agent, priority=priority)
                for _ in range(3):  # sent again while our answer is on its way
                    agent.checked(key, path, check, 0.1)
                assert agent.path is expected
            agent.restart()  # after which all is nominated anew


def test_renomination_switches_path() -> None:
    """Chromium nominates the pair it uses with every check, and only that."""
    agent = IceLite(lambda agent: None)
    udp, tcp = FakePath("udp"), FakePath("tcp")
    for _ in range(3):
        agent.checked("udp", udp, parsed_check(agent), 0.0)
        agent.checked("tcp", tcp, parsed_check(agent, nominate=False), 0.0)
    assert agent.path is udp
    for _ in range(2):
        agent.checked("tcp", tcp, parsed_check(agent), 5.0)
    assert agent.path is tcp


def test_silent_path_is_replaced_by_active_one() -> None:
    agent = IceLite(lambda agent: None)
    before, after = FakePath("udp"), FakePath("udp")
    agent.checked("before", before, parsed_check(agent), 0.0)
    for second in (5.0, 10.0, 15.0, 20.0):  # Firefox behind a router that gave it a new port
        agent.checked("after", after, parsed_check(agent, nominate=False), second)
    assert agent.path is after


def test_lost_path_fails_over_to_best_remaining() -> None:
    agent = IceLite(lambda agent: None)
    udp, tcp, relay = FakePath("udp"), FakePath("tcp"), FakePath("udp")
    agent.note_relay("192.0.2.9", 5000)
    for key, path in ((("192.0.2.9", 5000), relay), ("udp", udp), ("tcp", tcp)):
        agent.checked(key, path, parsed_check(agent), 0.0)
    for key, path in (("udp", tcp), ("tcp", relay)):
        agent.lose(key)
        assert agent.path is path
    agent.lose(("192.0.2.9", 5000))
    agent.checked("new", udp, parsed_check(agent, nominate=False), 1.0)
    assert agent.path is udp


async def test_closed_ice_agent_no_longer_answers(mux: tuple[Mux, int]) -> None:
    agent, client = mux[0].new_agent(), Client(mux[1])
    client.send(check(agent.ufrag, agent.password))
    await client.receive()
    agent.close()
    client.send(check(agent.ufrag, agent.password))
    await client.silence()
    with pytest.raises(ConnectionError):
        await agent.records._recv()


async def test_unauthenticated_flood_leaves_no_address_state(mux: tuple[Mux, int]) -> None:
    agent, stranger, client = mux[0].new_agent(), Client(mux[1]), Client(mux[1])
    for n in range(500):
        stranger.send(check(f"u{n}", "x"))
        stranger.send(os.urandom(60))
        if n % 50 == 49:  # no more at once than the kernel holds for a port anywhere
            client.send(check(agent.ufrag, agent.password))
            await client.receive()
    assert not stranger_addresses(mux[0], agent)


def stranger_addresses(mux: Mux, agent: object) -> list[object]:
    return [address for address, owner in mux._by_address.items() if owner is not agent]


async def test_port_delivers_all_packets_through_busy_and_idle_periods(mux: tuple[Mux, int]):
    agent, client = mux[0].new_agent(), Client(mux[1])
    got = media_of(agent)
    client.send(check(agent.ufrag, agent.password))
    await client.receive()
    sent: list[bytes] = []
    for pause in (0.0, 0.0005, 0.003, 0.05, 0.0):
        mux[0].adapt_polling(0.0, many_rooms=pause != 0.003, now=0.0)
        burst_count = 40 if pause < 0.01 else 3
        for _ in range(burst_count):
            for _ in range(5):
                sent.append(b"\x80" * 12 + len(sent).to_bytes(2, "big"))
                client.send(sent[-1])
            await asyncio.sleep(pause)
        await until(lambda: len(got) == len(sent), 20)
    assert got == sent


@pytest.mark.parametrize("media_path", ["native"], indirect=True)
@pytest.mark.parametrize("loaded", [False, True])
async def test_port_is_polled_only_under_load(loaded: bool, monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setattr(polling, "HEAVY_RATE", 3 if loaded else 100)
    mux, pauses = Mux(lambda: 0.0), []
    agent, client = mux.new_agent(), Client(mux.bind(HOST, 0))
    mux.polling.next_delay = lambda took, now: pauses.append(took) or 0.001
    for second in range(2):
        mux.adapt_polling(0.0, False, second)
        for _ in range(3):
            client.send(check(agent.ufrag, agent.password))
            await client.receive()
    mux.close()
    assert bool(pauses) == loaded


async def test_ice_over_tcp_frames_packets_in_both_directions(mux: tuple[Mux, int]) -> None:
    server = TcpServer(mux[0], time.monotonic)
    port = await server.bind(HOST, 0)
    agent = mux[0].new_agent()
    got: list[bytes] = []
    agent.on_media = lambda data, now: got.append(data)
    reader, writer = await asyncio.open_connection(HOST, port)
    frames = [check(agent.ufrag, agent.password), b"\x80" * 30, b"\x81" * 700]
    stream = b"".join(len(frame).to_bytes(2, "big") + frame for frame in frames)
    for at in range(0, len(stream), 50):  # frames cut anywhere
        writer.write(stream[at : at + 50])
        await writer.drain()
    size = int.from_bytes(await reader.readexactly(2), "big")
    assert reference.parse_message(await reader.readexactly(size))
    await until(lambda: len(got) == 2, 20)
    assert agent.path is not None
    agent.path.send(b"media")
    assert await reader.readexactly(7) == b"\x00\x05media"
    writer.close()
    await until(lambda: not server.links, 20)
    assert not mux[0]._by_address
    server.close()


async def test_tcp_connection_without_initial_stun_check_is_closed(mux: tuple[Mux, int]):
    server = TcpServer(mux[0], time.monotonic)
    port = await server.bind(HOST, 0)
    reader, writer = await asyncio.open_connection(HOST, port)
    writer.write(b"\x00\x0eGET / HTTP/1.1")
    assert await asyncio.wait_for(reader.read(), 20) == b""
    writer.close()
    server.close()
