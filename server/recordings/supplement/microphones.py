"""Reads what the recorder has of the microphones, while it is still writing."""

import json
import threading
from contextlib import suppress
from dataclasses import asdict
from functools import lru_cache
from pathlib import Path

from recording import journal, manifest
from recording.disk import start_ns
from recording.manifest import Record
from recording.webm import RATES, last_unit_ticks

_SEGMENT_FIELDS = "type", "track", "participant", "source", "start_utc_ms", "duration_ms", "closed"


def microphone_records(directory: Path) -> list[Record] | None:
    """Returns the finished and open microphone segments and all gaps. Raises OSError.

    None if nothing is recorded there, or the manifest is damaged.
    """
    unfinished = list[Record]()
    # Journals first: one that is finished meanwhile is in the manifest before it is deleted.
    for path in (directory / "open").glob("*.journal"):
        with suppress(FileNotFoundError):
            unfinished += _open_segment(path)
    try:
        return _tail_of(directory).records() + unfinished
    except (FileNotFoundError, ValueError, KeyError):
        return None


def _open_segment(path: Path) -> list[Record]:
    with path.open("rb") as file:
        head = file.readline() + file.readline()
        begun = journal.parse(head)
        is_microphone = begun and begun.head.source == "microphone"
        whole = journal.parse(head + file.read()) if is_microphone else None
    if whole is None or not whole.units:
        return []
    ticks = whole.units[-1].ticks - whole.units[0].ticks + last_unit_ticks(whole.head, whole.units)
    times = {
        "start_utc_ms": start_ns(whole) // 1_000_000,
        "duration_ms": ticks * 1000 // RATES["audio"],
    }
    return [{"type": "segment", "closed": "", **asdict(whole.head), **times}]


class _ManifestTail:
    """Parses a growing manifest incrementally, as devices poll several times a minute."""

    def __init__(self, directory: Path) -> None:
        self._path = directory / manifest.NAME
        self._lock = threading.Lock()
        self._position = 0
        self._records: list[Record] = []

    def records(self) -> list[Record]:
        with self._lock, self._path.open("rb") as file:
            file.seek(self._position)
            for line in file:
                if not line.endswith(b"\n"):
                    break
                record = json.loads(line)
                if record["type"] == "gap":
                    self._records.append(record)
                elif record.get("source") == "microphone":
                    self._records.append({name: record[name] for name in _SEGMENT_FIELDS})
                self._position += len(line)
            return list(self._records)


_tail_of = lru_cache(maxsize=64)(_ManifestTail)
