"""SDP offers and answers with SIP callers."""

import re
from base64 import b64encode

import pytest
from hypothesis import given
from hypothesis import strategies as st

from server.gateway.media import h264
from server.gateway.media.negotiation import Negotiation, Unsupported

CRYPTO = f"a=crypto:2 AES_CM_128_HMAC_SHA1_80 inline:{b64encode(bytes(30)).decode()}|2^48"
TELEPHONE = """v=0
c=IN IP4 192.0.2.7
m=audio 4000 RTP/AVP 18 8 0 96
a=rtpmap:96 telephone-event/8000
"""
ROOM_SYSTEM = f"""v=0
c=IN IP4 192.0.2.8
b=AS:768
m=audio 4000 RTP/SAVP 107 9 0
a=rtpmap:107 MP4A-LATM/90000
{CRYPTO.replace(":2 ", ":1 ")} UNENCRYPTED_SRTCP
{CRYPTO}
m=video 4010 RTP/SAVP 97
a=rtpmap:97 H264/90000
a=content:slides
{CRYPTO}
m=video 4002 RTP/SAVP 99 126
a=rtpmap:99 H265/90000
a=rtpmap:126 H264/90000
a=fmtp:126 packetization-mode=1;profile-level-id=428016;max-mbps=490000;max-fs=8160
a=rtcp-fb:* ccm fir
a=rtcp-fb:* ccm tmmbr
a=rtcp:4555
{CRYPTO}
m=application 4006 UDP/BFCP *
"""


def telephone():
    return Negotiation("192.0.2.1", {"audio": 20000}, offers_srtp=False, requires_srtp=False)


def room_system():
    ports = {"audio": 20000, "video": 20002}
    return Negotiation("192.0.2.1", ports, offers_srtp=True, requires_srtp=True)


def lines(kind, description):
    return re.findall(f"^{kind}(.*)\r", description, re.M)


def test_answer_takes_the_callers_first_usable_codec_and_its_key_events():
    assert lines("m=", telephone().answer(TELEPHONE)) == ["audio 20000 RTP/AVP 8 96"]


def test_room_system_gets_main_picture_and_other_sections_are_refused_in_order():
    call = room_system()
    answer = call.answer(ROOM_SYSTEM)
    assert lines("m=", answer) == [
        "audio 20000 RTP/SAVP 9",
        "video 0 RTP/SAVP 97",
        "video 20002 RTP/SAVP 126",
        "application 0 UDP/BFCP *",
    ]
    assert lines("a=rtcp-fb:", answer) == ["126 ccm fir"]
    assert len(set(lines("a=crypto:2 ", answer))) == 2, "each stream has a key of its own"
    video = call.streams["video"]
    assert (video.port, video.control_port, video.bitrate) == (4002, 4555, 691_200)
    assert video.keys.ours not in repr(call.streams)


@pytest.mark.parametrize(
    ("limits", "size"),
    [("16;max-mbps=490000;max-fs=8160", (1280, 720)), ("16", (640, 360)), ("0d", (352, 288))],
)
def test_picture_keeps_within_the_callers_level(limits, size):
    call = room_system()
    call.answer(re.sub("=4280.*", f"=4280{limits}", ROOM_SYSTEM))
    assert h264.largest_size(call.streams["video"].codec, 15) == size


@pytest.mark.parametrize(
    ("offered", "answered", "limits"),
    [
        ("0d;max-fs=8160", "0d", ["fs=3600", "mbps=108000", "br=1500"]),
        ("16", "16", ["fs=3600", "mbps=108000"]),
        ("16;level-asymmetry-allowed=1", "1f", []),
        ("28", "1f", []),
    ],
)
def test_answer_exceeds_the_offers_level_only_if_allowed(offered, answered, limits):
    answer = room_system().answer(re.sub("=4280.*", f"=4280{offered}", ROOM_SYSTEM))
    assert f"profile-level-id=4280{answered};" in answer
    assert re.findall(r"max-(\w+=\d+)", answer) == limits


@pytest.mark.parametrize(
    "held", [f"{TELEPHONE}a=sendonly", f"{TELEPHONE}a=inactive", f"{TELEPHONE}c=IN IP4 0.0.0.0"]
)
def test_every_form_of_hold_ends_with_an_invitation_without_offer(held):
    call = telephone()
    call.answer(held)
    assert not call.streams["audio"].listens
    assert "a=sendrecv" in call.offer()
    call.accept(TELEPHONE)
    assert call.streams["audio"].listens


def test_offer_after_hold_restores_the_picture_and_the_choice_of_codecs():
    call = room_system()
    call.answer(ROOM_SYSTEM)
    before = call.streams
    call.answer(ROOM_SYSTEM.replace("video 4002", "video 0").replace("107 9 0", "0"))
    offer = call.offer()
    assert lines("m=", offer)[:3] == [
        "audio 20000 RTP/SAVP 0 9 8",
        "video 0 RTP/SAVP 97",
        "video 20002 RTP/SAVP 126",
    ]
    call.accept(ROOM_SYSTEM)
    assert call.streams["video"] == before["video"]
    assert call.offer(refresh=True) == offer


def test_version_changes_only_with_the_description():
    call = room_system()
    first = call.answer(ROOM_SYSTEM)
    assert call.answer(ROOM_SYSTEM) == call.offer(refresh=True) == first
    held = call.answer(ROOM_SYSTEM.replace("b=AS:768", "a=sendonly"))
    assert lines("o=", held) != lines("o=", first)


def test_caller_who_answers_may_send_keys_with_either_payload_type():
    call = telephone()
    call.offer()
    call.accept(TELEPHONE)
    received = call.streams["audio"].received
    assert received[96] == received[101] == "telephone-event"


@pytest.mark.parametrize(
    "offer",
    [
        "",
        TELEPHONE,  # unencrypted
        ROOM_SYSTEM.replace("107 9 0", "107"),
        ROOM_SYSTEM.replace("AAAA|", "|"),
        ROOM_SYSTEM.replace("4000", "70000"),
        ROOM_SYSTEM + "m=text 1 RTP/AVP 0\n" * 20,
        *(ROOM_SYSTEM.replace("192.0.2.8", host) for host in ("127.0.0.1", "224.0.0.1", "a.test")),
    ],
    ids=range(9),
)
def test_unusable_offer_is_refused_and_changes_nothing(offer):
    call = room_system()
    answer, streams = call.answer(ROOM_SYSTEM), call.streams
    with pytest.raises(Unsupported):
        call.answer(offer)
    assert (call.offer(refresh=True), call.streams) == (answer, streams)


@pytest.mark.slow
@given(st.integers(0, len(ROOM_SYSTEM)), st.integers(0, 9), st.text(max_size=6))
def test_damaged_offer_is_refused_or_gets_a_well_formed_answer(at, removed, inserted):
    try:
        answer = room_system().answer(ROOM_SYSTEM[:at] + inserted + ROOM_SYSTEM[at + removed :])
    except Unsupported:
        return
    assert re.fullmatch(r"([a-z]=[ -~]+\r\n)+", answer)
