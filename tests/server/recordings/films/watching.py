"""Helpers that decode a rendered film to inspect its video and audio."""

import json
import subprocess
from array import array
from pathlib import Path
from typing import Any


def decoded(film: Path, *how: str) -> bytes:
    command = ["ffmpeg", "-v", "error", "-i", str(film), *how, "-"]
    return subprocess.run(command, check=True, capture_output=True).stdout


def probed(film: Path) -> dict[str, Any]:
    shown = ["-show_streams", "-show_chapters", "-show_format", "-of", "json"]
    return json.loads(subprocess.check_output(["ffprobe", "-v", "error", *shown, film]))


def flashes(film: Path) -> list[int]:
    """Returns the milliseconds at which the centre of the video turns white."""
    light = decoded(film, "-vf", "crop=iw/2:ih/2,scale=1:1,format=gray", "-f", "rawvideo")
    return _begins([50 * n for n, grey in enumerate(light) if grey > 200])


def beeps(film: Path) -> list[int]:
    samples = array("h", decoded(film, "-ar", "8000", "-f", "s16le"))
    return _begins([n // 8 for n, sample in enumerate(samples) if sample > 2000])


def _begins(times: list[int]) -> list[int]:
    return [at for before, at in zip([-1000, *times], times, strict=False) if at - before > 200]
