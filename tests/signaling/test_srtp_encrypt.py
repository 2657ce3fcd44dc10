"""Tests that native SRTP encryption matches libsrtp byte for byte."""

import random

import pytest
from pylibsrtp import Policy, Session

from signaling.dtls import Srtp, srtp_functions
from signaling.sfu import media_path, openssl, srtp_encrypt
from signaling.sfu.native import NativeTransport
from signaling.sfu.native_fanout import NativeFanout, NativeOutlet
from signaling.sfu.send_history import SendHistory
from signaling.wire.rtp import Packet

pytestmark = pytest.mark.usefixtures("native_library", "setting_kept")
PROFILES = {28: Policy.SRTP_PROFILE_AEAD_AES_128_GCM, 44: Policy.SRTP_PROFILE_AEAD_AES_256_GCM}


def sent(size: int, rtx: bool, itself: bool) -> tuple[list[bytes], bool]:
    """Sends a seeded stream; returns its SRTP packets and whether native code encrypted them.

    The stream has gaps, late packets, padding, retransmissions and several wraparounds.
    """
    chance, media, wire = random.Random(size), media_path.media(), []
    master = chance.randbytes(size)
    policy = Policy(key=master, ssrc_type=Policy.SSRC_ANY_OUTBOUND, srtp_profile=PROFILES[size])
    policy.allow_repeat_tx, policy.window_size = True, 1024
    srtp = Srtp(Session(policy), Session(policy))
    media.use_srtp(*srtp_functions())
    transport = NativeTransport(media, pytest.fail, wire.append)
    transport.open(*srtp.addresses, master if itself else b"")
    fanout = NativeFanout(media, "h264", 90_000, 512)
    outlet = NativeOutlet(media, 0x81020304, 512, transport, SendHistory())
    outlet.configure(96, [(2, 2)], 0, 5 * rtx)
    if rtx:
        outlet.enable_rtx(9, 97, 65_000)
    fanout.add(outlet)
    seq = 1 << 16
    outlet.enter(fanout, Packet(96, 0, 0, 0, 1, {}, b"x"), seq, 0, None)
    for _ in range(1500):
        before = outlet.state.last_seq & 0xFFFF
        seq += (step := chance.randrange(2, 400))
        for number in (seq, seq - step + 1):
            extensions = {2: chance.randbytes(chance.choice((0, 1, 20)))}
            payload = chance.randbytes(chance.randint(1, 1400))
            fanout.forward(Packet(96, 0x80, 0, number, 1, extensions, payload), number, None, 1.0)
        outlet.resend(before, 1.0)
        if chance.random() < 0.3:
            outlet.pad(1.0)
    assert outlet.state.last_seq > 3 << 16
    return wire, bool(transport.state.cipher.context)


@pytest.mark.parametrize("rtx", [False, True])
@pytest.mark.parametrize("size", PROFILES)
def test_native_encryption_matches_libsrtp(size: int, rtx: bool) -> None:
    (ours, itself), (theirs, _) = sent(size, rtx, True), sent(size, rtx, False)
    assert itself
    assert len(ours) == len(theirs) > 4500
    assert [n for n, packet in enumerate(ours) if packet != theirs[n]] == []


def test_encryption_falls_back_to_libsrtp_without_openssl_symbols(monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setattr(srtp_encrypt, "functions", openssl.functions.__wrapped__)
    monkeypatch.setattr(openssl, "openssl_function", lambda name: None)
    assert sent(28, False, True) == sent(28, False, False)
