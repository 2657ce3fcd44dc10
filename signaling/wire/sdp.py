"""SDP (RFC 8866) as WebRTC clients write it: parsed into sections, written from sections."""

from collections.abc import Iterable, Sized
from dataclasses import dataclass, field, replace

from signaling.errors import MalformedMessage

MAX_SIZE = 512_000  # bytes; a page with a hundred sections needs about half of it
MAX_SECTIONS = 300
# The most lines of one kind in a section. The cost of parsing each grows with those before it.
MAX_LINES = 64
MAX_FEEDBACK = 16  # kinds for one codec; browsers know six
PAYLOAD_TYPES = range(128)  # RFC 3550, section 5.1: seven bits
EXTENSION_IDS = range(1, 256)  # RFC 8285, section 5
# Registered spellings: comparison is case-insensitive, but not every parser knows it.
SPELLING = {"vp8": "VP8", "vp9": "VP9", "h264": "H264", "av1": "AV1"}
SPELLING |= {"g722": "G722", "pcma": "PCMA", "pcmu": "PCMU"}
DIRECTIONS = ("sendrecv", "sendonly", "recvonly", "inactive")
SCTP_PORT = 5000  # of the data channels, at both ends; the default of RFC 8841


@dataclass(frozen=True, slots=True)
class Codec:
    """One payload type of a section; `name` is lower case."""

    payload_type: int
    name: str
    clock: int
    channels: int = 1
    fmtp: str = ""
    feedback: tuple[str, ...] = ()

    def parameter(self, key: str) -> str:
        for item in self.fmtp.split(";"):
            name, _, value = item.strip().partition("=")
            if name.lower() == key:
                return value
        return ""


@dataclass(slots=True)
class Section:
    """One m= section; `stream` and `track` come from a=msid."""

    kind: str
    mid: str
    port: int = 9
    direction: str = "sendrecv"
    codecs: dict[int, Codec] = field(default_factory=dict)
    extensions: dict[int, str] = field(default_factory=dict)
    feedback: list[str] = field(default_factory=list)  # wildcard a=rtcp-fb values, for all codecs
    ufrag: str = ""
    password: str = ""
    fingerprints: list[tuple[str, str]] = field(default_factory=list)
    setup: str = ""
    stream: str = ""
    track: str = ""
    ssrcs: list[int] = field(default_factory=list)
    cname: str = ""
    repairs: dict[int, int] = field(default_factory=dict)
    rids: list[str] = field(default_factory=list)
    rid_direction: str = ""
    sctp_port: int = 0
    bundle_only: bool = False
    candidates: list[str] = field(default_factory=list)


@dataclass(slots=True)
class Description:
    """A whole offer or answer; session-level values are already copied into the sections."""

    sections: list[Section]
    ice_lite: bool = False
    bundle: list[str] = field(default_factory=list)

    def transport(self) -> Section:
        """Returns the first section with ICE and DTLS parameters. Raises MalformedMessage."""
        for section in self.sections:
            if section.ufrag and section.fingerprints:
                return section
        raise MalformedMessage("no transport")


@dataclass(frozen=True, slots=True)
class Transport:
    """Our ICE credentials, DTLS fingerprint and candidates, as written into SDP."""

    ufrag: str
    password: str
    fingerprint: tuple[str, str]
    candidates: tuple[str, ...]

    def section(self, kind: str, mid: str, setup: str) -> Section:
        return Section(
            kind,
            mid,
            ufrag=self.ufrag,
            password=self.password,
            fingerprints=[self.fingerprint],
            setup=setup,
        )


def parse(text: str, bounded: bool = True) -> Description:
    """Parses an SDP offer or answer, with size limits if `bounded`. Raises MalformedMessage."""
    if bounded and len(text) > MAX_SIZE:
        raise MalformedMessage("SDP is too long")
    session = Section("session", "")  # collects the attributes that precede the first m= line
    description = _parse_lines(text, session, bounded)
    # Pion gives no mid to a section that it refuses, which is one with port 0.
    mids = [section.mid for section in description.sections if section.mid or section.port]
    if len(set(mids)) != len(mids) or "" in mids:
        raise MalformedMessage("media sections need distinct mids")
    for section in description.sections:
        _apply_defaults(section, session)
    return description


def _parse_lines(text: str, session: Section, bounded: bool) -> Description:
    current_section = session
    description = Description([])
    try:
        for line in text.splitlines():
            kind, equals, value = line.partition("=")
            if not equals:
                continue
            if kind == "m":
                current_section = _parse_media_line(value)
                description.sections.append(current_section)
                if bounded and len(description.sections) > MAX_SECTIONS:
                    raise MalformedMessage("too many media sections")
            elif kind == "a":
                _parse_attribute(description, current_section, value)
    except (ValueError, IndexError) as error:
        raise MalformedMessage(f"bad SDP line: {error}") from None
    return description


def _apply_defaults(section: Section, session: Section) -> None:
    """Copies session-level values into a section, and its wildcard feedback into each codec."""
    section.ufrag = section.ufrag or session.ufrag
    section.password = section.password or session.password
    section.setup = section.setup or session.setup
    section.fingerprints = section.fingerprints or session.fingerprints
    if section.feedback:
        for number, codec in section.codecs.items():
            feedback = (*section.feedback, *codec.feedback)
            section.codecs[number] = replace(codec, feedback=feedback)


def parse_codecs(section: str) -> list[Codec]:
    """Reads only the codecs of one m= section, which needs no mid. Raises MalformedMessage."""
    prefixes = ("m=", "a=rtpmap:", "a=fmtp:", "a=rtcp-fb:")
    lines = [line for line in section.splitlines() if line.startswith(prefixes)]
    return list(parse("\n".join([*lines, "a=mid:0"])).sections[0].codecs.values())


def _parse_media_line(value: str) -> Section:
    kind, port, _protocol, *formats = value.split()
    section = Section(kind, "", port=int(port.partition("/")[0]))
    if kind in ("audio", "video"):
        for number in formats:
            if int(number) not in PAYLOAD_TYPES:
                raise MalformedMessage("no payload type")
            section.codecs[int(number)] = Codec(int(number), "", 0)
    return section


def _require_few(values: Sized, limit: int = MAX_LINES) -> None:
    if len(values) >= limit:
        raise MalformedMessage("too many lines of one kind in a section")


def _parse_attribute(description: Description, section: Section, value: str) -> None:
    name, _, arguments = value.partition(":")
    match name:
        case "mid":
            section.mid = arguments.strip()
        case "ice-lite":
            description.ice_lite = True
        case "group" if arguments.startswith("BUNDLE"):
            description.bundle = arguments.split()[1:]
        case "ice-ufrag":
            section.ufrag = arguments.strip()
        case "ice-pwd":
            section.password = arguments.strip()
        case "fingerprint":
            _require_few(section.fingerprints)
            algorithm, digest = arguments.split()[:2]
            section.fingerprints = [*section.fingerprints, (algorithm.lower(), digest)]
        case "setup":
            section.setup = arguments.strip()
        case "sctp-port":
            section.sctp_port = int(arguments)
        case "bundle-only":
            section.bundle_only = True
        case "extmap":
            number, uri = arguments.split()[:2]
            extension = int(number.partition("/")[0])
            if extension in EXTENSION_IDS:
                section.extensions[extension] = uri
        case "rtpmap" | "fmtp" | "rtcp-fb":
            _parse_codec_line(section, name, arguments)
        case "msid":
            words = arguments.split()
            section.stream = words[0] if words[0] != "-" else ""
            section.track = words[1] if len(words) > 1 else ""
        case "ssrc":
            _parse_ssrc(section, arguments)
        case "ssrc-group":
            words = arguments.split()
            if words[0] == "FID" and len(words) == 3:
                section.repairs[_uint32(words[2])] = _uint32(words[1])
        case "rid":
            _require_few(section.rids)
            words = arguments.split()
            section.rids.append(words[0])
            section.rid_direction = words[1]
        case "candidate":
            section.candidates.append(arguments)
        case _ if value in DIRECTIONS:
            section.direction = value
        case _:
            pass


def _uint32(text: str) -> int:
    number = int(text)
    if not 0 <= number < 1 << 32:
        raise MalformedMessage("a number does not fit 32 bits")
    return number


def _parse_ssrc(section: Section, arguments: str) -> None:
    number, _, attribute = arguments.partition(" ")
    if _uint32(number) not in section.ssrcs:
        _require_few(section.ssrcs)
        section.ssrcs.append(int(number))
    if attribute.startswith("cname:"):
        section.cname = attribute.removeprefix("cname:")


def _parse_codec_line(section: Section, name: str, arguments: str) -> None:
    number, _, text = arguments.partition(" ")
    if number == "*" and name == "rtcp-fb":
        _require_few(section.feedback, MAX_FEEDBACK)
        section.feedback.append(text.strip())
        return
    codec = section.codecs.get(int(number))
    if codec is None:
        return
    match name:
        case "rtpmap":
            encoding, clock, *channels = text.split("/")
            updated_codec = replace(
                codec,
                name=encoding.strip().lower(),
                clock=_uint32(clock),
                channels=int(channels[0]) if channels else 1,
            )
        case "fmtp":
            updated_codec = replace(codec, fmtp=text.strip())
        case _:
            _require_few(codec.feedback, MAX_FEEDBACK)
            updated_codec = replace(codec, feedback=(*codec.feedback, text.strip()))
    section.codecs[codec.payload_type] = updated_codec


def codec_lines(codec: Codec) -> Iterable[str]:
    suffix = f"/{codec.channels}" if codec.channels > 1 else ""
    name = SPELLING.get(codec.name, codec.name)
    yield f"a=rtpmap:{codec.payload_type} {name}/{codec.clock}{suffix}"
    if codec.fmtp:
        yield f"a=fmtp:{codec.payload_type} {codec.fmtp}"
    for item in codec.feedback:
        yield f"a=rtcp-fb:{codec.payload_type} {item}"


def _media_lines(section: Section) -> Iterable[str]:
    for number, uri in section.extensions.items():
        yield f"a=extmap:{number} {uri}"
    for codec in section.codecs.values():
        yield from codec_lines(codec)
    yield "a=rtcp-mux"
    yield "a=rtcp-rsize"
    yield f"a={section.direction}"
    for rid in section.rids:
        yield f"a=rid:{rid} {section.rid_direction}"
    if section.rids:
        yield f"a=simulcast:{section.rid_direction} {';'.join(section.rids)}"
    if section.stream and section.ssrcs:
        yield f"a=msid:{section.stream} {section.track}"
        for repair_ssrc, media_ssrc in section.repairs.items():
            yield f"a=ssrc-group:FID {media_ssrc} {repair_ssrc}"
        for ssrc in section.ssrcs:
            yield f"a=ssrc:{ssrc} cname:{section.cname}"
            yield f"a=ssrc:{ssrc} msid:{section.stream} {section.track}"


def _section_lines(section: Section) -> Iterable[str]:
    if section.kind == "application":
        yield f"m=application {section.port} UDP/DTLS/SCTP webrtc-datachannel"
    else:
        formats = " ".join(str(number) for number in section.codecs) or "0"
        yield f"m={section.kind} {section.port} UDP/TLS/RTP/SAVPF {formats}"
    yield "c=IN IP4 0.0.0.0"
    if section.mid:
        yield f"a=mid:{section.mid}"
    if section.ufrag:
        yield f"a=ice-ufrag:{section.ufrag}"
        yield f"a=ice-pwd:{section.password}"
    for algorithm, digest in section.fingerprints:
        yield f"a=fingerprint:{algorithm} {digest}"
    if section.setup:
        yield f"a=setup:{section.setup}"
    if section.kind == "application":
        yield f"a=sctp-port:{SCTP_PORT}"
        yield "a=max-message-size:65536"
    else:
        yield from _media_lines(section)


def write(description: Description, session: int, version: int, candidates: Iterable[str]) -> str:
    """Serialises SDP, with the ICE candidates in the first section of the bundle."""
    lines = ["v=0", f"o=- {session} {version} IN IP4 0.0.0.0", "s=-", "t=0 0"]
    if description.ice_lite:
        lines.append("a=ice-lite")
    lines.append("a=group:BUNDLE " + " ".join(description.bundle))
    lines.append("a=msid-semantic: WMS *")
    lines.append("a=extmap-allow-mixed")
    for section in description.sections:
        lines.extend(_section_lines(section))
        if description.bundle and section.mid == description.bundle[0]:
            lines.extend(f"a=candidate:{candidate}" for candidate in candidates)
            lines.append("a=end-of-candidates")
    return "\r\n".join(lines) + "\r\n"
