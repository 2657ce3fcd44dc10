"""Tests the DTLS ClientHello: large and fragmented from browsers, small from us.

Browsers offer post-quantum keys, which alone take 1,216 bytes, and OpenSSL 4.1 does by itself.
"""

import asyncio
import random
import time
from collections.abc import Callable
from typing import Any

import pytest
from aiortc import RTCCertificate
from OpenSSL import SSL

from signaling import flights
from signaling.dtls import MAX_QUEUED, Handshake, RecordChannel
from signaling.sfu.mux import Mux
from signaling.sfu.peer import Peer
from tests.signaling.wire import Wire, reach
from tests.support.waiting import until

CLIENT_HELLO, SERVER_HELLO = 1, 2
HEADER = 12  # bytes of a handshake message before its body, RFC 6347 §4.2.2
DTLS_1_2, DTLS_1_3 = b"\xfe\xfd", b"\xfe\xfc"
X25519_MLKEM768, X25519, P256 = 0x11EC, 0x1D, 0x17

Order = Callable[[list[bytes]], list[bytes]]


def shuffled(pieces: list[bytes]) -> list[bytes]:
    return random.Random(5).sample(pieces * 3, len(pieces) * 3)


ORDERS: dict[str, Order] = {
    "in order": lambda pieces: pieces,
    "backwards": lambda pieces: pieces[::-1],
    "each twice": lambda pieces: [piece for piece in pieces for _ in range(2)],
    "shuffled, each three times": shuffled,
    "all in one datagram": lambda pieces: [b"".join(pieces)],
}
in_any_order = pytest.mark.parametrize("order", ORDERS.values(), ids=ORDERS)


def records(datagram: bytes) -> list[bytes]:
    """Splits a datagram into its DTLS records, asserting that none is truncated."""
    parts = []
    while datagram:
        end = flights.RECORD_HEADER + int.from_bytes(datagram[11:13])
        assert datagram[0] in range(20, 24)
        assert len(datagram) >= end, "a record was cut"
        parts.append(datagram[:end])
        datagram = datagram[end:]
    return parts


def is_hello(datagram: bytes) -> bool:
    kind = datagram[flights.RECORD_HEADER]
    return (datagram[0], kind) == (flights.HANDSHAKE, CLIENT_HELLO)


def sized(data: bytes, width: int = 2) -> bytes:
    return len(data).to_bytes(width) + data


def browser_hello(padding: int = 0) -> bytes:
    """Builds a ClientHello that offers DTLS 1.2 and 1.3 with post-quantum keys, as browsers do."""
    chance = random.Random(9)
    words = lambda *numbers: b"".join(number.to_bytes(2) for number in numbers)  # noqa: E731
    shares = words(X25519_MLKEM768) + sized(chance.randbytes(1216))
    shares += words(X25519) + sized(chance.randbytes(32))
    extensions = {
        0xFF01: b"\0",  # renegotiation
        23: b"",  # extended master secret
        10: sized(words(X25519_MLKEM768, X25519, P256)),
        11: b"\x01\0",  # points uncompressed
        13: sized(words(0x0403, 0x0804, 0x0401)),
        14: sized(words(8, 7, 1)) + b"\0",  # SRTP
        43: sized(DTLS_1_3 + DTLS_1_2, 1),
        51: sized(shares),
        21: bytes(padding),
    }
    return b"".join(
        (
            DTLS_1_2,
            chance.randbytes(32),
            b"\0\0",  # neither session nor cookie
            sized(words(0x1301, 0x1303, 0xC02B, 0xCCA9)),
            b"\x01\0",
            sized(b"".join(words(kind) + sized(body) for kind, body in extensions.items())),
        )
    )


def pieces(hello: bytes, size: int) -> list[bytes]:
    """Splits a ClientHello into fragments of that size, one per DTLS record."""
    fragments = []
    for number, at in enumerate(range(0, len(hello), size)):
        part = hello[at : at + size]
        head = bytes((CLIENT_HELLO,)) + len(hello).to_bytes(3) + bytes(2)
        message = head + at.to_bytes(3) + len(part).to_bytes(3) + part
        fragments.append(b"\x16\xfe\xff" + number.to_bytes(8) + sized(message))
    return fragments


async def answer(datagrams: list[bytes]) -> bytes:
    """Feeds the datagrams to our DTLS server and returns its first reply."""
    replies: asyncio.Queue[bytes] = asyncio.Queue()
    wire = RecordChannel(replies.put_nowait)
    server = asyncio.create_task(Handshake(wire).connect([("sha-256", "00")], client=False))
    for datagram in datagrams:
        wire.push(datagram)
    try:
        return await asyncio.wait_for(replies.get(), 5)
    finally:
        wire.close()
        await asyncio.gather(server, return_exceptions=True)


@in_any_order
@pytest.mark.parametrize("size", [100, 231, 1150])
async def test_fragmented_post_quantum_client_hello_gets_server_hello(size: int, order: Order):
    reply = await answer(order(pieces(browser_hello(), size)))
    assert reply[flights.RECORD_HEADER] == SERVER_HELLO
    body = reply[flights.RECORD_HEADER + HEADER :]
    assert body[:2] == DTLS_1_2
    assert b"DOWNGRD" not in body[2:34]  # a browser that has 1.3 would take it for an attack


async def test_client_hello_with_only_cbc_suites_aborts_handshake() -> None:
    hello = browser_hello().replace(bytes.fromhex("c02bcca9"), bytes.fromhex("c009c00a"))
    wire = RecordChannel(lambda data: None)
    for piece in pieces(hello, 1150):
        wire.push(piece)
    with pytest.raises(ConnectionError):
        await asyncio.wait_for(Handshake(wire).connect([("sha-256", "00")], client=False), 5)


async def test_client_hello_as_large_as_receive_queue_is_answered() -> None:
    """Datagrams beyond the queue's size are dropped, and the sender must repeat them."""
    datagrams = pieces(browser_hello(padding=13_000), 231)
    assert len(datagrams) == MAX_QUEUED - 1
    assert (await answer(datagrams))[flights.RECORD_HEADER] == SERVER_HELLO


async def test_oversized_client_hello_aborts_handshake() -> None:
    """No memory may be reserved for the length that the hello declares."""
    wire = RecordChannel(lambda data: None)
    first = pieces(browser_hello(), 231)[0]
    wire.push(first[:14] + (102_401).to_bytes(3) + first[17:])
    with pytest.raises(ConnectionError):
        await asyncio.wait_for(Handshake(wire).connect([("sha-256", "00")], client=False), 5)


class Pieces(Wire):
    """A fake network link that buffers a ClientHello and delivers its records in `order`."""

    def __init__(self, receiver: Peer, order: Order) -> None:
        super().__init__(receiver)
        self.order = order
        self.held: list[bytes] = []

    def send(self, data: bytes | memoryview) -> None:
        copy = bytes(data)
        if not is_hello(copy):
            super().send(copy)
            return
        self.seen.append(copy)
        self.held += records(copy)
        length = int.from_bytes(copy[14:17])
        if sum(len(record) - flights.RECORD_HEADER - HEADER for record in self.held) >= length:
            for record in self.order(self.held):
                asyncio.get_running_loop().call_soon(self.deliver, record)
            self.held = []


@pytest.fixture
def talkative(monkeypatch: pytest.MonkeyPatch) -> None:
    """Makes OpenSSL's hello as large as post-quantum keys do, whatever its version."""
    plain = RTCCertificate._create_ssl_context

    def context(self: RTCCertificate, *args: Any, **options: Any) -> SSL.Context:
        tls = plain(self, *args, **options)
        tls.set_alpn_protos([bytes((65 + number,)) * 250 for number in range(7)])
        return tls

    monkeypatch.setattr(RTCCertificate, "_create_ssl_context", context)


async def shaken(order: Order = ORDERS["in order"]) -> list[bytes]:
    """Runs a DTLS handshake between two peers and returns the datagrams that the client sent."""
    mux = Mux(time.monotonic)
    server, client = Peer(mux), Peer(mux)
    to_client, to_server = Wire(client), Pieces(server, order)
    server.start([client.fingerprint], client=False)
    client.start([server.fingerprint], client=True)
    reach(server, to_client)
    reach(client, to_server)
    await until(lambda: server.connected and client.connected, 20)
    for peer in (server, client):
        await peer.close()
    return to_server.seen


@in_any_order
@pytest.mark.usefixtures("talkative")
async def test_handshake_succeeds_with_large_client_hello(order: Order) -> None:
    """The hello must be split at record boundaries, not every 1,500 bytes."""
    hello = [datagram for datagram in await shaken(order) if is_hello(datagram)]
    assert len(hello) > 1
    assert max(map(len, hello)) <= flights.MAX_DATAGRAM


async def test_own_client_hello_is_one_small_record() -> None:
    """Any peer accepts such a hello, and a single datagram is seldom lost."""
    first = (await shaken())[0]
    assert is_hello(first)
    assert len(records(first)) == 1
    assert len(first) < 256
    assert DTLS_1_3 not in first
