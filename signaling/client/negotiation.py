"""SDP negotiation of the headless client: its offers and answers (RFC 8829, 8843). Pure."""

from collections.abc import Iterable
from dataclasses import dataclass, replace

from signaling.client.ice import Address
from signaling.wire import rtp, sdp

SESSION = 4611731400430051336
RECEIVED = {"video": "vp8", "audio": "opus"}  # what the client can hand over
SENT = {
    "audio": sdp.Codec(111, "opus", 48000, 2, "minptime=10;useinbandfec=1", ("nack",)),
    "video": sdp.Codec(96, "vp8", 90000, 1, "", ("nack", "nack pli", "ccm fir")),
}
LEVEL_ID = 1


@dataclass(frozen=True, slots=True)
class Outgoing:
    """A track this client sends, as its offer describes it."""

    mid: str
    kind: str
    cid: str
    ssrc: int


def parse(text: str) -> sdp.Description:
    """Parses the server's SDP, with no limit on its tracks. Raises MalformedMessage."""
    return sdp.parse(text, bounded=False)


def received_codec(section: sdp.Section) -> sdp.Codec | None:
    """Returns the section's VP8 or Opus codec, or None if it offers neither."""
    wanted = RECEIVED.get(section.kind)
    return next((codec for codec in section.codecs.values() if codec.name == wanted), None)


def media_ssrc(section: sdp.Section) -> int | None:
    return next((ssrc for ssrc in section.ssrcs if ssrc not in section.repairs), None)


def level_id(section: sdp.Section) -> int:
    """Returns the id of the audio-level header extension, or 0 if there is none."""
    return next((n for n, uri in section.extensions.items() if uri == rtp.AUDIO_LEVEL), 0)


def udp_address(candidate: str) -> Address | None:
    """Returns an ICE candidate's UDP address; None for TCP, mDNS or malformed ones."""
    parts = candidate.removeprefix("candidate:").split()
    if len(parts) < 6 or parts[2].lower() != "udp" or not parts[5].isdigit():
        return None
    return None if parts[4].endswith(".local") else (parts[4], int(parts[5]))


def udp_addresses(description: sdp.Description) -> list[Address]:
    candidates = (text for section in description.sections for text in section.candidates)
    return [address for text in candidates if (address := udp_address(text))]


def answer(offer: sdp.Description, local: sdp.Transport, version: int) -> str:
    """Builds an SDP answer that accepts every VP8 and Opus section, in the offer's order.

    Refused media stay in BUNDLE as inactive with one codec, because LiveKit reuses them."""
    sections = []
    for section in offer.sections:
        reply = local.section(section.kind, section.mid, "active")
        sections.append(reply)
        codec = received_codec(section)
        receives = codec is not None and section.direction in ("sendrecv", "sendonly")
        reply.direction = "recvonly" if receives else "inactive"
        codec = codec or next(iter(section.codecs.values()), None)
        if codec is not None:
            feedback = ("nack", "nack pli") if section.kind == "video" else ("nack",)
            reply.codecs = {codec.payload_type: replace(codec, feedback=feedback)}
        if number := level_id(section):
            reply.extensions = {number: rtp.AUDIO_LEVEL}
    return _written(sections, local, version)


def offer(tracks: Iterable[Outgoing], local: sdp.Transport, version: int) -> str:
    """Builds an SDP offer with a sendonly section for each track, whose msid is its cid."""
    sections = []
    for track in tracks:
        section = local.section(track.kind, track.mid, "actpass")
        sections.append(section)
        section.direction = "sendonly"
        codec = SENT[track.kind]
        section.codecs = {codec.payload_type: codec}
        if track.kind == "audio":
            section.extensions = {LEVEL_ID: rtp.AUDIO_LEVEL}
        section.stream = section.track = section.cname = track.cid
        section.ssrcs = [track.ssrc]
    return _written(sections, local, version)


def _written(sections: list[sdp.Section], local: sdp.Transport, version: int) -> str:
    description = sdp.Description(sections, bundle=[section.mid for section in sections])
    return sdp.write(description, SESSION, version, local.candidates)
