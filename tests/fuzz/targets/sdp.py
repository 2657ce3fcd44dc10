"""SDP as an offer and as an answer, and the streams that are set up from its numbers."""

from signaling.errors import MalformedMessage
from signaling.negotiation import Answer, Answerer, Published, Sent
from signaling.offerer import Offerer
from signaling.sfu import media_path
from signaling.sfu.native import NativeTransport
from signaling.sfu.tracks import UpTrack
from signaling.sfu.uplink import Source, Uplink
from signaling.wire import rtcp, rtp, sdp

LOCAL = sdp.Transport("ufrag", "password", ("sha-256", "AA"), ("1 1 udp 1 127.0.0.1 9 typ host",))
TRACKS = [
    Sent("opus", "audio", "opus", "", 4_000_000_000, "stream", "name", red=111),
    Sent("vp8", "video", "vp8", "", 2, "stream", "name", rtx_ssrc=3),
    Sent("h264", "video", "h264", "profile-level-id=42e01f", 4, "stream", "name"),
    Sent("vp9", "video", "vp9", "profile-id=0", 5, "stream", "name"),
]


def seeds() -> list[bytes]:
    texts = []
    for track in TRACKS:
        offerer = Offerer(1)
        offerer.add(track)
        text = offerer.offer(LOCAL).text
        offer = sdp.parse(text)
        offer.sections[1].rids, offer.sections[1].rid_direction = ["q", "h"], "send"
        texts += [text, sdp.write(offer, 1, 1, ()), _answer(offer).text]
    return [text.encode() for text in texts]


def run(data: bytes) -> bool:
    try:
        description = sdp.parse(data.decode(errors="replace"))
        description.transport()
    except MalformedMessage:
        return False
    offerer = Offerer(1)
    offerer.add(TRACKS[0])
    offerer.offer(LOCAL)
    offerer.answered(description)
    _receive(_answer(description))
    return True


def _answer(offer: sdp.Description) -> Answer:
    answerer = Answerer(1)
    for track in TRACKS:
        answerer.add(track)
    published = {
        (track.kind, track.track_sid): Published(track.track_sid, track.codec, red=bool(track.red))
        for track in TRACKS
    }
    return answerer.answer(offer, lambda kind, mid, track: published.get((kind, track)), LOCAL)


def _receive(answer: Answer) -> None:
    sent: list[bytes] = []
    media = media_path.media()
    for section in answer.received:
        codec = section.codec
        track = UpTrack("TR", section.kind, codec.name, codec.fmtp, codec.clock, list(section.rids))
        ssrcs = list(section.ssrcs)
        source = Source(section.mid, track, codec.payload_type, section.rtx, ssrcs, section.repairs)
        uplink = Uplink(1, sent.append, media and NativeTransport(media, sent.append, sent.append))
        uplink.configure([source], answer.extensions)
        for now, ssrc in enumerate(ssrcs[:1] * 3, 10):
            packet = rtp.Packet(codec.payload_type, 0, now, now, ssrc % 2**32, {}, b"\x10\0key")
            uplink.on_rtp(rtp.build(packet), now / 2)
            uplink.on_sender_report(rtcp.SenderReport(packet.ssrc, now << 32, now), now / 2)
            uplink.tick(now / 2, 0.05)
