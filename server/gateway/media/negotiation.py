"""SDP offer and answer with a SIP caller (RFC 3264), with SRTP keys by SDES (RFC 4568). Pure."""

import base64
import ipaddress
import re
import secrets
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from server.gateway.media.messages import SrtpKeys, Stream
from signaling.errors import MalformedMessage
from signaling.wire import sdp
from signaling.wire.sdp import Codec

MAX_SIZE = 64 * 1024  # characters
MAX_SECTIONS = 16
MAX_BITRATE = 1_500_000  # of video in each direction, in bit/s
EVENTS = "telephone-event"
MAX_PORT = 65535
FIRST_DYNAMIC_PAYLOAD_TYPE = 96  # lower numbers have a fixed meaning (RFC 3551)
# A b=AS or b=CT line counts kbit/s including packet headers. We take 90% of it as payload.
PAYLOAD_BITS_PER_KILOBIT = 900
# The supported SRTP suites, each with the size in bytes of its master key and salt.
SUITES = {"AES_CM_128_HMAC_SHA1_80": 30, "AES_CM_128_HMAC_SHA1_32": 30, "AEAD_AES_128_GCM": 28}

_FEEDBACK = ("nack", "nack pli", "ccm fir")
_H264_FMTP = "profile-level-id={}{:02x};packetization-mode={};level-asymmetry-allowed=1"
_LEVEL = 31  # H.264 level 3.1, which allows up to 720p
_LEVEL_2 = 20  # from this level on, the level's own bitrate limit is above MAX_BITRATE
_LEVEL_LIMITS = ";max-fs=3600;max-mbps=108000"
_OUR_CODECS = {
    "audio": (
        Codec(payload_type=111, name="opus", clock=48000, channels=2),
        Codec(payload_type=9, name="g722", clock=8000),
        Codec(payload_type=8, name="pcma", clock=8000),
        Codec(payload_type=0, name="pcmu", clock=8000),
        Codec(payload_type=101, name=EVENTS, clock=8000, fmtp="0-15"),
        Codec(payload_type=102, name=EVENTS, clock=48000, fmtp="0-15"),
    ),
    "video": (
        Codec(
            payload_type=97,
            name="h264",
            clock=90000,
            channels=1,
            fmtp=_H264_FMTP.format("42e0", _LEVEL, 1),
            feedback=_FEEDBACK,
        ),
        Codec(
            payload_type=98,
            name="h264",
            clock=90000,
            channels=1,
            fmtp=_H264_FMTP.format("42e0", _LEVEL, 0),
            feedback=_FEEDBACK,
        ),
    ),
}
_STATIC_CODECS = {
    codec.payload_type: codec
    for codec in _OUR_CODECS["audio"]
    if codec.payload_type < FIRST_DYNAMIC_PAYLOAD_TYPE
}
_REVERSED_DIRECTIONS = {"sendonly": "recvonly", "recvonly": "sendonly"}


class Unsupported(Exception):
    """The description is malformed or has no usable sound. The message never quotes it."""


class Unencrypted(Unsupported):
    """Either side requires SRTP, and the description has no usable key."""


class _Crypto(NamedTuple):
    """The fields of an a=crypto line."""

    tag: str
    suite: str
    key: str  # in base64


@dataclass(frozen=True, slots=True)
class _Section:
    """One m= section of our own description. Without codecs, it is refused."""

    kind: str
    protocol: str
    formats: str = ""  # the caller's first format, which a refused section repeats
    codecs: Sequence[Codec] = ()
    direction: str = "sendrecv"
    crypto: tuple[str, str] | None = None  # tag and suite; our key is in `Negotiation._keys`


class _Description(NamedTuple):
    """What we make of a caller's description."""

    sections: list[_Section]  # our answer to each of its sections
    streams: dict[str, Stream]  # by kind


class Negotiation:
    """The offers and answers of one call. `streams` is their result, by kind.

    `ports` has our RTP port for each kind that the call may use. A method that raises
    Unsupported changes nothing.
    """

    def __init__(
        self, address: str, ports: Mapping[str, int], *, offers_srtp: bool, requires_srtp: bool
    ) -> None:
        self._address = ipaddress.ip_address(address)
        self._ports = ports
        self._requires_srtp = requires_srtp
        self._keys = {
            (kind, suite): base64.b64encode(secrets.token_bytes(size)).decode()
            for kind in ports
            for suite, size in SUITES.items()
        }
        crypto = ("1", next(iter(SUITES))) if offers_srtp else None
        protocol = "RTP/SAVP" if offers_srtp else "RTP/AVP"
        self._sections = [
            _Section(kind, protocol, codecs=_OUR_CODECS[kind], crypto=crypto) for kind in ports
        ]
        self._id = secrets.randbits(31)
        self._version = 0
        self._lines = list[str]()
        self.streams: dict[str, Stream] = {}
        # For each kind, the position and content of the last section that had codecs.
        self._last_used: dict[str, tuple[int, _Section]] = {}

    def offer(self, *, refresh: bool = False) -> str:
        """Returns our offer.

        A telephone exchange may remove sections or codecs while it holds a call. The offer
        restores them, unless it only refreshes the session.
        """
        if not refresh:
            for kind, (position, section) in self._last_used.items():
                if position < len(self._sections) and self._sections[position].kind == kind:
                    self._sections[position] = (
                        _with_static_codecs(section) if kind == "audio" else section
                    )
        return self._write([replace(part, direction="sendrecv") for part in self._sections])

    def answer(self, offer: str) -> str:
        self._sections, self.streams = self._parse_description(offer)
        return self._write(self._sections)

    def accept(self, answer: str) -> None:
        """Takes the answer to our offer. The caller may send with the offer's payload types."""
        streams = self._parse_description(answer).streams
        for section in self._sections:
            if section.codecs and (stream := streams.get(section.kind)):
                offered_types = {codec.payload_type: codec.name for codec in section.codecs}
                streams[section.kind] = replace(stream, received=stream.received | offered_types)
        self.streams = streams

    def _parse_description(self, text: str) -> _Description:
        """Accepts the first usable section of each kind. Raises Unsupported without sound."""
        stripped_text = "\n".join(map(str.strip, text.splitlines()))
        session, *parts = re.split(r"\n(?=m=)", stripped_text)
        if len(text) > MAX_SIZE or len(parts) > MAX_SECTIONS:
            raise Unsupported("the description is too large")
        sections = list[_Section]()
        streams = dict[str, Stream]()
        for part in parts:
            section, port = _parse_media_line(part)
            kind = section.kind
            is_wanted = kind in self._ports and kind not in streams and 0 < port < MAX_PORT
            try:
                if is_wanted and (result := self._negotiate_section(section, port, part, session)):
                    section, streams[kind] = result
            except ValueError, MalformedMessage:
                raise Unsupported("an address or an attribute is malformed") from None
            sections.append(section)
        if "audio" not in streams:
            raise self._no_audio_error(text, parts)
        return _Description(sections, streams)

    def _no_audio_error(self, text: str, parts: Sequence[str]) -> Unsupported:
        asks_for_srtp = re.search(r"^m=audio +[1-9]\S* +\S*SAVP", text, re.M)
        if (self._requires_srtp or asks_for_srtp) and not any(map(_find_crypto, parts)):
            return Unencrypted("no SRTP key")
        encryption = " over SRTP" if self._requires_srtp else ""
        return Unsupported(f"no G.711, G.722 or Opus{encryption}")

    def _negotiate_section(
        self, section: _Section, port: int, part: str, session: str
    ) -> tuple[_Section, Stream] | None:
        """Chooses the codec and the keys of one section. Returns None to refuse it.

        `part` is the text of the caller's section, and `session` the text before all sections.
        """
        if not re.fullmatch("RTP/S?AVPF?", section.protocol) or "\na=content:slides" in part:
            return None
        codecs = _usable_codecs(section.kind, part)
        crypto = _find_crypto(part)
        codec = next((codec for codec in codecs if codec.name != EVENTS), None)
        needs_key = self._requires_srtp or "S" in section.protocol
        if not codec or (needs_key and not crypto):
            return None
        # The section comes first, so that its lines override those of the session.
        lines = f"{part}\n{session}"
        host = ipaddress.ip_address(_line_value(r"c=IN IP[46] ([^\s/%]+)", lines))
        if not self._may_send_to(host):
            return None
        direction = _line_value(f"a=({'|'.join(sdp.DIRECTIONS)})$", lines) or "sendrecv"
        stream = Stream(
            host=str(host),
            port=port,
            control_port=_control_port(part, port),
            codec=codec,
            received={each.payload_type: each.name for each in codecs},
            # RFC 2543 put a call on hold with the address 0.0.0.0.
            listens=direction in ("sendrecv", "recvonly") and not host.is_unspecified,
            bitrate=_bitrate(lines),
            keys=self._srtp_keys(section.kind, crypto) if crypto else None,
        )
        accepted_section = replace(
            section,
            codecs=_answer_codecs(codec, codecs),
            direction=_REVERSED_DIRECTIONS.get(direction, direction),
            crypto=(crypto.tag, crypto.suite) if crypto else None,
        )
        return accepted_section, stream

    def _srtp_keys(self, kind: str, crypto: _Crypto) -> SrtpKeys:
        return SrtpKeys(crypto.suite, self._keys[kind, crypto.suite], crypto.key)

    def _may_send_to(self, host: ipaddress.IPv4Address | ipaddress.IPv6Address) -> bool:
        if host.version != self._address.version or host.is_multicast or host.is_link_local:
            return False
        return self._address.is_loopback or not host.is_loopback

    def _write(self, sections: Sequence[_Section]) -> str:
        for position, section in enumerate(sections):
            if section.codecs:
                self._last_used[section.kind] = (position, section)
        lines = [line for section in sections for line in self._section_lines(section)]
        if lines != self._lines:  # a session refresh must keep its version
            self._version += 1
        self._lines = lines
        address = f"IN IP{self._address.version} {self._address}"
        head = ["v=0", f"o=- {self._id} {self._version} {address}", "s=-", f"c={address}", "t=0 0"]
        return "\r\n".join([*head, *lines, ""])

    def _section_lines(self, section: _Section) -> list[str]:
        kind = section.kind
        if not section.codecs:
            return [f"m={kind} 0 {section.protocol} {section.formats or 0}"]
        formats = " ".join(str(codec.payload_type) for codec in section.codecs)
        lines = [f"m={kind} {self._ports[kind]} {section.protocol} {formats}"]
        if kind == "video":
            lines += [f"b=AS:{MAX_BITRATE // 1000}", f"b=TIAS:{MAX_BITRATE}", "a=content:main"]
        else:
            lines.append("a=ptime:20")
        lines += [line for codec in section.codecs for line in sdp.codec_lines(codec)]
        if section.crypto:
            tag, suite = section.crypto
            lines.append(f"a=crypto:{tag} {suite} inline:{self._keys[kind, suite]}")
        return [*lines, f"a={section.direction}"]


def _parse_media_line(part: str) -> tuple[_Section, int]:
    """Returns a section that refuses the caller's m= line, and the caller's port."""
    line = re.match(r"m=(\w+) +(\d{1,5})\S* +([\w/-]+) *([!-~]*)", part, re.A)
    if not line:
        raise Unsupported("a media line is malformed")
    kind, port, protocol, first_format = line.groups()
    return _Section(kind, protocol, first_format), int(port)


def _control_port(part: str, rtp_port: int) -> int:
    """Returns the caller's RTCP port, which by default follows its RTP port."""
    port = int(_line_value(r"a=rtcp:(\d+)", part) or 0)
    return port if 0 < port <= MAX_PORT else rtp_port + 1


def _bitrate(lines: str) -> int:
    """Returns the bit/s that the caller accepts, up to MAX_BITRATE."""
    bitrate = int(_line_value(r"b=TIAS:(\d+)", lines) or 0)
    if not bitrate:
        kilobits = int(_line_value(r"b=(?:AS|CT):(\d+)", lines) or 0)
        bitrate = kilobits * PAYLOAD_BITS_PER_KILOBIT
    return min(bitrate or MAX_BITRATE, MAX_BITRATE)


def _answer_codecs(chosen_codec: Codec, codecs: Sequence[Codec]) -> list[Codec]:
    """Returns the chosen codec and at most one for key presses, with the same clock if possible."""
    events = [codec for codec in codecs if codec.name == EVENTS]
    events.sort(key=lambda event: event.clock != chosen_codec.clock)
    return [_codec_for_answer(codec) for codec in (chosen_codec, *events[:1])]


def _line_value(pattern: str, text: str) -> str:
    """Returns the pattern's group in the first line that matches, or an empty string."""
    line = re.search(f"^{pattern}", text, re.M | re.A)
    return line[1] if line else ""


def _usable_codecs(kind: str, part: str) -> list[Codec]:
    """Returns the section's codecs that we support, in the caller's order."""
    supported_formats = {(codec.name, codec.clock) for codec in _OUR_CODECS[kind]}
    caller_codecs = [
        entry if entry.name else _STATIC_CODECS.get(entry.payload_type, entry)
        for entry in sdp.parse_codecs(part)
    ]
    return [
        codec
        for codec in caller_codecs
        if (codec.name, codec.clock) in supported_formats
        # Decoders of the Baseline, Main and High profiles all read the Constrained Baseline.
        and re.fullmatch("((42|4d|64)[0-9a-f]{4})?", codec.parameter("profile-level-id").lower())
        and codec.parameter("packetization-mode") in ("", "0", "1")
    ]


def _with_static_codecs(section: _Section) -> _Section:
    used_types = {codec.payload_type for codec in section.codecs}
    codecs = [
        *section.codecs,
        *(_STATIC_CODECS[number] for number in _STATIC_CODECS if number not in used_types),
    ]
    return replace(section, codecs=sorted(codecs, key=lambda codec: codec.name == EVENTS))


def _codec_for_answer(codec: Codec) -> Codec:
    if codec.name != "h264":
        return replace(codec, fmtp="0-15" if codec.name == EVENTS else "", feedback=())
    # The level may exceed the offer's only if both sides allow that (RFC 6184, 8.2.2).
    offered_profile = codec.parameter("profile-level-id") or "42000a"
    level = _LEVEL
    if codec.parameter("level-asymmetry-allowed") != "1":
        level = min(int(offered_profile[4:], 16), _LEVEL)
    fmtp = _H264_FMTP.format(offered_profile[:4], level, codec.parameter("packetization-mode") or 0)
    if level < _LEVEL:
        fmtp += _LEVEL_LIMITS
    if level < _LEVEL_2:
        fmtp += f";max-br={MAX_BITRATE // 1000}"
    return replace(
        codec, fmtp=fmtp, feedback=tuple(kind for kind in _FEEDBACK if kind in codec.feedback)
    )


def _find_crypto(part: str) -> _Crypto | None:
    """Returns the first usable a=crypto line without a key identifier or session parameter."""
    pattern = r"^a=crypto:(\d{1,9}) (\w+) inline:([A-Za-z0-9+/]+)=*(?:\|[\d^]+)?$"
    for tag, suite, key in re.findall(pattern, part, re.M | re.A):
        # Four base64 characters hold three bytes, and a single leftover character is invalid.
        if len(key) % 4 != 1 and len(key) * 3 // 4 == SUITES.get(suite):
            padding = "=" * (-len(key) % 4)
            return _Crypto(tag, suite, key + padding)
    return None
