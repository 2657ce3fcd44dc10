"""Decodes recorded media in a sandbox, because devices and other installations wrote it.

Each function blocks. It raises BadSegment for a file that cannot be decoded, and Unavailable if
the machine is too busy.
"""

import json
from collections.abc import Sequence

from recording.errors import BadSegment
from server.base.confined.frames import pack, unpack
from server.base.confined.runner import MB, Job, Limits, decode_blocking

LIMITS = Limits(memory=2048 * MB)  # for a few segments, however long the recording is


def samples_of_each(files: Sequence[bytes]) -> list[bytes | None]:
    """Decodes audio files to mono 16-bit samples, with None for each undecodable file."""
    try:
        return [None if len(sound) % 2 else sound for sound in _run("samples", files, len(files))]
    except BadSegment:
        return [None] if len(files) == 1 else [samples_of_each([file])[0] for file in files]


def excerpt(segments: Sequence[tuple[int, bytes]], from_ms: int, to_ms: int) -> bytes:
    """Returns a WAV excerpt of a time range, from (start time, segment) pairs."""
    starts = [start for start, _ in segments]
    files = [file for _, file in segments]
    return _run("excerpt", files, 1, starts=starts, from_ms=from_ms, to_ms=to_ms)[0]


def thumbnail(file: bytes, seek: float) -> bytes:
    """Returns a JPEG of a video segment's frame at `seek` seconds."""
    return _run("thumbnail", [file], 1, seek=seek)[0]


def check_late_piece(file: bytes, form: str, duration_ms: int) -> None:
    _run("late_check", [file], 1, form=form, duration_ms=duration_ms)


def late_piece_as_webm(
    file: bytes, form: str, duration_ms: int, silenced: Sequence[tuple[int, int]]
) -> bytes:
    return _run("late_webm", [file], 1, form=form, duration_ms=duration_ms, silenced=silenced)[0]


def _run(task: str, files: Sequence[bytes], expected: int, **params: object) -> list[bytes]:
    command = ["server.recordings.decoding_subprocess", task, json.dumps(params)]
    results = unpack(decode_blocking(Job(command, LIMITS, pack(files), background=False)))
    if len(results) != expected:
        raise BadSegment(f"not decoded: {task}")
    return results
