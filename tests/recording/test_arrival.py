"""A track is dated by its quickest packet: one dated before it came would move all the others."""

import socket
import time

import pytest

from signaling.client.transport import MediaTransport, now_ns


async def test_what_came_while_the_reader_was_held_up_is_not_dated_before_that() -> None:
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

    transport._secured = held_up
    send()
    transport._read()
    await transport.close()
    assert dated[1] >= sent[1]
