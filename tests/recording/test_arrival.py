"""Tests packet arrival times. The fastest packet dates a track, so none may be too early."""

import socket
import time

import pytest

from signaling.client.transport import MediaTransport, now_ns


async def test_packet_arriving_during_slow_read_is_not_backdated() -> None:
    sinks = dict.fromkeys(("on_rtp", "on_rtcp", "on_lost"), pytest.fail)
    transport, sent, dated = MediaTransport("127.0.0.1", controlling=True, **sinks), [], []

    def send() -> None:
        sent.append(now_ns())
        with socket.socket(type=socket.SOCK_DGRAM) as sock:
            sock.sendto(b"\x80" * 20, ("127.0.0.1", transport._socket.getsockname()[1]))
        time.sleep(0.05)

    def held_up(size: int, arrival: int) -> None:
        dated.append(arrival)
        if len(dated) == 1:
            send()

    transport._on_srtp = held_up
    send()
    transport._read_datagrams()
    await transport.close()
    assert dated[1] >= sent[1]
