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
from server.portal.opened import opened
from server.portal.recorded import Record, short_name
from server.recordings.disk import directory_of, listed_in
from server.store import submission
from server.vault import keys, shelf
from server.verify.recordings import clear_name


@dataclass(frozen=True, slots=True)
class Reader:
    """Reads the segments that the manifest listed when the reader was opened."""

    timeline: Timeline
    records: Mapping[tuple[str, int], Record]  # of segments, by track and number
    as_recorded: Callable[[Record], Awaitable[bytes]]
    identities: Sequence[str] = field(repr=False)

    async def clear(self, track: str, index: int) -> bytes:
        """The WebM file that the recorder made. Raises NotFound, Conflict or Unavailable."""
        record = self.records.get((track, index))
        if record is None:
            raise NotFound("no_recording")
        data = await self.as_recorded(record)
        return await asyncio.to_thread(in_the_clear, record, data, self.identities)


async def open_recording(services: CoreServices, session_id: str) -> Reader:
    """Asks for no permission. Raises NotFound, or Conflict for one that was destroyed."""
    await keys.require_kept(services, session_id)
    if keys.is_cell(services):
        listed = await asyncio.to_thread(listed_in, directory_of(services, session_id))
        return Reader(
            listed.timeline,
            listed.records,
            lambda record: shelf.as_recorded(services, session_id, short_name(record)),
            await keys.openers(services, session_id),
        )
    row = await services.database.read(submission.received, session_id)
    ours = await opened(services, row) if row else None
    if row is None or ours is None:
        raise NotFound("no_recording")
    return Reader(
        ours.timeline,
        {(one["track"], one["index"]): one for one in ours.records.values()},
        lambda record: segments.checked(services, row, record),
        await keys.openers(services, session_id),
    )


def is_sealed(record: Record) -> bool:
    return str(record["file"]).endswith(".age")


def in_the_clear(record: Record, data: bytes, identities: Sequence[str]) -> bytes:
    """Check a segment's hashes and return its plaintext. Raises Conflict.

    Anyone can encrypt to a public key, so only the hash proves the file's origin.
    """
    if hashlib.sha256(data).hexdigest() != record["sha256"]:
        raise Conflict("recording_altered")
    clear = keys.opened(data, identities) if is_sealed(record) else data
    if clear_name(record) and hashlib.sha256(clear).hexdigest() != record["clear_sha256"]:
        raise Conflict("recording_altered")
    return clear
