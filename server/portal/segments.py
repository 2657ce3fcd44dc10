"""Loads one verified segment at the committee, from its replica or from the cell."""

from urllib.parse import quote

import structlog

from server.core import CoreServices
from server.http.errors import Conflict, NotFound, Unavailable
from server.portal import copies
from server.portal.copies import MOST_FILE
from server.portal.evidence import keep, path_of
from server.portal.recorded import Record, short_name
from server.recordings.timeline import segment_name
from server.store import vault
from server.store.database import RowMapping
from server.store.handed_files import File
from server.submission.client import PeerAway, PeerClient, PeerRefused, To

log = structlog.get_logger()


async def checked(services: CoreServices, row: RowMapping, record: Record) -> bytes:
    """The segment as the recorder made it: ours, or the cell's, which is then kept.

    Raises Unavailable, NotFound or Conflict.
    """
    file = File(short_name(record), record["sha256"], record["bytes"])
    data = await copies.kept(services, row, file.name, file.sha256)
    if data is None:
        data = await _fetched(services, row, record)
        try:
            await copies.keep(services, row, file, data)
        except Unavailable as refusal:  # it can be played all the same
            log.warning("copy_not_kept", session=row["session_id"], reason=refusal.code)
    return data


async def _fetched(services: CoreServices, row: RowMapping, record: Record) -> bytes:
    data = await _asked(services, row, record, path_of(row["session_id"], short_name(record)))
    digest = copies.digest_of(data)
    await keep(services, row, [(record["file"], digest)])
    if digest != record["sha256"]:
        raise Conflict("recording_file_altered")
    return data


async def opened_by_cell(services: CoreServices, row: RowMapping, record: Record) -> bytes:
    """Fetch an encrypted segment's plaintext from the cell, while we lack its key.

    Raises Unavailable, NotFound or Conflict.
    """
    name = quote(segment_name(record["track"], record["index"]), safe="")
    path = f"/api/peer/sessions/{row['session_id']}/recording/{name}"
    data = await _asked(services, row, record, path)
    if copies.digest_of(data) != record["clear_sha256"]:
        raise Conflict("recording_file_altered")
    return data


async def _asked(services: CoreServices, row: RowMapping, record: Record, path: str) -> bytes:
    if await services.database.read(vault.certificates, row["session_id"]):
        raise Conflict("recording_destroyed")
    if record["bytes"] > MOST_FILE:
        raise Conflict("recording_file_altered")
    async with PeerClient(services.keys, services.clock) as client:
        try:
            return await client.fetch(To(row["peer_id"], row["url"]), path)
        except PeerAway:
            raise Unavailable("recording_file_elsewhere") from None
        except PeerRefused as refusal:
            if refusal.status == 404:
                await keep(services, row, [(record["file"], "")])
            raise NotFound("recording_damaged") from None
