"""Finds the speech that a cell's recording lacks, and stores it when a device uploads it."""

import asyncio
import fcntl
import hashlib
import json
import threading
from collections import defaultdict
from collections.abc import AsyncIterator, Mapping, Sequence
from contextlib import asynccontextmanager, suppress
from dataclasses import asdict, dataclass
from datetime import datetime
from functools import lru_cache
from pathlib import Path

from recording import journal, manifest
from recording.disk import start_ns
from recording.encryption import encryptor
from recording.errors import BadSegment
from recording.journal import RATES
from recording.manifest import Record
from recording.webm import last_unit_ticks
from server.base.errors import BadInput, Conflict, Forbidden, TooMany
from server.base.threads import in_thread_pool
from server.base.times import epoch_ms, from_text
from server.recordings.decoding import check_late_piece
from server.recordings.drops import cut_off
from server.recordings.keys import session_keys
from server.recordings.queries import status
from server.recordings.storage.disk import load_supplement, recording_directory
from server.recordings.supplement.models import LatePiece
from server.session.log.chain import Entry
from server.session.log.state import State
from server.store.archive import retention
from server.store.blobs import LocalBlobs, translate_os_errors
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import handovers
from server.store.meeting import events, sessions
from server.verify.chain import VerifiedEntry
from server.verify.log.session_times import Span, clip_spans, merge_spans, subtract_spans
from server.verify.recording import supplement
from server.verify.recording.manifest import person_of
from server.verify.recording.speaking_times import recorded_times, segment_times, speaking_times
from server.verify.recording.supplement import MAX_OVERLAP_MS, Piece, PieceRule, supplied_times
from signaling.shared.files import children
from voting.errors import MalformedStatement
from voting.signing import from_base64url

ENTRY_TYPES = (*supplement.ENTRY_TYPES, "connected", "disconnected")
LOCK_FILE = "supplement.lock"
LOCK_ATTEMPTS = 40
LOCK_PAUSE = 0.05  # seconds
# Audio reaches the disk this late, as the recorder waits for lost packets and writes once a second.
WRITE_DELAY_MS = 4000
# A recorder that has sent no checkpoint for this long is assumed to hold no unwritten audio.
RECORDER_DEAD_MS = 30_000
SHORTEST_HOLE_MS = 300  # a shorter hole in the audio holds less than a word
# A shorter hole is not a dropout: two packets lost during suppressed silence leave a hole of 1.2 s.
SHORTEST_DROP_MS = 1500
GAP_DELAY_MS = 1500  # the recorder writes a gap just after the second of media that follows it
_SEGMENT_FIELDS = "type", "track", "participant", "source", "start_utc_ms", "duration_ms", "closed"


@dataclass(frozen=True, slots=True)
class Coverage:
    """The log's speaking turns compared with what was recorded, in epoch milliseconds."""

    rule: PieceRule
    records: Mapping[str, Sequence[Record]]  # microphones' segments and gaps, by person
    pieces: Sequence[Piece]
    written_ms: int  # the recorder has written all that it received until then
    now_ms: int
    disconnected: Mapping[str, Sequence[Span]]  # by person, as the log has it
    # Each person's speaking turns. A mute by the chair does not end one, as the speaker may unmute.
    turns: Mapping[str, Sequence[Span]]

    def settled_ms(self, person: str) -> int:
        """Returns the time up to which the recorder's data for this person is final."""
        newest_end_ms = max((end for _, end in self._recorded_spans(person)), default=0)
        return min(self.now_ms, max(self.written_ms, round(newest_end_ms) - GAP_DELAY_MS))

    def missing(self, person: str) -> list[Span]:
        """Returns the unrecorded spans that the person may still upload, even self-muted ones."""
        if self.rule.is_closed(self.now_ms):
            return []
        return self._unsupplied_spans(person, self._holes(person))

    def drops(self, person: str) -> list[Span]:
        """Returns the person's audio gaps that came from a lost connection rather than muting."""
        holes = self._holes(person)
        dropout_spans = (*self.disconnected.get(person, ()), *supplied_times(self.pieces, person))
        parts = (part for span in dropout_spans for part in clip_spans(holes, *span))
        spans = merge_spans([*self._cut_off_spans(person), *parts])
        return [(begin, end) for begin, end in spans if end - begin >= SHORTEST_DROP_MS]

    def _cut_off_spans(self, person: str) -> list[Span]:
        segments = (row for row in self.records.get(person, ()) if row["type"] == "segment")
        close_reasons = {segment_times(row)[1]: row["closed"] for row in segments}
        holes = self._unrecorded_spans(person, self.turns.get(person, ()))
        return cut_off(holes, self._recorded_spans(person), close_reasons)

    def expects_more(self) -> bool:
        """Whether a device may yet send speech that was lost in a drop."""
        return not self.rule.is_closed(self.now_ms) and any(
            self._is_expected(person) for person in self.rule.allowed
        )

    def was_recorded(self, person: str, from_ms: int, to_ms: int) -> bool:
        overlap = sum(
            end - begin for begin, end in clip_spans(self._recorded_spans(person), from_ms, to_ms)
        )
        return overlap > min(MAX_OVERLAP_MS, (to_ms - from_ms) / 2)

    def _is_expected(self, person: str) -> bool:
        """Checks if a speaker's device may still upload audio to fill a dropout.

        The whole gap counts, as disconnections are logged late and pieces arrive one by one.
        """
        dropout_spans = merge_spans([*self.drops(person), *supplied_times(self.pieces, person)])
        holes = [hole for hole in self._holes(person) if clip_spans(dropout_spans, *hole)]
        return bool(self._unsupplied_spans(person, holes))

    def _recorded_spans(self, person: str) -> list[Span]:
        return recorded_times(self.records.get(person, ()), person)

    def _holes(self, person: str) -> list[Span]:
        return self._unrecorded_spans(person, self.rule.allowed.get(person, ()))

    def _unrecorded_spans(self, person: str, spans: Sequence[Span]) -> list[Span]:
        settled_spans = clip_spans(spans, 0, self.settled_ms(person))
        return subtract_spans(merge_spans(settled_spans), self._recorded_spans(person))

    def _unsupplied_spans(self, person: str, holes: Sequence[Span]) -> list[Span]:
        remaining_holes = subtract_spans(holes, supplied_times(self.pieces, person))
        return [(begin, end) for begin, end in remaining_holes if end - begin >= SHORTEST_HOLE_MS]


async def load_coverage(services: CoreServices, state: State, now: datetime) -> Coverage:
    """Loads which speech is recorded or may still be uploaded; none if nothing is recorded."""
    read = services.database.read
    now_ms = epoch_ms(now)
    checkpoint = await read(sessions.last_checkpoint, state.session)
    confirmed_ms = epoch_ms(checkpoint.received_at) - WRITE_DELAY_MS if checkpoint else 0
    written_ms = (
        now_ms if state.recording_finished else max(confirmed_ms, now_ms - RECORDER_DEAD_MS)
    )
    entries = await read(events.entries_of_types, state.session, ENTRY_TYPES)
    directory = recording_directory(services, state.session)
    with translate_os_errors():
        return await in_thread_pool(_read_coverage, directory, entries, written_ms, now_ms)


def _read_coverage(
    directory: Path, entries: Sequence[Entry], written_ms: int, now_ms: int
) -> Coverage:
    records = microphone_records(directory)
    by_person = defaultdict[str, list[Record]](list)
    for record in records or ():
        by_person[person_of(record)].append(record)
    log = [_to_verified_entry(entry) for entry in entries]
    rule = supplement.PieceRule(log)
    if records is None:
        rule.allowed.clear()
    pieces = load_supplement(directory).pieces
    turns = speaking_times([entry for entry in log if entry.type != "muted"])
    disconnections = _disconnections(log, now_ms)
    return Coverage(
        rule=rule,
        records=by_person,
        pieces=pieces,
        written_ms=written_ms,
        now_ms=now_ms,
        disconnected=disconnections,
        turns=turns,
    )


def _disconnections(log: Sequence[VerifiedEntry], now_ms: int) -> dict[str, list[Span]]:
    spans = defaultdict[str, list[Span]](list)
    disconnected_at = dict[str, int]()
    for entry in log:
        person = str((entry.data or {}).get("person"))
        if entry.type == "disconnected":
            disconnected_at.setdefault(person, epoch_ms(entry.time))
        elif entry.type == "connected" and person in disconnected_at:
            spans[person].append((disconnected_at.pop(person), epoch_ms(entry.time)))
    for person, begin in disconnected_at.items():
        spans[person].append((begin, now_ms))
    return spans


def _to_verified_entry(row: Entry) -> VerifiedEntry:
    data = json.loads(row.body)["data"] if row.body else None
    time = from_text(row.time)
    return VerifiedEntry(
        seq=row.seq,
        type=row.type,
        time=time,
        actor=row.actor,
        hash=row.hash,
        session=row.session,
        data=data,
    )


async def accept_piece(
    services: CoreServices, state: State, person: str, piece: LatePiece, now: datetime
) -> None:
    """Validates and stores audio that a speaker uploads after a dropout. Idempotent.

    Raises Refused.
    """
    audio = _audio_of(piece)
    statement = {
        "purpose": supplement.PURPOSE,
        "session": state.session,
        "person": person,
        "sha256": hashlib.sha256(audio).hexdigest(),
        **piece.model_dump(exclude={"audio", "signature"}),
    }
    line = {"statement": statement, "signature": piece.signature, "time_ms": epoch_ms(now)}
    await session_keys.require_not_destroyed(services, state.session)
    async with _recording_lock(recording_directory(services, state.session)):
        coverage = await load_coverage(services, state, now)
        if all(stored_piece["statement"] != statement for stored_piece in coverage.pieces):
            await in_thread_pool(_require_acceptable, coverage, line, audio)
            has_missing_sequel = any(
                begin < piece.to_ms < end for begin, end in coverage.missing(person)
            )
            line["closed"] = "cut" if has_missing_sequel else "ended"
            await _append(services, state.session, line, audio)
    await services.database.write(_queue_for_transfer, state.session, now)


def _audio_of(piece: LatePiece) -> bytes:
    if not supplement.SHORTEST_MS <= piece.to_ms - piece.from_ms <= supplement.LONGEST_MS:
        raise BadInput("late_audio")
    try:
        return from_base64url(piece.audio)
    except MalformedStatement:
        raise BadInput("late_audio") from None


def _require_acceptable(coverage: Coverage, line: Record, audio: bytes) -> None:
    statement = line["statement"]
    match coverage.rule.fault(line, coverage.pieces):
        case "late_signature":
            raise Forbidden("late_signature")
        case str(fault):
            raise Conflict(fault)
    if statement["to_ms"] > coverage.settled_ms(statement["person"]):
        raise Conflict("late_unsettled")
    if coverage.was_recorded(statement["person"], statement["from_ms"], statement["to_ms"]):
        raise Conflict("late_recorded")
    if len(coverage.pieces) >= supplement.MAX_PIECES:
        raise Conflict("late_too_many", most=supplement.MAX_PIECES)
    try:
        check_late_piece(audio, statement["format"], statement["to_ms"] - statement["from_ms"])
    except BadSegment:
        raise BadInput("late_audio") from None


async def _append(services: CoreServices, session_id: str, line: Record, audio: bytes) -> None:
    """Stores encrypted late audio and then lists it, so a crash leaves only an unused file."""
    with translate_os_errors():
        current_list = await in_thread_pool(
            load_supplement, recording_directory(services, session_id)
        )
        folder = LocalBlobs(services.config.recording_dir)
    if current_list.broken_line:
        raise Conflict("late_damaged")
    ciphertext = encryptor(await session_keys.recipient_for(services, session_id))(audio)
    file_fields = {"sha256": hashlib.sha256(ciphertext).hexdigest(), "bytes": len(ciphertext)}
    chain = manifest.Chain(len(current_list.pieces), current_list.head)
    new_line, _ = chain.line({"type": supplement.TYPE, **line, **file_fields})
    name = supplement.file_name(chain.seq, line["statement"]["format"])
    await folder.put(f"{session_id}/{name}", ciphertext)
    await folder.put(f"{session_id}/{supplement.NAME}", current_list.data + new_line)


def _queue_for_transfer(conn: Connection, session_id: str, now: datetime) -> None:
    """Queues a finished recording again for upload to the store and to the committee."""
    recording = status.by_session(conn, session_id)
    if recording and recording.finished_at:
        retention.change(conn, session_id, {"moved_at": None})
        handovers.begin(conn, session_id, now)


@asynccontextmanager
async def _recording_lock(directory: Path) -> AsyncIterator[None]:
    """Locks a recording against concurrent audio uploads from any process. A crash releases it."""
    with translate_os_errors():
        try:
            file = await asyncio.to_thread((directory / LOCK_FILE).open, "ab")
        except FileNotFoundError:
            raise Conflict("late_not_allowed") from None
    with file:
        for _ in range(LOCK_ATTEMPTS):
            try:
                fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                await asyncio.sleep(LOCK_PAUSE)
            else:
                yield
                return
    raise TooMany("too_fast", retry_after=1)


def microphone_records(directory: Path) -> list[Record] | None:
    """Returns the finished and open microphone segments and all gaps. Raises OSError.

    None if nothing is recorded there, or the manifest is damaged.
    """
    open_segments = list[Record]()
    # The journals are read before the manifest. A segment that is finished in between is not
    # missed, because the recorder lists it in the manifest before it deletes the journal.
    for path in children(directory / "open", "*.journal"):
        with suppress(FileNotFoundError):
            open_segments += _open_segment(path)
    try:
        return _tail_of(directory).records() + open_segments
    except FileNotFoundError, ValueError, KeyError:
        return None


def _open_segment(path: Path) -> list[Record]:
    with path.open("rb") as file:
        head = file.readline() + file.readline()
        journal_start = journal.parse(head)
        is_microphone = journal_start and journal_start.head.source == "microphone"
        full_journal = journal.parse(head + file.read()) if is_microphone else None
    if full_journal is None or not full_journal.units:
        return []
    ticks = (
        full_journal.units[-1].ticks
        - full_journal.units[0].ticks
        + last_unit_ticks(full_journal.head, full_journal.units)
    )
    times = {
        "start_utc_ms": start_ns(full_journal) // 1_000_000,
        "duration_ms": ticks * 1000 // RATES["audio"],
    }
    return [{"type": "segment", "closed": "", **asdict(full_journal.head), **times}]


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
