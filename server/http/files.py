"""HTTP responses for documents, ZIP files and byte ranges (RFC 9110 §14), and download names."""

import asyncio
import os
import re
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping
from functools import partial
from typing import BinaryIO, Literal
from urllib.parse import quote

from starlette.requests import Request
from starlette.responses import Response, StreamingResponse
from starlette.types import Receive, Scope, Send

from server.base.names import fold_for_matching
from server.base.texts import say
from server.base.times import VIETNAM
from server.http.call import Call
from server.store.accounts import assignments
from server.store.core import Blobs, BlobStream
from server.store.database import Connection
from server.store.federation import peers
from server.store.meeting import convening

CHUNK = 256 * 1024  # bytes
TYPES = {
    "json": "application/json",
    "html": "text/html; charset=utf-8",
    "pdf": "application/pdf",
    "jsonl": "application/x-ndjson",
    "txt": "text/plain; charset=utf-8",
}
Signatures = Literal["none", "some", "all"]
_REPORT_DOCUMENTS = ("minutes", "report", "addendum")
_ONE = re.compile(r"bytes=(\d*)-(\d*)")  # several ranges at once are answered with the whole file


class ZipResponse(StreamingResponse):
    """A download of a temporary ZIP file, which is closed even if the client disconnects."""

    def __init__(self, file: BinaryIO, name: str) -> None:
        self._file = file
        headers = {
            "Cache-Control": "no-store",
            "Content-Disposition": f'attachment; filename="{quote(name)}.zip"',
            "Content-Length": str(file.seek(0, os.SEEK_END)),
        }
        super().__init__(self._chunks(), headers=headers, media_type="application/zip")

    async def _chunks(self) -> AsyncIterator[bytes]:
        self._file.seek(0)
        while chunk := await asyncio.to_thread(self._file.read, CHUNK):
            yield chunk

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        with self._file:
            await super().__call__(scope, receive, send)


def file_response(name: str, data: bytes) -> Response:
    """Returns an uncached response that shows a document inline in the browser."""
    form = name.rpartition(".")[2]
    headers = {"Content-Disposition": f'inline; filename="{name}"', "Cache-Control": "no-store"}
    return Response(data, headers=headers, media_type=TYPES[form])


def file_stem(title: str) -> str:
    """Reduces a title to ASCII letters, digits and hyphens, for a portable file name."""
    return "-".join(fold_for_matching(title).encode("ascii", "ignore").decode().split())


def download_name(title: str, form: str, signatures: Signatures = "none") -> str:
    """Names a document's file. Every PDF or Word file says so unless it has all its signatures.

    `signatures` are those of the document's PDF; a Word file never has any.
    """
    if form == "docx":
        signatures = "none"
    stem = file_stem(title)
    if form in ("pdf", "docx") and signatures != "all":
        stem += "-" + file_stem(say(f"download.signatures.{signatures}"))
    return f"{stem}.{form}"


async def session_file_stem(call: Call, content: str) -> str:
    """Names a download by its content, cell and day: bien-ban-chi-bo-ban-thu-2026-12-03."""
    return file_stem(await _session_title(call, content))


async def _session_title(call: Call, content: str) -> str:
    session = await call.services.database.read(_cell_and_day, call.path["session_id"])
    return f"{say(f'download.{content}')} {session}"


async def report_file_name(call: Call, name: str) -> str:
    """Returns a descriptive download name for a report's unsigned documents; others keep theirs."""
    content, _, form = name.partition(".")
    if content not in _REPORT_DOCUMENTS:
        return name
    return download_name(await _session_title(call, content), form)


def _cell_and_day(conn: Connection, session_id: str) -> str:
    cell = assignments.cell_of(conn, session_id)
    reported = peers.followed_row(conn, cell[0], session_id) if cell else None
    row = reported or convening.session_by_id(conn, session_id)
    if row is None:
        return session_id
    return f"{row.cell_name[:120]} {row.meets_at.astimezone(VIETNAM):%Y-%m-%d}"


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
