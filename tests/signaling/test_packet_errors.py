"""An exception in the handler of one packet costs only that packet, and is logged once."""

import asyncio
import time

import pytest

from signaling.sfu import packet_errors, stun
from signaling.sfu.mux import Mux
from signaling.sfu.tcp import TcpServer
from signaling.wire import rtcp, rtp
from tests.signaling.forwarding_rig import Engine
from tests.signaling.srtp_clients import Member
from tests.support.waiting import until

HOST = "127.0.0.1"
KINDS = ("check", "record", "rtp", "rtcp")


@pytest.fixture(autouse=True)
def _nothing_reported(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(packet_errors, "_reported", set())


@pytest.mark.usefixtures("media_path")
@pytest.mark.parametrize("protocol", ["udp", "tcp"])
@pytest.mark.parametrize("failing", KINDS)
async def test_rest_of_a_received_batch_is_handled(failing: str, protocol: str, caplog) -> None:
    mux, handled = Mux(time.monotonic), []
    member, server = Member(mux, HOST, mux.bind(HOST, 0)), TcpServer(mux, time.monotonic)
    _, writer = await asyncio.open_connection(HOST, await server.bind(HOST, 0))
    peer, ice = member.peer, member.peer.ice

    def send(*packets: bytes) -> None:
        for data in packets:
            if protocol == "udp":
                member.sock.send(data)
            else:
                writer.write(len(data).to_bytes(2) + data)

    def handler(kind: str):
        def handle(*arguments: object) -> None:
            handled.append(kind)
            if kind == failing:
                raise ArithmeticError("a bug of ours")

        return handle

    member.begin()
    send(stun.request(f"{ice.ufrag}:c", ice.password, bytes(12)))
    await until(lambda: ice.path, 20)
    ice.checked, ice.on_record, peer.on_rtp, peer.on_rtcp = map(handler, KINDS)
    for n in (1, 2, 3):
        send(
            stun.request(f"{ice.ufrag}:c", ice.password, bytes(12), priority=n),
            b"\x16" * 40,
            member.tx.protect(rtp.build(rtp.Packet(96, 0, n, n, 7, {}, b"sound"))),
            member.tx.protect_rtcp(rtcp.pli(7, 8)),
        )
    await until(lambda: handled == [*KINDS] * 3, 5)
    assert caplog.messages.count("a media packet could not be handled") == 1
    writer.close()
    await member.close()
    server.close()
    mux.close()


@pytest.mark.usefixtures("native_library", "setting_kept")
@pytest.mark.parametrize("path", ["python", "ingest"])
def test_failure_to_send_to_one_subscriber_spares_the_others(path: str) -> None:
    class FailsForOne(list):
        def append(self, sent: tuple[int, bytes]) -> None:
            if sent[0] == 1:
                raise ArithmeticError("a bug of ours")
            super().append(sent)

    intact, broken = Engine(path), Engine(path)
    broken.out = FailsForOne()
    for engine in (intact, broken):
        for n in range(3):
            engine.feed(rtp.build(rtp.Packet(111, 0, n, n, 900, {}, b"sound")), 1.0)
    assert [] != broken.out == [sent for sent in intact.out if sent[0] != 1] != intact.out
