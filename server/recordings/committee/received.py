"""The committee's cached index of a received recording, and access to its verified segments."""

import asyncio
from collections import OrderedDict
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property
from urllib.parse import quote
from weakref import WeakValueDictionary

import structlog

from recording import playback
from recording.manifest import NAME as MANIFEST
from recording.playback import Timeline
from server.base.errors import Conflict, NotFound, Unavailable
from server.base.threads import in_thread_pool
from server.documents.reports.bundle import LOG
from server.federation.committee.inbox import load_received_package
from server.federation.protocol.client import PeerAddress, PeerClient, PeerRefused, PeerUnavailable
from server.recordings.committee.evidence import (
    evidence_path,
    last_head,
    load_manifest_copies,
    load_supplement_copy,
    store_file_hashes,
    supplement_digests,
)
from server.recordings.committee.evidence_types import (
    ManifestCopy,
    Record,
    RecordingEvidence,
    segment_basename,
)
from server.recordings.committee.manifest_findings import trusted_manifest
from server.recordings.committee.selection import (
    SpeakerInterval,
    roll_calls_and_votes,
    select_segments,
    speaker_intervals,
)
from server.recordings.queries import received as queries
from server.recordings.queries.received_files import File
from server.recordings.storage import committee_copies
from server.recordings.storage.committee_copies import MAX_FILE_BYTES
from server.recordings.timeline import segment_name
from server.session.log.fold import apply, initial_state
from server.session.log.received import iter_log_entries, parse_log_entries
from server.session.log.state import State
from server.session.minutes.facts import fold_ended_entries
from server.store.archive import retention
from server.store.core import CoreServices
from server.store.federation.peers import ReceivedReport
from server.verify.chain import VerifiedEntry, valid_entries
from server.verify.log.session_times import Span
from server.verify.malformed import DATA_ERRORS
from server.verify.recording.manifest import read_supplement
from server.verify.recording.supplement import late_segments
from server.verify.source import lines_of

CACHE_SIZE = 8  # recordings whose manifest is in memory
log = structlog.get_logger()


@dataclass(frozen=True)
class RecordingIndex:
    state: State
    timeline: Timeline
    records: Mapping[
        str, Record
    ]  # segments and late pieces, by the name under which they are played
    shown: Sequence[SpeakerInterval]
    counts: Sequence[Span]  # the periods of roll calls and votes
    whole: bool  # the copy reaches the end that the recorder reported

    @cached_property
    def files(self) -> Mapping[str, str]:
        """The segments' playback names, keyed by the file names used for transfer."""
        return {segment_basename(record): name for name, record in self.records.items()}

    @cached_property
    def encrypted(self) -> bool:
        return any(str(record["file"]).endswith(".age") for record in self.records.values())

    def segments_to_transfer(self, everything: bool) -> list[Record]:
        return select_segments(list(self.records.values()), self.shown, self.counts, everything)


_index_cache = OrderedDict[tuple[str, ...], RecordingIndex]()  # the least recently used first
_index_locks = WeakValueDictionary[tuple[str, ...], asyncio.Lock]()


async def load_recording_index(
    services: CoreServices,
    row: ReceivedReport,
    entries: Sequence[VerifiedEntry] = (),
    parsed: Sequence[ManifestCopy] = (),
) -> RecordingIndex | None:
    """Returns a received recording's cached index, or None without a readable manifest.

    A caller that has the log's `entries` and `parsed` manifests spares reading them again.
    """
    rows = await services.database.read(queries.files, row.peer_id, row.session_id, MANIFEST)
    end, _ = await last_head(services, row)
    supplement_hashes = await supplement_digests(services, row)
    key = (row.session_id, row.sha256, end, *supplement_hashes, *(copy.sha256 for copy in rows))
    async with _index_locks.setdefault(key, asyncio.Lock()):  # a player's requests are concurrent
        if key in _index_cache:
            _index_cache.move_to_end(key)
            return _index_cache[key]
        package = await load_received_package(services, row.blob)
        copies = await load_manifest_copies(services, row.session_id, list(rows))
        copies = [parsed[parsed.index(copy)] if copy in parsed else copy for copy in copies]
        received = RecordingEvidence("given", copies, last_head=end)
        late_lines = await load_supplement_copy(services, row)
        index = await in_thread_pool(
            _build_index, row.session_id, package.files.get(LOG, b""), entries, received, late_lines
        )
        if index is None or len(copies) < len(rows) or (supplement_hashes and not late_lines):
            return index  # not cached: the cell may send the lost file again
        _index_cache[key] = index
        while len(_index_cache) > CACHE_SIZE:
            _index_cache.popitem(last=False)
        return index


def _build_index(
    session_id: str,
    data: bytes,
    entries: Sequence[VerifiedEntry],
    received: RecordingEvidence,
    late_lines: bytes,
) -> RecordingIndex | None:
    log = entries or valid_entries(lines_of(data))
    copy = trusted_manifest(log, received) if log else None
    manifest = copy.manifest if copy else None
    state = _fold_readable_log(session_id, data)
    if manifest is None or state is None:
        return None
    late_records = late_segments(read_supplement(late_lines).pieces, manifest.records)
    records = {
        segment_name(row["track"], row["index"]): row for row in late_records + manifest.segments
    }
    timeline = playback.timeline_of(manifest.records, late_records)
    final_head = received.last_head
    is_complete = final_head in manifest.heads if final_head else timeline.ended
    counts = list(roll_calls_and_votes(log))
    return RecordingIndex(state, timeline, records, speaker_intervals(log), counts, is_complete)


def _fold_readable_log(session_id: str, log: bytes) -> State | None:
    """Replays the log up to its first unreadable entry and returns the session's state."""
    with suppress(*DATA_ERRORS):  # cached for the verdict's checks
        return fold_ended_entries(session_id, parse_log_entries(log)).whole
    state: State | None = None
    with suppress(*DATA_ERRORS):
        for entry in iter_log_entries(log):
            logged_entry = entry.logged()
            state = (
                initial_state(session_id, logged_entry)
                if state is None
                else apply(state, logged_entry)
            )
    return state


async def load_verified_segment(
    services: CoreServices, row: ReceivedReport, record: Record
) -> bytes:
    """Returns a verified media segment from our copy, or else fetches and stores the cell's.

    Raises Unavailable, NotFound or Conflict.
    """
    file = File(segment_basename(record), record["sha256"], record["bytes"])
    data = await committee_copies.read_replica(services, row, file.name, file.sha256)
    if data is None:
        data = await _fetch_segment(services, row, record)
        try:
            await committee_copies.store_replica(services, row, file, data)
        except Unavailable as refusal:  # it can be played all the same
            log.warning("copy_not_kept", session=row.session_id, reason=refusal.code)
    return data


async def _fetch_segment(services: CoreServices, row: ReceivedReport, record: Record) -> bytes:
    data = await _request_from_cell(
        services, row, record, evidence_path(row.session_id, segment_basename(record))
    )
    digest = committee_copies.digest_of(data)
    await store_file_hashes(services, row, [(record["file"], digest)], digest == record["sha256"])
    if digest != record["sha256"]:
        raise Conflict("recording_file_altered")
    return data


async def fetch_decrypted_segment(
    services: CoreServices, row: ReceivedReport, record: Record
) -> bytes:
    """Fetches an encrypted segment's plaintext from the cell, while we lack its key.

    Raises Unavailable, NotFound or Conflict.
    """
    name = quote(segment_name(record["track"], record["index"]), safe="")
    path = f"/api/peer/sessions/{row.session_id}/recording/{name}"
    data = await _request_from_cell(services, row, record, path)
    if committee_copies.digest_of(data) != record["clear_sha256"]:
        raise Conflict("recording_file_altered")
    return data


async def _request_from_cell(
    services: CoreServices, row: ReceivedReport, record: Record, path: str
) -> bytes:
    if await services.database.read(retention.certificates, row.session_id):
        raise Conflict("recording_destroyed")
    if record["bytes"] > MAX_FILE_BYTES:
        raise Conflict("recording_file_altered")
    async with PeerClient(services.keys, services.clock) as client:
        try:
            return await client.fetch(PeerAddress(row.peer_id, row.url), path)
        except PeerUnavailable:
            raise Unavailable("recording_file_elsewhere") from None
        except PeerRefused as refusal:
            if refusal.status == 404:
                await store_file_hashes(services, row, [(record["file"], "")])
            raise NotFound("recording_damaged") from None
