"""The WebM muxer: writes one track's frames, untranscoded, as a file that browsers can seek."""

import secrets
import struct
from collections.abc import Sequence
from functools import cache

from recording.clusters import Clusters, element_head, from_units, milliseconds
from recording.errors import BadSegment
from recording.journal import RATES, SegmentHead, Unit
from signaling.client.interface import opus

# Element ids (RFC 8794 §11.2, RFC 9559 §5.1).
IDS = {
    "EBML": 0x1A45DFA3, "EBMLVersion": 0x4286, "EBMLReadVersion": 0x42F7,
    "EBMLMaxIDLength": 0x42F2, "EBMLMaxSizeLength": 0x42F3,
    "DocType": 0x4282, "DocTypeVersion": 0x4287, "DocTypeReadVersion": 0x4285,
    "Segment": 0x18538067,
    "SeekHead": 0x114D9B74, "Seek": 0x4DBB, "SeekID": 0x53AB, "SeekPosition": 0x53AC,
    "Info": 0x1549A966, "TimestampScale": 0x2AD7B1, "MuxingApp": 0x4D80, "WritingApp": 0x5741,
    "Duration": 0x4489,
    "Tracks": 0x1654AE6B, "TrackEntry": 0xAE, "TrackNumber": 0xD7, "TrackUID": 0x73C5,
    "FlagLacing": 0x9C, "Language": 0x22B59C, "CodecID": 0x86, "TrackType": 0x83,
    "Video": 0xE0, "PixelWidth": 0xB0, "PixelHeight": 0xBA,
    "Audio": 0xE1, "Channels": 0x9F, "SamplingFrequency": 0xB5, "BitDepth": 0x6264,
    "SeekPreRoll": 0x56BB, "CodecPrivate": 0x63A2,
    "Cluster": 0x1F43B675, "Timestamp": 0xE7,
    "Cues": 0x1C53BB6B, "CuePoint": 0xBB, "CueTime": 0xB3, "CueTrackPositions": 0xB7,
    "CueTrack": 0xF7, "CueClusterPosition": 0xF1,
}  # fmt: skip


def mux(head: SegmentHead, units: Sequence[Unit], last_ticks: int) -> bytes:
    """Muxes frames into a WebM file that starts at 0; the last one lasts `last_ticks`.

    Raises BadSegment if there are no frames, or a picture has no size.
    """
    return wrap(head, from_units(head.kind, units, last_ticks), last_ticks)


def wrap(head: SegmentHead, clusters: Clusters, last_ticks: int) -> bytes:
    """Does the same for frames that are already in clusters."""
    if not clusters.items or clusters.ticks < 0:
        raise BadSegment(f"{head.track}: no frames in order")
    if head.kind == "video" and min(head.width, head.height) <= 0:
        raise BadSegment(f"{head.track}: no picture size")
    duration = struct.pack("!d", milliseconds(head.kind, clusters.ticks + last_ticks))
    info = _ebml(
        Info=_ebml(TimestampScale=10**6, MuxingApp=b"chibo", WritingApp=b"chibo", Duration=duration)
    )
    tracks = _video(head.width, head.height) if head.kind == "video" else _audio(clusters.stereo)
    seek_head = _seek_head(len(info))
    parts: list[bytes | bytearray | memoryview] = [info, tracks]
    at = len(seek_head) + len(info) + len(tracks)
    cues = b""
    for ms, key, blocks in clusters.items:
        if key or not cues:
            position = _ebml(CueTrack=1, CueClusterPosition=at)
            cues += _ebml(CuePoint=_ebml(CueTime=ms, CueTrackPositions=position))
        time = _ebml(Timestamp=ms)
        start = element_head(IDS["Cluster"], len(time) + len(blocks)) + time
        parts += start, blocks
        at += len(start) + len(blocks)
    cues = _ebml(Cues=cues)
    segment = element_head(IDS["Segment"], at + len(cues))
    return b"".join([_file_head(), segment, seek_head[:-8], at.to_bytes(8), *parts, cues])


def last_unit_ticks(head: SegmentHead, units: Sequence[Unit]) -> int:
    """Estimates the duration of a segment's last frame or packet, in RTP ticks."""
    if head.kind == "audio":
        return opus.samples(units[-1].data) or 960
    if len(units) > 1:
        return min(units[-1].ticks - units[-2].ticks, RATES["video"])
    return RATES["video"] // 30


def _ebml(**elements: bytes | int) -> bytes:
    encoded = b""
    for name, value in elements.items():
        body = value.to_bytes(value.bit_length() // 8 + 1) if isinstance(value, int) else value
        encoded += element_head(IDS[name], len(body)) + body
    return encoded


@cache
def _file_head() -> bytes:
    ebml = _ebml(EBMLVersion=1, EBMLReadVersion=1, EBMLMaxIDLength=4, EBMLMaxSizeLength=8)
    return _ebml(EBML=ebml + _ebml(DocType=b"webm", DocTypeVersion=4, DocTypeReadVersion=2))


@cache
def _seek_head(info_size: int) -> bytes:
    """Returns a segment's first element. Its last 8 bytes are left for the position of the cues."""

    def pointing(start: int) -> bytes:
        places = ("Info", start), ("Tracks", start + info_size), ("Cues", 0)
        seeks = (_ebml(SeekID=IDS[name], SeekPosition=at.to_bytes(8)) for name, at in places)
        return _ebml(SeekHead=b"".join(_ebml(Seek=seek) for seek in seeks))

    return pointing(len(pointing(0)))


def _tracks(**codec: bytes | int) -> bytes:
    # The id makes files of equal media differ: the verifier takes equal files for copies.
    uid = 1 << 62 | secrets.randbits(62)
    entry = _ebml(TrackNumber=1, TrackUID=uid, FlagLacing=0, Language=b"und", **codec)
    return _ebml(Tracks=_ebml(TrackEntry=entry))


def _video(width: int, height: int) -> bytes:
    return _tracks(CodecID=b"V_VP8", TrackType=1, Video=_ebml(PixelWidth=width, PixelHeight=height))


def _audio(stereo: bool) -> bytes:
    channels = 1 + stereo
    rate = RATES["audio"]
    return _tracks(
        CodecID=b"A_OPUS",
        SeekPreRoll=80_000_000,
        TrackType=2,
        Audio=_ebml(Channels=channels, SamplingFrequency=struct.pack("!d", rate), BitDepth=32),
        # No pre-skip, because segments begin mid-stream (RFC 7845 §5.1).
        CodecPrivate=struct.pack("<8sBBHIhB", b"OpusHead", 1, channels, 0, rate, 0, 0),
    )


def decodes(head: SegmentHead, keyframe: bytes) -> bool:
    """Returns whether a keyframe decodes to the picture size in the segment's header."""
    import av  # the application imports this module too, and decodes nothing

    context = av.CodecContext.create("vp8", "r")
    context.thread_count = 2  # not one for each core; with one, damage passes unnoticed
    context.options = {"skip_loop_filter": "all"}  # it only smooths
    try:
        frames = context.decode(av.Packet(keyframe))
    except av.FFmpegError:
        return False
    return [(frame.width, frame.height) for frame in frames] == [(head.width, head.height)]
