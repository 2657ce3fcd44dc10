"""SDP offer and answer with a SIP caller (RFC 3264), with SRTP keys by SDES (RFC 4568). Pure."""

import base64
import ipaddress
import re
import secrets
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from server.gateway.media.messages import SrtpKeys, Stream
from signaling.errors import MalformedMessage
from signaling.wire import sdp
from signaling.wire.sdp import Codec

MAX_SIZE = 64 * 1024  # characters
MAX_SECTIONS = 16
MAX_BITRATE = 1_500_000  # of video in each direction, in bit/s
EVENTS = "telephone-event"
# Bytes of master key and salt.
SUITES = {"AES_CM_128_HMAC_SHA1_80": 30, "AES_CM_128_HMAC_SHA1_32": 30, "AEAD_AES_128_GCM": 28}

_FEEDBACK = ("nack", "nack pli", "ccm fir")
_H264 = "profile-level-id={}{:02x};packetization-mode={};level-asymmetry-allowed=1"
_LEVEL = 31  # up to 720p
_LEVEL_LIMITS = ";max-fs=3600;max-mbps=108000"
_OURS = {
    "audio": (
        Codec(111, "opus", 48000, 2),
        Codec(9, "g722", 8000),
        Codec(8, "pcma", 8000),
        Codec(0, "pcmu", 8000),
        Codec(101, EVENTS, 8000, fmtp="0-15"),
        Codec(102, EVENTS, 48000, fmtp="0-15"),
    ),
    "video": (
        Codec(
            payload_type=97,
            name="h264",
            clock=90000,
            channels=1,
            fmtp=_H264.format("42e0", _LEVEL, 1),
            feedback=_FEEDBACK,
        ),
        Codec(
            payload_type=98,
            name="h264",
            clock=90000,
            channels=1,
            fmtp=_H264.format("42e0", _LEVEL, 0),
            feedback=_FEEDBACK,
        ),
    ),
}
_STATIC = {codec.payload_type: codec for codec in _OURS["audio"] if codec.payload_type < 96}
_REVERSED = {"sendonly": "recvonly", "recvonly": "sendonly"}


class Unsupported(Exception):
    """The description is malformed or has no usable sound. The message never quotes it."""


class Unencrypted(Unsupported):
    """Either side requires SRTP, and the description has no usable key."""


@dataclass(frozen=True, slots=True)
class _Section:
    """One m= section of our own description. Without codecs, it is refused."""

    kind: str
    protocol: str
    formats: str = ""  # only if refused
    codecs: Sequence[Codec] = ()
    direction: str = "sendrecv"
    crypto: tuple[str, str] | None = None  # tag and suite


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
        self._sections = [_Section(k, protocol, codecs=_OURS[k], crypto=crypto) for k in ports]
        self._id = secrets.randbits(31)
        self._version = 0
        self._lines = list[str]()
        self.streams: dict[str, Stream] = {}
        self._last_used: dict[str, tuple[int, _Section]] = {}  # with its position, by kind

    def offer(self, *, refresh: bool = False) -> str:
        """Unless it only refreshes the session, it restores what an exchange removed for hold."""
        if not refresh:
            for kind, (at, used) in self._last_used.items():
                if at < len(self._sections) and self._sections[at].kind == kind:
                    self._sections[at] = _with_static_codecs(used) if kind == "audio" else used
        return self._write([replace(part, direction="sendrecv") for part in self._sections])

    def answer(self, offer: str) -> str:
        self._sections, self.streams = self._read(offer)
        return self._write(self._sections)

    def accept(self, answer: str) -> None:
        """Takes the answer to our offer. The caller may send with the offer's payload types."""
        streams = self._read(answer)[1]
        for section in self._sections:
            if section.codecs and (stream := streams.get(section.kind)):
                offered = {codec.payload_type: codec.name for codec in section.codecs}
                streams[section.kind] = replace(stream, received=stream.received | offered)
        self.streams = streams

    def _read(self, text: str) -> tuple[list[_Section], dict[str, Stream]]:
        session, *parts = re.split(r"\n(?=m=)", "\n".join(map(str.strip, text.splitlines())))
        if len(text) > MAX_SIZE or len(parts) > MAX_SECTIONS:
            raise Unsupported("the description is too large")
        sections = list[_Section]()
        streams = dict[str, Stream]()
        for part in parts:
            if not (line := re.match(r"m=(\w+) +(\d{1,5})\S* +([\w/-]+) *([!-~]*)", part, re.A)):
                raise Unsupported("a media line is malformed")
            kind, port, protocol, first_format = line.groups()
            section = _Section(kind, protocol, first_format)
            wanted = kind in self._ports and kind not in streams and 0 < int(port) < 65535
            try:
                if wanted and (chosen := self._choose(section, int(port), part, session)):
                    section, streams[kind] = chosen
            except (ValueError, MalformedMessage):
                raise Unsupported("an address or an attribute is malformed") from None
            sections.append(section)
        if "audio" not in streams:
            asks_for_srtp = re.search(r"^m=audio +[1-9]\S* +\S*SAVP", text, re.M)
            if (self._requires_srtp or asks_for_srtp) and not any(map(_crypto, parts)):
                raise Unencrypted("no SRTP key")
            encryption = " over SRTP" if self._requires_srtp else ""
            raise Unsupported(f"no G.711, G.722 or Opus{encryption}")
        return sections, streams

    def _choose(
        self, refused: _Section, port: int, part: str, session: str
    ) -> tuple[_Section, Stream] | None:
        """Chooses the codec and the keys of one section. Returns None to refuse it."""
        kind = refused.kind
        both = f"{part}\n{session}"
        if not re.fullmatch("RTP/S?AVPF?", refused.protocol) or "\na=content:slides" in part:
            return None
        codecs = _usable_codecs(kind, part)
        crypto = _crypto(part)
        codec = next((codec for codec in codecs if codec.name != EVENTS), None)
        if not codec or (not crypto and (self._requires_srtp or "S" in refused.protocol)):
            return None
        host = ipaddress.ip_address(_value(r"c=IN IP[46] ([^\s/%]+)", both))
        if not self._may_send_to(host):
            return None
        direction = _value(f"a=({'|'.join(sdp.DIRECTIONS)})$", both) or "sendrecv"
        events = [event for event in codecs if event.name == EVENTS]
        events.sort(key=lambda event: event.clock != codec.clock)
        control_port = int(_value(r"a=rtcp:(\d+)", part) or 0)
        bitrate = int(_value(r"b=TIAS:(\d+)", both) or 0)
        bitrate = bitrate or 900 * int(_value(r"b=(?:AS|CT):(\d+)", both) or 0)  # less the headers
        stream = Stream(
            host=str(host),
            port=port,
            control_port=control_port if 0 < control_port < 65536 else port + 1,
            codec=codec,
            received={each.payload_type: each.name for each in codecs},
            # RFC 2543 put a call on hold with the address 0.0.0.0.
            listens=direction in ("sendrecv", "recvonly") and not host.is_unspecified,
            bitrate=min(bitrate or MAX_BITRATE, MAX_BITRATE),
            keys=SrtpKeys(crypto[1], self._keys[kind, crypto[1]], crypto[2]) if crypto else None,
        )
        accepted = replace(
            refused,
            codecs=[_as_answered(each) for each in (codec, *events[:1])],
            direction=_REVERSED.get(direction, direction),
            crypto=crypto[:2] if crypto else None,
        )
        return accepted, stream

    def _may_send_to(self, host: ipaddress.IPv4Address | ipaddress.IPv6Address) -> bool:
        if host.version != self._address.version or host.is_multicast or host.is_link_local:
            return False
        return self._address.is_loopback or not host.is_loopback

    def _write(self, sections: Sequence[_Section]) -> str:
        self._last_used |= {s.kind: (at, s) for at, s in enumerate(sections) if s.codecs}
        lines = [line for section in sections for line in self._section_lines(section)]
        self._version += lines != self._lines  # a session refresh must keep its version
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


def _value(pattern: str, text: str) -> str:
    line = re.search(f"^{pattern}", text, re.M | re.A)
    return line[1] if line else ""


def _usable_codecs(kind: str, part: str) -> list[Codec]:
    """Returns the section's codecs that we support, in the caller's order."""
    known = {(codec.name, codec.clock) for codec in _OURS[kind]}
    listed = [c if c.name else _STATIC.get(c.payload_type, c) for c in sdp.parse_codecs(part)]
    return [
        codec
        for codec in listed
        if (codec.name, codec.clock) in known
        # Decoders of the Baseline, Main and High profiles all read the Constrained Baseline.
        and re.fullmatch("((42|4d|64)[0-9a-f]{4})?", codec.parameter("profile-level-id").lower())
        and codec.parameter("packetization-mode") in ("", "0", "1")
    ]


def _with_static_codecs(section: _Section) -> _Section:
    taken = {codec.payload_type for codec in section.codecs}
    codecs = [*section.codecs, *(_STATIC[number] for number in _STATIC if number not in taken)]
    return replace(section, codecs=sorted(codecs, key=lambda codec: codec.name == EVENTS))


def _as_answered(codec: Codec) -> Codec:
    if codec.name != "h264":
        return replace(codec, fmtp="0-15" if codec.name == EVENTS else "", feedback=())
    # The level may exceed the offer's only if both sides allow that (RFC 6184, 8.2.2).
    offered = codec.parameter("profile-level-id") or "42000a"
    level = _LEVEL
    if codec.parameter("level-asymmetry-allowed") != "1":
        level = min(int(offered[4:], 16), _LEVEL)
    fmtp = _H264.format(offered[:4], level, codec.parameter("packetization-mode") or 0)
    if level < _LEVEL:
        fmtp += _LEVEL_LIMITS
    if level < 20:  # from level 2 on, the level's own bitrate is above ours
        fmtp += f";max-br={MAX_BITRATE // 1000}"
    return replace(codec, fmtp=fmtp, feedback=tuple(f for f in _FEEDBACK if f in codec.feedback))


def _crypto(part: str) -> tuple[str, str, str] | None:
    """Returns tag, suite and key of the first line without key identifier or session parameter."""
    pattern = r"^a=crypto:(\d{1,9}) (\w+) inline:([A-Za-z0-9+/]+)=*(?:\|[\d^]+)?$"
    for tag, suite, key in re.findall(pattern, part, re.M | re.A):
        if len(key) % 4 != 1 and len(key) * 3 // 4 == SUITES.get(suite):
            return tag, suite, key + "=" * (-len(key) % 4)
    return None
