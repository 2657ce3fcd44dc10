"""The sandboxed process that decodes a sample of another installation's recording.

It reads the files `N.audio` and `N.video` of its folder and prints the result as JSON.
"""

import json
from pathlib import Path
from typing import Any

import numpy as np

from recording.audio import decoded
from recording.errors import BadSegment
from recording.video import grey_pictures
from server.recordings.presence import measures
from server.recordings.presence.measures import Content, Trace
from signaling.shared.files import children


def main() -> None:
    print(json.dumps(measure_folder(Path())))


def measure_folder(folder: Path) -> dict[str, Any]:
    contents = dict[int, Content]()
    repeats = list[tuple[int, int, float]]()
    for kind, like in (("audio", measures.SOUND), ("video", measures.PICTURE)):
        traces = dict[int, Trace]()
        for path in children(folder, f"*.{kind}"):
            contents[int(path.stem)], trace = _measure(kind, path.read_bytes())
            if trace is not None:
                traces[int(path.stem)] = trace
        numbers = list(traces)
        matches = measures.find_repeats(list(traces.values()), like)
        repeats += [(numbers[first], numbers[second], lag) for first, second, lag in matches]
    return {"contents": contents, "repeats": repeats}


def _measure(kind: str, file: bytes) -> tuple[Content, Trace | None]:
    try:
        if kind == "video":
            return measures.measure_pictures(grey_pictures(file, measures.SECONDS))
        return measures.measure_sound(np.frombuffer(decoded(file), np.int16).astype(np.float32))
    except BadSegment, MemoryError:
        return "unread", None
