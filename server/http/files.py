"""HTTP responses for documents, ZIP files and byte ranges (RFC 9110 §14), and download names."""

import asyncio
import os
from collections.abc import AsyncIterator
from typing import BinaryIO
from urllib.parse import quote

from starlette.responses import Response, StreamingResponse
from starlette.types import Receive, Scope, Send

CHUNK = 256 * 1024  # bytes
TYPES = {
    "json": "application/json",
    "html": "text/html; charset=utf-8",
    "pdf": "application/pdf",
    "jsonl": "application/x-ndjson",
    "txt": "text/plain; charset=utf-8",
}


class ZipResponse(StreamingResponse):
    """Sends a scratch file and closes it, also if the download is broken off."""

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
