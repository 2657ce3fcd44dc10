"""Tests that an overloaded media port drops video packets and keeps audio."""

import socket

import pytest

from signaling.sfu.mux import BATCH, Mux
from signaling.wire import rtcp, rtp

VIDEO = rtp.build(rtp.Packet(96, 0, 1, 1, 7, {}, bytes(900)))
AUDIO = rtp.build(rtp.Packet(63, 0, 1, 1, 8, {}, bytes(250)))
CLOCK, HANDSHAKE = rtcp.sender_report(1, 2, 3, 4, 5), b"\x16" + bytes(900)
ROUNDS = 400


async def test_overloaded_port_drops_video_and_keeps_audio(monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setenv("CHIBO_MEDIA_NATIVE", "0")
    monkeypatch.setattr("signaling.sfu.mux.BATCH", BATCH // 8)
    monkeypatch.setattr("signaling.sfu.mux.RECEIVE_BUFFER", 200_000)
    mux, got = Mux(lambda: 0.0), []
    mux._on_datagram = lambda sock, data, address, now: got.append(data)
    with socket.socket(type=socket.SOCK_DGRAM) as client:
        client.connect(("127.0.0.1", mux.bind("127.0.0.1", 0)))
        for _ in range(ROUNDS):
            for data in (*[VIDEO] * 13, AUDIO, CLOCK, HANDSHAKE):
                client.send(data)
            mux._read(mux._sock)
        while mux._read(mux._sock):
            pass
        assert [got.count(data) for data in (AUDIO, CLOCK, HANDSHAKE)] == [ROUNDS] * 3
        assert got.count(VIDEO) < 7 * ROUNDS
        client.send(VIDEO)
        assert mux._read(mux._sock) == 1, "video returns with the room for it"
    mux.close()
