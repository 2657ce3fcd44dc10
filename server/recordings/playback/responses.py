"""HTTP range responses for media decrypted in memory, so no plaintext reaches a disk."""

from starlette.datastructures import Headers
from starlette.responses import Response
from starlette.types import Receive, Scope, Send

from server.http.ranges import parse_range


class RangeResponse(Response):
    """Serves media from memory, so no plaintext reaches a disk, with ranges (RFC 9110 §14)."""

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        data, size = bytes(self.body), len(self.body)
        self.headers["Accept-Ranges"] = "bytes"
        byte_range = parse_range(Headers(scope=scope).get("range", ""))
        if byte_range is not None:
            first, last = byte_range
            if first is None:
                first, last = max(0, size - (last or 0)), size - 1
            last = size - 1 if last is None else min(last, size - 1)
            if first > last:
                self.status_code, self.body = 416, b""
                self.headers["Content-Range"] = f"bytes */{size}"
            else:
                self.status_code, self.body = 206, data[first : last + 1]
                self.headers["Content-Range"] = f"bytes {first}-{last}/{size}"
            self.headers["Content-Length"] = str(len(self.body))
        await super().__call__(scope, receive, send)
