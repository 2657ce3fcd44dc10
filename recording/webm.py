"""The WebM muxer: writes one track's frames, untranscoded, as a file that browsers can seek."""

import io
from collections.abc import Sequence
from dataclasses import replace
from fractions import Fraction
from functools import cache

import av

from recording.errors import BadSegment
from recording.journal import SegmentHead, Unit
from signaling.client.interface import opus

RATES = {"audio": 48_000, "video": 90_000}


def mux(head: SegmentHead, units: Sequence[Unit], last_ticks: int) -> bytes:
    """Muxes frames into a WebM file that starts at 0; the last one lasts `last_ticks`.

    Raises BadSegment if there are no frames or the muxer fails.
    """
    if not units:
        raise BadSegment(f"{head.track}: no frames")
    sink = io.BytesIO()
    try:
        with av.open(sink, "w", format="webm") as out:
            if head.kind == "video":
                stream = out.add_mux_stream("vp8", width=head.width, height=head.height)
                _write(out, stream, head, units, last_ticks)
            else:
                with av.open(io.BytesIO(_opus_template(_channels(units))), "r") as template:
                    stream = out.add_stream_from_template(template.streams.audio[0])
                    _write(out, stream, head, *_without_pauses(units, last_ticks))
    except av.FFmpegError as error:
        raise BadSegment(f"{head.track}: {error}") from error
    return sink.getvalue()


def last_unit_ticks(head: SegmentHead, units: Sequence[Unit]) -> int:
    """Estimates the duration of a segment's last frame or packet, in RTP ticks."""
    if head.kind == "audio":
        return opus.samples(units[-1].data) or 960
    if len(units) > 1:
        return min(units[-1].ticks - units[-2].ticks, RATES["video"])
    return RATES["video"] // 30


def _without_pauses(units: Sequence[Unit], last_ticks: int) -> tuple[list[Unit], int]:
    """Fills pauses with empty packets. Silence suppression (DTX) and loss leave packets out, and
    players join what they decode end to end, so the audio would run ahead of the video."""
    filled: list[Unit] = []
    heard = units[0].ticks  # end of the audio so far
    ends = [unit.ticks for unit in units[1:]] + [units[-1].ticks + last_ticks]
    for unit, end in zip(units, ends, strict=True):
        filled.append(unit)
        heard += opus.samples(unit.data) or 0
        while (empty := opus.concealed(unit.data, end - heard)) is not None:
            filled.append(replace(unit, ticks=heard, data=empty))
            heard += opus.samples(empty) or 0
    return filled, units[-1].ticks + last_ticks - filled[-1].ticks


def _write(
    out: av.container.OutputContainer,
    stream: av.stream.Stream,
    head: SegmentHead,
    units: Sequence[Unit],
    last_ticks: int,
) -> None:
    base = Fraction(1, RATES[head.kind])
    start = units[0].ticks
    for n, unit in enumerate(units):
        # Safari drops shorter audio packets, which would leave a hole in every pause.
        packet = av.Packet(
            opus.at_least_two_bytes(unit.data) if head.kind == "audio" else unit.data
        )
        packet.stream = stream
        packet.time_base = base
        packet.pts = packet.dts = unit.ticks - start
        following = units[n + 1].ticks - unit.ticks if n + 1 < len(units) else last_ticks
        packet.duration = following
        packet.is_keyframe = unit.key
        out.mux(packet)


def _channels(units: Sequence[Unit]) -> int:
    return 2 if any(opus.is_stereo(unit.data) for unit in units) else 1


@cache
def _opus_template(channels: int) -> bytes:
    """Returns a tiny WebM whose Opus header has no pre-skip, as segments begin mid-stream."""
    layout = "mono" if channels == 1 else "stereo"
    sink = io.BytesIO()
    with av.open(sink, "w", format="webm") as out:
        stream = out.add_stream("libopus", rate=RATES["audio"], layout=layout)
        silence = av.AudioFrame(format="s16", layout=layout, samples=960)
        silence.sample_rate, silence.pts = RATES["audio"], 0
        for plane in silence.planes:
            plane.update(bytes(plane.buffer_size))
        for packet in [*stream.encode(silence), *stream.encode(None)]:
            out.mux(packet)
    data = bytearray(sink.getvalue())
    pre_skip = data.index(b"OpusHead") + 10  # RFC 7845 §5.1
    data[pre_skip : pre_skip + 2] = b"\0\0"
    delay = data.index(b"\x56\xaa")  # the element CodecDelay
    length = data[delay + 2] & 0x7F
    data[delay + 3 : delay + 3 + length] = bytes(length)
    return bytes(data)


def decodes(head: SegmentHead, keyframe: bytes) -> bool:
    """Returns whether a keyframe decodes to the picture size in the segment's header."""
    context = av.CodecContext.create("vp8", "r")
    context.thread_count = 2  # not one for each core; with one, damage passes unnoticed
    context.options = {"skip_loop_filter": "all"}  # it only smooths
    try:
        frames = context.decode(av.Packet(keyframe))
    except av.FFmpegError:
        return False
    return [(frame.width, frame.height) for frame in frames] == [(head.width, head.height)]
