"""SRTP with a caller across new negotiations, over loopback sockets."""

import select
import socket
from base64 import b64encode
from contextlib import ExitStack
from dataclasses import replace

import pytest

from server.gateway.media.messages import SrtpKeys, Stream
from server.gateway.media.rtp_session import RtpSession
from signaling.dtls import keyed_session
from signaling.wire import rtp
from signaling.wire.sdp import Codec

SUITE = "AES_CM_128_HMAC_SHA1_80"
OURS, THEIRS, NEW = (bytes([number]) * 30 for number in range(3))


def keys(theirs):
    return SrtpKeys(SUITE, b64encode(OURS).decode(), b64encode(theirs).decode())


@pytest.fixture
def line():
    with ExitStack() as stack:
        sockets = [stack.enter_context(socket.socket(type=socket.SOCK_DGRAM)) for _ in range(3)]
        for each in sockets:
            each.bind(("127.0.0.1", 0))
            each.settimeout(5)
        media, control, caller = sockets
        session, (host, port) = RtpSession(media, control), caller.getsockname()
        session.configure(
            Stream(host, port, port, Codec(8, "pcma", 8000), {}, True, 0, keys(THEIRS))
        )
        yield session, media, caller


def hold_and_resume(session):
    for listens in (False, True):
        session.configure(replace(session.stream, listens=listens))


def test_long_call_is_heard_after_hold_whether_or_not_the_caller_keeps_its_context(line):
    session, _, caller = line
    kept, fresh = (keyed_session(SUITE, OURS, False) for _ in range(2))
    session._sequence = 0xFFFE  # as after 11 to 22 minutes
    for _ in range(3):
        session.send(b"before", 0)
        kept.unprotect(caller.recv(99))
    hold_and_resume(session)
    session.send(b"after", 1)
    data = caller.recv(99)
    assert kept.unprotect(data)[12:] == fresh.unprotect(data)[12:] == b"after"


def test_sequence_may_restart_only_with_a_new_key_or_source(line):
    session, media, caller = line

    def arrives(key, ssrc, sequence):
        packet = rtp.build(rtp.Packet(8, 0, sequence, 0, ssrc, {}, b"sound"))
        caller.sendto(keyed_session(SUITE, key, True).protect(packet), media.getsockname())
        assert select.select([media], [], [], 5)[0]
        return bool(session.receive())

    assert arrives(THEIRS, 7, 9000)
    hold_and_resume(session)
    assert not arrives(THEIRS, 7, 1), "it might be a recorded key press"
    assert arrives(THEIRS, 8, 1)
    session.configure(replace(session.stream, keys=keys(NEW)))
    assert arrives(NEW, 7, 1)
