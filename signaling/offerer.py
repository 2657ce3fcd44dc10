"""The server's SDP offers to clients with a separate peer connection for receiving. Pure."""

from dataclasses import dataclass, field, replace

from signaling.negotiation import DOWN_FEEDBACK, LAYERED, Bound, Sent, name_section, red_of, rtx_of
from signaling.wire import rtp, sdp

OFFERED = {
    "opus": sdp.Codec(
        111, "opus", 48000, 2, "minptime=10;useinbandfec=1", ("transport-cc", "nack")
    ),
    "vp8": sdp.Codec(96, "vp8", 90000, 1, "", DOWN_FEEDBACK),
    "h264": sdp.Codec(102, "h264", 90000, 1, "", DOWN_FEEDBACK),
    "vp9": sdp.Codec(98, "vp9", 90000, 1, "", DOWN_FEEDBACK),
    "av1": sdp.Codec(45, "av1", 90000, 1, "", DOWN_FEEDBACK),
}
RED = sdp.Codec(63, "red", 48000, 2, "111/111")
OFFERED_EXTENSIONS = {
    "audio": {
        1: rtp.AUDIO_LEVEL,
        2: rtp.ABS_SEND_TIME,
        3: rtp.TRANSPORT_CC,
        5: rtp.ABS_CAPTURE_TIME,
    },
    "video": {
        2: rtp.ABS_SEND_TIME,
        3: rtp.TRANSPORT_CC,
        5: rtp.ABS_CAPTURE_TIME,
        6: rtp.PLAYOUT_DELAY,
    },
}
DEPENDENCY_ID = 8


@dataclass(slots=True)
class _Slot:
    """A reusable SDP media section; after losing its track it is offered inactive once."""

    mid: str
    kind: str
    sent: Sent | None = None
    released: bool = False


@dataclass(frozen=True, slots=True)
class Offer:
    text: str
    tracks_by_mid: dict[str, str]


@dataclass(slots=True)
class Offerer:
    """Makes the server's offers on a subscribing transport, one at a time."""

    session: int
    version: int = 0
    outstanding: bool = False
    dirty: bool = True
    _slots: list[_Slot] = field(default_factory=list)
    _waiting: dict[str, Sent] = field(default_factory=dict)

    def add(self, sent: Sent) -> None:
        self._waiting[sent.track_sid] = sent
        self.dirty = True

    def remove(self, track_sid: str) -> None:
        if self._waiting.pop(track_sid, None) is not None:
            return
        for slot in self._slots:
            if slot.sent is not None and slot.sent.track_sid == track_sid:
                slot.sent = None
                slot.released = True
                self.dirty = True

    def offer(self, local: sdp.Transport) -> Offer:
        """Builds the next SDP offer: a data section first, then one section per track."""
        for track in self._waiting.values():
            slot = self._free_slot(track.kind)
            if slot is None:
                self._slots.append(_Slot(str(len(self._slots) + 1), track.kind, track))
            else:
                # The receiver keeps the id of the section's first track, which LiveKit's clients
                # believe unless the stream names another.
                publisher = track.stream.partition("|")[0]
                slot.sent = replace(track, stream=f"{publisher}|{track.track_sid}")
        self._waiting.clear()
        self.version += 1
        self.outstanding = True
        self.dirty = False
        sections = [local.section("application", "0", "actpass")]
        sections += [self._media_section(slot, local) for slot in self._slots]
        description = sdp.Description(
            sections, ice_lite=True, bundle=[section.mid for section in sections]
        )
        return Offer(
            sdp.write(description, self.session, self.version, local.candidates),
            {slot.mid: slot.sent.track_sid for slot in self._slots if slot.sent is not None},
        )

    def _free_slot(self, kind: str) -> _Slot | None:
        for slot in self._slots:
            if slot.kind == kind and slot.sent is None and not slot.released:
                return slot
        return None

    def _media_section(self, slot: _Slot, local: sdp.Transport) -> sdp.Section:
        section = local.section(slot.kind, slot.mid, "actpass")
        section.direction = "inactive"
        track = slot.sent
        default_codec = "opus" if slot.kind == "audio" else "vp8"
        name = track.codec if track is not None else default_codec
        codec = OFFERED[name]
        if track is not None:
            section.direction = "sendonly"
            codec = replace(codec, fmtp=codec.fmtp or track.fmtp)
            name_section(section, track, bool(track.rtx_ssrc))
        if track is not None and track.red == codec.payload_type:
            section.codecs[RED.payload_type] = RED
        section.codecs[codec.payload_type] = codec
        if track is not None and track.rtx_ssrc:
            rtx_type = codec.payload_type + 1
            section.codecs[rtx_type] = sdp.Codec(
                rtx_type, "rtx", codec.clock, 1, f"apt={codec.payload_type}"
            )
        section.extensions = dict(OFFERED_EXTENSIONS[slot.kind])
        if name in LAYERED:
            section.extensions[DEPENDENCY_ID] = rtp.DEPENDENCY
        return section

    def answered(self, answer: sdp.Description) -> tuple[list[Bound], list[str]]:
        """Applies the client's answer; returns the accepted and the unsupported tracks."""
        self.outstanding = False
        by_mid = {section.mid: section for section in answer.sections}
        bindings: list[Bound] = []
        unsupported_sids: list[str] = []
        for slot in self._slots:
            section = by_mid.get(slot.mid)
            if slot.sent is None:
                slot.released = False
                continue
            binding = _binding_of(slot.sent, section)
            if binding is None:
                unsupported_sids.append(slot.sent.track_sid)
            else:
                bindings.append(binding)
        return bindings, unsupported_sids


def _binding_of(track: Sent, section: sdp.Section | None) -> Bound | None:
    """Returns what a section of the answer negotiates for a track; None if it rejects the track."""
    if section is None or not section.port or section.direction == "inactive":
        return None
    codec = next((codec for codec in section.codecs.values() if codec.name == track.codec), None)
    if codec is None:
        return None
    red = red_of(section, codec.payload_type) if track.red else None
    rtx = rtx_of(section, codec.payload_type) if track.rtx_ssrc else None
    return Bound(
        track.track_sid,
        red.payload_type if red is not None else codec.payload_type,
        {uri: number for number, uri in section.extensions.items()},
        red is not None,
        rtx.payload_type if rtx is not None else None,
    )
