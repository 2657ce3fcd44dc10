"""Resumable upload of a file to another installation.

The first attempt sends the whole file, which is fastest. After a failure it is sent in
chunks, skipping those that have already arrived.
"""

import hashlib

from server.federation.protocol.client import (
    M,
    PeerAddress,
    PeerClient,
    PeerRefused,
    PeerUnavailable,
)
from server.federation.protocol.models import PiecesHeld

CHUNK_BYTES = 64 << 10  # bytes; eight seconds on the slowest connection that a member may have
KIND = "application/octet-stream"


async def upload_resumable(
    client: PeerClient, to: PeerAddress, path: str, data: bytes, answer: type[M], again: bool
) -> M:
    """Uploads a file whole, or on a retry (`again`) only the chunks that have not arrived.

    Raises PeerUnavailable or PeerRefused.
    """
    digest = hashlib.sha256(data).hexdigest()
    upload_path = f"/api/peer/parcels/{digest}"
    received = (
        await _received_chunks(client, to, upload_path)
        if again and len(data) > CHUNK_BYTES
        else None
    )
    if received is None:
        return await client.post(to, path, data, KIND, answer)
    for index, begin in enumerate(range(0, len(data), CHUNK_BYTES)):
        if index not in received:
            await client.push(to, f"{upload_path}/{index}", data[begin : begin + CHUNK_BYTES])
    try:
        return await client.post(to, f"{path}?parcel={digest}", b"", KIND, answer)
    except PeerRefused as refusal:
        if refusal.code == "parcel_broken":
            raise PeerUnavailable(refusal.code) from None
        raise


async def has_chunked_upload(client: PeerClient, to: PeerAddress) -> bool:
    """Returns whether the peer accepts chunked uploads, as all releases after 0.1.0 do."""
    return await _received_chunks(client, to, f"/api/peer/parcels/{'0' * 64}") is not None


async def _received_chunks(client: PeerClient, to: PeerAddress, parcel: str) -> set[int] | None:
    """Returns the indexes of the chunks that the peer has, or None if it lacks chunked upload."""
    try:
        return set((await client.get(to, parcel, PiecesHeld)).places)
    except PeerRefused as refusal:
        if refusal.status == 404:
            return None
        raise
