"""Generates encoded test video and audio for synthetic members and tests, with PyAV."""

import io
import math
import subprocess
from array import array
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from fractions import Fraction
from pathlib import Path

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
SKIN = "#d29565"
SHADED_SKIN = "#bb7f50"
LIPS = "#7c3428"
SPOKEN = "Kính thưa các đồng chí, tôi xin phát biểu ý kiến về nội dung này."


type Samples = "array[int]"
Offset = tuple[float, float]  # from the centre of the picture


@dataclass(frozen=True, slots=True)
class Figure:
    """The looks of a drawn person."""

    has_long_hair: bool
    hue: int  # of the wall behind them
    hair: str
    shirt: str


def is_womans_name(name: str) -> bool:
    return " Thị " in name


def figure_of(name: str, hue: int) -> Figure:
    return Figure(is_womans_name(name), hue, HAIR[hue % len(HAIR)], f"hsl({hue}, 30%, 24%)")


def portrait(path: Path, name: str, hue: int, seconds: int = 8) -> None:
    """Writes a video loop of a drawn person who sways slightly."""
    figure = figure_of(name, hue)
    angles = (2 * math.pi * n / (seconds * FPS) for n in range(seconds * FPS))
    offsets = ((14 * math.sin(angle), 5 * math.cos(2 * angle)) for angle in angles)
    write(path, _encode_video([sitting(figure, offset) for offset in offsets], 90_000))


def movements(figure: Figure, moves: Iterable[tuple[Offset, Offset]]) -> Asset:
    """Encodes a clip for each move of a drawn person. Each begins with a keyframe."""
    shares = [n / KEYFRAME_EVERY for n in range(KEYFRAME_EVERY)]
    offsets = (
        (x + (to_x - x) * share, y + (to_y - y) * share)
        for (x, y), (to_x, to_y) in moves
        for share in shares
    )
    return _encode_video([sitting(figure, offset) for offset in offsets], 90_000)


def stills(figure: Figure, postures: Iterable[tuple[Offset, float]]) -> Asset:
    """Encodes a keyframe of a drawn person for each position and opening of the mouth."""
    images = [sitting(figure, offset, mouth) for offset, mouth in postures]
    return _encode_video(images, 200_000, keyframe_every=1)


def utterance(text: str, espeak_options: Sequence[str]) -> Asset:
    """Encodes `text`, spoken once by espeak-ng, at a low bit rate."""
    samples = _resample(_espeak(text, ["-z", *espeak_options]))  # -z: no pause at the end
    return _encode_audio(samples, len(samples) / AUDIO_CLOCK, 14_000)


def speech(path: Path, text: str = SPOKEN, seconds: int = 8) -> None:
    """Writes an audio loop of `text` spoken by espeak-ng. Raises OSError if it is missing."""
    voice(path, _espeak(text, ["-v", "vi", "-s", "150"]), seconds)


def _espeak(text: str, options: Sequence[str]) -> bytes:
    command = ["espeak-ng", *options, "--stdout", text]
    return subprocess.run(command, check=True, capture_output=True).stdout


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


def sitting(figure: Figure, offset: Offset, mouth: float = 0.0) -> Image.Image:
    """Draws a seated person, whose mouth is shut at 0 and wide open at 1."""
    # The picture is drawn at double size, to smooth the edges.
    image = Image.new("RGB", (2 * WIDTH, 2 * HEIGHT), f"hsl({figure.hue}, 17%, 45%)")
    draw = ImageDraw.Draw(image)
    x = WIDTH + offset[0]
    y = offset[1]
    if figure.has_long_hair:
        draw.ellipse((x - 78, y + 40, x + 78, y + 200), fill=figure.hair)
        hair_ends = [(x + 88, y + 300), (x - 88, y + 300)]
        draw.polygon([(x - 78, y + 120), (x + 78, y + 120), *hair_ends], fill=figure.hair)
    draw.ellipse((x - 150, y + 254, x + 150, y + 440), fill=figure.shirt)
    draw.rounded_rectangle((x - 26, y + 190, x + 26, y + 284), 24, fill=SHADED_SKIN)
    draw.ellipse((x - 64, y + 70, x + 64, y + 236), fill=SKIN)
    if figure.has_long_hair:
        for side in (-1, 1):  # the hair is parted in the middle
            corners = [(0, 60), (0, 96), (18, 118), (40, 131), (68, 140), (68, 100), (40, 60)]
            fringe = [(x + side * across, y + down) for across, down in corners]
            draw.polygon(fringe, fill=figure.hair)
    else:
        draw.chord((x - 68, y + 48, x + 68, y + 192), 180, 360, fill=figure.hair)
    for eye in (x - 25, x + 25):
        draw.ellipse((eye - 6, y + 138, eye + 6, y + 150), fill="#2a211b")
    draw.line((x, y + 154, x, y + 174), fill=SHADED_SKIN, width=4)
    if mouth:
        draw.ellipse((x - 16, y + 194 - 6 * mouth, x + 16, y + 198 + 18 * mouth), fill=LIPS)
    else:
        draw.arc((x - 20, y + 178, x + 20, y + 200), 25, 155, fill=LIPS, width=5)
    return image.reduce(2)


def _encode_video(
    images: list[Image.Image], bit_rate: int, keyframe_every: int = KEYFRAME_EVERY
) -> Asset:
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
        "g": str(keyframe_every),
        "keyint_min": str(keyframe_every),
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


def _encode_audio(samples: Samples, seconds: float, bit_rate: int) -> Asset:
    length = OPUS_SAMPLES * math.ceil(seconds * AUDIO_CLOCK / OPUS_SAMPLES)
    padded_samples = samples + array("h", [0] * (length - len(samples)))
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
