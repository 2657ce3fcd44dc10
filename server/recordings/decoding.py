"""Decodes recorded media in a sandbox, because devices and other installations wrote it.

Each function blocks. It raises BadSegment for a file that cannot be decoded, and Unavailable if
the machine is too busy.
"""

import json
from collections.abc import Sequence

from recording.errors import BadSegment
from server.base.confined.frames import pack, unpack
from server.base.confined.runner import Job, Limits, decode_blocking
from server.base.sizes import MB

LIMITS = Limits(memory=2048 * MB)  # for a few segments, however long the recording is
BYTES_PER_SAMPLE = 2


def samples_of_each(files: Sequence[bytes]) -> list[bytes | None]:
    """Decodes audio files to mono 16-bit samples, with None for each undecodable file."""
    try:
        return _decode_samples(files)
    except BadSegment:
        if len(files) == 1:
            return [None]
    # One bad file fails the whole batch, so each file is decoded alone to keep the good ones.
    return [_samples_or_none(file) for file in files]


def _samples_or_none(file: bytes) -> bytes | None:
    try:
        return _decode_samples([file])[0]
    except BadSegment:
        return None


def _decode_samples(files: Sequence[bytes]) -> list[bytes | None]:
    """Decodes the files in one subprocess.

    A result with an odd number of bytes cannot be 16-bit samples, so it counts as a failure.
    """
    results = _run("samples", files, result_count=len(files))
    return [samples if len(samples) % BYTES_PER_SAMPLE == 0 else None for samples in results]


def any_has_long_frames(files: Sequence[bytes]) -> bool:
    """Whether any readable one of these audio segments was sent over a thin line."""
    return _run("long_frames", files, result_count=1) == [b"\1"]


def excerpt(segments: Sequence[tuple[int, bytes]], from_ms: int, to_ms: int) -> bytes:
    """Returns a WAV excerpt of a time range, from (start time, segment) pairs."""
    starts = [start for start, _ in segments]
    files = [file for _, file in segments]
    return _run("excerpt", files, result_count=1, starts=starts, from_ms=from_ms, to_ms=to_ms)[0]


def thumbnail(file: bytes, seek: float) -> bytes:
    """Returns a JPEG of a video segment's frame at `seek` seconds."""
    return _run("thumbnail", [file], result_count=1, seek=seek)[0]


def check_late_piece(file: bytes, container_format: str, duration_ms: int) -> None:
    """Raises BadSegment unless an audio clip uploaded late has the stated format and length.

    `container_format` is one of the upload formats in `recording.audio.DECODERS`, such as "ogg".
    """
    _run("late_check", [file], result_count=1, form=container_format, duration_ms=duration_ms)


def late_piece_as_webm(
    file: bytes,
    container_format: str,
    duration_ms: int,
    silenced_spans_ms: Sequence[tuple[int, int]],
) -> bytes:
    """Converts an audio clip uploaded late to WebM, and mutes the given spans.

    Each span is a (start, end) pair in milliseconds from the beginning of the clip.
    """
    results = _run(
        "late_webm",
        [file],
        result_count=1,
        form=container_format,
        duration_ms=duration_ms,
        silenced=silenced_spans_ms,
    )
    return results[0]


def _run(task: str, files: Sequence[bytes], result_count: int, **params: object) -> list[bytes]:
    """Runs a task of `decoding_subprocess`, which must return `result_count` results."""
    command = ["server.recordings.decoding_subprocess", task, json.dumps(params)]
    results = unpack(decode_blocking(Job(command, LIMITS, pack(files), background=False)))
    if len(results) != result_count:
        raise BadSegment(f"not decoded: {task}")
    return results
