"""SDP answers to the client's offers: which section carries which track and codec.

They are for the client's only peer connection or, if it has two, for the publishing one.
The module does no I/O. `name_section` changes the section that it is given.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace

from signaling.wire import rtp, sdp

# The video orientation extension is left out: a sender that may use it no longer rotates the video
# itself, and Firefox and recordings would show an iPhone's video on its side.
UP_EXTENSIONS = (
    rtp.MID,
    rtp.RID,
    rtp.REPAIRED_RID,
    rtp.AUDIO_LEVEL,
    rtp.TRANSPORT_CC,
    rtp.ABS_CAPTURE_TIME,
)
# Stream ids are never sent downwards, but a browser whose sections have lost them in an answer
# leaves them out of its next offers, and can then publish no simulcast.
DOWN_EXTENSIONS = (
    rtp.MID,
    rtp.RID,
    rtp.REPAIRED_RID,
    rtp.AUDIO_LEVEL,
    rtp.TRANSPORT_CC,
    rtp.ABS_SEND_TIME,
    rtp.ABS_CAPTURE_TIME,
    rtp.PLAYOUT_DELAY,
)
LAYERED = ("vp9", "av1")  # codecs whose receivers need the dependency descriptor
UP_FEEDBACK = ("transport-cc", "nack", "nack pli", "ccm fir")
# Browsers use NACK for audio too, both ways, if the other side declares it; they never offer it.
AUDIO_FEEDBACK = ("nack",)
DOWN_FEEDBACK = ("transport-cc", "goog-remb", "nack", "nack pli", "ccm fir")


@dataclass(frozen=True, slots=True)
class Published:
    """A track that the client may send, with the codec options for our SDP answer.

    `track_sid` is empty for a section whose `add_track` has not arrived yet.
    """

    track_sid: str
    codec: str
    dtx: bool = True
    stereo: bool = False
    red: bool = False


@dataclass(frozen=True, slots=True)
class Sent:
    """A track we send: `stream` and `track_sid` become its msid.

    `red` is the payload type of the data inside its redundant packets; 0: it has none.
    `rtx_ssrc` is for retransmissions (RFC 4588) where the client takes them; 0 for none.
    """

    track_sid: str
    kind: str
    codec: str
    fmtp: str
    ssrc: int
    stream: str
    cname: str
    red: int = 0
    rtx_ssrc: int = 0


@dataclass(frozen=True, slots=True)
class Received:
    """A negotiated SDP section in which the client sends; `cid` is its own id for the track."""

    mid: str
    track_sid: str
    cid: str
    kind: str
    codec: sdp.Codec
    rtx: int | None
    ssrcs: tuple[int, ...]
    repairs: dict[int, int]
    rids: tuple[str, ...]
    red: int | None = None


@dataclass(frozen=True, slots=True)
class Bound:
    """An outgoing track with its negotiated payload types and header extension ids."""

    track_sid: str
    payload_type: int
    extensions: dict[str, int]
    redundant: bool = False
    rtx: int | None = None


@dataclass(frozen=True, slots=True)
class Answer:
    """Our SDP answer to a client's offer, with the tracks that it negotiates."""

    text: str
    tracks_by_mid: dict[str, str]
    received: tuple[Received, ...]
    bound: tuple[Bound, ...]
    unsupported: tuple[str, ...]
    extensions: dict[str, int]


Resolve = Callable[[str, str, str], Published | None]


CONSTRAINED_BASELINE = (
    "constrained baseline"  # what every decoder of H.264 takes, whatever else it knows
)
H264_PROFILES = (  # profile_idc, which constraint flags count, and their values (RFC 6184 §8.1)
    (0x42, 0x4F, 0x40, CONSTRAINED_BASELINE),
    (0x4D, 0x8F, 0x80, CONSTRAINED_BASELINE),
    (0x58, 0xCF, 0xC0, CONSTRAINED_BASELINE),
    (0x42, 0x4F, 0x00, "baseline"),
    (0x58, 0xCF, 0x80, "baseline"),
    (0x4D, 0xAF, 0x00, "main"),
    (0x64, 0xFF, 0x00, "high"),
    (0x64, 0xFF, 0x0C, "constrained high"),
)


def h264_profile(codec: sdp.Codec) -> str:
    """Returns the name of a codec's H.264 profile, or its hex id if it is unknown."""
    text = codec.parameter("profile-level-id").lower() or "42e01f"  # as browsers take it
    try:
        number, flags = bytes.fromhex(text)[:2]
    except ValueError:
        return text
    return next(
        (name for n, mask, v, name in H264_PROFILES if (n, v) == (number, flags & mask)), text
    )


def matches(codec: sdp.Codec, name: str, fmtp: str) -> bool:
    """Whether a receiver's payload type can take a stream made with `fmtp`."""
    if codec.name != name:
        return False
    stream_codec = sdp.Codec(0, name, 0, 1, fmtp)
    match name:
        case "h264":
            mode = codec.parameter("packetization-mode")
            profile = h264_profile(stream_codec)
            is_same_mode = (mode or "0") == (stream_codec.parameter("packetization-mode") or "0")
            return is_same_mode and profile in (h264_profile(codec), CONSTRAINED_BASELINE)
        case "vp9":
            return (codec.parameter("profile-id") or "0") == (
                stream_codec.parameter("profile-id") or "0"
            )
        case _:
            return True


def rtx_of(section: sdp.Section, payload_type: int) -> sdp.Codec | None:
    for codec in section.codecs.values():
        if codec.name == "rtx" and codec.parameter("apt") == str(payload_type):
            return codec
    return None


def red_of(section: sdp.Section, payload_type: int) -> sdp.Codec | None:
    """Returns the section's RED codec (RFC 2198) that wraps only this payload type, if any."""
    for codec in section.codecs.values():
        if codec.name == "red" and set(codec.fmtp.split("/")) == {str(payload_type)}:
            return codec
    return None


def _filter_feedback(codec: sdp.Codec, supported: Iterable[str]) -> sdp.Codec:
    return replace(codec, feedback=tuple(item for item in codec.feedback if item in supported))


def with_audio_nack(codec: sdp.Codec) -> sdp.Codec:
    """Adds NACK to Opus, as LiveKit does."""
    missing_feedback = tuple(item for item in AUDIO_FEEDBACK if item not in codec.feedback)
    return (
        replace(codec, feedback=codec.feedback + missing_feedback)
        if codec.name == "opus"
        else codec
    )


def _filter_extensions(section: sdp.Section, codec: str, uris: Iterable[str]) -> dict[int, str]:
    supported_uris = {*uris, rtp.DEPENDENCY} if codec in LAYERED else set(uris)
    return {number: uri for number, uri in section.extensions.items() if uri in supported_uris}


def _receive_if_published(
    section: sdp.Section, reply: sdp.Section, resolve: Resolve
) -> Received | None:
    """Accepts a section in which the client sends a track that it has published."""
    if section.direction not in ("sendonly", "sendrecv"):
        return None
    publication = resolve(section.kind, section.mid, section.track)
    return _receive(section, reply, publication) if publication else None


def _ensure_codec(section: sdp.Section, reply: sdp.Section) -> None:
    """Gives the reply to an unused section the first codec offered, as an m= line needs one."""
    if reply.codecs:
        return
    first_codec = next(iter(section.codecs.values()))
    reply.codecs = {first_codec.payload_type: _filter_feedback(first_codec, ())}
    supported_uris = {*UP_EXTENSIONS, *DOWN_EXTENSIONS}
    reply.extensions = _filter_extensions(section, first_codec.name, supported_uris)


class Answerer:
    """Answers a client's offers over the life of one transport."""

    def __init__(self, session: int) -> None:
        self._session = session
        self._version = 0
        self._tracks_by_mid: dict[str, Sent] = {}
        self._waiting_tracks: dict[str, Sent] = {}
        self._released_mids: set[str] = set()
        self._just_released_mids: set[str] = set()  # by the last answer
        self._requested_counts = {"audio": 0, "video": 0}
        self._free_counts = {"audio": 0, "video": 0}
        self._known_mids: set[str] = set()
        self._is_offer_expected = True  # the client's first offer comes unasked

    def add(self, sent: Sent) -> None:
        self._waiting_tracks[sent.track_sid] = sent

    def remove(self, track_sid: str) -> bool:
        """Stops sending a track. Returns whether a new offer is needed to tell the client."""
        if self._waiting_tracks.pop(track_sid, None) is not None:
            return False
        for mid, sent in list(self._tracks_by_mid.items()):
            if sent.track_sid == track_sid:
                del self._tracks_by_mid[mid]
                self._released_mids.add(mid)
                return True
        return False

    def repeat_releases(self) -> None:
        """Keeps the sections that the last answer emptied empty once more, in case it was lost.

        A browser announces no new track in a section whose direction and stream stay the same.
        """
        self._released_mids |= self._just_released_mids

    def requirement(self) -> tuple[int, int] | None:
        """Returns how many more (audio, video) sections to ask the client for, or None.

        (0, 0) asks only for a new offer. Sections that were already requested are counted, so that
        an offer in transit does not cause too many.
        """
        if not self._known_mids:
            return None
        counts = []
        for kind in ("audio", "video"):
            waiting_count = sum(sent.kind == kind for sent in self._waiting_tracks.values())
            missing_count = max(
                0, waiting_count - self._free_counts[kind] - self._requested_counts[kind]
            )
            self._requested_counts[kind] += missing_count
            counts.append(missing_count)
        has_changes = bool(self._waiting_tracks or self._released_mids)
        if not any(counts) and (self._is_offer_expected or not has_changes):
            return None
        self._is_offer_expected = True
        return counts[0], counts[1]

    def answer(self, offer: sdp.Description, resolve: Resolve, local: sdp.Transport) -> Answer:
        """Answers an offer. `resolve(kind, mid, msid track id)` names a sending section's track."""
        self._version += 1
        self._free_counts = {"audio": 0, "video": 0}
        self._is_offer_expected = False
        self._just_released_mids = set(self._released_mids)
        sections: list[sdp.Section] = []
        incoming_tracks: list[Received] = []
        bindings: list[Bound] = []
        unsupported_sids: list[str] = []
        extensions: dict[str, int] = {}
        for section in offer.sections:
            reply = self._reply(section, local)
            if not reply.port:
                self._requeue_track(section.mid)
            elif section.kind in ("audio", "video"):
                incoming = _receive_if_published(section, reply, resolve)
                if incoming is not None:
                    incoming_tracks.append(incoming)
                    extensions |= {uri: number for number, uri in reply.extensions.items()}
                elif section.direction == "recvonly":
                    self._count_as_delivered(section)
                    self._assign_track(section, reply, bindings, unsupported_sids)
                    self._free_counts[section.kind] += section.mid not in self._tracks_by_mid
                self._released_mids.discard(section.mid)
                _ensure_codec(section, reply)
            self._known_mids.add(section.mid)
            sections.append(reply)
        description = sdp.Description(
            sections, ice_lite=True, bundle=[s.mid for s in sections if s.port]
        )
        return Answer(
            sdp.write(description, self._session, self._version, local.candidates),
            {mid: sent.track_sid for mid, sent in self._tracks_by_mid.items()},
            tuple(incoming_tracks),
            tuple(bindings),
            tuple(unsupported_sids),
            extensions,
        )

    def _count_as_delivered(self, section: sdp.Section) -> None:
        """Deducts a new receive-only section from the number that the client was asked for."""
        if section.mid not in self._known_mids:
            self._requested_counts[section.kind] = max(0, self._requested_counts[section.kind] - 1)

    def _requeue_track(self, mid: str) -> None:
        """Requeues an outgoing track whose SDP media section the client has stopped."""
        self._released_mids.discard(mid)
        sent = self._tracks_by_mid.pop(mid, None)
        if sent is not None:
            self._waiting_tracks[sent.track_sid] = sent

    def _reply(self, section: sdp.Section, local: sdp.Transport) -> sdp.Section:
        is_rejected = (section.port == 0 and not section.bundle_only) or (
            section.kind not in ("audio", "video", "application")
            or (section.kind != "application" and not section.codecs)
        )
        # As the DTLS client we begin at the first check, half a round trip before the other end
        # may, and have our keys one round trip earlier.
        setup = "passive" if section.setup == "active" else "active"
        reply = local.section(section.kind, section.mid, setup)
        reply.port = 0 if is_rejected else 9
        reply.direction = "inactive"
        return reply

    def _assign_track(
        self,
        section: sdp.Section,
        reply: sdp.Section,
        bound: list[Bound],
        unsupported: list[str],
    ) -> None:
        """Assigns an outgoing track and its codec to a client's receive-only SDP section."""
        mid = section.mid
        sent = self._tracks_by_mid.get(mid)
        if sent is None and mid not in self._released_mids:
            sent = next((s for s in self._waiting_tracks.values() if s.kind == section.kind), None)
            if sent is not None:
                del self._waiting_tracks[sent.track_sid]
        if sent is None:
            return
        codec = next(
            (c for c in section.codecs.values() if matches(c, sent.codec, sent.fmtp)), None
        )
        if codec is None:
            self._tracks_by_mid.pop(mid, None)
            unsupported.append(sent.track_sid)
            return
        self._tracks_by_mid[mid] = sent
        reply.direction = "sendonly"
        # Redundant packets are passed on as they are, with the publisher's number inside.
        red = red_of(section, codec.payload_type) if sent.red == codec.payload_type else None
        reply.codecs = {red.payload_type: _filter_feedback(red, ())} if red is not None else {}
        reply.codecs[codec.payload_type] = with_audio_nack(_filter_feedback(codec, DOWN_FEEDBACK))
        reply.extensions = _filter_extensions(section, sent.codec, DOWN_EXTENSIONS)
        rtx = rtx_of(section, codec.payload_type) if sent.rtx_ssrc else None
        if rtx is not None:
            reply.codecs[rtx.payload_type] = _filter_feedback(rtx, ())
        name_section(reply, sent, rtx is not None)
        bound.append(
            Bound(
                sent.track_sid,
                red.payload_type if red is not None else codec.payload_type,
                {uri: number for number, uri in reply.extensions.items()},
                red is not None,
                rtx.payload_type if rtx is not None else None,
            )
        )


def name_section(section: sdp.Section, sent: Sent, with_rtx: bool) -> None:
    section.stream = sent.stream
    section.track = sent.track_sid
    section.ssrcs = [sent.ssrc]
    section.cname = sent.cname
    if with_rtx:
        section.ssrcs.append(sent.rtx_ssrc)
        section.repairs = {sent.rtx_ssrc: sent.ssrc}


def _receive(section: sdp.Section, reply: sdp.Section, published: Published) -> Received | None:
    """Answers an SDP section in which the client sends, choosing one codec for its track."""
    fitting = [codec for codec in section.codecs.values() if codec.name == published.codec]
    if published.codec == "h264":
        fitting.sort(
            key=lambda codec: (
                codec.parameter("packetization-mode") != "1",
                h264_profile(codec) != CONSTRAINED_BASELINE,
            )
        )
    if not fitting:
        return None
    codec = _filter_feedback(fitting[0], UP_FEEDBACK)
    if codec.name == "opus":
        codec = with_audio_nack(replace(codec, fmtp=_opus(codec.fmtp, published)))
    rtx = rtx_of(section, codec.payload_type)
    reply.direction = "recvonly"
    red = red_of(section, codec.payload_type) if published.red else None
    # The first one is what the client sends.
    reply.codecs = {red.payload_type: _filter_feedback(red, ())} if red is not None else {}
    reply.codecs[codec.payload_type] = codec
    if rtx is not None:
        reply.codecs[rtx.payload_type] = _filter_feedback(rtx, ())
    reply.extensions = _filter_extensions(section, codec.name, UP_EXTENSIONS)
    rids = section.rids if section.rid_direction == "send" else []
    if rids:
        reply.rids = rids
        reply.rid_direction = "recv"
    return Received(
        section.mid,
        published.track_sid,
        section.track,
        section.kind,
        fitting[0],
        rtx.payload_type if rtx else None,
        () if rids else tuple(section.ssrcs),
        dict(section.repairs),
        tuple(rids),
        red.payload_type if red is not None else None,
    )


def _opus(fmtp: str, published: Published) -> str:
    """Asks the sender for silence suppression and stereo, which only the receiver can ask for."""
    offered_items = [item.strip() for item in fmtp.split(";") if item.strip()]
    # `stereo` in an offer says what the client can play. Echoed, it makes a microphone stereo.
    items = [item for item in offered_items if not item.startswith(("stereo=", "sprop-stereo="))]
    if published.dtx and not any(item.startswith("usedtx=") for item in items):
        items.append("usedtx=1")
    if published.stereo:
        items += ["stereo=1", "sprop-stereo=1"]
    return ";".join(items)
