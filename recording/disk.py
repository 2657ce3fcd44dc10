"""On-disk storage of one recording: open journals, finished segments and the manifest.

    manifest.jsonl   segments/<track>-<n>.webm   open/<track>-<n>.journal

All methods block; one thread at a time calls them. A segment counts once its file and its
manifest line are synced; until then its journal stays, and `open` finishes what was cut off."""

import fcntl
import hashlib
import logging
import os
import re
import shutil
import time
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, BinaryIO

from recording import clusters, journal, manifest
from recording.encryption import Encrypt, encryptor
from recording.errors import BadSegment, Busy, RecordingError
from recording.journal import RATES, Journal, SegmentHead
from recording.manifest import Chain, Record
from recording.timing import with_pauses
from recording.track import Append, Begin, Close, Effect, Gap
from recording.webm import decodes, last_unit_ticks, wrap
from signaling.shared.durable import replace, sync, synced_file
from signaling.shared.files import children

log = logging.getLogger(__name__)

DECODE_EVERY = 6  # segments between keyframe checks: about a minute
USUAL_SEGMENT_MS = 10_000
_SAFE = re.compile(r"[A-Za-z0-9_-]{1,80}")


@dataclass(frozen=True, slots=True)
class Resumed:
    """The state of a reopened recording: it has media up to `last_ms`, which is 0 if it is new.

    `next_index` is each track's next segment number, `gaps` the number of gaps in the manifest.
    """

    last_ms: int
    started_ms: int
    next_index: Mapping[str, int]
    gaps: int


@dataclass(slots=True)
class _Totals:
    segments: int = 0
    size: int = 0
    first_ms: int = 0
    last_ms: int = 0
    indexes: dict[str, int] = field(default_factory=dict)
    written: set[tuple[str, int]] = field(default_factory=set)
    gaps: int = 0

    def add(self, record: Record) -> None:
        if record["type"] == "gap":
            self.gaps += 1
        if record["type"] != "segment":
            return
        start = record["start_utc_ms"]
        track = record["track"]
        index = record["index"]
        self.segments += 1
        self.size += record["bytes"]
        self.first_ms = min(self.first_ms or start, start)
        self.last_ms = max(self.last_ms, start + record["duration_ms"])
        self.indexes[track] = max(self.indexes.get(track, 0), index + 1)
        self.written.add((track, index))


def write_problem(root: Path) -> str:
    """Tries a write in `root`; returns the error message, or "" on success."""
    probe = root / ".probe"
    try:
        with synced_file(probe, "wb") as file:
            file.write(bytes(4096))
        probe.unlink()
    except OSError as error:
        return error.strerror or type(error).__name__
    return ""


class SessionDisk:
    """Writes the journals, segments and manifest of one session's recording.

    Segments are encrypted to the age public key `recipient`, unless it is empty. Raises
    RecordingError if the key or the session's id is invalid.
    """

    def __init__(self, root: Path, session_id: str, room: str, recipient: str = "") -> None:
        if not _SAFE.fullmatch(session_id):
            raise RecordingError(f"{session_id!r} cannot name a directory")
        self.directory = root / session_id
        self._session_id = session_id
        self._room = room
        self._recipient = recipient
        self._encrypt = encryptor(recipient) if recipient else None
        self._chain = Chain()
        self._totals = _Totals()
        self._journals: dict[tuple[str, int], BinaryIO] = {}
        self._decoded: dict[str, SegmentHead] = {}  # each track's last check, if it passed
        self._lock: BinaryIO | None = None

    @property
    def head(self) -> str:
        return self._chain.head

    @property
    def seq(self) -> int:
        return self._chain.seq

    @property
    def segments(self) -> int:
        return self._totals.segments

    @property
    def size(self) -> int:
        return self._totals.size

    def free(self) -> int:
        return shutil.disk_usage(self.directory).free

    def open(self) -> Resumed:
        """Creates the directory, or reopens it and finishes what a crash left open.

        Raises Busy while another recorder writes there."""
        for journal_file in self._journals.values():
            journal_file.close()
        self._journals.clear()
        for name in ("segments", "open"):
            (self.directory / name).mkdir(parents=True, exist_ok=True)
        path = self.directory / manifest.NAME
        self._lock_manifest(path)
        if b"\n" not in path.read_bytes():
            path.write_bytes(b"")
            self._chain = Chain()
            self._totals = _Totals()
            self.record(
                "begin",
                session_id=self._session_id,
                room=self._room,
                recipient=self._recipient,
                format=1,
            )
            return Resumed(last_ms=0, started_ms=0, next_index={}, gaps=0)
        records, self._chain = manifest.read(self.directory)
        with path.open("r+b") as file:
            file.truncate(file.read().rfind(b"\n") + 1)
        self._totals = _Totals()
        for record in records:
            self._totals.add(record)
        for partial in children(self.directory / "segments", "*.partial"):
            partial.unlink()
        for left in children(self.directory / "open", "*.journal"):
            self._repair(left)
        last = self._totals.last_ms or records[-1]["time_ms"]
        self.record("resume")
        totals = self._totals
        return Resumed(last, records[0]["time_ms"], dict(totals.indexes), totals.gaps)

    def apply(self, effects: Iterable[Effect]) -> dict[str, int]:
        """Writes buffered media to disk; returns for each track the time (ns) written up to.

        Undecodable video is not counted. After an OSError, `open` must be called again.
        """
        until: dict[str, int] = {}
        touched: set[tuple[str, int]] = set()
        for effect in effects:
            match effect:
                case Begin(head, first):
                    self._begin(head, first)
                case Append(head, data, until_ns):
                    self._journals[_key(head)].write(data)
                    touched.add(_key(head))
                    if head.kind == "audio" or head.track in self._decoded:
                        until[head.track] = until_ns
                case Close(head):
                    touched.discard(_key(head))
                    self._journals.pop(_key(head)).close()
                    self._close(effect)
                case _:
                    raise AssertionError(f"{effect} is not for the disk")
        for key in touched:
            self._journals[key].flush()
            os.fdatasync(self._journals[key].fileno())
        return until

    def gap(self, gap: Gap, track: str = "", participant: str = "") -> int:
        """Writes a gap to the manifest; returns its number in this recording, from 1."""
        self.record(
            "gap",
            track=track,
            participant=participant,
            from_ms=gap.from_ms,
            to_ms=gap.to_ms,
            reason=gap.reason,
        )
        return self._totals.gaps

    def end(self, final: bool) -> dict[str, Any]:
        """Writes an end or pause record; returns the totals for the application."""
        totals = self._totals
        facts = {
            "segments": totals.segments,
            "duration_ms": totals.last_ms - totals.first_ms,
            "bytes": totals.size,
        }
        self.record("end" if final else "pause", **facts)
        self.leave()
        return {"session_id": self._session_id, "head": self.head, **facts}

    def leave(self) -> None:
        """Releases the lock, so that another recorder can continue this recording."""
        if self._lock is not None:
            self._lock.close()
            self._lock = None

    def _lock_manifest(self, path: Path) -> None:
        """Locks the manifest: two writers would break its hash chain. A crash frees the lock."""
        if self._lock is not None:
            return
        self._lock = path.open("ab")
        try:
            fcntl.flock(self._lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            self.leave()
            raise Busy(f"another recorder still writes {self._session_id}") from None

    def record(self, type: str, **facts: Any) -> None:
        """Appends one synced line to the manifest."""
        record = {"type": type, "time_ms": time.time_ns() // 1_000_000, **facts}
        line, chain = self._chain.line(record)
        with synced_file(self.directory / manifest.NAME, "ab") as file:
            file.write(line)
        self._chain = chain
        self._totals.add(record)

    def _journal(self, head: SegmentHead) -> Path:
        if not _SAFE.fullmatch(head.track):
            raise RecordingError(f"{head.track!r} cannot name a file")
        return self.directory / "open" / f"{head.track}-{head.index:05}.journal"

    def _begin(self, head: SegmentHead, first: bytes) -> None:
        path = self._journal(head)
        self._journals[_key(head)] = path.open("xb")
        self._journals[_key(head)].write(journal.head_bytes(head))
        sync(path.parent)
        if head.kind == "video":
            self._check_picture(head, first)

    def _check_picture(self, head: SegmentHead, keyframe: bytes) -> None:
        """Checks that a keyframe decodes, every few segments and whenever the size changes.

        Decoding each one would cost as much as all other work on a segment.
        """
        good = self._decoded.get(head.track)
        same_size = good is not None and (good.width, good.height) == (head.width, head.height)
        if good is not None and same_size and head.index - good.index < DECODE_EVERY:
            return
        if decodes(head, keyframe):
            self._decoded[head.track] = head
        else:
            log.warning("the picture of %s does not decode", head.track)
            self._decoded.pop(head.track, None)

    def _close(self, closing: Close) -> None:
        self._finish(
            self._journal(closing.head),
            start_ms=closing.start_ns // 1_000_000,
            last_ticks=closing.last_ticks,
            packets=closing.packets,
            lost=closing.lost,
            gaps=[[g.from_ms, g.to_ms, g.reason] for g in closing.gaps],
            why=closing.why,
            slip_ns=closing.slip_ns,
        )

    def _repair(self, path: Path) -> None:
        entry = journal.read(path)
        if entry is None and path.read_bytes().count(b"\n") > 1:  # not cut off within its head
            self._set_aside(path)
            return
        if entry is None or not entry.units or _key(entry.head) in self._totals.written:
            path.unlink()
            return
        log.warning("finishing %s, which was left open", path.name)
        self._finish(
            path,
            start_ms=start_ns(entry) // 1_000_000,
            last_ticks=last_unit_ticks(entry.head, entry.units),
            packets=len(entry.units),
            lost=0,
            gaps=[],
            why="crash",
        )

    def _set_aside(self, path: Path) -> None:
        """Keeps an unfinished segment's file with a damaged header for manual recovery, and
        records a gap in the recording.

        The gap's start is estimated from the file's modification time.
        """
        log.error("the head of %s is damaged", path.name)
        end_ms = path.stat().st_mtime_ns // 1_000_000
        keep_for_recovery(path, self._encrypt)
        self.gap(Gap(end_ms - USUAL_SEGMENT_MS, end_ms, "unplayable"), path.stem.rpartition("-")[0])

    def _finish(
        self,
        path: Path,
        *,
        start_ms: int,
        last_ticks: int,
        packets: int,
        lost: int,
        gaps: list[list[Any]],
        why: str,
        slip_ns: int = 0,
    ) -> None:
        data = path.read_bytes()
        head, start = journal.split(data)
        if head is None:
            self._set_aside(path)
            return
        # Players jump to the end after the last frame. So a last frame that was shown for long is
        # written short, and players hold it for the duration in the manifest.
        was_static = head.kind == "video" and last_ticks > RATES["video"]
        shown_ticks = RATES["video"] // 10 if was_static else last_ticks
        if slip_ns:
            units = with_pauses(journal.records(data, start)[0], slip_ns)
            frames = clusters.from_units(head.kind, units, shown_ticks)
        else:
            frames = clusters.from_records(head.kind, memoryview(data)[start:], shown_ticks)
        if not frames.items:
            path.unlink()
            return
        try:
            data = wrap(head, frames, shown_ticks)
        except BadSegment:
            # The journal is kept for manual recovery, and the manifest gets a gap.
            log.exception("%s cannot be made into a file", path.name)
            keep_for_recovery(path, self._encrypt)
            hole = Gap(start_ms, start_ms + frames.ticks * 1000 // RATES[head.kind], "unplayable")
            self.gap(hole, head.track, head.participant)
            return
        name = f"{head.track}-{head.index:05}.webm"
        clear = {}
        if self._encrypt is not None:
            clear = {"clear_sha256": hashlib.sha256(data).hexdigest()}
            data = self._encrypt(data)
            name = name + ".age"
        _write_synced(self.directory / "segments" / name, data)
        ticks = frames.ticks + last_ticks
        self.record(
            "segment",
            file=f"segments/{name}",
            track=head.track,
            index=head.index,
            kind=head.kind,
            participant=head.participant,
            source=head.source,
            width=head.width,
            height=head.height,
            start_utc_ms=start_ms,
            duration_ms=ticks * 1000 // RATES[head.kind],
            sha256=hashlib.sha256(data).hexdigest(),
            bytes=len(data),
            packets=packets,
            lost=lost,
            gaps=gaps,
            closed=why,
            **clear,
        )
        path.unlink()


def keep_for_recovery(path: Path, encrypt: Encrypt | None) -> None:
    """Sets aside a journal that cannot become a segment, encrypted as its segment would be."""
    if encrypt is None:
        path.rename(path.with_suffix(".bad"))
        return
    _write_synced(path.with_suffix(".bad.age"), encrypt(path.read_bytes()))
    path.unlink()


def encrypt_failed_journals(directory: Path) -> None:
    """Encrypts the journals of a recording that releases up to 0.6.0 set aside in the clear."""
    for path in children(directory / "open", "*.bad"):
        records, _ = manifest.read(directory)
        if records and (recipient := records[0].get("recipient")):
            keep_for_recovery(path, encryptor(recipient))


def _key(head: SegmentHead) -> tuple[str, int]:
    return head.track, head.index


def start_ns(entry: Journal) -> int:
    rate = RATES[entry.head.kind]
    first = entry.units[0].ticks
    if entry.clock is not None:
        ticks, utc_ns = entry.clock
        return utc_ns + (first - ticks) * 1_000_000_000 // rate
    return min(u.arrival_ns - (u.ticks - first) * 1_000_000_000 // rate for u in entry.units)


def _write_synced(path: Path, data: bytes) -> None:
    partial = path.with_name(path.name + ".partial")
    with synced_file(partial, "wb") as file:
        file.write(data)
    replace(partial, path)
