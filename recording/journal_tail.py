"""Tails the open journals of microphones from another process, while the recorder writes them."""

import os
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import BinaryIO

from recording import journal
from recording.journal import SegmentHead, Unit


@dataclass(slots=True)
class _Followed:
    head: SegmentHead
    file: BinaryIO  # kept open, so that its end can be read after the recorder deletes it
    torn: bytes = b""


class JournalTail:
    def __init__(self, directory: Path) -> None:
        self._folder = directory / "open"
        self._followed: dict[str, _Followed] = {}
        self._seen: set[str] = set()

    def read_new(self) -> list[tuple[SegmentHead, list[Unit]]]:
        """Returns the packets written since the last call, in order. Raises OSError."""
        names = {name for name in os.listdir(self._folder) if name.endswith(".journal")}
        self._seen &= names
        for name in sorted(names - self._seen):
            with suppress(FileNotFoundError):
                self._follow(name)
        batches = []
        for name, followed in list(self._followed.items()):
            data = followed.torn + followed.file.read()
            units, _, end = journal.records(data, 0)
            followed.torn = data[end:]
            batches.append((followed.head, units))
            if name not in names:
                self._followed.pop(name).file.close()
        return batches

    def close(self) -> None:
        while self._followed:
            self._followed.popitem()[1].file.close()

    def _follow(self, name: str) -> None:
        file = (self._folder / name).open("rb")
        begun = journal.parse(file.readline() + file.readline())
        if begun is not None:
            self._seen.add(name)
        if begun is not None and begun.head.source == "microphone":
            self._followed[name] = _Followed(begun.head, file)
        else:
            file.close()
