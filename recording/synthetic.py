"""Generates encoded test video and audio for synthetic members and tests, with PyAV."""

import io
import math
import subprocess
from array import array
from collections.abc import Iterable, Iterator
from fractions import Fraction
from pathlib import Path
from typing import TypeAlias

import av
from PIL import Image, ImageDraw

from signaling.client.assets import Asset, Frame, write

WIDTH = 320
HEIGHT = 180
FPS = 10
VIDEO_CLOCK = 90_000
AUDIO_CLOCK = 48_000
OPUS_SAMPLES = 960  # 20 ms
KEYFRAME_EVERY = FPS // 2  # a new subscriber's longest wait: assets cannot answer a PLI
FLASH_EVERY = 2.0  # seconds
FLASH_LENGTH = 0.2  # seconds
BEEP_HZ = 1000
HAIR = ("#231c18", "#3a2c24", "#8d8781")
SPOKEN = "Kính thưa các đồng chí, tôi xin phát biểu ý kiến về nội dung này."


Samples: TypeAlias = "array[int]"
Offset = tuple[float, float]  # from the centre of the picture


def portrait(path: Path, name: str, hue: int, seconds: int = 8) -> None:
    """Writes a video loop of a drawn person who sways slightly."""
    angles = (2 * math.pi * n / (seconds * FPS) for n in range(seconds * FPS))
    offsets = ((14 * math.sin(angle), 5 * math.cos(2 * angle)) for angle in angles)
    write(path, _encode_video(list(_sitting(name, hue, offsets)), 90_000))


def movements(name: str, hue: int, moves: Iterable[tuple[Offset, Offset]]) -> Asset:
    """Encodes a clip for each move of a drawn person. Each begins with a keyframe."""
    shares = [n / KEYFRAME_EVERY for n in range(KEYFRAME_EVERY)]
    offsets = (
        (x + (to_x - x) * share, y + (to_y - y) * share)
        for (x, y), (to_x, to_y) in moves
        for share in shares
    )
    return _encode_video(list(_sitting(name, hue, offsets)), 90_000)


def speech(path: Path, text: str = SPOKEN, seconds: int = 8) -> None:
    """Writes an audio loop of `text` spoken by espeak-ng. Raises OSError if it is missing."""
    speech_wav = subprocess.run(
        ["espeak-ng", "-v", "vi", "-s", "150", "--stdout", text],
        check=True,
        capture_output=True,
    ).stdout
    voice(path, speech_wav, seconds)


def voice(path: Path, wav: bytes, seconds: int = 8) -> None:
    """Writes an audio loop made from a WAV file."""
    write(path, _encode_audio(_resample(wav)[: seconds * AUDIO_CLOCK], seconds, 24_000))


def hum(path: Path, seconds: int = 8, pitch: int = 160) -> None:
    """Writes a pulsing tone, which replaces speech where no synthesiser is installed."""
    samples = array("h")
    for n in range(seconds * AUDIO_CLOCK):
        t = n / AUDIO_CLOCK
        syllable = max(0.0, math.sin(2 * math.pi * 3 * t))
        phase = 2 * math.pi * pitch * t
        samples.append(int(4000 * syllable * (math.sin(phase) + math.sin(2 * phase) / 2)))
    write(path, _encode_audio(samples, seconds, 24_000))


def flash_and_beep(video: Path, audio: Path, seconds: int = 10) -> None:
    """Writes test video and audio with a simultaneous flash and beep every two seconds."""
    frames = []
    for n in range(seconds * FPS):
        on = n / FPS % FLASH_EVERY < FLASH_LENGTH
        frames.append(Image.new("RGB", (WIDTH, HEIGHT), "white" if on else "black"))
    write(video, _encode_video(frames, 90_000))
    samples = array("h")
    for n in range(seconds * AUDIO_CLOCK):
        t = n / AUDIO_CLOCK
        on = t % FLASH_EVERY < FLASH_LENGTH
        samples.append(int(12000 * math.sin(2 * math.pi * BEEP_HZ * t)) if on else 0)
    write(audio, _encode_audio(samples, seconds, 32_000))


def _sitting(name: str, hue: int, offsets: Iterable[Offset]) -> Iterator[Image.Image]:
    """Yields the frames of a seated person, drawn at double size to smooth the edges."""
    hair = HAIR[hue % len(HAIR)]
    for sideways, y in offsets:
        image = Image.new("RGB", (2 * WIDTH, 2 * HEIGHT), f"hsl({hue}, 16%, 44%)")
        draw = ImageDraw.Draw(image)
        x = WIDTH + sideways
        if " Thị " in name:  # a common part of women's names
            draw.rounded_rectangle((x - 80, y + 60, x + 80, y + 300), 76, fill=hair)
        draw.rounded_rectangle(
            (x - 150, y + 262, x + 150, y + 460), 80, fill=f"hsl({hue}, 30%, 24%)"
        )
        draw.rounded_rectangle((x - 26, y + 190, x + 26, y + 286), 24, fill="#b57a50")
        draw.ellipse((x - 62, y + 66, x + 62, y + 228), fill="#c98d62")
        draw.chord((x - 68, y + 46, x + 68, y + 182), 180, 360, fill=hair)
        for eye in (x - 24, x + 24):
            draw.ellipse((eye - 5, y + 138, eye + 5, y + 148), fill="#2a211b")
        draw.arc((x - 20, y + 168, x + 20, y + 194), 25, 155, fill="#7c4630", width=5)
        yield image.reduce(2)


def _encode_video(images: list[Image.Image], bit_rate: int) -> Asset:
    context = av.CodecContext.create("libvpx", "w")
    context.width = WIDTH
    context.height = HEIGHT
    context.pix_fmt = "yuv420p"
    context.time_base = Fraction(1, FPS)
    context.framerate = Fraction(FPS)
    context.bit_rate = bit_rate
    context.thread_count = 1  # libvpx's threads spin while they wait, which a busy machine prolongs
    context.options = {
        "deadline": "good",
        "cpu-used": "4",
        "lag-in-frames": "0",
        "auto-alt-ref": "0",
        "g": str(KEYFRAME_EVERY),
        "keyint_min": str(KEYFRAME_EVERY),
        "error-resilient": "1",
    }
    frames = []
    for n, image in enumerate([*images, None]):
        picture = None
        if image is not None:
            picture = _picture(image)
            picture.pts = n
            picture.time_base = Fraction(1, FPS)
        for packet in context.encode(picture):
            time = int(packet.pts or 0) * VIDEO_CLOCK // FPS
            frames.append(Frame(time, packet.is_keyframe, 0, bytes(packet)))
    duration = len(images) * VIDEO_CLOCK // FPS
    return Asset("video", VIDEO_CLOCK, duration, WIDTH, HEIGHT, tuple(frames))


def _picture(image: Image.Image) -> av.VideoFrame:
    planes = image.convert("RGB").tobytes()
    frame = av.VideoFrame(WIDTH, HEIGHT, "rgb24")
    frame.planes[0].update(planes)
    return frame.reformat(format="yuv420p")


def _encode_audio(samples: Samples, seconds: int, bit_rate: int) -> Asset:
    padded_samples = samples + array("h", bytes(2 * (seconds * AUDIO_CLOCK - len(samples))))
    context = av.CodecContext.create("libopus", "w")
    context.sample_rate = AUDIO_CLOCK
    context.layout = "mono"
    context.format = "s16"
    context.bit_rate = bit_rate
    context.options = {"application": "voip", "frame_duration": "20"}
    context.open()
    blocks = [
        padded_samples[at : at + OPUS_SAMPLES] for at in range(0, len(padded_samples), OPUS_SAMPLES)
    ]
    packets: list[bytes] = []
    for n, block in enumerate(blocks):
        frame = av.AudioFrame(format="s16", layout="mono", samples=OPUS_SAMPLES)
        frame.planes[0].update(block.tobytes())
        frame.sample_rate = AUDIO_CLOCK
        frame.pts = n * OPUS_SAMPLES
        packets += [bytes(p) for p in context.encode(frame)]
    packets += [bytes(p) for p in context.encode(None)]
    frames = tuple(
        Frame(n * OPUS_SAMPLES, True, _level(block), data)
        for n, (block, data) in enumerate(zip(blocks, packets, strict=False))
    )
    return Asset("audio", AUDIO_CLOCK, len(blocks) * OPUS_SAMPLES, 0, 0, frames)


def _level(block: Samples) -> int:
    """Returns a block's audio level as RMS in -dBov (RFC 6464)."""
    power = math.sqrt(sum(s * s for s in block) / len(block)) / 32768
    return 127 if power <= 0 else min(127, max(0, round(-20 * math.log10(power))))


def _resample(wav: bytes) -> Samples:
    samples = array("h")
    resampler = av.AudioResampler(format="s16", layout="mono", rate=AUDIO_CLOCK)
    with av.open(io.BytesIO(wav), mode="r", format="wav") as source:
        for frame in source.decode(audio=0):
            for out in resampler.resample(frame):
                samples.frombytes(bytes(out.planes[0])[: out.samples * 2])
    return samples
