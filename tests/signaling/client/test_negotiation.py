from signaling.client import negotiation
from signaling.wire import rtp, sdp

OFFER = """v=0
o=- 1 1 IN IP4 0.0.0.0
s=-
t=0 0
a=ice-lite
a=group:BUNDLE 0 1 2
a=fingerprint:sha-256 AA:BB
m=application 9 UDP/DTLS/SCTP webrtc-datachannel
a=mid:0
a=ice-ufrag:abcd
a=ice-pwd:secretsecretsecretsecret
a=setup:actpass
a=sctp-port:5000
a=candidate:1 1 udp 2130706431 127.0.0.1 7882 typ host
a=candidate:2 1 tcp 1671430143 127.0.0.1 7881 typ host tcptype passive
m=audio 9 UDP/TLS/RTP/SAVPF 63 111
a=mid:1
a=sendrecv
a=rtpmap:63 red/48000/2
a=rtpmap:111 opus/48000/2
a=fmtp:111 minptime=10;useinbandfec=1
a=extmap:3 urn:ietf:params:rtp-hdrext:ssrc-audio-level
a=msid:PA_x|TR_sound TR_sound
a=ssrc:1111 cname:x
m=video 9 UDP/TLS/RTP/SAVPF 98 96 97
a=mid:2
a=sendonly
a=rtpmap:98 H264/90000
a=rtpmap:96 VP8/90000
a=rtpmap:97 rtx/90000
a=fmtp:97 apt=96
a=ssrc-group:FID 2222 3333
a=ssrc:2222 cname:x
a=ssrc:3333 cname:x
"""
LOCAL = sdp.Transport(
    "uuuu", "p" * 24, ("sha-256", "CC:DD"), ("1 1 udp 1 127.0.0.1 4000 typ host",)
)


def test_offer_parsing_yields_codecs_ssrcs_and_track_ids() -> None:
    offer = negotiation.parse(OFFER)
    _, sound, picture = offer.sections
    assert offer.ice_lite
    assert negotiation.udp_addresses(offer) == [("127.0.0.1", 7882)]
    codecs = [negotiation.received_codec(section) for section in (sound, picture)]
    assert [codec and codec.payload_type for codec in codecs] == [111, 96]
    assert [negotiation.media_ssrc(section) for section in (sound, picture)] == [1111, 2222]
    assert [negotiation.level_id(section) for section in (sound, picture)] == [3, 0]
    assert sound.track == "TR_sound"
    assert offer.transport().fingerprints == [("sha-256", "AA:BB")]


def test_sdp_parser_accepts_thousand_media_sections() -> None:
    many = "".join(f"m=audio 9 UDP/TLS/RTP/SAVPF 111\na=mid:{n}\n" for n in range(1000))
    assert len(negotiation.parse(many).sections) == 1000


def test_sdp_answer_keeps_section_order_with_one_codec_each() -> None:
    answer = sdp.parse(negotiation.answer(sdp.parse(OFFER), LOCAL, 2))
    assert [s.kind for s in answer.sections] == ["application", "audio", "video"]
    assert answer.bundle == [s.mid for s in answer.sections] == ["0", "1", "2"]
    assert [list(s.codecs) for s in answer.sections[1:]] == [[111], [96]]
    assert [s.direction for s in answer.sections[1:]] == ["recvonly", "recvonly"]
    assert answer.sections[1].extensions == {3: rtp.AUDIO_LEVEL}
    assert {s.setup for s in answer.sections} == {"active"}
    assert negotiation.udp_addresses(answer) == [("127.0.0.1", 4000)]


def test_section_with_unsupported_codec_is_answered_inactive() -> None:
    text = OFFER.replace("a=rtpmap:96 VP8/90000\n", "")
    picture = sdp.parse(negotiation.answer(sdp.parse(text), LOCAL, 2)).sections[2]
    assert (picture.direction, list(picture.codecs)) == ("inactive", [98])


def test_sdp_offer_lists_each_track_as_sendonly_with_its_id_and_ssrc() -> None:
    tracks = [
        negotiation.Outgoing("0", "audio", "cid-a", 7),
        negotiation.Outgoing("1", "video", "cid-v", 9),
    ]
    offer = sdp.parse(negotiation.offer(tracks, LOCAL, 1))
    assert [(s.track, s.ssrcs, s.direction) for s in offer.sections] == [
        ("cid-a", [7], "sendonly"),
        ("cid-v", [9], "sendonly"),
    ]


def test_mdns_tcp_and_malformed_candidates_are_ignored() -> None:
    assert negotiation.udp_address("candidate:1 1 udp 5 abc.local 4000 typ host") is None
    assert negotiation.udp_address("candidate:1 1 tcp 5 127.0.0.1 4000 typ host") is None
    assert negotiation.udp_address("nonsense") is None
