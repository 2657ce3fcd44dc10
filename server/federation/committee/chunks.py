"""Receiving side of resumable, chunked uploads between installations.

Chunks are stored in the database, so any instance can accept the next one.
"""

import hashlib
import re
from datetime import timedelta

from starlette.requests import Request

from server.base.errors import Conflict, NotFound
from server.base.model import Done
from server.federation.protocol.models import PiecesHeld
from server.federation.queries import chunks
from server.http.call import Call
from server.store.core import CoreServices

# MAX_CHUNKS make 50 MB, an attachment's limit. Per sender, the newest twice as many are kept.
CHUNK_RETENTION = timedelta(days=7)
MAX_CHUNKS = 800


def _upload_key(call: Call, digest: str) -> tuple[str, str]:
    if not re.fullmatch(r"[0-9a-f]{64}", digest):
        raise NotFound
    return call.peer_id, digest


async def list_chunks(call: Call) -> PiecesHeld:
    upload_id = _upload_key(call, call.path["sha256"])
    return PiecesHeld(places=await call.services.database.read(chunks.chunk_indexes, *upload_id))


async def receive_chunk(call: Call) -> Done:
    assert isinstance(call.request, Request)
    peer_id, digest = _upload_key(call, call.path["sha256"])
    place = call.path["place"]
    if not re.fullmatch(r"[0-9]{1,3}", place) or int(place) >= MAX_CHUNKS:
        raise NotFound
    write = call.services.database.write
    data = await call.request.body()
    await write(chunks.put, peer_id, digest, int(place), data, call.now, 2 * MAX_CHUNKS)
    return Done()


async def read_upload(call: Call) -> bytes:
    """Returns the request body, or the joined chunks of the upload named by `?parcel=`.

    The chunks are kept, because the file may be refused only temporarily. Raises Conflict
    if they do not make up the file; they must then be sent again.
    """
    assert isinstance(call.request, Request)
    digest = call.request.query_params.get("parcel")
    database = call.services.database
    if digest is None:
        return await call.request.body()
    data = await database.read(chunks.assemble, *_upload_key(call, digest))
    if hashlib.sha256(data).hexdigest() != digest or len(data) > call.route.max_body:
        await database.write(chunks.drop, *_upload_key(call, digest))
        raise Conflict("parcel_broken")
    return data


async def drop_stale_chunks(services: CoreServices) -> None:
    """Background job: deletes the chunks of uploads that were never finished."""
    await services.database.write(chunks.drop_older, services.clock() - CHUNK_RETENTION)
