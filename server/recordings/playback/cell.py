"""Serves the cell's recordings: timeline, segments, raw evidence and thumbnail."""

import re
from collections.abc import Container

from starlette.datastructures import Headers
from starlette.responses import Response
from starlette.types import Receive, Scope, Send

from recording.errors import RecordingError
from recording.manifest import NAME as MANIFEST
from recording.playback import CONTENT_TYPE, moment
from server.base.errors import Conflict, NotFound
from server.base.threads import in_thread_pool
from server.http.files import parse_range
from server.http.services import Services
from server.recordings.decoding import thumbnail
from server.recordings.models import Recording
from server.recordings.playback.reader import RecordingReader, is_encrypted, open_recording
from server.recordings.storage.segments import read_raw
from server.recordings.timeline import THUMBNAIL, recording_of
from signaling.shared.files import is_file

# Neither a proxy nor the disk of a borrowed computer may cache a session's media.
_HEADERS = {"Cache-Control": "private, no-store", "X-Content-Type-Options": "nosniff"}
_SEGMENT_NAME = re.compile(r"(.+)-(0|[1-9][0-9]{0,17})\.webm")  # as `segment_name` writes it


async def build_recording(services: Services, session_id: str, base: str = "") -> Recording:
    """Returns the recording's tracks and timeline for the player, with file URLs under `base`.

    Raises NotFound when nothing of it is on disk, or it is encrypted and no key is here; Conflict
    when the key here does not open it.
    """
    reader = await open_recording(services, session_id)
    await _require_key(services, reader)
    state = await services.session.state(session_id)
    base = base or f"/api/sessions/{session_id}/recording"
    return await in_thread_pool(recording_of, state, reader.timeline, base)


async def open_recording_file(services: Services, session_id: str, file: str) -> Response:
    """Serves a decrypted segment, with range support, or the thumbnail. Raises NotFound."""
    reader = await open_recording(services, session_id)
    if file == THUMBNAIL:
        return await thumbnail_of(reader, reader.records)
    name = _SEGMENT_NAME.fullmatch(file)
    record = reader.records.get((name[1], int(name[2]))) if name else None
    if record is None:
        raise NotFound()
    data = await reader.read_plaintext(record["track"], record["index"])
    return media_response(data, record["kind"])


def media_response(data: bytes, kind: str) -> Response:
    return RangeResponse(data, headers=_HEADERS, media_type=CONTENT_TYPE[kind])


async def open_evidence(services: Services, session_id: str, file: str) -> Response:
    """Serves the manifest or a segment undecrypted, so that its hash matches. Raises NotFound."""
    data = await read_raw(services, session_id, file)
    kind = "text/plain" if file == MANIFEST else "application/octet-stream"
    return RangeResponse(data, headers=_HEADERS, media_type=kind)


async def thumbnail_of(reader: RecordingReader, among: Container[tuple[str, int]]) -> Response:
    """Renders a thumbnail of an ended recording on each request; it is never stored."""
    frame = moment(reader.timeline, among) if reader.timeline.ended else None
    if frame is None:
        raise NotFound()
    track, index, second = frame
    try:
        picture = await in_thread_pool(thumbnail, await reader.read_plaintext(track, index), second)
    except RecordingError, Conflict:
        raise NotFound() from None
    return Response(picture, headers=_HEADERS, media_type="image/jpeg")


async def _require_key(services: Services, reader: RecordingReader) -> None:
    """Raises if no local key decrypts the recording's first encrypted segment."""
    first = next((place for place, record in reader.records.items() if is_encrypted(record)), None)
    if first is None:
        return
    try:
        await reader.read_plaintext(*first)
    except (Conflict, NotFound) as refusal:
        if refusal.code != "recording_wrong_key":
            return
        if is_file(services.config.recording_identity_file):
            raise
        raise NotFound("recording_sealed") from None


class RangeResponse(Response):
    """Serves media from memory, so no plaintext reaches a disk, with ranges (RFC 9110 §14)."""

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        data = bytes(self.body)
        size = len(self.body)
        self.headers["Accept-Ranges"] = "bytes"
        byte_range = parse_range(Headers(scope=scope).get("range", ""))
        if byte_range is not None:
            first, last = byte_range
            if first is None:
                first, last = max(0, size - (last or 0)), size - 1
            last = size - 1 if last is None else min(last, size - 1)
            if first > last:
                self.status_code = 416
                self.body = b""
                self.headers["Content-Range"] = f"bytes */{size}"
            else:
                self.status_code = 206
                self.body = data[first : last + 1]
                self.headers["Content-Range"] = f"bytes {first}-{last}/{size}"
            self.headers["Content-Length"] = str(len(self.body))
        await super().__call__(scope, receive, send)
