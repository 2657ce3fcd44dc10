"""Connects two peers in memory."""

import asyncio
import time
from collections.abc import Callable

from signaling.sfu import stun
from signaling.sfu.addresses import HOST_UDP
from signaling.sfu.mux import Mux
from signaling.sfu.peer import Peer
from tests.support.waiting import until


class Wire:
    """A one-way link to a peer; `lose` selects datagrams to drop and `seen` records all."""

    preference = HOST_UDP

    def __init__(self, receiver: Peer) -> None:
        self.receiver = receiver
        self.seen: list[bytes] = []
        self.lose: Callable[[bytes], bool] = lambda data: False

    def send(self, data: bytes | memoryview) -> None:
        copy = bytes(data)
        self.seen.append(copy)
        if not self.lose(copy):
            asyncio.get_running_loop().call_soon(self.deliver, copy)

    def deliver(self, data: bytes) -> None:
        if 127 < data[0] < 192:
            if self.receiver.ice.on_media is not None:
                self.receiver.ice.on_media(data, time.monotonic())
        else:
            self.receiver.ice.on_record(data)


def reach(peer: Peer, wire: Wire) -> None:
    """Gives the peer a path over the wire, as a successful ICE check would."""
    check = stun.Request(b"", peer.ice.ufrag, "", True, b"", 0)
    peer.ice.checked(wire, wire, check, time.monotonic())


async def connect(
    lose: Callable[[bytes], bool] = lambda data: False,
    lose_up: Callable[[bytes], bool] = lambda data: False,
    channels: tuple[str, ...] = (),
) -> tuple[Peer, Peer, Wire, Wire]:
    mux = Mux(time.monotonic)
    server, client = Peer(mux), Peer(mux)
    to_client, to_server = Wire(client), Wire(server)
    to_client.lose, to_server.lose = lose, lose_up
    server.enable_data()
    client.enable_data()
    server.start([client.fingerprint], client=False)
    client.start([server.fingerprint], client=True, channels=channels)
    await asyncio.sleep(0.02)
    assert not to_server.seen  # the client keeps silent until ICE knows an address
    reach(server, to_client)
    reach(client, to_server)
    await until(lambda: server.connected and client.connected, 20)
    return server, client, to_client, to_server
