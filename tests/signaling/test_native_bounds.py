"""Sizes and numbers are checked before they reach C code."""

from signaling.dtls import Srtp, keyed_session
from signaling.wire import sdp


def test_packet_without_room_for_its_tag_is_not_encrypted() -> None:
    rx, tx = (keyed_session("AES_CM_128_HMAC_SHA1_80", bytes(30), way) for way in (False, True))
    srtp = Srtp(rx, tx)
    for protect in (srtp.protect, srtp.protect_control):
        assert protect(b"\x80" + bytes(2048)) is None
        assert protect(b"\x80" + bytes(2047)) is not None


def test_extension_numbers_outside_a_byte_are_ignored() -> None:
    lines = ["v=0", "m=audio 9 UDP/TLS/RTP/SAVPF 111", "a=mid:0"]
    lines += [f"a=extmap:{number} urn:x" for number in (-1, 0, 1, 255, 256, 1 << 40)]
    assert list(sdp.parse("\r\n".join(lines)).sections[0].extensions) == [1, 255]
