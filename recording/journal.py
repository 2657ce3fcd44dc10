"""The write-ahead journal of an open segment: an append-only file of frames that survives a crash
at any byte.

Layout: the line `chibo-journal 1`, one line of JSON (the segment's head), then records
`!IIB` (bytes of body, CRC-32 of body, kind) and body. Kind 1 is a unit of media
(`!qqB` widened RTP time, arrival in ns, 1 for a keyframe, then the data); kind 2 is a clock
(`!qq` widened RTP time, Unix ns), the newest of which dates the segment."""

import json
import os
import struct
import zlib
from contextlib import suppress
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import BinaryIO, get_args

from signaling.client.interface import Kind

MAGIC = b"chibo-journal 1\n"
_RECORD = struct.Struct("!IIB")
_UNIT = struct.Struct("!qqB")
_CLOCK = struct.Struct("!qq")
UNIT = 1
CLOCK = 2
UNIT_OVERHEAD = _RECORD.size + _UNIT.size
RATES = {"audio": 48_000, "video": 90_000}  # ticks a second


@dataclass(frozen=True, slots=True)
class SegmentHead:
    """The header of a segment's journal: its track, number, owner and picture size."""

    track: str
    index: int
    kind: Kind
    participant: str
    source: str
    width: int
    height: int


@dataclass(slots=True)  # a frozen one takes three times as long to make
class Unit:
    """One VP8 frame or one Opus packet."""

    ticks: int
    arrival_ns: int
    key: bool
    data: bytes


@dataclass(frozen=True, slots=True)
class Journal:
    """The parsed write-ahead file of a media segment; `torn` if its end is cut or corrupt."""

    head: SegmentHead
    units: tuple[Unit, ...]
    clock: tuple[int, int] | None
    torn: bool


def head_bytes(head: SegmentHead) -> bytes:
    return MAGIC + json.dumps(asdict(head)).encode() + b"\n"


def _record(kind: int, body: bytes) -> bytes:
    return _RECORD.pack(len(body), zlib.crc32(body), kind) + body


def unit_bytes(unit: Unit) -> bytes:
    return _record(UNIT, _UNIT.pack(unit.ticks, unit.arrival_ns, unit.key) + unit.data)


def clock_bytes(ticks: int, utc_ns: int) -> bytes:
    return _record(CLOCK, _CLOCK.pack(ticks, utc_ns))


def read(path: Path) -> Journal | None:
    """Reads a journal file; returns None if its header is incomplete or damaged."""
    return parse(path.read_bytes())


def parse(data: bytes) -> Journal | None:
    head, start = split(data)
    if head is None:
        return None
    units, clock, at = records(data, start)
    return Journal(head, tuple(units), clock, at != len(data))


def split(data: bytes) -> tuple[SegmentHead | None, int]:
    """Returns a journal's head, None if it is damaged, and the offset of its records."""
    end = data.find(b"\n", len(MAGIC))
    whole = data.startswith(MAGIC) and end >= 0
    return _parse_head(data[len(MAGIC) : end]) if whole else None, end + 1


def _parse_head(line: bytes) -> SegmentHead | None:
    """Parses and validates the header line, which has no checksum; None if it is invalid."""
    try:
        head = SegmentHead(**json.loads(line))
    except ValueError, TypeError, RecursionError:
        return None
    texts = {type(value) for value in (head.track, head.participant, head.source)}
    numbers = {type(value) for value in (head.index, head.width, head.height)}
    return head if (texts, numbers) == ({str}, {int}) and head.kind in get_args(Kind) else None


def records(data: bytes, at: int) -> tuple[list[Unit], tuple[int, int] | None, int]:
    """Parses complete journal records from offset `at`.

    Returns the media frames, the newest (RTP time, Unix ns) pair and the end offset.
    """
    units: list[Unit] = []
    clock: tuple[int, int] | None = None
    while at + _RECORD.size <= len(data):
        length, checksum, kind = _RECORD.unpack_from(data, at)
        body = data[at + _RECORD.size : at + _RECORD.size + length]
        if len(body) < length or zlib.crc32(body) != checksum:
            break
        if (kind == UNIT and length < _UNIT.size) or (kind == CLOCK and length != _CLOCK.size):
            break  # the checksum does not cover the kind
        at += _RECORD.size + length
        if kind == UNIT:
            ticks, arrival_ns, key = _UNIT.unpack_from(body)
            units.append(Unit(ticks, arrival_ns, bool(key), body[_UNIT.size :]))
        elif kind == CLOCK:
            clock = _CLOCK.unpack(body)
    return units, clock, at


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
            units, _, end = records(data, 0)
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
        begun = parse(file.readline() + file.readline())
        if begun is not None:
            self._seen.add(name)
        if begun is not None and begun.head.source == "microphone":
            self._followed[name] = _Followed(begun.head, file)
        else:
            file.close()
