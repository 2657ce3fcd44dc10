"""The sandboxed subprocess that decodes recorded media.

Its arguments are a task and its parameters as JSON. It reads packed files, and writes packed
results. A file that cannot be decoded ends it with an error.
"""

import json
import sys

from recording import audio
from recording.errors import BadSegment
from server.base.confined.frames import pack, unpack


def _has_long_frames(file: bytes) -> bool:
    try:
        return audio.has_long_frames(file)
    except BadSegment:
        return False


def main() -> None:
    task = sys.argv[1]
    args = json.loads(sys.argv[2])
    files = unpack(sys.stdin.buffer.read())
    if task == "samples":
        results = [audio.decoded(file) for file in files]
    elif task == "long_frames":
        results = [bytes([any(map(_has_long_frames, files))])]
    elif task == "excerpt":
        results = [audio.excerpt(zip(args.pop("starts"), files, strict=True), **args)]
    elif task == "thumbnail":
        from recording.thumbnail import thumbnail

        results = [thumbnail(files[0], **args)]
    else:
        samples = audio.read_samples(files[0], args["form"], args["duration_ms"])
        results = [audio.to_webm(samples, args["silenced"]) if task == "late_webm" else b""]
    sys.stdout.buffer.write(pack(results))
