"""Decodes recorded and late-sent audio to 16-bit mono at 16 kHz, and encodes WAV and WebM."""

import io
import wave
from collections.abc import Iterable, Iterator

import av
from av.container import InputContainer

from recording.errors import BadSegment
from signaling.client.interface import opus

RATE = 16_000
# The one codec allowed in each upload format, so that no other decoder reads a member's file.
DECODERS = {"ogg": "opus", "wav": "adpcm_ima_wav"}
PADDING_MS = 80  # encoders round a length up to whole frames
BIT_RATE = 32_000
MIN_UPLOAD_RATE = 8000  # Hz
MAX_UPLOAD_RATE = 48_000
_BYTES_PER_SAMPLE = 2
_BYTES_PER_MS = _BYTES_PER_SAMPLE * RATE // 1000


def opus_decoder(header: bytes | None = None) -> av.AudioCodecContext:
    """Returns libopus, the only decoder that may read Opus.

    FFmpeg's own turns 60 ms packets with error correction, and some steady tones, into loud noise.
    """
    codec = av.CodecContext.create("libopus", "r")
    codec.extradata = header
    return codec


def _frames(container: InputContainer) -> Iterator[av.AudioFrame]:
    """Decodes a file's first audio stream."""
    stream = container.streams.audio[0]
    codec = stream.codec_context
    if codec is None:
        raise BadSegment("no sound: unknown codec")
    if codec.name == "opus":
        codec = opus_decoder(codec.extradata)
    for packet in container.demux(stream):
        yield from codec.decode(packet)


def has_long_frames(file: bytes) -> bool:
    """Whether a segment has Opus frames of over 20 ms, as a thin line sends. Raises BadSegment."""
    try:
        with av.open(io.BytesIO(file), "r", format="webm") as container:
            packets = (bytes(packet) for packet in container.demux(audio=0) if packet.size)
            return any(opus.frame_samples(packet) > opus.SAMPLES_20_MS for packet in packets)
    except (av.FFmpegError, IndexError, ValueError) as error:
        raise BadSegment(f"no sound: {error}") from error


def decoded(file: bytes) -> bytes:
    """Decodes a segment or another audio file to samples. Raises BadSegment."""
    resampler = av.AudioResampler("s16", "mono", RATE)
    try:
        with av.open(io.BytesIO(file), "r") as container:
            return _samples(resampler, [*_frames(container), None])
    except (av.FFmpegError, IndexError, ValueError) as error:
        raise BadSegment(f"no sound: {error}") from error


def excerpt(segments: Iterable[tuple[int, bytes]], from_ms: int, to_ms: int) -> bytes:
    """Cuts a time range from (start in ms, segment) pairs as a WAV file. Raises BadSegment."""
    parts = []
    for start_ms, file in segments:
        first_byte = max(0, from_ms - start_ms) * _BYTES_PER_MS
        end_byte = (to_ms - start_ms) * _BYTES_PER_MS
        parts.append(decoded(file)[first_byte:end_byte])
    return wav(b"".join(parts))


def wav(samples: bytes) -> bytes:
    """Wraps 16-bit mono samples in a WAV file."""
    file = io.BytesIO()
    with wave.open(file, "wb") as writer:
        writer.setparams(
            (1, _BYTES_PER_SAMPLE, RATE, len(samples) // _BYTES_PER_SAMPLE, "NONE", "")
        )
        writer.writeframes(samples)
    return file.getvalue()


class Decoder:
    """A streaming decoder for one track's Opus packets."""

    def __init__(self) -> None:
        self._codec = opus_decoder()
        self._resampler = av.AudioResampler("s16", "mono", RATE)

    def decode(self, packet: bytes) -> bytes:
        """Decodes one packet to samples; an undecodable packet gives none."""
        try:
            return _samples(self._resampler, self._codec.decode(av.Packet(packet)))
        except av.FFmpegError:
            return b""


def _samples(resampler: av.AudioResampler, frames: Iterable[av.AudioFrame | None]) -> bytes:
    """Resamples frames and joins their samples. A frame of None flushes the resampler."""
    parts = (part for frame in frames for part in resampler.resample(frame))
    return b"".join(bytes(part.planes[0])[: _BYTES_PER_SAMPLE * part.samples] for part in parts)


def read_samples(file: bytes, form: str, duration_ms: int) -> bytes:
    """Decodes an uploaded audio file to exactly `duration_ms` of mono 16-bit samples.

    Raises BadSegment if the file is not of that format and length. Decoding stops at the length.
    """
    expected_bytes = duration_ms * _BYTES_PER_MS
    padding_bytes = PADDING_MS * _BYTES_PER_MS
    resampler = av.AudioResampler("s16", "mono", RATE)
    samples = bytearray()
    options = {"codec_whitelist": DECODERS[form]}
    try:
        with av.open(io.BytesIO(file), "r", format=form, container_options=options) as container:
            for frame in _upload_frames(container, form):
                samples += _samples(resampler, [frame])
                if len(samples) > expected_bytes + padding_bytes:
                    raise BadSegment(f"longer than {duration_ms} ms")
    except (av.FFmpegError, IndexError, ValueError) as error:
        raise BadSegment(f"no sound: {error}") from error
    if len(samples) < expected_bytes - padding_bytes:
        raise BadSegment(f"shorter than {duration_ms} ms")
    return bytes(samples[:expected_bytes].ljust(expected_bytes, b"\0"))


def _upload_frames(container: InputContainer, form: str) -> Iterator[av.AudioFrame]:
    """Decodes an upload. Raises BadSegment unless it is one mono stream of the allowed codec."""
    codec = container.streams.audio[0].codec_context  # None if no decoder is known
    if len(container.streams) > 1 or getattr(codec, "name", "") != DECODERS[form]:
        raise BadSegment(f"not one stream of {DECODERS[form]}")
    if codec.layout.nb_channels != 1 or not MIN_UPLOAD_RATE <= codec.sample_rate <= MAX_UPLOAD_RATE:
        raise BadSegment("not mono at 8 to 48 kHz")
    return _frames(container)


def to_webm(samples: bytes, silenced: Iterable[tuple[int, int]] = ()) -> bytes:
    """Encodes samples as Opus in WebM, muting the `silenced` spans (ms from the start).

    The bytes are the same on every call, because players ask for ranges of them.
    """
    sound = bytearray(samples)
    for from_ms, to_ms in silenced:
        part = slice(from_ms * _BYTES_PER_MS, to_ms * _BYTES_PER_MS)
        sound[part] = bytes(len(sound[part]))
    frame = av.AudioFrame(format="s16", layout="mono", samples=len(sound) // _BYTES_PER_SAMPLE)
    frame.sample_rate = RATE
    frame.pts = 0
    frame.planes[0].update(bytes(sound).ljust(frame.planes[0].buffer_size, b"\0"))
    sink = io.BytesIO()
    with av.open(sink, "w", format="webm", container_options={"fflags": "+bitexact"}) as container:
        stream = container.add_stream("libopus", RATE, {"compression_level": "3"}, layout="mono")
        stream.bit_rate = BIT_RATE
        container.mux([*stream.encode(frame), *stream.encode(None)])
    return sink.getvalue()
