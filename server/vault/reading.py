"""Reads and decrypts a recording segment by segment, in memory only.

It works the same at the cell and at the committee.
"""

import asyncio
import hashlib
from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass, field

from recording.playback import Timeline
from server.core import CoreServices
from server.http.errors import Conflict, NotFound
from server.portal import segments
from server.portal.opened import load_recording_index
from server.portal.recorded import Record, segment_basename
from server.recordings.disk import load_manifest_index, recording_directory
from server.store import submission
from server.vault import keys, shelf
from server.verify.recordings import decrypted_name


@dataclass(frozen=True, slots=True)
class RecordingReader:
    """Reads the segments that the manifest listed when the reader was opened."""

    timeline: Timeline
    records: Mapping[tuple[str, int], Record]  # of segments, by track and number
    as_recorded: Callable[[Record], Awaitable[bytes]]
    identities: Sequence[str] = field(repr=False)

    async def read_plaintext(self, track: str, index: int) -> bytes:
        """The WebM file that the recorder made. Raises NotFound, Conflict or Unavailable."""
        record = self.records.get((track, index))
        if record is None:
            raise NotFound("no_recording")
        data = await self.as_recorded(record)
        return await asyncio.to_thread(verify_and_decrypt, record, data, self.identities)


async def open_recording(services: CoreServices, session_id: str) -> RecordingReader:
    """Asks for no permission. Raises NotFound, or Conflict for one that was destroyed."""
    await keys.require_not_destroyed(services, session_id)
    if keys.is_cell(services):
        listed = await asyncio.to_thread(
            load_manifest_index, recording_directory(services, session_id)
        )
        return RecordingReader(
            listed.timeline,
            listed.records,
            lambda record: shelf.read_raw(services, session_id, segment_basename(record)),
            await keys.decryption_identities(services, session_id),
        )
    row = await services.database.read(submission.received, session_id)
    ours = await load_recording_index(services, row) if row else None
    if row is None or ours is None:
        raise NotFound("no_recording")
    return RecordingReader(
        ours.timeline,
        {(one["track"], one["index"]): one for one in ours.records.values()},
        lambda record: segments.load_verified_segment(services, row, record),
        await keys.decryption_identities(services, session_id),
    )


def is_encrypted(record: Record) -> bool:
    return str(record["file"]).endswith(".age")


def verify_and_decrypt(record: Record, data: bytes, identities: Sequence[str]) -> bytes:
    """Check a segment's hashes and return its plaintext. Raises Conflict.

    Anyone can encrypt to a public key, so only the hash proves the file's origin.
    """
    if hashlib.sha256(data).hexdigest() != record["sha256"]:
        raise Conflict("recording_altered")
    clear = keys.decrypt_with(data, identities) if is_encrypted(record) else data
    if decrypted_name(record) and hashlib.sha256(clear).hexdigest() != record["clear_sha256"]:
        raise Conflict("recording_altered")
    return clear
