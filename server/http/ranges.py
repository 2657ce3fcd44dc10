"""Serves a blob as a response, whole or as a byte range (RFC 9110 §14)."""

import re
from collections.abc import Awaitable, Callable, Mapping
from functools import partial

from starlette.requests import Request
from starlette.responses import Response, StreamingResponse

from server.store.core import Blobs, BlobStream

_ONE = re.compile(r"bytes=(\d*)-(\d*)")  # several ranges at once are answered with the whole file


async def blob_response(
    request: Request, blobs: Blobs, name: str, media_type: str, headers: Mapping[str, str]
) -> Response:
    """Streams a blob, or its requested range. The blob store's errors propagate."""
    return await range_response(request, partial(blobs.read, name), media_type, headers)


async def range_response(
    request: Request,
    read: Callable[[int, int | None], Awaitable[BlobStream]],
    media_type: str,
    headers: Mapping[str, str],
) -> Response:
    """Answers a request with an optional Range header, using `read(first, last)`."""
    byte_range = parse_range(request.headers.get("range", ""))
    common = {**headers, "Accept-Ranges": "bytes"}
    if byte_range is None:
        piece = await read(0, None)
        length = {"Content-Length": str(piece.size)}
        return StreamingResponse(piece.chunks, 200, {**common, **length}, media_type)
    first, last = byte_range
    if first is None:  # the last so many bytes
        size = (await read(0, -1)).size
        first, last = max(0, size - (last or 0)), None
    piece = await read(first, last)
    end = piece.size - 1 if last is None else min(last, piece.size - 1)
    if first > end:
        return Response(status_code=416, headers={"Content-Range": f"bytes */{piece.size}"})
    answer = {
        "Content-Range": f"bytes {first}-{end}/{piece.size}",
        "Content-Length": str(end - first + 1),
    }
    return StreamingResponse(piece.chunks, 206, {**common, **answer}, media_type)


def parse_range(header: str) -> tuple[int | None, int | None] | None:
    """Parses Range to (first, last), (None, n) for the last n bytes, or None for everything."""
    match = _ONE.fullmatch(header.strip())
    if match is None or match.groups() == ("", ""):
        return None
    first, last = (int(part) if part else None for part in match.groups())
    if first is not None and last is not None and last < first:
        return None
    return first, last
