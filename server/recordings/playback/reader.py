"""Reads and decrypts a recording segment by segment, in memory only.

It works the same at the cell and at the committee.
"""

import asyncio
import hashlib
from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass, field

from recording.errors import BadSegment
from recording.playback import Timeline
from server.base.errors import Conflict, NotFound
from server.recordings.committee import received
from server.recordings.committee.evidence_types import Record, segment_basename
from server.recordings.committee.received import load_recording_index
from server.recordings.decoding import late_piece_as_webm
from server.recordings.keys import session_keys
from server.recordings.storage import segments as storage_segments
from server.recordings.storage.disk import load_manifest_index, recording_directory
from server.store.core import CoreServices
from server.store.federation import peers, restores
from server.verify.recording.manifest import decrypted_name
from server.verify.recording.supplement import is_late


@dataclass(frozen=True, slots=True)
class RecordingReader:
    """Reads the segments that the manifest listed when the reader was opened."""

    timeline: Timeline
    records: Mapping[tuple[str, int], Record]  # of segments, by track and number
    as_recorded: Callable[[Record], Awaitable[bytes]]
    identities: Sequence[str] = field(repr=False)

    async def read_plaintext(self, track: str, index: int) -> bytes:
        """Returns a verified, decrypted WebM segment. Raises NotFound, Conflict or Unavailable."""
        record = self.records.get((track, index))
        if record is None:
            raise NotFound("no_recording")
        data = await self.as_recorded(record)
        return await asyncio.to_thread(playable_file, record, data, self.identities)


async def open_recording(services: CoreServices, session_id: str) -> RecordingReader:
    """Opens a recording without checking access. Raises NotFound, or Conflict if destroyed."""
    await session_keys.require_not_destroyed(services, session_id)
    if session_keys.is_cell(services):
        return await _open_at_cell(services, session_id)
    return await _open_at_committee(services, session_id)


async def _open_at_cell(services: CoreServices, session_id: str) -> RecordingReader:
    try:
        index = await asyncio.to_thread(
            load_manifest_index, recording_directory(services, session_id)
        )
    except NotFound as refusal:
        if await services.database.read(restores.is_recording_lost, session_id):
            refusal.with_message("recording_lost")
        raise
    if missing_files := await services.database.read(restores.missing_files, session_id):
        index = index.without(missing_files)
    return RecordingReader(
        index.timeline,
        index.records,
        lambda record: storage_segments.read_raw(services, session_id, segment_basename(record)),
        await session_keys.decryption_identities(services, session_id),
    )


async def _open_at_committee(services: CoreServices, session_id: str) -> RecordingReader:
    row = await services.database.read(peers.received, session_id)
    index = await load_recording_index(services, row) if row else None
    if row is None or index is None:
        raise NotFound("no_recording")
    return RecordingReader(
        index.timeline,
        {(record["track"], record["index"]): record for record in index.records.values()},
        lambda record: received.load_verified_segment(services, row, record),
        await session_keys.decryption_identities(services, session_id),
    )


def is_encrypted(record: Record) -> bool:
    return str(record["file"]).endswith(".age")


def verify_and_decrypt(record: Record, data: bytes, identities: Sequence[str]) -> bytes:
    """Checks a segment's hashes and returns its plaintext. Raises Conflict.

    Anyone can encrypt to a public key, so only the hash proves the file's origin.
    """
    if hashlib.sha256(data).hexdigest() != record["sha256"]:
        raise Conflict("recording_altered")
    plaintext = session_keys.decrypt_with(data, identities) if is_encrypted(record) else data
    if decrypted_name(record) and hashlib.sha256(plaintext).hexdigest() != record["clear_sha256"]:
        raise Conflict("recording_altered")
    return plaintext


def playable_file(record: Record, data: bytes, identities: Sequence[str]) -> bytes:
    """Verifies and decrypts a media segment, and returns it as WebM. Raises Conflict.

    Audio uploaded after a dropout is stored as its device signed it, and is converted here.
    """
    plaintext = verify_and_decrypt(record, data, identities)
    if not is_late(record):
        return plaintext
    audio_format = record["statement"]["format"]
    try:
        return late_piece_as_webm(
            plaintext, audio_format, record["duration_ms"], record["silenced"]
        )
    except BadSegment:
        raise Conflict("recording_altered") from None
