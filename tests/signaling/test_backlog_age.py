"""The lag that load shedding sees while the media port never runs empty."""

import asyncio
import socket

import pytest

from signaling.sfu.mux import BATCH, Mux
from signaling.wire import rtp

AUDIO = rtp.build(rtp.Packet(111, 0, 1, 1, 8, {}, bytes(60)))


@pytest.mark.real_time
@pytest.mark.parametrize("overflows", [False, True])
async def test_lasting_backlog_of_fresh_datagrams_is_lag_only_if_the_buffer_overflows(
    monkeypatch, overflows
):
    monkeypatch.setattr("signaling.sfu.mux.RECEIVE_BUFFER", 200_000)
    mux = Mux(lambda: 0.0)
    if mux._native is None:
        pytest.skip("only the native path knows when a datagram arrived")
    with socket.socket(type=socket.SOCK_DGRAM) as client:
        client.connect(("127.0.0.1", mux.bind("127.0.0.1", 0)))
        await asyncio.sleep(0.2)  # the kernel turns timestamps on in the background
        for now in (0, 100, 200):
            packet_count = 2000 if overflows else BATCH + 1
            for _ in range(packet_count):
                client.send(AUDIO)
            assert mux._drain(mux._sock, now) == BATCH
    lag = mux.behind(200)
    mux.close()
    assert lag == 200 if overflows else lag < 30
